/** The run of the story: a breaker goes through all of its states, and back. */

import { compare, step, story } from '#/author';
import { flaky, flakyWithout, withBreaker, withoutBreaker } from './worlds';

export default story(withBreaker, [
  step('Payments crashes', { type: 'crashed', node: 'payments' }).says(
    'Until now, every customer could pay. The breaker is closed: all calls go through.',
  ),
  step('The breaker opens', { type: 'timer fired', node: 'shop', name: 'time-out of call 60' }).says(
    'Five customers have waited 0.5 s and got no reply. The breaker opens, and the shop stops calling payments. The chart counts the customers’ calls, which go on.',
  ),
  step('One call may try', { type: 'sent', kind: 'request', from: 'shop', message: 68 }).says(
    'For one second, every customer saw an error at once. Now the breaker is half-open: it lets a single call through.',
  ),
  step('Still dead', { type: 'timer fired', node: 'shop', name: 'time-out of call 92' }).says(
    'That call has timed out too. The breaker opens again, for another second.',
  ),
  step('The breaker closes', { type: 'delivered', kind: 'answer', to: 'shop', message: 56 }).says(
    'Payments is back, and the next test call gets a reply. From now on, all calls go through again.',
  ),
]);

export const twins = {
  breaker: compare('No breaker', withoutBreaker, 'Circuit breaker', withBreaker).differs(
    'in the second run, the shop has a circuit breaker',
  ),
  flaky: compare('No breaker', flakyWithout, 'Circuit breaker', flaky).differs(
    'in the second run, the shop has a circuit breaker',
  ),
};
