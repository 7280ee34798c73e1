/** The run of the story: a “yes” without its question, and a table that is gone. */

import { compare, step, story } from '#/author';
import { ANSWER, atOnce, held, QUESTION, shown } from './worlds';

export default story(atOnce, [
  step('Ann asks back', { type: 'invoked', op: 'ann-asks' }).says(
    'Do customers still use the table? Bob gets her question after 0.1 s. Cem will get it after 5 s.',
  ),
  step('Bob answers', { type: 'sent', from: 'Bob', kind: 'post', holding: ANSWER }).says(
    'He has read Ann’s question, and writes “Yes.” to both of them.',
  ),
  step('Cem sees a “Yes.”', shown(ANSWER)).says(
    'His screen says: “Delete it? Yes.” Nothing tells him that a message is missing.',
  ),
  step('Cem deletes the table', shown('Deleted.')).says('He has waited 1 s. Customers were still using it.'),
  step('The question arrives', shown(QUESTION)).says(
    'It is 1.8 s too late. No message was lost, and no link changed the order of its messages.',
  ),
]);

export const twins = {
  held: compare('Shown at once', atOnce, 'Shown after the question', held).differs(
    'in the second run, a reply waits for its question',
  ),
};
