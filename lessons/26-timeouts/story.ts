/** The run of the story: the database gets slow, and soon it works only for users who have left. */

import { compare, step, story } from '#/author';
import { slow, timeLeft } from './worlds';

export default story(slow, [
  step('The database gets slow', { type: 'command', verb: 'set' }).says(
    'Until now, every user got an answer. Now the database can handle only 28 requests per second, and 50 arrive. The others wait in a queue.',
  ),
  step('The first user gives up', { type: 'timer fired', node: 'users', name: 'time-out of 234' }).says(
    'This user has waited 1 s and leaves. The request stays in the queue, because nobody removes it.',
  ),
  step('The database answers anyway', { type: 'sent', kind: 'answer', from: 'database', nth: 234 }).says(
    'It has done the work, and the answer is right. But the user has left.',
  ),
  step('Its queue is full', { type: 'sent', kind: 'refusal', from: 'database' }).says(
    '100 requests are waiting. The next one has already waited 2 s, so its user has left too. That is now true of every request that the database starts.',
  ),
  step('Always busy, always too late', { type: 'sent', kind: 'request', from: 'users', nth: 620 }).says(
    'The database hasn’t rested for a moment. No user has got an answer for 6 s.',
  ),
]);

export const twins = {
  'time-left': compare('Plain requests', slow, 'Deadline sent', timeLeft).differs(
    'in the second run, each request says how long its caller will still wait',
  ),
};
