/**
 * What the checklist asks of each call, in the order in which to repair it: first what shows you the damage, then what
 * ends it. A “no” says what can happen, and what to do on Monday. Names in the code are examples.
 */

export interface Item {
  readonly id: string;
  readonly asks: string;
  readonly without: string;
  /** The first step: something to count, or to change. */
  readonly first: string;
  readonly code?: { readonly language: 'js' | 'sql'; readonly text: string };
  /** The lesson that helps. */
  readonly lesson: string;
}

export const items: readonly Item[] = [
  {
    id: 'measured',
    asks: 'You count its successes, errors and waiting time',
    without: 'Your customers notice a failure before you do.',
    first: 'Log how each call ends, and how long it took. After a week, you know what is normal.',
    code: {
      language: 'js',
      text: `const start = performance.now();
let result = 'error';
try {
  await pay(order);
  result = 'ok';
} finally {
  const ms = performance.now() - start;
  console.log('payments', result, ms);
}`,
    },
    lesson: 'correct',
  },
  {
    id: 'retries',
    asks: 'It is safe to repeat',
    without: 'If a reply gets lost, the next try charges the customer again.',
    first:
      'Count the orders that were charged twice. Then check that every try sends the same key, and that you save this key before the first try.',
    code: {
      language: 'sql',
      text: `SELECT order_id, count(*)
FROM charges
GROUP BY order_id
HAVING count(*) > 1;`,
    },
    lesson: 'idempotency-keys',
  },
  {
    id: 'timeouts',
    asks: 'It has a timeout',
    without: 'If replies get lost, your workers wait for ever, until none is left.',
    first:
      'Set a limit for the wait. Until the call is safe to repeat, don’t let your code try again after it.',
    code: {
      language: 'js',
      text: `await fetch(url, {
  signal: AbortSignal.timeout(1_000),
});`,
    },
    lesson: 'timeouts',
  },
  {
    id: 'breaker',
    asks: 'You stop calling it when it keeps failing',
    without: 'While the service is down, your customers wait for calls that can’t succeed.',
    first:
      'Decide what customers see while the service is down. Then wrap the call in a circuit breaker, for example with opossum in Node.js.',
    code: {
      language: 'js',
      text: `const breaker = new CircuitBreaker(
  pay,
  { errorThresholdPercentage: 50 },
);
await breaker.fire(order);`,
    },
    lesson: 'circuit-breaker',
  },
  {
    id: 'outbox',
    asks: 'Your messages to it survive a crash',
    without: 'If you crash at the wrong moment, a customer pays and gets nothing.',
    first:
      'Count the orders that are paid, older than a day, and have no parcel. If orders and parcels are in two systems, export both lists and compare them.',
    code: {
      language: 'sql',
      text: `SELECT count(*)
FROM orders
LEFT JOIN parcels
  ON parcels.order_id = orders.id
WHERE parcels.order_id IS NULL
  AND paid_at < now() - interval '1 day';`,
    },
    lesson: 'outbox',
  },
  {
    id: 'review',
    asks: 'After an incident, you repair the cause',
    without: 'The same fault comes back.',
    first: 'Take the last incident with this call. Write down its cause, who repairs it, and by when.',
    lesson: 'topology-does-not-change',
  },
];
