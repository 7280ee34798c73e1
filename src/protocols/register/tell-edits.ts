/** What copies that people edit have come to: what they hold, and whose change is gone although nobody took it back. */

import type { Json, OperationRecord } from '#/sim';
import { of } from '../by-role';
import type { Moment, Reading, Teller } from '../telling';
import { type Cell, firstCell, same } from './cell';
import { diskIn } from './disk';
import { allItems, type Edit } from './edits';

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const both = (texts: readonly Json[]): string => texts.join(' and ');

/** The values that every replica holds, the same everywhere; null while they differ. */
function agreed({ view }: Moment, initial: Json): readonly Json[] | null {
  const cells = of(view, 'replica').map(
    ({ durable }): Cell => diskIn(durable).cells[''] ?? firstCell(initial),
  );
  const values = cells.map(({ versions }) => versions.map(({ value }) => value));
  const [first = []] = values;
  return values.every((each) => same(each, first)) ? first : null;
}

const done = ({ operations }: Moment, edit: Edit): readonly OperationRecord[] =>
  operations.filter(({ f, outcome }) => f === edit && outcome === 'ok');

const isUnderWay = ({ operations }: Moment): boolean => operations.some(({ outcome }) => outcome === 'open');

/** Of a list: whether it has everything that people put on it. */
export const listed = (initial: string): Teller => ({
  outcomes: {
    'nothing added': { says: 'The list says {list}.', tone: 'plain' },
    apart: { says: 'The lists differ.', tone: 'waiting' },
    missing: { says: 'All lists say {list}. Missing: {missing}.', tone: 'bad' },
    complete: { says: 'All lists say {list}. Nothing is missing.', tone: 'good' },
  },
  read(moment): Reading {
    const lists = agreed(moment, initial);
    const added = done(moment, 'add').map(({ value }) => value);
    const items = allItems(lists ?? [initial]);
    const gone = lists ? added.filter((item) => !items.includes(String(item))) : [];
    const numbers = {
      ...{ list: items.join(', '), added: added.length },
      ...{ missing: gone.join(', '), gone: gone.length },
    };
    if (lists === null || isUnderWay(moment)) return { outcome: 'apart', numbers };
    if (added.length === 0) return { outcome: 'nothing added', numbers };
    if (gone.length > 0) return { outcome: 'missing', numbers };
    return { outcome: 'complete', numbers };
  },
});

/** What somebody replaced, who had it on the screen. */
const replacedBy = ({ seen }: OperationRecord): readonly Json[] => {
  const value = seen?.value ?? null;
  return Array.isArray(value) ? value : [value];
};

/** Of a plan: whether each that is gone was replaced by somebody who had seen it. */
export const planned = (initial: string): Teller => ({
  outcomes: {
    'no plan': { says: 'Nobody has made a plan yet.', tone: 'plain' },
    apart: { says: 'The phones don’t agree yet.', tone: 'waiting' },
    lost: { says: 'The plan is {plan}. {Gone} is gone, and nobody was told.', tone: 'bad' },
    'more lost': { says: 'The plan is {plan}. {Gone} are gone. Nobody knows.', tone: 'bad' },
    conflict: { says: 'All phones show {plans} plans: {all}.', tone: 'good' },
    replaced: { says: 'The plan is {plan}. {who} chose to replace {replaced}.', tone: 'good' },
    'one plan': { says: 'The plan is {plan}.', tone: 'good' },
  },
  read(moment): Reading {
    const plans = agreed(moment, initial) ?? [];
    const made = done(moment, 'choose');
    const replaced = made.flatMap(replacedBy);
    const gone = made
      .map(({ value }) => value)
      .filter((plan) => plans.length > 0 && !plans.includes(plan) && !replaced.includes(plan));
    const last = made.findLast(({ value }) => plans.includes(value));
    const over = last ? replacedBy(last).filter((plan) => plan !== initial) : [];
    const numbers = {
      /** Milliseconds from the first plan to the last. */
      waited: ((made.at(-1)?.invokedAt ?? 0) - (made[0]?.invokedAt ?? 0)) / 1000,
      ...{ plans: plans.length, plan: both(plans), all: both(plans), gone: gone.length },
      ...{ Gone: capital(both(gone)), who: capital(last?.node ?? 'nobody'), replaced: both(over) },
    };
    if (plans.length === 0 || isUnderWay(moment)) return { outcome: 'apart', numbers };
    if (made.length === 0) return { outcome: 'no plan', numbers };
    if (gone.length > 0) return { outcome: gone.length > 1 ? 'more lost' : 'lost', numbers };
    if (plans.length > 1) return { outcome: 'conflict', numbers };
    return { outcome: over.length > 0 ? 'replaced' : 'one plan', numbers };
  },
});
