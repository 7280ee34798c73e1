import { adapt, defineSandbox, ms, not, now, run, say, used } from '#/course/author';
import {
  annProtests,
  hasAnsweredLeo,
  hasReceivedWrite,
  isBackwards,
  isLeoKeptWaiting,
  isSaved,
  isStale,
  keptWaiting,
  neverSaved,
} from './conditions';
import scenario, { writeOneReadOne, writeTwoReadTwo } from './scenario';
import timeline from './timeline';

const overlaps = now.params({ writeQuorum: 2, readQuorum: 2 });
const areBothServed = run.counts('reads', 2);
const isEarly = run.counts('early', { atLeast: 1 });
const isAnnUpdatedDirectly = run.inOrder(
  { type: 'delivered', kind: 'store', from: 'singapore', to: 'york' },
  { type: 'sent', kind: 'answer', to: 'ann' },
);
const readAt = (node: string, at: number) => ({ id: `${node}-reads`, at, node, op: { f: 'read' } });

export default defineSandbox({
  replays: 'keep-leo-waiting',
  attack: ['slider 250'],
  rules: 'Try to keep Leo waiting now, or to show an old price.',
  healthy: 'Leo waits 200 ms, for Dublin. Bob and Ann each wait 180 ms, and get $12.',
  // The customers don't wait for “saved” here, so that their reads can overlap the write.
  scenario: adapt(scenario, {
    script: [],
    playbackUsPerSecond: 70 * ms,
    knobs: { link: { label: 'Longest link' } },
  }),
  variant: {
    ...writeTwoReadTwo,
    params: { writeBack: true, resendUs: 0 },
    workload: [
      { id: 'leo-saves', at: 10 * ms, node: 'leo', op: { f: 'write', value: '$12' } },
      readAt('bob', 230 * ms),
      readAt('ann', 450 * ms),
    ],
  },
  slider: 'link',
  timeline: {
    ...timeline,
    untilUs: 700 * ms,
  },
  switches: [
    { id: 'quorums', label: 'Quorums of 2', off: writeOneReadOne },
    { id: 'repair', label: 'Read repair', off: { params: { writeBack: false } } },
  ],
  outcomes: [
    {
      when: [isStale, run.returns('ann-reads', '$10')],
      text: 'An old price after “saved”',
      status: 'violated',
      reaction: annProtests,
    },
    {
      when: [isStale],
      text: 'An old price after “saved”',
      status: 'violated',
      reaction: { ...annProtests, person: 'Bob' },
    },
    { when: [isBackwards], text: 'First $12, and then $10', status: 'violated', reaction: annProtests },
    neverSaved,
    { when: [not(areBothServed)], text: 'Not every customer is served', status: 'degraded' },
    keptWaiting,
    {
      when: [run.counts('readMs', { atLeast: 301 })],
      text: 'A customer waited {readMs} ms',
      status: 'degraded',
    },
    { when: [isSaved], text: 'Leo waited only {writeMs} ms', status: 'ok' },
  ],
  reasons: [
    say('R + W is only 2, and a read used a copy that the write hadn’t reached.', isStale),
    say(
      'Leo’s write wasn’t confirmed. One read found the $12, and a later read used only copies without it.',
      isBackwards,
    ),
    say('His request never reached Singapore.', not(hasReceivedWrite)),
    say('Singapore confirmed the write, but Leo never got that answer.', not(isSaved), hasAnsweredLeo),
    say(
      'Singapore stored $12, but couldn’t confirm a second copy. The new price may still be read.',
      not(isSaved),
    ),
    say(
      'A read has to reach the customer’s own city, and that city has to hear from its quorum.',
      not(areBothServed),
    ),
    say(
      'A quorum of two can leave out the slowest city, but it must wait for the faster one.',
      isLeoKeptWaiting,
      overlaps,
      not(used('delay leo')),
    ),
    say(
      'His wait includes his own link to Singapore, and no choice of quorums shortens that.',
      isLeoKeptWaiting,
      used('delay leo'),
    ),
    say('A read began before “saved”, so its $10 is allowed.', isEarly),
    say('Each request waited only for the first other city to answer, and both customers got $12.', overlaps),
    say(
      'R + W is only 2. By luck, Bob’s read repair took $12 to Ann’s city in time.',
      not(isAnnUpdatedDirectly),
    ),
    say('Both customers got $12, by luck: R + W is only 2, but the price arrived in time.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make Leo’s write succeed, but take over 500 ms again.',
      when: [isLeoKeptWaiting, areBothServed, not(isBackwards)],
      hint: 'Singapore needs only one other city now. How many links must be slow?',
      solution: ['slider 250', 'delay dublin singapore 200ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With quorums of 2, show Bob $12, and then Ann $10.',
      when: [isBackwards, overlaps],
      hint: 'Switch read repair off, and drop both of Singapore’s updates. Then make Bob’s read use Singapore.',
      solution: [
        'off repair',
        'drop store 1 singapore>dublin',
        'drop store 1 singapore>york',
        'drop query 1 dublin>york',
      ],
    },
  ],
});
