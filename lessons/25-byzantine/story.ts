/** The run of the story: A says two different things, and neither B nor C can find out who is wrong. */

import { compare, step, story } from '#/author';
import { aLies, cLies, fourALiesToC } from './worlds';

export default story(aLies, [
  step('A says two different things', { type: 'sent', kind: 'order', nth: 2 }).says(
    'A has decided to pay Nora. It tells B to pay, and C not to pay.',
  ),
  step('B and C compare', { type: 'delivered', kind: 'order', to: 'C' }).says(
    'Neither of them can see what A told the other. So each tells the other what it has heard.',
  ),
  step('C hears two stories', { type: 'persisted', node: 'C', key: 'pays' }).says(
    'A said “don’t pay”, and B says that A said “pay”. C can’t tell who is lying. So it does what A told it, and doesn’t pay.',
  ),
  step('B does the opposite', { type: 'persisted', node: 'B', key: 'pays' }).says(
    'B can’t tell either. It follows the same rule as C, and pays.',
  ),
]);

export const twins = {
  'who-lied': compare('A lies', aLies, 'C lies', cLies).differs(
    'in the second run, A tells the truth, and C lies to B',
  ),
  four: compare('Three servers', aLies, 'Four servers', fourALiesToC).differs(
    'in the second run, there is a fourth server',
  ),
};
