/** Merges the logs of all servers into one sorted list. */

import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { NodeId, View } from '#/engine/sim';
import { isBefore, ZERO_TIME } from './timestamps';
import { type ClockDisk, type ClockParams, isCause, type LogLine, type SortKey } from './types';

export interface MergedLine extends LogLine {
  readonly node: NodeId;
  /** Its place before sorting. Each server's lines are in the order in which it wrote them. */
  readonly position: number;
  /** Always false if there is no backup. */
  readonly isInBackup: boolean;
  /** This line's cause, if it is sorted below this line or, with a backup, is missing from the backup. */
  readonly misplacedCause: LogLine | null;
}

export const compareLines = (sortKey: SortKey, a: LogLine, b: LogLine): number =>
  sortKey === 'timestamp' ? Number(isBefore(b, a)) - Number(isBefore(a, b)) : a[sortKey] - b[sortKey];

/** Returns the lines that are on the servers' disks now, sorted. */
export const mergeLines = (view: View): readonly MergedLine[] =>
  sortLines(
    getRoleNodes(view, 'server').flatMap((node) =>
      (getNodeDisk<ClockDisk>(node).log ?? []).map((line) => ({ ...line, node: node.id })),
    ),
    getRunParams<ClockParams>(view),
  );

/** Sorts lines by the `sort` parameter. Tied lines keep their order. */
export function sortLines(
  unsorted: readonly (LogLine & { readonly node: NodeId })[],
  { sort, backupUs }: ClockParams,
): readonly MergedLine[] {
  const lines = unsorted
    .map((line, position) => ({ ...line, position }))
    .sort((a, b) => compareLines(sort, a, b))
    .map((line) => ({ ...line, isInBackup: backupUs > 0 && (line.time ?? ZERO_TIME).l <= backupUs }));
  return lines.map((line, i) => {
    const candidates = lines
      .slice(i + 1)
      .filter(({ isInBackup }) => backupUs === 0 || isInBackup !== line.isInBackup);
    return { ...line, misplacedCause: candidates.find((other) => isCause(other, line)) ?? null };
  });
}

/**
 * Returns a cause of the line at `index` that is sorted below it. A server's earlier lines are causes too.
 * They only sort later if its clock or counter was set back.
 */
export function findLaterCause(lines: readonly MergedLine[], index: number): LogLine | undefined {
  const line = lines[index] as MergedLine;
  return (
    line.misplacedCause ??
    lines.slice(index + 1).find(({ node, position }) => node === line.node && position < line.position)
  );
}
