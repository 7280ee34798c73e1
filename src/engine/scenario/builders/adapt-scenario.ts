import type { Scenario } from '../schema/scenario';
import type { Authored } from './authored';

type AuthoredScenario = Authored<Scenario>;
type HasId = { readonly id: string };
type ListField = 'nodes' | 'knobs';
/** A replacement list, or partial updates keyed by item id. */
type Edit<Item> = readonly Item[] | Readonly<Record<string, Partial<Item>>>;
type Changes = Omit<AuthoredScenario, ListField> & {
  readonly [K in ListField]: Edit<AuthoredScenario[K][number]>;
};

const DEFAULTS = { seed: 1, actions: [] };

function applyEdit(items: readonly HasId[] = [], edit: Edit<HasId> = {}): readonly HasId[] {
  if (Array.isArray(edit)) return edit;
  const ids = items.map(({ id }) => id);
  const changes = new Map(Object.entries(edit));
  for (const id of changes.keys()) {
    if (!ids.includes(id)) throw new Error(`There is no ${id} to change. There are: ${ids.join(', ')}.`);
  }
  return items.map((item) => ({ ...item, ...changes.get(item.id) }));
}

/**
 * Derives a scenario from a base: `adapt(payment, { name: 'keys', knobs: { retries: { default: 3 } } })`.
 * Each field of `changes` replaces the one in `base`. The types require any field that `base` lacks.
 * @throws If `changes` updates a node or knob that `base` doesn't have.
 */
export function adapt<Base extends Partial<AuthoredScenario>>(
  base: Base,
  changes: Partial<Changes> & Omit<Changes, keyof Base | keyof typeof DEFAULTS>,
): AuthoredScenario;
export function adapt(
  base: Partial<Record<ListField, readonly HasId[]>>,
  changes: Partial<Record<ListField, Edit<HasId>>>,
): object {
  return {
    ...DEFAULTS,
    ...base,
    ...changes,
    nodes: applyEdit(base.nodes, changes.nodes),
    knobs: applyEdit(base.knobs, changes.knobs),
  };
}

/** Type-checks a scenario that starts from no other, and fills in the fields that have defaults. */
export const defineScenario = (
  fields: Omit<Changes, keyof typeof DEFAULTS> & Partial<Changes>,
): AuthoredScenario => adapt({}, fields);
