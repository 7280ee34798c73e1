/** A puzzle or question whose goal or key changes gets a new id, and lists its retired ids in `replaces`. */

export interface Replaceable {
  readonly id: string;
  readonly replaces?: readonly string[] | undefined;
}

/** Returns the ids under which work on an item may be saved: the retired ones first, and its own last. */
export const listIds = ({ id, replaces = [] }: Replaceable): string[] => [...replaces, id];

/** Finds the item that has an id, or has replaced it. */
export const findCurrent = <Item extends Replaceable>(items: readonly Item[], id: string): Item | undefined =>
  items.find((item) => listIds(item).includes(id));
