/**
 * Changes by people who look at what is there first. `add` puts an item on a list and answers with the list that it made;
 * where several versions of the list stand side by side, it makes one of them. `choose` replaces what is there, and answers
 * with what it replaced, so that a change nobody saw can be told from one that somebody changed on purpose.
 */

import type { Json } from '#/sim';
import { type Cell, held } from './cell';

export type Edit = 'add' | 'choose';

/** The items of a list, which is kept as people read it: "flour, cheese". */
export const itemsOf = (list: Json): readonly string[] => String(list).split(', ');

/** Every item of some lists, once. */
export const allItems = (lists: readonly Json[]): readonly string[] => [...new Set(lists.flatMap(itemsOf))];

/** What is there after an edit, and what the client is told; null where `f` is none. */
export function edited(
  f: string,
  cell: Cell,
  value: Json,
): { readonly next: Json; readonly said: Json } | null {
  if (f === 'choose') return { next: value, said: held(cell) };
  if (f !== 'add') return null;
  const next = allItems([...cell.versions.map((version) => version.value), value]).join(', ');
  return { next, said: next };
}
