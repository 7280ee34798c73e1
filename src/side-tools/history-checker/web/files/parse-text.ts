/** Parses pasted or uploaded text into histories. */

import type { ParseFailure } from '../../model/parse-error';
import type { ParseOptions } from '../../model/parse-options';
import type { ParsedHistory } from '../../model/validate-history';
import { MAX_OPERATIONS } from '../editor/edits';
import { createParserClient } from '../workers/clients';
import { parseHistory } from '../workers/parser-jobs';

export interface FailureWithExcerpt extends ParseFailure {
  /** The text around the error, and the error's offset in it. */
  readonly excerpt: { readonly text: string; readonly at: number };
}

export type ParseTextResult =
  | { readonly ok: true; readonly histories: readonly ParsedHistory[] }
  | FailureWithExcerpt;

const EXCERPT_RADIUS = 40;

/** Returns the part of a line around a 1-based position. */
export function getExcerpt(text: string, line: number, column: number): FailureWithExcerpt['excerpt'] {
  const lineText = text.split(/\r\n|\n|\r/)[line - 1] ?? '';
  const from = Math.max(0, column - 1 - EXCERPT_RADIUS);
  return {
    text: lineText.slice(from, column - 1 + EXCERPT_RADIUS).replaceAll('\t', ' '),
    at: column - 1 - from,
  };
}

const client = createParserClient();

/** Parses `text` in a worker. Invalid or oversized input yields a result with `ok: false`. */
export async function parseText(
  text: string,
  name: string,
  parseOptions: ParseOptions = {},
): Promise<ParseTextResult> {
  const toError = (failure: Omit<ParseFailure, 'ok'>): FailureWithExcerpt => ({
    ...failure,
    ok: false,
    excerpt: getExcerpt(text, failure.line, failure.column),
  });
  const input = { text, options: { name, ...parseOptions } };
  const parsed = await client.run('parseHistory', input, { fallback: () => parseHistory });
  if (!parsed.ok) return toError(parsed);
  const maxOperationCount = parsed.histories.reduce(
    (max, { history }) => Math.max(max, history.operations.length),
    0,
  );
  if (maxOperationCount > MAX_OPERATIONS) {
    const message = `It holds ${maxOperationCount} operations, and this page draws at most ${MAX_OPERATIONS}.`;
    return toError({
      line: 1,
      column: 1,
      reason: `${message} Use npm run lab -- check for longer histories.`,
    });
  }
  return parsed;
}
