/**
 * The drawings on this device, each in a place of its own: a tab writes over its own drawing and over no other. What
 * cannot be read is put aside whole and stays until somebody deletes it.
 */

import { type Cupboard, cupboardOn } from '#/storage/cupboard';
import type { Drawn } from './drawn';
import { drawnText, readDrawing } from './keep';

/** The first place; the others are called `faultline.history.2` and so on. */
export const KEY = 'faultline.history';
export const ASIDE_KEY = `${KEY}.unreadable`;
/** Names the place that was written last. */
const LATEST_KEY = `${KEY}.latest`;

export const says = {
  forbidden:
    'This browser does not let the lab keep anything. Your drawing lasts until you leave this page; download it to take it with you.',
  full: 'This browser has no room left to keep your drawing. It lasts until you leave this page. Download it, or delete other drawings to make room.',
  unreadable:
    'A drawing that this browser kept could not be read whole. What could be read is here, and the rest is kept as it was: download it to be safe.',
  newer:
    'This browser also keeps a drawing from a newer version of the lab. It was left as it is. Reload the page to get the newer version.',
} as const;

export interface KeptDrawing {
  readonly place: string;
  readonly name: string;
  readonly operations: number;
}

/** What lies beside the drawing on the desk. */
export interface Beside {
  readonly others: readonly KeptDrawing[];
  /** The names of texts that could not be read whole. */
  readonly aside: readonly string[];
}

export interface Shelf {
  /** The drawing that was written last, if it can be read, and what the learner should know. */
  read(): { readonly drawn: Drawn | null; readonly trouble: string | null };
  /** What went wrong, or null. `isOwn`: something in it was made by hand, and is not to be written over. */
  write(drawn: Drawn, isOwn: boolean): string | null;
  /** Where the drawing on the desk is kept; null until it is. */
  place(): string | null;
  /** Another history comes on the desk: what was drawn stays where it is. */
  leave(): void;
  beside(): Beside;
  /** Another drawing comes on the desk, and is written in its own place from now on. */
  take(place: string): Drawn | null;
  textOf(name: string): string | null;
  remove(name: string): void;
  /** Another tab has written. Whether that was over the drawing on the desk, which must be written again. */
  isOverwritten(name: string | null): boolean;
}

const isPlace = (name: string): boolean => /^\.?\d*$/.test(name.slice(KEY.length));

/** `open` may throw, as reading `window.localStorage` does where it is forbidden. */
export function shelfOn(open: () => Storage | null): Shelf {
  const cupboard: Cupboard = cupboardOn(open);
  /** Where the drawing on the desk is written, and what was last seen there. */
  let place: string | null = null;
  let seen: string | null = null;
  let wasOwn = false;

  const places = (): string[] => cupboard.names(KEY).filter(isPlace);
  function freePlace(): string {
    const taken = places();
    for (let n = 2; ; n++) {
      const name = n === 2 && !taken.includes(KEY) ? KEY : `${KEY}.${n}`;
      if (!taken.includes(name)) return name;
    }
  }
  function sit(name: string | null, text: string | null, isOwn: boolean): void {
    [place, seen, wasOwn] = [name, text, isOwn];
  }

  /** What was put aside and can be read by now is a drawing like the others. */
  function bringBack(): void {
    for (const name of cupboard.names(ASIDE_KEY)) {
      const text = cupboard.read(name);
      const read = text === null ? null : readDrawing(text);
      if (text === null || !read || read === 'newer' || read.lost > 0) continue;
      if (cupboard.write(freePlace(), text) === null) cupboard.remove(name);
    }
  }

  return {
    read() {
      bringBack();
      const latest = cupboard.read(LATEST_KEY);
      const all = places().sort((a, b) => Number(b === latest) - Number(a === latest));
      let trouble: string | null = null;
      let found: Drawn | null = null;
      for (const name of all) {
        const text = cupboard.read(name) as string;
        const read = readDrawing(text);
        if (read === 'newer') trouble ??= says.newer;
        else if (!read || read.lost > 0) {
          trouble = says.unreadable;
          const isMoved = cupboard.setAside(name, ASIDE_KEY);
          if (!found && read) {
            found = read.drawn;
            // Where it could not be moved it is not written over: the drawing gets another place.
            sit(isMoved ? name : null, null, true);
          }
        } else if (!found) {
          found = read.drawn;
          sit(name, text, true);
        }
      }
      return { drawn: found, trouble };
    },
    write(drawn, isOwn) {
      const text = drawnText(drawn);
      const now = place === null ? null : cupboard.read(place);
      // Another tab has drawn here since: that is its drawing, and this one gets another place.
      if (now !== null && now !== seen) place = null;
      if (text !== now) {
        const same = places().find((name) => name !== place && cupboard.read(name) === text);
        if (same !== undefined) {
          if (place !== null && !wasOwn) cupboard.remove(place);
          sit(same, text, true);
        }
      }
      const name = place ?? freePlace();
      const trouble = cupboard.write(name, text);
      if (trouble !== null) return says[trouble];
      sit(name, text, isOwn);
      if (cupboard.read(LATEST_KEY) !== name) cupboard.write(LATEST_KEY, name);
      return null;
    },
    place: () => place,
    leave: () => sit(null, null, false),
    beside() {
      const others = places().flatMap((name) => {
        const read = name === place ? null : readDrawing(cupboard.read(name) ?? '');
        if (!read || read === 'newer') return [];
        return [{ place: name, name: read.drawn.name, operations: read.drawn.operations.length }];
      });
      return { others, aside: cupboard.names(ASIDE_KEY) };
    },
    take(name) {
      const text = cupboard.read(name);
      const read = text === null ? null : readDrawing(text);
      if (!read || read === 'newer') return null;
      sit(name, text, true);
      return read.drawn;
    },
    textOf: cupboard.read,
    remove: cupboard.remove,
    isOverwritten: (name) => name === place && name !== null && cupboard.read(name) !== seen,
  };
}
