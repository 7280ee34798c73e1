/** What the puzzles and the timeline ask about a run. */

import { allOf, anyOf, not, now, run } from '#/course/author';

export const CUSTOMER_NAMES = ['Ann', 'Ben', 'Cleo', 'Dan'];
export const ORDER_NUMBERS = CUSTOMER_NAMES.map((_, i) => i + 1);

const getOrder = (orderNumber: number) => ({ from: 'app', orderNumber, amount: 1 });
export const baking = (orderNumber: number) =>
  ({ type: 'persisted', key: 'ledger', contains: getOrder(orderNumber) }) as const;
export const timeout = (orderNumber: number) =>
  ({ type: 'timer fired', name: `wait for order ${orderNumber}` }) as const;
const appCrash = { type: 'crashed', node: 'app' } as const;

export const hasPizzas = (orderNumber: number, count: number) => run.has(baking(orderNumber), count);
export const hasOrder = (orderNumber: number, fields: { attempts?: number; status?: string }) =>
  now.node('app', { state: { orders: { [orderNumber]: fields } } });

export const sendsOnce = now.params({ sends: 'once' });
export const hasExtraPizza = run.counts('extra', { atLeast: 1 });
export const hasGivenUp = run.counts('givenUp', { atLeast: 1 });
/** The app crashed while it was waiting for an “OK”. */
export const forgetsOrder = anyOf(
  ...ORDER_NUMBERS.map((orderNumber) =>
    allOf(
      run.inOrder({ type: 'sent', contains: getOrder(orderNumber) }, appCrash),
      not(run.inOrder({ type: 'delivered', to: 'app', contains: orderNumber }, appCrash)),
      not(sendsOnce, run.has(timeout(orderNumber))),
    ),
  ),
);
