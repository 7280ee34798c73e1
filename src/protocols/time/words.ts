/** What messages and lanes of the store say: a value, and the timestamp that decides whether it stays. */

import type { Json } from '#/sim';
import type { LaneWords } from '../lane-words';
import { type Cells, cellsIn } from './replica';
import { type Cell, momentText, valueText } from './stamp';

const cellText = ({ value, stamp }: Cell): string => `${valueText(value)}, ${momentText(stamp)}`;

/** The value that a message carries; null where its kind says enough. */
export function token({ kind, body }: { readonly kind: string; readonly body: Json }): string | null {
  const { value, cells, nth, t1 } = (body ?? {}) as unknown as {
    value?: Json;
    cells?: Cells;
    nth?: Json;
    t1?: number;
  };
  // The answer about a write is its timestamp.
  if (kind === 'time' && typeof nth === 'string') return momentText({ l: t1 ?? 0, c: 0 });
  const [first, ...others] = Object.values(cells ?? {});
  if (first && others.length === 0) return valueText(first.value);
  if ((kind === 'write' || kind === 'value') && value !== undefined) return valueText(value);
  return null;
}

export const laneWords: LaneWords = {
  call({ f, value }, seen) {
    if (f === 'read') return seen?.as === 'value' ? `reads ${valueText(seen.value ?? null)}` : 'reads';
    if (f !== 'write' || value === null || typeof value === 'object') return null;
    return seen?.as === 'value' ? `${valueText(value)}: done` : valueText(value);
  },
  change({ key, value }, before) {
    if (key !== 'store') return null;
    const [now, was] = [cellsIn({ store: value }), cellsIn({ store: before ?? {} })];
    const changed = Object.keys(now).filter((name) => now[name]?.call !== was[name]?.call);
    return changed.map((name) => cellText(now[name] as Cell)).join('; ') || null;
  },
};
