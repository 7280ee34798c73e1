/** The run of the story: sixty answers, and three of them worth their price. */

import { compare, step, story } from '#/author';
import { asksEverySecond, toldAndAsksLastLost, toldLastLost } from './worlds';

export default story(asksEverySecond, [
  step('The first answer', { type: 'delivered', kind: 'answer' }).says(
    'It says “not yet”. It has 20 kB, like every answer: the whole page with Nora’s order.',
  ),
  step('Answer 12 brings news', { type: 'delivered', kind: 'answer', nth: 12 }).says(
    'The pizza is on its way. Eleven answers said “not yet”, and each cost as much as this one.',
  ),
  step('Answer 29 brings news', { type: 'delivered', kind: 'answer', nth: 29 }).says(
    'The pizza is nearby. Since the last change, the tracker has sent 16 answers for nothing.',
  ),
  step('The pizza is at the door', { type: 'delivered', kind: 'answer', nth: 49 }).says(
    'Nora’s phone learns it 0.9 s after the courier has reported it. Then it goes on asking.',
  ),
]);

export const twins = {
  lost: compare('Only told', toldLastLost, 'Told, and asks', toldAndAsksLastLost).differs(
    'in the second run, the phone also asks every 5 s',
  ),
};
