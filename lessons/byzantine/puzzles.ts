import {
  anyOf,
  bothWays,
  definePuzzles,
  disturbed,
  goal,
  keyMoment,
  loss,
  ms,
  not,
  now,
  range,
  run,
  say,
  sayTiming,
  slider,
  used,
  withoutNodes,
} from '#/course/author';
import {
  decides,
  decision,
  hack,
  hasLied,
  isDisobeyed,
  isMessageMissing,
  isSplit,
  isUndecided,
  missesOrder,
  outvotesA,
  tellsTwoStories,
  twoBalances,
} from './conditions';
import scenario, { cInventsPayment, cLies, honest } from './scenario';
import timeline, { timelineWithD } from './timeline';

const allDecide = (pays: boolean) => ['B', 'C', 'D'].map((node) => decides(node, pays));

const withoutD = withoutNodes(scenario, 'D');
const threeServers = {
  ...withoutD,
  scene: 'three-generals',
  knobs: [
    ...withoutD.knobs,
    slider(
      'loss',
      'Messages lost',
      loss([...bothWays('A', 'B', 'C'), ...bothWays('B', 'C')]),
      range(0, 100, 10, '%'),
      { default: 0 },
    ),
  ],
};

const tieOutcomes = [
  { when: [isSplit], text: 'B and C disagree', status: 'violated', reaction: twoBalances },
  { when: [isDisobeyed], text: 'B disobeys', status: 'violated' },
  { when: [run.hasFacts({ isCommanderHonest: true })], text: 'B obeys', status: 'ok' },
  { when: [not(isSplit)], text: 'They agree', status: 'ok' },
] as const;

const hasTie = keyMoment(
  { after: decision('B') },
  'B has one “pay” and one “don’t”, and can’t tell who lied.',
  now.params({ hasFourthServer: false }),
  anyOf(
    ...[true, false].map((pays) =>
      now.node('B', { state: { order: { pays }, reports: { C: { pays: !pays } } } }),
    ),
  ),
);
const outvotesC = keyMoment(
  { after: decision('B') },
  'B has “pay” from A and via D, which outvotes C’s “don’t”.',
  now.node('B', { state: { order: { pays: true }, reports: { C: { pays: false }, D: { pays: true } } } }),
);

const LONG_ROUND_US = 400 * ms;
const failuresOfThree = [
  say(
    'Every message was already on time. Waiting longer brings no new evidence, so B and C still have a tie.',
    isSplit,
    now.params({ roundUs: LONG_ROUND_US }),
  ),
  say(
    'Server A computes a correct checksum for its lie. A checksum shows that a message is unchanged, not that it is true.',
    anyOf(isSplit, isDisobeyed),
  ),
];

export default definePuzzles(
  {
    kind: 'live',
    id: 'split-the-bank',
    title: 'Make two bank servers disagree',
    situation:
      'Servers B and C each keep a copy of Nora’s account. Server A orders a payment, and they tell each other what A said. If the two versions differ, each obeys A.',
    rules: 'Make B and C disagree, although every message arrives in time.',
    concept: 'Byzantine fault',
    hints: ['Crashes and network faults only cause silence. What else can go wrong with a server?'],
    scenario: threeServers,
    variant: honest,
    healthy: 'Server A says “pay”. B and C repeat that to each other, and both pay.',
    slider: 'loss',
    action: hack,
    timeline,
    settleUs: 200 * ms,
    goal: [isSplit, not(isMessageMissing)],
    solution: ['action'],
    outcomes: [
      {
        when: [isSplit, isMessageMissing],
        text: 'A split, but a message is missing',
        status: 'violated',
        reaction: twoBalances,
      },
      {
        when: [isSplit, decides('B', true)],
        text: 'B pays, and C doesn’t',
        status: 'violated',
        reaction: twoBalances,
      },
      { when: [run.counts('paying', 2)], text: 'Both pay', status: 'ok' },
      { when: [decides('B', false), decides('C', false)], text: 'Neither pays', status: 'degraded' },
      { when: [isUndecided], text: 'Not every server decides', status: 'degraded' },
    ],
    explanations: [
      {
        ...say('Server A told B “pay”, and told C “don’t”. Each obeyed the order that it got.'),
        keyMoment: tellsTwoStories,
      },
    ],
    misses: [
      say(
        'A server crashed before it could decide, so it contradicts no other. What is worse than silence?',
        isUndecided,
      ),
      say(
        'Server A lied, but a message was also lost or late. Is the lie alone enough?',
        hasLied,
        isMessageMissing,
      ),
      ...['B', 'C'].map((node) =>
        say(
          `They disagree, but only because A’s order didn’t reach ${node} in time. What is worse than silence?`,
          isSplit,
          missesOrder(node),
        ),
      ),
      say(
        'No order came in time, and silence counts as “don’t”. What is worse than silence?',
        run.counts('paying', 0),
      ),
      sayTiming(
        'Your hack began {gap} after A had sent its orders.',
        run.inOrder({ type: 'sent', kind: 'order' }, { type: 'command', verb: 'set' }),
        used('action'),
        not(hasLied),
      ),
      say(
        'You hit a message between B and C, but each still obeyed A’s “pay”. What if A itself is faulty?',
        disturbed('report'),
      ),
      say('Server A’s “pay” still reached both in time. What if A itself is faulty?'),
    ],
  },
  {
    kind: 'defend',
    id: 'break-the-tie',
    title: 'Find a rule for a tie',
    situation:
      'Server A tells B and C whether to pay, and they tell each other what A said. One of the three lies. If a server’s two versions differ, it has a tie.',
    rules:
      'Is there a rule for ties that passes all three tests? Honest servers must agree, and obey A if A is honest.',
    concept: 'Byzantine generals problem',
    hints: ['Compare what B hears in the first two tests. Can B act differently in them?'],
    isDilemma: true,
    scenario: threeServers,
    timeline,
    choices: [
      {
        label: 'In a tie',
        options: [
          { id: 'refuse', label: 'Don’t pay', variant: { params: { tieBreak: 'don’t pay' } } },
          { id: 'pay', label: 'Pay', variant: { params: { tieBreak: 'pay' } } },
          { id: 'obey', label: 'Obey A', variant: {} },
        ],
      },
    ],
    trials: [
      {
        title: 'A lies',
        failures: [say('Each obeyed the order that it got, so A can split them whenever it likes.', isSplit)],
        success: 'B and C both have a tie, so they do the same.',
        keyMoments: [hasTie],
      },
      {
        title: 'C fakes “don’t”',
        variant: cLies,
        failures: [
          say('Server A honestly said “pay”. Now one false report from C can stop any payment.', isDisobeyed),
        ],
        success: 'B pays, as A said.',
        keyMoments: [hasTie],
      },
      {
        title: 'C fakes “pay”',
        variant: cInventsPayment,
        failures: [
          say('Server A honestly said “don’t”. Now one false report from C makes the bank pay.', isDisobeyed),
        ],
        success: 'B doesn’t pay, as A said.',
        keyMoments: [hasTie],
      },
    ],
    outcomes: tieOutcomes,
    explanation:
      'In a tie, A might be honest, so B has to do what A told it. So does C. If A then tells them different things, they disagree. Without signatures, no rule lets three servers survive one liar.',
  },
  {
    kind: 'defend',
    id: 'survive-the-liar',
    title: 'Survive one liar',
    situation:
      'Server A tells B and C whether to pay, and they tell each other what A said. Each follows the majority of its versions, or A in a tie. One server lies.',
    rules: 'Whichever server lies, make the honest servers agree, and obey an honest A.',
    concept: '3f + 1 servers',
    hints: ['It is one server’s word against another’s. What settles such a dispute in a court?'],
    scenario,
    timeline: timelineWithD,
    choices: [
      {
        label: 'Add',
        options: [
          // No message is damaged on its way, so checksums change no run.
          { id: 'checksums', label: 'Checksums', variant: {} },
          { id: 'server', label: 'Server D', variant: { knobs: { 'fourth-server': true } } },
          { id: 'time', label: 'More time', variant: { params: { roundUs: LONG_ROUND_US } } },
        ],
      },
    ],
    trials: [
      {
        title: 'A lies',
        failures: failuresOfThree,
        success: 'B, C and D count the same three versions, so even C pays.',
        keyMoments: [hasTie, outvotesA],
      },
      {
        title: 'C lies',
        variant: cLies,
        failures: failuresOfThree,
        success: 'B pays, as A said, despite C’s false report.',
        keyMoments: [hasTie, outvotesC],
      },
    ],
    outcomes: tieOutcomes.filter(({ when }) => when[0] !== isDisobeyed),
    explanation:
      'With a fourth server, each has three versions of the order, so there are no ties. The honest servers still can’t tell who lied, but they outvote the lie.',
  },
  {
    kind: 'break',
    id: 'only-c-pays',
    title: 'Make C the only server that pays',
    situation:
      'Server A tells B and D to pay, but lies to C. They tell each other what A said. Each pays if 2 of its 3 versions say “pay”. A version that misses its deadline counts as “don’t”.',
    rules: 'Make only C pay. Messages wait for your tap, and Wait lets the next deadline pass.',
    concept: 'The synchrony assumption',
    hints: [
      'C needs “pay” from both B and D. Where would B and D get their second “pay”?',
      'Let B and D hear from A and report to C, but not to each other. Then wait.',
    ],
    scenario: { ...scenario, scene: 'tall-generals' },
    variant: {
      knobs: { 'fourth-server': true },
      workload: [{ id: 'order', at: 0, node: 'A', op: { f: 'order', value: 'pay' } }],
    },
    network: {
      // C's reports say the same as silence, so holding them would change nothing.
      holds: ['order', { kind: 'report', from: 'B' }, { kind: 'report', from: 'D' }],
      untilUs: 100 * ms,
    },
    goals: [
      goal('C pays', 'C doesn’t pay', decides('C', true)),
      goal('B and D decide not to', 'B and D didn’t both refuse', decides('B', false), decides('D', false)),
    ],
    outcomes: [
      {
        when: [decides('C', true), decides('B', false), decides('D', false)],
        decidedBy: [{ type: 'sent', kind: 'report' }],
        text: 'Silence counted as “don’t”: only C pays',
        status: 'violated',
      },
      {
        when: [...allDecide(true)],
        text: 'The lie is outvoted: all pay',
        status: 'ok',
      },
      {
        when: [...allDecide(false)],
        text: 'Too few “pay” votes: all agree not to pay',
        status: 'ok',
      },
      {
        when: [run.counts('paying', 2), run.hasFacts({ hasRefuser: true })],
        text: 'A split, but two servers pay',
        status: 'violated',
      },
      {
        when: [run.counts('paying', 1), decides('C', false)],
        text: 'A split, but C doesn’t pay',
        status: 'violated',
      },
    ],
    explanations: [
      say(
        'B and D took each other’s silence for “don’t”, while C heard “pay” from both. This protocol survives one liar only if honest messages arrive in time. Protocols such as PBFT never count silence as a vote: delays can stop them, but not split them.',
      ),
    ],
    deadEnds: [
      ...(
        [
          ['B', 'D'],
          ['D', 'B'],
        ] as const
      ).flatMap(([node, peer]) => [
        say(
          `${node} missed A’s order, so it has nothing to pass on. C can’t get two versions that say “pay”.`,
          now.node(node, { state: { isOrderMissing: true } }),
        ),
        say(
          `${node} has “pay” from ${peer}. With A’s order too, ${node} pays. Without A’s order, ${node} has nothing to tell C.`,
          now.node(node, { state: { reports: { [peer]: { pays: true } } } }),
        ),
      ]),
      say('C didn’t hear “pay” from both B and D before the deadline, so it doesn’t pay.'),
    ],
  },
);
