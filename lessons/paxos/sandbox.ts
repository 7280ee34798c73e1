import {
  adapt,
  allOf,
  anyOf,
  defineSandbox,
  defineTimeline,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  ACCEPTORS,
  acceptance,
  annsRejection,
  answersTooEarly,
  CUSTOMERS,
  hasBobAdopted,
  hasCrashed,
  hasSentNoName,
  isAnsweredTooEarly,
  isSoldTwice,
  isUnsold,
  keepsPromise,
  noValueForBob,
  proposal,
  proposesOwnName,
  slowAnn,
} from './conditions';
import { backToBack } from './scenario';
import puzzleTimeline from './timeline';

const promises = now.params({ mutant: 'none' });
const isDuel = [
  isUnsold,
  ...['ann', 'bob'].map((to) => run.has({ type: 'delivered', kind: 'rejection', to }, { atLeast: 6 })),
  now.params({ backoffUs: 0 }),
];
const bobFinishesForAnn = [
  hasCrashed('ann'),
  hasBobAdopted,
  run.returns('bob-books', 'Ann'),
  not(run.endsWith('ann-books', 'ok')),
];
const replacesAnn = [
  promises,
  run.hasFacts({ owner: 'Bob' }),
  anyOf(
    ...ACCEPTORS.map((node) => run.inOrder({ ...acceptance('Ann'), node }, { ...acceptance('Bob'), node })),
  ),
];
const isUnanswered = (node: string) => not(run.endsWith(`${node}-books`, 'ok'));
const isStuck = (node: string) => [isUnanswered(node), not(hasCrashed(node))];
const hasWithdrawn = (node: string) => allOf(hasCrashed(node), hasSentNoName(node));
const hasLoss = run.has({ type: 'dropped' });
const hasRetry = run.counts('attempts', { atLeast: 3 });
const isUndisturbed = not(
  anyOf(used('slider'), ...['prepare', 'promise', 'accept', 'accepted'].map(disturbed)),
);
const adoptsAnn = keyMoment(
  { after: proposal('bob', 'Ann') },
  'Bob has found “Ann”, so he sends her name, not his own.',
  hasBobAdopted,
);
const unreached = 'The sample lacks it: crash S1, crash S2.';
const STALE_ANSWER =
  'An acceptor answered a higher ballot, and then still accepted a lower one. So its answer became false.';
const annsRetry = { type: 'sent', kind: 'prepare', from: 'ann', contains: 3 } as const;
const timeline = defineTimeline({
  ...puzzleTimeline,
  lanes: { ann: 'Ann', S1: 'Acceptors', S2: 'Acceptors', S3: 'Acceptors', bob: 'Bob' },
  untilUs: 600 * ms,
  marks: [
    { on: { type: 'sent', kind: 'prepare', from: 'bob', to: 'S1', message: 1 }, label: 'prepare #{n}' },
    { on: { type: 'sent', kind: 'prepare', to: 'S1' }, label: '#{n}' },
    ...puzzleTimeline.marks.filter(({ on }) => on.type !== 'invoked'),
  ],
});

export default defineSandbox({
  replays: 'sell-the-seat-twice',
  attack: slowAnn,
  rules: 'Try to sell the seat twice.',
  healthy: 'Ann gets the seat in ballot #1. Bob finds her name in #2, and adopts it.',
  scenario: adapt(backToBack, { stop: { atUs: 3500 * ms }, playbackUsPerSecond: 80 * ms }),
  // A duel needs rejections that are faster than promises, which wait for the disk.
  variant: { params: { diskWriteUs: 30 * ms, backoffUs: 600 * ms } },
  slider: 'latency',
  timeline,
  settleUs: 3 * second,
  switches: [
    {
      id: 'promises',
      label: 'Answers are promises',
      off: { params: { mutant: 'promises-nothing' } },
      attack: ['off promises', ...slowAnn],
      round: {
        goal: 'An acceptor’s answer now promises nothing. Sell the seat twice.',
        start: ['off promises', 'delay S1 ann 10ms', 'delay ann S2 10ms', 'delay ann S3 10ms'],
        timeline: { ...timeline, untilUs: 1270 * ms },
        prompt: 'Slow Ann’s links with the slider, so that her name arrives just after Bob’s prepare.',
        misses: [
          say(
            'Ann’s name arrived before Bob’s prepare, so he found it and adopted it. Slow her down more.',
            hasBobAdopted,
          ),
          say(
            'Too slow: “Bob” was accepted first, and Ann’s lower ballot couldn’t replace it.',
            run.hasFacts({ owner: 'Bob' }),
            run.has(annsRejection),
          ),
        ],
        breaks: [
          {
            ...say(
              'The acceptors told Bob “no value”, and then still accepted “Ann”. So his own name got a majority too.',
              run.inOrder(noValueForBob, acceptance('Ann')),
              run.inOrder(acceptance('Ann'), acceptance('Bob')),
            ),
            keyMoment: proposesOwnName,
          },
        ],
        cures: [
          {
            ...say(
              'The acceptors had promised #2, so they rejected Ann’s #1. Their “no value” stayed true. Later, her #3 found “Bob”.',
              run.has(annsRetry),
              run.returns('ann-books', 'Bob'),
              run.has(annsRejection, 3),
              run.has(acceptance('Ann'), 0),
              run.returns('bob-books', 'Bob'),
            ),
            keyMoment: keepsPromise,
          },
        ],
      },
    },
    {
      id: 'waits',
      label: 'Random wait to retry',
      off: { params: { backoffUs: 0 } },
      attack: ['off waits', 'slider 90'],
      round: {
        goal: 'Ann and Bob now retry at once. Keep the seat from being sold.',
        start: ['off waits'],
        prompt: 'Slow all links with the slider, until Ann and Bob keep interrupting each other.',
        harm: [isUnsold],
        timeline: { ...timeline, untilUs: 1250 * ms },
        misses: [
          say(
            'Ann’s name was accepted before Bob’s prepare arrived, so he didn’t interrupt her. Slow the links more.',
            run.inOrder(acceptance('Ann'), { type: 'delivered', kind: 'prepare', from: 'bob' }),
          ),
          say(
            'Too slow: Ann’s retry came too late to interrupt Bob, so his name was accepted.',
            run.inOrder(acceptance('Bob'), { type: 'delivered', kind: 'prepare', from: 'ann', contains: 3 }),
          ),
        ],
        cures: [
          {
            ...say(
              'Ann was rejected, and waited before she tried again. That gave Bob time to finish. The price: her answer came late.',
              run.inOrder(annsRejection, acceptance('Bob')),
              run.inOrder(acceptance('Bob'), annsRetry),
              run.returns('ann-books', 'Bob'),
            ),
            keyMoment: keyMoment(
              { after: acceptance('Bob') },
              'Ann is still waiting, so nothing interrupts Bob’s accept.',
              run.has(annsRejection),
              not(run.has(annsRetry)),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The seat is sold at most once',
    keptIf: not(isSoldTwice),
    failures: [say('The seat was sold twice')],
  },
  price: {
    text: 'Ann and Bob get an answer',
    covers: ['a value is chosen'],
    keptIf: not(anyOf(isUnanswered('ann'), isUnanswered('bob'))),
    failures: [
      say('Neither Ann nor Bob got an answer', isUnanswered('ann'), isUnanswered('bob')),
      say('Ann got no answer', isUnanswered('ann')),
      say('Bob got no answer'),
    ],
  },
  reasons: [
    { ...say(STALE_ANSWER, isSoldTwice, ...isAnsweredTooEarly), keyMoment: answersTooEarly },
    { ...say(STALE_ANSWER, isSoldTwice), keyMoment: proposesOwnName },
    {
      ...say(
        'Each retry comes at once, and gets the rival’s accept rejected. That is safe, but the seat is never sold.',
        ...isDuel,
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'rejection', to: 'bob' } },
        'Ann is back with a higher ballot, so now Bob is rejected.',
        run.has({ type: 'delivered', kind: 'prepare', from: 'ann', contains: 3 }),
      ),
    },
    {
      ...say(
        'No ballot got a name to two acceptors. That is safe, but a sale needs a customer who reaches a majority.',
        isUnsold,
      ),
      unreached,
    },
    say(
      'Neither customer heard “accepted” from two acceptors, so neither knows who has the seat.',
      isUnanswered('ann'),
      isUnanswered('bob'),
    ),
    ...CUSTOMERS.map(([node, name]) =>
      say(
        `${name} didn’t hear “accepted” from two acceptors. That is safe, but Paxos can’t answer without a majority.`,
        ...isStuck(node),
      ),
    ),
    {
      ...say(
        '“Ann” was accepted, but never chosen. Bob’s majority hadn’t seen it, so a higher ballot could replace it.',
        ...replacesAnn,
      ),
      keyMoment: proposesOwnName,
    },
    ...CUSTOMERS.map(([node, name]) =>
      say(
        `${name} crashed before sending a name, so no two names competed. Try a later crash, or a delay.`,
        hasWithdrawn(node),
      ),
    ),
    {
      ...say(
        'Ann crashed without an answer. Bob found her name, adopted it, and finished her booking.',
        ...bobFinishesForAnn,
      ),
      keyMoment: adoptsAnn,
    },
    say(
      'A customer crashed before two acceptors had answered “accepted”.',
      anyOf(isUnanswered('ann'), isUnanswered('bob')),
    ),
    say(
      'Every message came on time, so Ann had her majority before Bob asked. Try slowing her down.',
      isUndisturbed,
    ),
    {
      ...say(
        'An acceptor had promised Bob’s #2, so it rejected Ann’s #1. She tried again, found his name, and adopted it.',
        promises,
        run.returns('ann-books', 'Bob'),
        run.has({ ...annsRejection, type: 'delivered' }),
      ),
      keyMoment: keepsPromise,
    },
    say('By luck, Bob found Ann’s name in time, and adopted it.', not(promises), hasBobAdopted),
    say('By luck, only “{owner}” reached a majority in time.', not(promises)),
    say(
      'A ballot was rejected or timed out, so its customer tried again. Only “{owner}” ever got a majority.',
      hasRetry,
    ),
    {
      ...say(
        'Two acceptors are enough, so Bob found Ann’s name despite what was lost, and adopted it.',
        hasBobAdopted,
        hasLoss,
      ),
      keyMoment: adoptsAnn,
    },
    {
      ...say(
        'Ann’s name still reached an acceptor before Bob’s prepare did, so he adopted it.',
        hasBobAdopted,
      ),
      keyMoment: adoptsAnn,
    },
  ],
});
