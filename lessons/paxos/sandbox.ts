import { adapt, defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import { hasBobAdopted, hasCrashed, isSoldTwice, isUnsold, slowAnn, soldTwice, unsold } from './conditions';
import { backToBack } from './scenario';
import timeline from './timeline';

const promises = now.params({ mutant: 'none' });
const isDuel = [
  isUnsold,
  ...['ann', 'bob'].map((to) => run.has({ type: 'delivered', kind: 'rejection', to }, { atLeast: 6 })),
  run.has({ type: 'dropped' }, 0),
];
const bobFinishesForAnn = [
  hasCrashed('ann'),
  hasBobAdopted,
  run.returns('bob-books', 'Ann'),
  not(run.endsWith('ann-books', 'ok')),
];

export default defineSandbox({
  replays: 'sell-the-seat-twice',
  attack: slowAnn,
  rules: 'Try to sell the seat twice now.',
  healthy: 'Ann gets the seat in ballot #1. Bob finds her name in #2, and adopts it.',
  scenario: adapt(backToBack, { stop: { atUs: 3500 * ms }, playbackUsPerSecond: 80 * ms }),
  // A duel needs rejections that are faster than promises, which wait for the disk.
  variant: { params: { diskWriteUs: 30 * ms, backoffUs: 600 * ms } },
  slider: 'latency',
  timeline: {
    ...timeline,
    untilUs: 1000 * ms,
    marks: [
      { on: { type: 'persisted', key: 'promised', contains: 2 }, label: 'promises #2', when: [promises] },
      ...timeline.marks
        .filter(({ on }) => on.type !== 'invoked')
        .map((mark) => (mark.on.kind === 'promise' ? { ...mark, when: [not(promises)] } : mark)),
      { on: { type: 'sent', kind: 'prepare', to: 'S1' }, label: '#{n}' },
    ],
  },
  settleUs: 3 * second,
  switches: [
    { id: 'promises', label: 'Answers are promises', off: { params: { mutant: 'promises-nothing' } } },
    { id: 'waits', label: 'Random wait to retry', off: { params: { backoffUs: 0 } } },
  ],
  outcomes: [
    soldTwice,
    unsold,
    { when: [run.hasFacts({ uninformed: [] })], text: 'Sold to {owner}', status: 'ok' },
    { when: [not(isUnsold)], text: 'Sold to {owner}, but not all know', status: 'degraded' },
  ],
  reasons: [
    say(
      'An acceptor answered a higher ballot, and then still accepted a lower one. So its answer became false.',
      isSoldTwice,
    ),
    say(
      'After each new prepare, the acceptors reject the other customer’s accept. Paxos stays safe, but chooses nothing.',
      ...isDuel,
    ),
    say(
      'Ann crashed without an answer. Bob found her name, adopted it, and finished her booking.',
      ...bobFinishesForAnn,
    ),
    say(
      'An acceptor had promised Bob’s #2, so it rejected Ann’s #1. She tried again, found his name, and adopted it.',
      promises,
      run.returns('ann-books', 'Bob'),
      run.returns('bob-books', 'Bob'),
      run.has({ type: 'sent', kind: 'rejection', contains: { n: 1, promised: 2 } }),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Crash Ann before she has an answer, and let Bob finish her booking.',
      when: bobFinishesForAnn,
      hint: 'Let the crash begin after her name has left, and before the replies are back.',
      solution: ['crash ann from 180ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Lose no message, and make Ann and Bob block each other until the end.',
      when: isDuel,
      hint: 'Switch the random waits off. Then slow the network, until each prepare arrives just before the other’s accept.',
      solution: ['off waits', 'slider 90'],
    },
  ],
});
