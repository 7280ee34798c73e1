/** What somebody has who restores a backup: all lines with a timestamp up to a moment. */

import type { Micros } from '#/sim';
import type { Teller } from '../telling';
import { merge, type Placed } from './merge';
import { noTime } from './timestamps';

/** Of each server: how many of its lines the backup has, and the timestamp of its last line. */
const ofServers = (lines: readonly Placed[]): Readonly<Record<string, number>> =>
  Object.fromEntries(
    lines.flatMap(({ node, time = noTime }) => [
      [`saved of ${node}`, lines.filter((line) => line.node === node && line.isSaved).length],
      [`time of ${node}`, time.l / 1000],
      [`count of ${node}`, time.c],
    ]),
  );

export const backup: Teller = {
  outcomes: {
    empty: { says: 'The backup is empty.', tone: 'plain' },
    whole: { says: 'The backup makes sense.', tone: 'good' },
    broken: { says: 'In the backup, {job} is {effect}, but not {cause}.', tone: 'bad' },
  },
  read({ view }) {
    const lines = merge(view);
    const saved = lines.filter(({ isSaved }) => isSaved);
    const broken = saved.filter(({ cause }) => cause !== null);
    const [first] = broken;
    const ahead = lines.map(({ time = noTime, clock }) => time.l - clock);
    const numbers = {
      lines: lines.length,
      saved: saved.length,
      /** Lines in the backup without the line that led to them. */
      broken: broken.length,
      job: first?.job ?? '',
      effect: first?.says ?? '',
      cause: first?.cause?.says ?? '',
      'as of': (view.params.backupUs as Micros) / 1000,
      /** The most that a timestamp is ahead of its server's clock, in milliseconds. */
      ahead: Math.max(0, ...ahead) / 1000,
      /** 1 where timestamps are hybrid. */
      hybrid: view.params.timestamps === 'hybrid' ? 1 : 0,
      ...ofServers(lines),
    };
    if (saved.length === 0) return { outcome: 'empty', numbers };
    return { outcome: broken.length > 0 ? 'broken' : 'whole', numbers };
  },
};
