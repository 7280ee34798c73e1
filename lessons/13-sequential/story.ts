/** The run of the story: a server in Lisbon numbers all buzzes, and Ann, who pressed first, comes second. */

import { compare, step, story } from '#/author';
import { lisbon, nobody } from './worlds';

export default story(lisbon, [
  step('Ann presses first', { type: 'invoked', op: 'ann-buzzes' }).says(
    'Oslo doesn’t show her name yet. It asks Lisbon for a number, and that takes 30 ms.',
  ),
  step('Ben gets number 1', { type: 'completed', op: 'ben-buzzes' }).says(
    'Ben presses 10 ms after Ann. Lisbon hasn’t heard of Ann yet, so it gives him number 1.',
  ),
  step('Ann gets number 2', { type: 'persisted', node: 'Lisbon', holding: 'Ann' }).says(
    'Now her buzz is in Lisbon. Oslo’s screen is still empty: it is late.',
  ),
  step('Oslo shows Ben first', { type: 'persisted', node: 'Oslo', holding: 'Ben' }).says(
    'Oslo shows number 1, although Ann stands right there. Both screens agree.',
  ),
  step('Ann sees her own name', { type: 'completed', op: 'ann-buzzes' }).says(
    'That is 60 ms after she pressed: one trip to Lisbon and back.',
  ),
]);

export const twins = {
  order: compare('Nobody sets the order', nobody, 'Lisbon sets the order', lisbon).differs(
    'in the second run, Lisbon gives every buzz its number',
  ),
};
