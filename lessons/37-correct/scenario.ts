/** The world of lesson 37: a careful shop with one habit missing, and a dashboard that stays green. */

import busyShop from '#/catalogue/checkout/scenarios/busy-shop';
import { adapt, type World } from '#/course/author';

const starts: Readonly<Record<string, string | boolean>> = { storm: 'full link', outbox: false };

export default adapt(busyShop, {
  name: 'correct',
  title: 'A green dashboard',
  summary:
    'Ninety customers buy a lamp each within 36 s. The link to the warehouse is full twice, for 5 s each: half of the messages get lost, and the others are 3 s late. The shop has good habits, but no outbox.',
  knobs: busyShop.knobs.map((knob) => ({ ...knob, default: starts[knob.id] ?? true })),
  front: ['storm', 'outbox', 'timeouts'],
  until: { type: 'timer fired', name: 'next page', nth: 180 },
  teller: 'dashboard',
  verdicts: [
    { property: 'nobody sees an error', yes: 'No errors', no: 'Errors' },
    { property: 'answers are fast', yes: 'Fast answers', no: 'Slow answers' },
  ],
});

/** No outbox, and a full link to the warehouse. */
export const green: World = {};
export const outbox: World = { knobs: { outbox: true } };
export const calm: World = { knobs: { storm: 'none' } };

/** Every habit there is. */
const good = (storm: string): World => ({ knobs: { storm, outbox: true } });
export const paymentsDown = good('no payments');
export const goodCalm = good('none');

/** Without timeouts, workers wait for ever. */
export const stuck: World = {
  knobs: { storm: 'slow charges', outbox: true, timeouts: false, breaker: false },
};
export const paidTwice: World = { knobs: { storm: 'replies lost', outbox: true, retries: false } };
