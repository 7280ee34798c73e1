/** The boxed statements of a lesson: what a student would copy into their notes. */

import { getStatementAnchor } from './heading-id.ts';

const STATEMENT_KINDS = ['Definition', 'Theorem', 'Algorithm', 'Rule'] as const;

export interface StatementTitle {
  readonly kind: (typeof STATEMENT_KINDS)[number];
  /** As in a textbook. That of a lesson's main statement is also one of its glossary terms, apart from its case. */
  readonly name: string;
  /** Its HTML id in the lesson. */
  readonly anchor: string;
}

export interface ParsedStatement extends StatementTitle {
  /** The MDX between its tags. */
  readonly body: string;
}

/**
 * Returns the statements of a lesson's MDX source, in reading order.
 * @throws If a tag is malformed. The message names `file`.
 */
export function parseStatements(source: string, file: string): ParsedStatement[] {
  return [...source.matchAll(/^<Statement\b([^>]*)>([\s\S]*?)<\/Statement>/gm)].map(
    ([, attributes = '', body = '']) => {
      const [, kindText, name, extra] = /^ kind="(\w+)" name="([^"]+)"( isExtra)?$/.exec(attributes) ?? [];
      const kind = STATEMENT_KINDS.find((other) => other === kindText);
      if (!kind || !name)
        throw new Error(
          `${file}: write <Statement kind="…" name="…">, with one of these kinds: ${STATEMENT_KINDS.join(', ')}.`,
        );
      return { kind, name, anchor: getStatementAnchor(name, Boolean(extra)), body };
    },
  );
}
