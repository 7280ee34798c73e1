/** What the lanes of replicas and of their clients say: a value that changed, and who was paid what. */

import type { Json } from '#/sim';
import type { LaneWords } from '../lane-words';
import { type Cell, firstCell } from './cell';
import { diskIn } from './disk';
import { comparesAt, type Kind } from './kind';
import { shown, textOf } from './words';

/** "100 → 40"; of a feed, whose first value means nothing, and of a list the new one alone. */
export const changeOf =
  (kind: Kind): NonNullable<LaneWords['change']> =>
  ({ key: place, value }, before) => {
    const [now, was] = [
      diskIn({ [place]: value }).cells,
      diskIn(before === undefined ? {} : { [place]: before }).cells,
    ];
    const text = textOf({ ...kind, versioned: false });
    const texts = Object.entries(now).flatMap(([key, cell]) => {
      const old: Cell | undefined = was[key];
      if (old && text(old) === text(cell)) return [];
      if (kind.edit === 'add') return [text(cell)];
      if (!old && kind.keys && !comparesAt(kind, key)) return [text(cell)];
      return [`${text(old ?? firstCell(kind.initial))} → ${text(cell)}`];
    });
    return texts.length === 0 ? null : texts.join(', ');
  };

const signs: Readonly<Record<string, string>> = { choose: '', add: '+ ', remove: '− ' };

/** People who edit say the new plan, or what they add or delete. */
export const callsOfEditors: NonNullable<LaneWords['call']> = ({ f, value }) =>
  Object.hasOwn(signs, f) ? `${signs[f]}${shown(value)}` : null;

/** Of an account, a compare-and-set is somebody who takes money out, or pays it in. */
export const callsOfAccount: NonNullable<LaneWords['call']> = ({ f, value }, seen) => {
  const change = Array.isArray(value) ? value : (value as { value?: Json } | null)?.value;
  if (f !== 'cas' || !Array.isArray(change)) return null;
  const paid = Number(change[0]) - Number(change[1]);
  if (seen?.as === 'error') return 'gets an error';
  if (seen?.as !== 'value') return paid > 0 ? `wants ${paid}` : `pays ${-paid}`;
  if (paid < 0) return seen.value === false ? 'refused' : `paid ${-paid}`;
  return seen.value === false ? 'gets nothing' : `gets ${paid}`;
};
