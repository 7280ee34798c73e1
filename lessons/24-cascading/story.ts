/** The run of the story: ten seconds of a slow database, and no end of it. */

import { compare, step, story } from '#/author';
import { collapse, withBudget } from './worlds';

export default story(collapse, [
  step('The database gets slow', { type: 'command', verb: 'set' }).says(
    'Until now, every user got an answer. Now the database can handle only 28 requests per second, and users make 50 calls.',
  ),
  step('Its queue is full', { type: 'sent', kind: 'refusal', from: 'database' }).says(
    '50 requests are waiting, and the last one waits 1.8 s. Stock gives up after 400 ms and sends its request again.',
  ),
  step('The database is fast again', { type: 'command', verb: 'set', nth: 2 }).says(
    'It can handle 83 requests per second, as before. Users still make 50 calls. Nothing is broken any more.',
  ),
  step('Ten seconds later', { type: 'sent', kind: 'request', from: 'users', message: 1340 }).says(
    'Still nobody gets an answer. About four requests reach the database for every call, and that is more than it can handle.',
  ),
]);

export const twins = {
  budget: compare('No limit', collapse, 'Retry budget', withBudget).differs(
    'in the second run, each service may send one retry for every ten requests',
  ),
};
