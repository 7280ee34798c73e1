/** Where two runs part: the first thing that happened in one and not in the other. */

import { type Entry, type EntryType, TYPE_CODE } from './trace';
import { canonical } from './values';

/** What nobody sees: what people did and said themselves, draws of chance, and timers that have only been set. */
const unseen: ReadonlySet<EntryType> = new Set<EntryType>([
  ...(['command', 'note', 'chose', 'started', 'waits'] as const),
  ...(['timer set', 'timer cancelled'] as const),
]);

/**
 * What a person sees of an entry: that a message left or arrived, or that something was written, and not every member of
 * it. Otherwise two runs part at two happenings that look the same.
 */
function happening(entry: Entry): string | null {
  if (unseen.has(entry.type)) return null;
  const { id, event, cause, local, ...what } = entry;
  const { asked, body, call, ...seen } = what as typeof what & {
    asked?: unknown;
    body?: unknown;
    call?: string;
  };
  if (entry.type !== 'persisted') return `${TYPE_CODE[entry.type]}${canonical(seen)}`;
  return `${TYPE_CODE.persisted}${canonical([entry.at, entry.node, entry.key, entry.append])}`;
}

export interface Parting {
  /** The first differing entry of each trace; null where that trace has ended. */
  readonly left: Entry | null;
  readonly right: Entry | null;
}

/**
 * The first entries at which two traces differ, or null when one story was told twice. Where one has only ended, that
 * is where they part.
 */
export function parting(left: readonly Entry[], right: readonly Entry[]): Parting | null {
  const to = partingFrom(left, right, 0, 0);
  if (to.parting) return to.parting;
  const [a, b] = [left[to.left] ?? null, right[to.right] ?? null];
  return a === null && b === null ? null : { left: a, right: b };
}

/**
 * Compares two traces that may still grow from a place in each on, both as far as they go: where they part, if they do,
 * and from which places on nothing has been compared.
 */
export function partingFrom(
  left: readonly Entry[],
  right: readonly Entry[],
  leftPlace: number,
  rightPlace: number,
): { readonly parting: Parting | null; readonly left: number; readonly right: number } {
  let i = leftPlace;
  let j = rightPlace;
  for (;;) {
    while (i < left.length && happening(left[i] as Entry) === null) i++;
    while (j < right.length && happening(right[j] as Entry) === null) j++;
    const a = left[i];
    const b = right[j];
    if (!a || !b) return { parting: null, left: i, right: j };
    if (happening(a) !== happening(b)) return { parting: { left: a, right: b }, left: i, right: j };
    i++;
    j++;
  }
}
