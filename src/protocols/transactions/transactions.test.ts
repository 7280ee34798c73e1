import { describe, expect, it } from 'vitest';
import { DESIGNS, formatDesign, listOrders, type OrderRecording } from './orders';
import recording from './postgres-recording.json';
import { simulateOrder } from './simulate-order';
import type { Design } from './types';

describe(`agrees with PostgreSQL ${recording.version} on every order`, () => {
  it.each(DESIGNS.map((design) => [formatDesign(design), design] as const))('%s', (_name, design) => {
    const { designs }: OrderRecording = recording;
    const outcomes = Object.entries(designs[formatDesign(design)] ?? {});
    for (const order of listOrders()) {
      const recorded = outcomes.find(([orders]) => orders.split(' ').includes(order))?.[1];
      expect(simulateOrder(design, order), order).toEqual(recorded);
    }
  });
});

/** Counts the orders that end wrong, and those that abort a transaction. */
function tally(design: Design, stepCount: number) {
  const outcomes = listOrders(stepCount).map((order) => simulateOrder(design, order));
  const isWrong = ({ value, ann, ben }: (typeof outcomes)[number]) =>
    design.job === 'sell'
      ? value !== [ann, ben].filter((log) => log.endsWith('commit ok')).length
      : value === 0;
  return [outcomes.filter(isWrong).length, outcomes.filter(({ aborts }) => aborts > 0).length];
}

it.each([
  ['sell', 'read committed', [4, 0], [18, 0]],
  ['sell', 'repeatable read', [0, 4], [0, 18]],
  ['sell', 'serializable', [0, 4], [0, 18]],
  ['sign off', 'read committed', [4, 0], [18, 0]],
  ['sign off', 'repeatable read', [4, 0], [18, 0]],
  ['sign off', 'serializable', [0, 4], [0, 18]],
] as const)('%s at %s: [wrong, aborted] is %j of 6 orders, and %j of 20', (job, level, ofSix, ofTwenty) => {
  const design = { job, level, fix: 'none', retry: 'never' } as const;
  expect([tally(design, 2), tally(design, 3)]).toEqual([ofSix, ofTwenty]);
});

it('stops write skew at Read Committed only by locking every row that was read', () => {
  const designs = DESIGNS.filter(({ job, level }) => job === 'sign off' && level === 'read committed');
  const safeFixes = designs.filter((design) => tally(design, 3)[0] === 0).map(({ fix }) => fix);
  expect([...new Set(safeFixes)]).toEqual(['lock all']);
});
