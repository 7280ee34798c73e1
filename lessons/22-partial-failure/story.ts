/** The run of the story: three faults, one silence, and two servers that come back from the dead. */

import { compare, step, story } from '#/author';
import { patient, threeFaults } from './worlds';

const verdict = (peer: string, is: 'dead' | 'back') =>
  ({ type: 'persisted', key: 'verdicts', holding: peer, nth: is === 'dead' ? 1 : 2 }) as const;

export default story(threeFaults, [
  step('All three answer', { type: 'delivered', kind: 'answer', from: 'C', nth: 3 }).says(
    'Every half second, the monitor asks each server: are you there?',
  ),
  step('Three faults at once', { type: 'command', verb: 'cut' }).says(
    'A crashes. B freezes: its program is still there, but it does nothing. C works, but its cable is unplugged.',
  ),
  step('One answer is missing', { type: 'timer fired', node: 'monitor', name: 'wait for C' }).says(
    'The monitor has waited 400 ms for each server. It sees three times the same: nothing. After three more missed answers, it declares a server dead.',
  ),
  step('Three are declared dead', verdict('C', 'dead')).says(
    'Four answers in a row are missing. The monitor is right about A, and wrong about B and C.',
  ),
  step('Two come back', verdict('C', 'back')).says(
    'B runs again, and C is plugged in. Neither of them knows that it was “dead”. A stays silent.',
  ),
]);

export const twins = {
  patience: compare('4 missed answers', threeFaults, '10 missed answers', patient).differs(
    'in the second run, the monitor waits for 10 missed answers',
  ),
};
