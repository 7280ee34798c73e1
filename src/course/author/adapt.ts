/** A lesson's scenario: what a protocol has ready, and what the lesson changes about it. */

import type { Scenario } from '#/scenario/schema/scenario';
import type { Authored } from '../schema/lesson';

type Whole = Authored<Scenario>;
type Named = { readonly id: string };
type Listed = 'nodes' | 'knobs';
/** A new list, or changes to some of its items, by their ids. */
type Edit<Item> = readonly Item[] | Readonly<Record<string, Partial<Item>>>;
type Changes = Omit<Whole, Listed> & { readonly [K in Listed]: Edit<Whole[K][number]> };

const usual = { seed: 1, actions: [], moments: {} };

function edited(items: readonly Named[] = [], edit: Edit<Named> = {}): readonly Named[] {
  if (Array.isArray(edit)) return edit;
  const ids = items.map(({ id }) => id);
  const changes = new Map(Object.entries(edit));
  for (const id of changes.keys()) {
    if (!ids.includes(id)) throw new Error(`There is no ${id} to change. There are: ${ids.join(', ')}.`);
  }
  return items.map((item) => ({ ...item, ...changes.get(item.id) }));
}

/**
 * `adapt(pizzaPaid, { name: 'keys', knobs: { retries: { default: 3 } } })`. Each member replaces that of `base`, and
 * the types ask for what `base` lacks. Throws if you change a node or a knob that `base` doesn't have.
 */
export function adapt<Base extends Partial<Whole>>(
  base: Base,
  changes: Partial<Changes> & Omit<Changes, keyof Base | keyof typeof usual>,
): Whole;
export function adapt(
  base: Partial<Record<Listed, readonly Named[]>>,
  changes: Partial<Record<Listed, Edit<Named>>>,
): object {
  return {
    ...usual,
    ...base,
    ...changes,
    nodes: edited(base.nodes, changes.nodes),
    knobs: edited(base.knobs, changes.knobs),
  };
}
