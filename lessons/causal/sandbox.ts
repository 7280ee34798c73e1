import {
  anyOf,
  defineSandbox,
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
  bobHeldQuestion,
  cemHeldAnswer,
  deleted,
  isCausal,
  isDeleted,
  isDown,
  isMixedUp,
  readsAnswerAlone,
  sees,
  waitsForQuestion,
} from './conditions';
import scenario, {
  ANSWER,
  causalAndFast,
  PROPOSAL,
  postDelivery,
  QUESTION,
  questionFirst,
  screenUpdate,
} from './scenario';
import timeline from './timeline';

const PHONES = ['Ann', 'Bob', 'Cem'];
/** Who can see which post before which of its causes. */
const EARLY_POSTS = [
  ['Cem', ANSWER, QUESTION],
  ['Bob', QUESTION, PROPOSAL],
  ['Ann', ANSWER, PROPOSAL],
] as const;

const isIncomplete = not(
  ...PHONES.flatMap((node) => [PROPOSAL, QUESTION, ANSWER].map((text) => sees(node, text))),
);
const lostPost = { type: 'dropped', kind: 'post' } as const;
const sendsOnce = now.params({ resendUs: 0 });
const isLostForGood = [sendsOnce, run.has(lostPost), not(anyOf(...PHONES.map(isDown)))];
const wasHeldBack = run.counts('released', { atLeast: 1 });
const isUntested = [not(isIncomplete), not(anyOf(used('slider'), disturbed('post')))];
const isHolding = anyOf(
  ...PHONES.flatMap((node) => [[{}], [{}, {}]].map((holdback) => now.node(node, { state: { holdback } }))),
);
const hasTwoOrders = [
  isCausal,
  run.inOrder(screenUpdate(QUESTION, 'Ann'), screenUpdate(PROPOSAL, 'Ann')),
  run.inOrder(screenUpdate(PROPOSAL), screenUpdate(QUESTION)),
];
const waitsForProposal = keyMoment(
  { after: postDelivery(QUESTION, 'Bob') },
  'Cem’s message is missing, so Bob’s phone holds Ann’s back.',
  not(sees('Bob', PROPOSAL)),
  not(sees('Bob', QUESTION)),
);

export default defineSandbox({
  replays: 'delete-the-table',
  attack: ['slider 5'],
  rules: 'Try to make Cem delete the table now.',
  healthy: 'Every message arrives after its causes, so no phone has to hold one back.',
  scenario: { ...scenario, playbackUsPerSecond: 1100 * ms },
  variant: causalAndFast,
  slider: 'ann-to-cem',
  settleUs: 18 * second,
  timeline: { ...timeline, untilUs: 11 * second },
  switches: [
    {
      id: 'causes',
      label: 'Wait for causes',
      off: { knobs: { hold: 'arrival' } },
      attack: ['off causes', 'slider 5'],
    },
    {
      id: 'resend',
      label: 'Resend after 8 s',
      off: { params: { resendUs: 0 } },
      attack: ['off resend', 'drop post 1 Ann>Cem'],
    },
  ],
  outcomes: [
    deleted,
    { when: [isMixedUp], text: 'A message came before its cause', status: 'violated' },
    { when: isLostForGood, text: 'A chat will never be complete', status: 'violated' },
    { when: [isIncomplete], text: 'Table safe, but a chat is incomplete', status: 'uncovered' },
    { when: isUntested, text: 'The table is safe', status: 'untested' },
    { when: [anyOf(wasHeldBack, run.has(lostPost))], text: 'Table safe, after a wait', status: 'degraded' },
    { when: [not(isDeleted)], text: 'The table is safe', status: 'ok' },
  ],
  reasons: [
    {
      ...say('Cem’s phone showed “Yes.” on arrival, without Ann’s question.', isDeleted),
      keyMoment: readsAnswerAlone,
    },
    ...EARLY_POSTS.map(([node, post, cause]) => ({
      ...say(
        `${node}’s phone showed “${post}” without “${cause}”, which its author had seen. The table survived.`,
        run.hasFacts({ misordered: { reader: node, post, cause } }),
      ),
      keyMoment: keyMoment(
        { after: screenUpdate(post, node) },
        `${node} gets “${post}” before its cause, “${cause}”`,
        not(run.inOrder(screenUpdate(cause, node), screenUpdate(post, node))),
      ),
    })),
    ...[
      say(
        'A lost message is never sent again, so all that depends on it must wait forever.',
        ...isLostForGood,
        isHolding,
      ),
      say('A message was lost, and nothing sends it again.', ...isLostForGood),
    ].map((reason) => ({
      ...reason,
      keyMoment: keyMoment(
        { after: lostPost },
        'A message is lost on its way, and it is sent only once.',
        sendsOnce,
      ),
    })),
    ...PHONES.map((node) =>
      say(
        `${node}’s phone is down. The fixes keep the order, but can’t make a crashed phone send or receive.`,
        isIncomplete,
        isDown(node),
      ),
    ),
    {
      ...say(
        'Bob’s phone still holds Ann’s question back. The fixes can’t make “Delete it?” reach him.',
        ...bobHeldQuestion,
        not(sees('Bob', QUESTION)),
      ),
      keyMoment: waitsForProposal,
    },
    {
      ...say(
        'Cem’s phone still holds “Yes.” back. The fixes can’t make Ann’s question reach him.',
        ...cemHeldAnswer,
        not(sees('Cem', QUESTION)),
      ),
      keyMoment: waitsForQuestion,
    },
    say(
      'A message hasn’t got through yet. The fixes promise the right order, but not when a message arrives.',
      isIncomplete,
    ),
    say(
      'No chat message was lost or delayed. Try slowing Ann’s question to Cem, or dropping it.',
      ...isUntested,
    ),
    {
      ...say(
        'Ann and Cem each asked before seeing the other’s question, so their orders differ. Causal order allows that.',
        ...hasTwoOrders,
      ),
      keyMoment: keyMoment(
        { after: screenUpdate(PROPOSAL, 'Ann') },
        'Ann has “Still used?” at the top, and Cem has “Delete it?”',
        sees('Ann', QUESTION),
        sees('Cem', PROPOSAL),
      ),
    },
    {
      ...say(
        'Ann had seen “Delete it?”, and Bob hadn’t. So his phone held her question back.',
        ...bobHeldQuestion,
      ),
      keyMoment: waitsForProposal,
    },
    {
      ...say(
        'Bob had seen Ann’s question, and Cem hadn’t. So Cem’s phone held “Yes.” back.',
        ...cemHeldAnswer,
      ),
      keyMoment: waitsForQuestion,
    },
    say(
      'Every message arrived after its causes. That was luck, because no phone waits for them.',
      not(isCausal),
    ),
    say(
      'Phones resend, so another copy of a lost message arrived. No phone showed a message before its causes.',
      run.has(lostPost),
    ),
    say(
      '“Still used?” still reached Cem {gap} before “Yes.”, so his phone had nothing to hold back.',
      questionFirst,
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make Bob’s phone hold Ann’s question back.',
      when: bobHeldQuestion,
      hint: 'What had Ann seen when she asked? Delay that message on its way to Bob.',
      solution: ['delay Bob Cem 3000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Keep causal order, but give Ann and Cem complete chats in different orders.',
      when: [...hasTwoOrders, not(isIncomplete)],
      hint: 'Make the two questions concurrent: let Ann ask before “Delete it?” reaches her.',
      solution: ['delay Ann Cem 1000ms'],
    },
  ],
});
