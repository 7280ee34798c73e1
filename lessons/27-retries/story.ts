/** The run of the story: phones that were rejected together come back together. */

import { compare, step, story } from '#/author';
import { doubling, random } from './worlds';

export default story(doubling, [
  step('100 phones call at once', { type: 'sent', kind: 'request', nth: 100 }).says(
    'They lost their connection in the same moment, so they all try again in the same moment.',
  ),
  step('89 phones are rejected', { type: 'sent', kind: 'refusal', nth: 89 }).says(
    'The service works for one phone, and 10 can wait. There is no room for the others.',
  ),
  step('All 89 come back together', { type: 'sent', kind: 'request', nth: 189 }).says(
    'Each of them has waited 200 ms. Only 11 find room, and 78 are rejected again.',
  ),
  step('The waits grow, the crowd stays', { type: 'sent', kind: 'request', nth: 334 }).says(
    'After this try, the rejected phones will wait 1.6 s. The service could serve 160 phones in that time, but it will mostly be idle.',
  ),
  step('The last phone is back', { type: 'completed', op: 'reconnect' }).says(
    'It has called ten times. The service could have served all 100 phones within 1 s.',
  ),
]);

export const twins = {
  random: compare('Doubling', doubling, 'Random', random).differs(
    'in the second run, each phone waits a random time',
  ),
};
