import type { NodeView } from '#/engine/sim';

type NodeLog = NonNullable<NodeView['log']>;

function formatCommitStatus({ from, cells }: NodeLog): string {
  const committedCount = cells.filter(({ committed }) => committed).length;
  if (committedCount === 0) return 'none known to be committed';
  return committedCount === cells.length
    ? 'all committed'
    : `committed up to entry ${from + committedCount - 1}`;
}

/** Formats a log for the inspector. A crashed node's disk doesn't record what is committed. */
export function formatLog(log: NodeLog, isCrashed = false): string {
  const { cells, from } = log;
  if (cells.length === 0) return from === 1 ? 'empty' : `nothing after entry ${from - 1}`;
  const entries = cells.map(({ term, label }, i) => `${from + i}: ${label} (term ${term})`).join(', ');
  return `${entries}; ${isCrashed ? 'which of them are committed is not on its disk' : formatCommitStatus(log)}`;
}
