/** What the puzzles, the timeline and the sandbox ask about a run. */

import { now, run } from '#/course/author';

const CUSTOMER_NAMES = ['Ann', 'Ben', 'Cleo', 'Dan'];
export const ORDER_NUMBERS = CUSTOMER_NAMES.map((_, i) => i + 1);

export const getOrder = (orderNumber: number) => ({ from: 'app', orderNumber, amount: 1 });
export const baking = (orderNumber: number) =>
  ({ type: 'persisted', key: 'ledger', contains: getOrder(orderNumber) }) as const;

export const hasPizzas = (orderNumber: number, count: number) => run.has(baking(orderNumber), count);
export const hasOrder = (orderNumber: number, fields: { attempts?: number; status?: string }) =>
  now.node('app', { state: { orders: { [orderNumber]: fields } } });

export const sendsOnce = now.params({ sends: 'once' });
export const skipsRepeats = now.params({ deduplication: 'with the work' });
export const hasExtraPizza = run.counts('extra', { atLeast: 1 });
export const hasGivenUp = run.counts('givenUp', { atLeast: 1 });
export const hasAppCrashed = run.has({ type: 'crashed', node: 'app' });
export const losesConfirmation = run.has({ type: 'dropped', kind: 'confirmation' });

/** For each customer: the condition that Sam never baked their pizza, and their complaint. */
export const hungryCustomers = CUSTOMER_NAMES.map((person, i) => ({
  isHungry: hasPizzas(i + 1, 0),
  reaction: { person, mood: 'annoyed', says: 'My pizza?' } as const,
}));
