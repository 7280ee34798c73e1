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

const MISSING_POST = 'And a message didn’t get through to every phone.';

const isIncomplete = not(
  ...PHONES.flatMap((node) => [PROPOSAL, QUESTION, ANSWER].map((text) => sees(node, text))),
);
const lostPost = { type: 'dropped', kind: 'post' } as const;
const sendsOnce = now.params({ resendUs: 0 });
const isLostForGood = [sendsOnce, run.has(lostPost), not(anyOf(...PHONES.map(isDown)))];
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
const losesPostOf = (from: string) => run.has({ ...lostPost, from });

export default defineSandbox({
  replays: 'delete-the-table',
  attack: ['slider 5'],
  rules: 'Try to show a reply before its cause.',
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
      round: {
        goal: 'The phones show a message without waiting for its causes.',
        prompt: 'Ann’s question doesn’t reach Cem in time. Watch what he makes of Bob’s “Yes.”',
        cures: [
          {
            ...say(
              '“Yes.” depended on Ann’s question, so Cem’s phone held it until the question came. The price: he saw “Yes.” later.',
              ...cemHeldAnswer,
              questionFirst,
            ),
            keyMoment: waitsForQuestion,
          },
        ],
      },
    },
    {
      id: 'resend',
      label: 'Resend after 8 s',
      off: { params: { resendUs: 0 } },
      attack: ['off resend', 'cut Ann Cem from 1800ms to 2800ms'],
      round: {
        goal: 'Phones wait for causes, but never resend. Make one wait for ever.',
        start: ['off resend', 'cut Ann Cem from 5500ms to 6500ms'],
        prompt: 'Ann and Cem lose their link for 1 s. Drag that cut onto a message that “Yes.” depends on.',
        harm: [isIncomplete, isHolding],
        // The resent question arrives so late that its bar would have no room for a label.
        timeline: { ...timeline, untilUs: 11 * second, bars: [] },
        misses: [
          say(
            'Both questions had already crossed this link, so no cause was missing. Cut earlier.',
            not(isIncomplete),
            not(run.has(lostPost)),
          ),
        ],
        breaks: [
          {
            ...say(
              'The cut stopped both questions. Bob had seen them, so Ann’s and Cem’s phones hold his “Yes.” back for ever.',
              losesPostOf('Cem'),
              losesPostOf('Ann'),
              not(sees('Ann', ANSWER)),
              not(sees('Cem', ANSWER)),
            ),
            keyMoment: waitsForQuestion,
          },
          {
            ...say(
              'The cut stopped Ann’s question, and nothing sends it again. So Cem’s phone holds “Yes.” back for ever.',
              losesPostOf('Ann'),
              not(sees('Cem', ANSWER)),
            ),
            keyMoment: waitsForQuestion,
          },
          {
            ...say(
              'The cut stopped “Delete it?”, which Bob had seen. So Ann’s phone holds his “Yes.” back for ever.',
              losesPostOf('Cem'),
              not(sees('Ann', ANSWER)),
            ),
            keyMoment: keyMoment(
              { after: postDelivery(ANSWER, 'Ann') },
              'Cem’s message is missing, so Ann’s phone holds “Yes.”',
              not(sees('Ann', PROPOSAL)),
              not(sees('Ann', ANSWER)),
            ),
          },
        ],
        cures: [
          {
            ...say(
              'Cem’s phone hadn’t confirmed Ann’s question, so her phone sent it again. Then his phone could show “Yes.” too.',
              losesPostOf('Ann'),
              questionFirst,
            ),
            keyMoment: keyMoment(
              { before: postDelivery(QUESTION) },
              'The second copy of Ann’s question is about to free “Yes.”',
              not(sees('Cem', ANSWER)),
            ),
          },
          {
            ...say(
              'Ann’s phone hadn’t confirmed “Delete it?”, so Cem’s phone sent it again. Then her phone could show “Yes.” too.',
              losesPostOf('Cem'),
              sees('Ann', ANSWER),
            ),
            keyMoment: keyMoment(
              { before: postDelivery(PROPOSAL, 'Ann') },
              'The second copy of Cem’s question is about to free “Yes.”',
              not(sees('Ann', ANSWER)),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Each message appears after its causes',
    keptIf: not(anyOf(isDeleted, isMixedUp)),
    failures: [
      { ...say('Cem misread “Yes.”, and deleted the table', isDeleted), reaction: deleted.reaction },
      say('A message appeared before its cause'),
    ],
  },
  price: {
    text: 'Every chat ends up complete',
    covers: ['every message reaches every screen'],
    keptIf: not(isIncomplete),
    failures: [
      say('A message never reached one chat', ...isLostForGood),
      say('A chat still lacked a message'),
    ],
  },
  reasons: [
    {
      ...say(
        `Cem’s phone showed “Yes.” on arrival, without Ann’s question. ${MISSING_POST}`,
        isDeleted,
        isIncomplete,
      ),
      keyMoment: readsAnswerAlone,
    },
    {
      ...say('Cem’s phone showed “Yes.” on arrival, without Ann’s question.', isDeleted),
      keyMoment: readsAnswerAlone,
    },
    say(
      `A phone showed a message on arrival, without waiting for its cause. ${MISSING_POST}`,
      isMixedUp,
      isIncomplete,
    ),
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
      say(`${node}’s phone is down, so it can neither send nor receive.`, isIncomplete, isDown(node)),
    ),
    {
      ...say(
        'Bob’s phone still holds Ann’s question back, because “Delete it?” hasn’t reached him.',
        ...bobHeldQuestion,
        not(sees('Bob', QUESTION)),
      ),
      keyMoment: waitsForProposal,
    },
    {
      ...say(
        'Cem’s phone still holds “Yes.” back, because Ann’s question hasn’t reached him.',
        ...cemHeldAnswer,
        not(sees('Cem', QUESTION)),
      ),
      keyMoment: waitsForQuestion,
    },
    say('A message hasn’t got through yet. No ordering rule says when a message arrives.', isIncomplete),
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
      'By luck, every message arrived after its causes. No phone would have waited for them.',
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
});
