/** The run of the story: two plans that don’t know each other, and somebody who has seen both. */

import { compare, step, story } from '#/author';
import { cemDecides, oneNumber, perPhone } from './worlds';

export default story(cemDecides, [
  step('Ann chooses pizza', { type: 'persisted', node: 'A' }).says(
    'The version is A1: the first change on phone A. Phone A sends it to the others.',
  ),
  step('Bob chooses sushi', { type: 'persisted', node: 'B' }).says(
    'Ann’s message is still on its way. So Bob’s version is B1, and A1 isn’t in it.',
  ),
  step('Phone A compares A1 and B1', { type: 'persisted', node: 'A', nth: 2 }).says(
    'Neither version contains the other. So neither plan is newer, and phone A keeps both.',
  ),
  step('Cem sees both plans', { type: 'completed', op: 'cem-chooses' }).says(
    'He chooses tacos. His version is A1 B1 C1, because he knew both plans.',
  ),
  step('Tacos for everybody', { type: 'delivered', kind: 'replicate', nth: 6 }).says(
    'A1 B1 C1 contains A1 and B1. So the phones know that tacos is newer, and replace both plans.',
  ),
]);

export const twins = {
  version: compare('One number', oneNumber, 'One per phone', perPhone).differs(
    'in the second run, each phone has a counter of its own',
  ),
};
