/** The logs of all servers in one list, as somebody sorts them who wants to know what happened. */

import type { Micros, NodeId, View } from '#/sim';
import { of } from '../by-role';
import type { MergedLog } from '../merged';
import { momentText } from '../time/stamp';
import { isCause, type Line, linesIn, textOf } from './line';
import { isBefore, noTime } from './timestamps';

export const SORTS = ['clock', 'number', 'timestamp'] as const;
type Sort = (typeof SORTS)[number];

export interface Placed extends Line {
  readonly node: NodeId;
  /** Whether a backup has it; where nobody takes one, none has. */
  readonly isSaved: boolean;
  /** The line about the same job that led to this one, where it stands below it; of a backup, where that lacks it. */
  readonly cause: Line | null;
}

const compare = (by: Sort, a: Line, b: Line): number =>
  by === 'timestamp' ? Number(isBefore(b, a)) - Number(isBefore(a, b)) : a[by] - b[by];

/** Where two stamps are equal, in the order in which the scenario names the servers. */
export function merge(view: View): readonly Placed[] {
  const asOf = view.params.backupUs as Micros;
  const lines = of(view, 'server')
    .flatMap(({ id, durable }) => linesIn(durable).map((line) => ({ ...line, node: id })))
    .sort((a, b) => compare(view.params.sort as Sort, a, b))
    .map((line) => ({ ...line, isSaved: asOf > 0 && (line.time ?? noTime).l <= asOf }));
  return lines.map((line, i) => {
    const apart = lines.slice(i + 1).filter(({ isSaved }) => asOf === 0 || isSaved !== line.isSaved);
    return { ...line, cause: apart.find((other) => isCause(other, line)) ?? null };
  });
}

const COLUMNS: Readonly<Record<Sort, readonly [string, string]>> = {
  clock: ['Clock', 'No.'],
  number: ['Clock', 'No.'],
  timestamp: ['Clock', 'Timestamp'],
};

export function merged(view: View): MergedLog {
  const sort = view.params.sort as Sort;
  const asOf = view.params.backupUs as Micros;
  const lines = merge(view);
  return {
    columns: COLUMNS[sort],
    sorted: sort === 'clock' ? 0 : 1,
    lines: lines.map((line) => ({
      node: line.node,
      stamps: [
        `${Math.round(line.clock / 1000)} ms`,
        sort === 'timestamp' ? momentText(line.time ?? noTime) : String(line.number),
      ],
      words: textOf(line),
      early: line.cause !== null,
    })),
    ...(asOf > 0 && {
      cut: {
        after: lines.filter(({ isSaved }) => isSaved).length,
        words: `Backup as of ${momentText({ l: asOf, c: 0 })}`,
      },
    }),
  };
}
