/** An election, a write, and the election after which the write is still there. */

import { compare, step, story } from '#/author';
import { threeHaveIt, twoHaveIt } from './worlds';

export default story(threeHaveIt, [
  step('S1 asks for votes', { type: 'sent', kind: 'RequestVote' }).says(
    'No server leads yet. S1’s timeout is the first to end. S1 starts term 1, votes for itself, and asks the others.',
  ),
  step('S1 leads term 1', { type: 'persisted', node: 'S1', key: 'led' }).says(
    'Three of five servers have voted for S1. Each server votes only once per term, so no other server can win this term.',
  ),
  step('Alice writes “red”', { type: 'persisted', node: 'S1', key: 'log', nth: 2 }).says(
    'S1 writes “red” to its log and sends it on. The messages to S4 and S5 are lost. Alice has no answer yet.',
  ),
  step('Three of five have stored it', {
    type: 'delivered',
    kind: 'Appended',
    from: 'S3',
    to: 'S1',
    message: 6,
  }).says('S1, S2 and S3 are a majority. That makes “red” committed, and S1 answers Alice.'),
  step('Alice has her answer, and S1 crashes', { type: 'crashed', node: 'S1' }).says(
    '“Red” is still committed, but only S1 knew that. So S2 and S3 show it as only stored. S4 and S5 have never heard of “red”.',
  ),
  step('S4 asks for votes', { type: 'sent', from: 'S4', kind: 'RequestVote' }).says(
    'S4’s timeout ends first. It starts term 2. Its request says how its log ends: after entry 1.',
  ),
  step('Two servers say no', { type: 'delivered', kind: 'Vote', from: 'S5', to: 'S4' }).says(
    'S2 and S3 have “red” in their logs and S4 doesn’t, so they refuse. S4 gets two votes of five: its own and S5’s.',
  ),
  step('S3 leads term 3', { type: 'persisted', node: 'S3', key: 'led' }).says(
    'S3 has “red”, so nobody has a reason to refuse. S3 now sends S4 and S5 what they missed.',
  ),
  step('Bob reads “red”', { type: 'completed', op: 'bob-reads' }).says(
    'The leader that answered Alice is gone. Her write isn’t.',
  ),
]);

export const twins = {
  stored: compare('Three have “red”', threeHaveIt, 'Two have “red”', twoHaveIt).differs(
    'in the second run, S2 misses the write too',
  ),
};
