/** Shows the code, configuration, log or proposal that a question is about. */

import type { Exhibit } from '#/course/schema/quiz';
import { InlineCode } from '#/web/ui/InlineCode';
import styles from './ExhibitView.module.css';

const MAX_DEPTH = 3;
/** A listing with a longer line gets a smaller font on a phone. */
const MAX_NARROW_COLUMNS = 42;

/** Returns a line's indentation in steps of two spaces. */
const getDepth = (line: string): number =>
  Math.min(MAX_DEPTH, Math.floor((line.length - line.trimStart().length) / 2));

export function ExhibitView({ exhibit: { type, caption, text } }: { exhibit: Exhibit }) {
  const lines = text.split('\n').map((line, i) => ({ line, number: i + 1 }));
  // A log's rows often start with numbers of their own.
  const hasLineNumbers = type !== 'log';
  return (
    <div className={styles.exhibit} data-part="exhibit">
      <p className={styles.caption}>{caption}</p>
      {type === 'proposal' ? (
        <blockquote className={styles.proposal}>
          {lines.map(({ line, number }) => (
            <p key={number}>
              <InlineCode text={line} />
            </p>
          ))}
        </blockquote>
      ) : (
        <pre
          className={styles.listing}
          translate="no"
          data-long-lines={lines.some(({ line }) => line.length > MAX_NARROW_COLUMNS)}
        >
          {lines.map(({ line, number }) => (
            // Not a span: in Firefox, Orca takes numbered spans for one line.
            <div
              key={number}
              className={styles.line}
              data-number={hasLineNumbers ? number : undefined}
              data-depth={getDepth(line)}
            >
              {`${line}\n`}
            </div>
          ))}
        </pre>
      )}
    </div>
  );
}
