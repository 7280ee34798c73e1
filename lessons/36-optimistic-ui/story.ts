/** The run of the story: a comment gets lost, then an answer, and your phone says the same about both. */

import { compare, step, story } from '#/author';
import { keptTrying, recognised, tenComments } from './worlds';

export default story(tenComments, [
  step('Your second comment gets lost', { type: 'dropped', kind: 'order' }).says(
    'The first comment got an answer, so your phone says “sent”. The second never reaches the server.',
  ),
  step('“Not sent”, and that’s true', { type: 'completed', seen: 'timeout' }).says(
    'After 1 s, no answer has come. Your phone guesses that the comment got lost. This time it’s right.',
  ),
  step('Now an answer gets lost', { type: 'dropped', kind: 'confirmation' }).says(
    'Your third comment reaches the server, and your friends see it. Only the answer gets lost.',
  ),
  step('“Not sent”, and that’s a lie', { type: 'completed', seen: 'timeout', nth: 2 }).says(
    'Again, no answer has come. To your phone, both cases look the same, so it says the same.',
  ),
  step('Two of five are wrong', { type: 'completed', nth: 10 }).says(
    'Your phone marks 5 comments as “not sent”. Your friends see 2 of them.',
  ),
]);

export const twins = {
  numbers: compare('Repeats shown', keptTrying, 'Repeats ignored', recognised).differs(
    'in the second run, the server recognises the comment’s number, and shows it once',
  ),
};
