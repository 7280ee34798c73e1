import {
  FAILURE_COLUMNS,
  type FailureCell,
  formatCell,
  formatProblemNumbers,
} from '#/engine/designs/verdict/failure-table';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import type { Problem } from '#/engine/designs/verdict/problems';
import { cx } from '#/web/ui';
import type { Watch } from './ProblemList';
import styles from './Result.module.css';

function Cell({
  cell,
  problems,
  onWatch,
}: {
  cell: FailureCell;
  problems: readonly Problem[];
  onWatch: Watch;
}) {
  if (!cell?.[0]) return <span className={styles.empty}>{formatCell(cell, problems)}</span>;
  const { index, story } = cell[0];
  const { severity, summary } = problems[index] as Problem;
  return (
    <button type="button" className={cx(styles.cell, styles[severity])} onClick={() => onWatch(story)}>
      <strong>{formatCell(cell, problems)}</strong> {cell.length > 1 ? `${summary}, …` : summary}
    </button>
  );
}

/** Each cell refers to the problems that its failure causes, and plays the worst. */
export function FailureTable({
  verdict: { table, problems, report },
  onWatch,
}: {
  verdict: DesignVerdict;
  onWatch: Watch;
}) {
  if (table.length === 0)
    return (
      <p className={styles.removed}>
        {report.searchedFailures < 1 ? 'The search didn’t try every single failure.' : 'No part can fail.'}
      </p>
    );
  const notes = [0, 2].flatMap((failures) => {
    const indexes = [...problems.keys()].filter((index) => problems[index]?.failures === failures);
    if (indexes.length === 0) return [];
    return `${formatProblemNumbers(indexes)} ${indexes.length > 1 ? 'were' : 'was'} found with ${failures === 0 ? 'no failure' : 'two failures'}.`;
  });
  return (
    <table className={styles.table} aria-label="The problems if one part fails once">
      {notes.length > 0 && <caption>{notes.join(' ')}</caption>}
      <thead>
        <tr>
          <th scope="col">Part</th>
          {FAILURE_COLUMNS.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.map(({ part, cells }) => (
          <tr key={part}>
            <th scope="row" translate="no">
              {part}
            </th>
            {FAILURE_COLUMNS.map((column, i) => (
              <td key={column} data-column={column}>
                <Cell cell={cells[i] ?? null} problems={problems} onWatch={onWatch} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
