import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import { hasPhoneForgotten, incomplete, isLoaded, isNeverOpened, isOpenedLate, slow } from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const params = { batchSize: 6, hedgeUs: 300 * ms };
const hasAllFixes = now.params({ ...params, strategy: 'parallel' });
const asksAgain = run.has({ type: 'timer fired', node: 'phone' });
const losesNothing = [run.has({ type: 'dropped' }, 0), run.has({ type: 'crashed' }, 0)];

export default defineSandbox({
  replays: 'make-the-menu-slow',
  attack: ['slider 17000'],
  rules: 'Try to make Nora wait over a second now.',
  healthy: 'Two requests for 6 dishes leave together, so the menu needs one round trip.',
  scenario: {
    ...scenario,
    playbackUsPerSecond: 80 * ms,
    faultDefaults: { atUs: 0, downtimeUs: 100 * ms, delayUs: 70 * ms },
  },
  variant: { knobs: { distance: 3500, strategy: 'parallel' }, params },
  slider: 'distance',
  timeline: { ...timeline, untilUs: 600 * ms },
  settleUs: 8 * second,
  switches: [
    { id: 'batches', label: 'Batches of 6', off: { params: { batchSize: 1 } } },
    { id: 'parallel', label: 'Parallel requests', off: { knobs: { strategy: 'sequential' } } },
    { id: 'hedge', label: 'Ask again after 300 ms', off: { params: { hedgeUs: 0 } } },
  ],
  outcomes: [
    { ...incomplete, status: 'violated' },
    { ...slow, status: 'violated' },
    { when: [asksAgain], text: 'Nora waited {wait}', status: 'degraded' },
    { when: [run.counts('ms', { atLeast: 251 })], text: 'Nora waited {wait}', status: 'degraded' },
    {
      when: [isLoaded],
      text: 'Nora waited only {wait}',
      status: 'ok',
      reaction: { person: 'Nora', mood: 'pleased', says: 'That was quick!' },
    },
  ],
  reasons: [
    say('A crashed phone asks for nothing.', isNeverOpened),
    say('The phone crashed before it had the menu, and forgot its requests.', hasPhoneForgotten),
    say(
      'A request and its one repeat both got no answer. Asking again helps only if the second try gets through.',
      not(isLoaded),
      asksAgain,
    ),
    say(
      'A request got no answer, and the phone never asks again. The menu needs every answer.',
      not(isLoaded),
    ),
    say('The phone could ask only after its restart.', isOpenedLate, run.counts('trips', 1)),
    say(
      'Each request waited for the answer before it, so Nora paid for the distance {trips} times.',
      run.counts('trips', { atLeast: 2 }),
      not(asksAgain, run.counts('slowMenus', 0)),
    ),
    say(
      'The answers were only slow, so asking again made the server repeat its work.',
      asksAgain,
      ...losesNothing,
    ),
    say('An answer was still missing after 300 ms, so the phone asked again.', asksAgain),
    say(
      'Without batches, the server is 25 ms quicker. But Nora needs 12 answers instead of 2, and each could be late.',
      now.params({ strategy: 'parallel', batchSize: 1 }),
      run.counts('ms', { atMost: 250 }),
    ),
    say('No request waited for another, so Nora paid for the distance only once.', run.counts('trips', 1)),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With all fixes on, make the server get 4 requests. Lose no message.',
      when: [hasAllFixes, run.counts('requests', 4), ...losesNothing],
      hint: 'The phone can’t tell an unlucky answer from a slow link. Make every round trip take over 300 ms.',
      solution: ['slider 17000', 'delay phone server 70ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With all fixes on, leave Nora with exactly half of the menu.',
      when: [hasAllFixes, run.counts('dishes', 6)],
      hint: 'Drop one of the two answers. Then stop the phone’s second try too.',
      solution: ['drop answer 2 server>phone', 'cut phone server from 250ms'],
    },
  ],
});
