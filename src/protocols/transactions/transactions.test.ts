import { describe, expect, it } from 'vitest';
import { formatSetup, listOrders, type OrderRecording, SETUPS } from './orders';
import recording from './postgres-recording.json';
import { simulateOrder } from './simulate-order';
import type { TransactionSetup } from './types';

describe(`agrees with PostgreSQL ${recording.version} on every order`, () => {
  it.each(SETUPS.map((setup) => [formatSetup(setup), setup] as const))('%s', (_name, setup) => {
    const { designs }: OrderRecording = recording;
    const outcomes = Object.entries(designs[formatSetup(setup)] ?? {});
    for (const order of listOrders()) {
      const recorded = outcomes.find(([orders]) => orders.split(' ').includes(order))?.[1];
      expect(simulateOrder(setup, order), order).toEqual(recorded);
    }
  });
});

/** Counts the orders that end wrong, and those that abort a transaction. */
function tally(setup: TransactionSetup, stepCount: number) {
  const outcomes = listOrders(stepCount).map((order) => simulateOrder(setup, order));
  const isWrong = ({ value, ann, ben }: (typeof outcomes)[number]) =>
    setup.job === 'sell'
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
  const setup = { job, level, fix: 'none', retry: 'never' } as const;
  expect([tally(setup, 2), tally(setup, 3)]).toEqual([ofSix, ofTwenty]);
});

it('stops write skew at Read Committed only by locking every row that was read', () => {
  const setups = SETUPS.filter(({ job, level }) => job === 'sign off' && level === 'read committed');
  const safeFixes = setups.filter((setup) => tally(setup, 3)[0] === 0).map(({ fix }) => fix);
  expect([...new Set(safeFixes)]).toEqual(['lock all']);
});
