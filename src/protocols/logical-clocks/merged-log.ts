/** Merges the logs of all servers into one sorted list. */

import type { NodeId, View } from '#/sim';
import type { MergedLog } from '../module';
import { getNodeDisk, getRoleNodes, getRunParams } from '../selectors';
import { formatClock } from '../time/timestamp';
import { isBefore, ZERO_TIME } from './timestamps';
import { type ClockDisk, type ClockParams, formatLine, isCause, type LogLine, type SortKey } from './types';

export interface MergedLine extends LogLine {
  readonly node: NodeId;
  /** Always false if there is no backup. */
  readonly isInBackup: boolean;
  /** This line's cause, if it is sorted below this line or, with a backup, is missing from the backup. */
  readonly misplacedCause: LogLine | null;
}

const compareLines = (sortKey: SortKey, a: LogLine, b: LogLine): number =>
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
  const lines = [...unsorted]
    .sort((a, b) => compareLines(sort, a, b))
    .map((line) => ({ ...line, isInBackup: backupUs > 0 && (line.time ?? ZERO_TIME).l <= backupUs }));
  return lines.map((line, i) => {
    const candidates = lines
      .slice(i + 1)
      .filter(({ isInBackup }) => backupUs === 0 || isInBackup !== line.isInBackup);
    return { ...line, misplacedCause: candidates.find((other) => isCause(other, line)) ?? null };
  });
}

const COLUMNS: Readonly<Record<SortKey, readonly [string, string]>> = {
  clock: ['Clock', 'No.'],
  number: ['Clock', 'No.'],
  timestamp: ['Clock', 'Timestamp'],
};

export function createMergedLog(view: View): MergedLog {
  const { sort, backupUs } = getRunParams<ClockParams>(view);
  const lines = mergeLines(view);
  return {
    columns: COLUMNS[sort],
    sortColumn: sort === 'clock' ? 0 : 1,
    lines: lines.map((line) => ({
      node: line.node,
      timestamps: [
        `${Math.round(line.clock / 1000)} ms`,
        sort === 'timestamp' ? formatClock(line.time ?? ZERO_TIME) : String(line.number),
      ],
      text: formatLine(line),
      isBeforeCause: line.misplacedCause !== null,
    })),
    ...(backupUs > 0 && {
      cut: {
        after: lines.filter(({ isInBackup }) => isInBackup).length,
        text: `Backup as of ${formatClock({ l: backupUs, c: 0 })}`,
      },
    }),
  };
}
