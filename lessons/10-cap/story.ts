/** The run of the story: a majority must approve, and the smaller side can’t. */

import { compare, step, story } from '#/author';
import { anyReplica, byMajority } from './worlds';

export default story(byMajority, [
  step('The network is cut', { type: 'command', verb: 'cut' }).says(
    'Alice has just asked A for 60. Now B can’t reach A or C. No replica has crashed, and no replica is told about the cut.',
  ),
  step('Bob asks B', { type: 'dropped', kind: 'forward' }).says(
    'B has a copy that says 100, but it may not decide alone. It forwards Bob’s withdrawal to A. That message is lost.',
  ),
  step('Alice gets her 60', { type: 'completed', op: 'alice-withdraws' }).says(
    'A has asked the others. C agreed. A and C are two of three replicas, and that is a majority.',
  ),
  step('Bob gets an error', { type: 'completed', op: 'bob-withdraws' }).says(
    'B has waited 440 ms and gives up. Bob has no money, but no wrong answer was given. That is the price of a correct account.',
  ),
]);

export const twins = {
  majority: compare('Any replica', anyReplica, 'A majority', byMajority).differs(
    'in the second run, a majority must approve each withdrawal',
  ),
};
