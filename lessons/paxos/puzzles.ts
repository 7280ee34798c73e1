import {
  adapt,
  crash,
  definePuzzles,
  delay,
  goal,
  inFlight,
  keyMoment,
  lose,
  message,
  ms,
  not,
  now,
  restart,
  run,
  say,
} from '#/course/author';
import {
  ACCEPTORS,
  acceptance,
  annsRejection,
  CUSTOMERS,
  hasBobAdopted,
  hasCrashed,
  hasSentNoName,
  isAnsweredTooEarly,
  isSoldTwice,
  isUnsold,
  keepsPromise,
  proposal,
  proposesOwnName,
  slowAnn,
  soldTwice,
  unsold,
} from './conditions';
import scenario, { backToBack, workload } from './scenario';
import timeline from './timeline';

const tallScenario = { ...scenario, scene: 'tall-seat' };
/** Each proposer has one ballot, and nothing waits for a timer. */
const params = { diskWriteUs: 0, maxBallot: 2 };
const network = {
  holds: ['prepare', 'accept'],
  untilUs: 0,
  opening: [...ACCEPTORS.map((id) => `deliver prepare 1 ann>${id}`), 'deliver accept 1 ann>S1'],
};

const hasBobSeat = run.returns('bob-books', 'Bob');
const hasAnnSeat = run.returns('ann-books', 'Ann');
const hasHeardOfAnn = now.node('bob', { state: { proposal: { value: 'Ann' } } });
const isAnnRejected = now.node('ann', { state: { phase: 'refused' } });
const adoptionDeadEnds = [
  say(
    'A promise has told Bob about “Ann”. That name may already be chosen, so Bob must propose it too.',
    hasHeardOfAnn,
  ),
  say(
    'Two acceptors have “Ann” now. Bob can’t get two promises without hearing that name and adopting it.',
    run.hasFacts({ owner: 'Ann' }),
  ),
];

const outcomes = [
  {
    when: [run.hasFacts({ chosen: ['Bob'] })],
    decidedBy: [{ type: 'delivered', kind: 'prepare', from: 'bob' }],
    text: 'A majority gave Bob the seat',
    status: 'ok',
  },
  {
    when: [run.hasFacts({ chosen: ['Ann'] }), hasBobAdopted],
    decidedBy: [{ type: 'delivered', kind: 'prepare', from: 'bob', to: 'S1' }],
    text: 'Bob had to propose Ann, so she gets the seat',
    status: 'ok',
  },
  { when: [run.hasFacts({ chosen: ['Ann'] })], text: 'A majority gave Ann the seat', status: 'ok' },
  { when: [run.hasFacts({ chosen: [] })], text: 'No majority, so no owner', status: 'degraded' },
] as const;

const withoutPromises = { params: { mutant: 'promises-nothing' } };
const guardedBy = (guard: string) => ({ params: { mutant: 'none', guard } });
/** Makes Ann's accept arrive between Bob's prepare and his accept. */
const delayAccept = (to: string) => inFlight(delay(message('ann', to, 'accept'), 150 * ms));
const soldOnce = { when: [not(isUnsold)], text: 'Sold to {owner}', status: 'ok' } as const;
const reportOfAnn = { type: 'sent', kind: 'promise', to: 'bob', contains: 'Ann' } as const;
const bobsNameArrives = { type: 'delivered', kind: 'accept', from: 'bob', to: 'S2' } as const;
const bothGetSeat = keyMoment(
  { after: { type: 'completed', node: 'bob' } },
  'Bob was told “no value”, so he gets Ann’s seat too.',
  hasBobSeat,
  run.hasFacts({ chosen: ['Ann', 'Bob'] }),
);
const ignoresBob = keyMoment(
  { before: { ...bobsNameArrives, kind: 'prepare' } },
  'Bob is asking, but S2 is locked until Ann’s name arrives.',
  now.params({ guard: 'lock' }),
  now.node('S2', { durable: { promised: 1, accepted: null } }),
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'sell-the-seat-twice',
    title: 'Sell one seat twice',
    situation:
      'Ann and Bob want seat 12A. Each first asks three servers whether it is free, and then sends them a name. Two of the three must answer each time.',
    rules: 'Sell the seat to both Ann and Bob.',
    concept: 'Check-then-write race',
    hints: [
      'Bob trusts the answer “no value”. What could happen just after he has asked?',
      'Slow Ann down a little, so that her name arrives after Bob’s question, but before his name.',
    ],
    scenario: backToBack,
    variant: withoutPromises,
    healthy:
      'Ann asks first (#1), hears “no value”, and gets the seat. Bob asks next (#2), and finds her name.',
    slider: 'latency',
    timeline,
    settleUs: 1600 * ms,
    goal: [isSoldTwice],
    solution: slowAnn,
    outcomes: [
      soldTwice,
      soldOnce,
      { ...unsold, unreached: 'It takes two crashed acceptors, a pair that the sample lacks.' },
    ],
    explanations: [
      {
        ...say(
          'Bob was told “no value” {gap} before Ann’s name arrived. So he sent his own, and both names got a majority.',
          ...isAnsweredTooEarly,
        ),
        keyMoment: bothGetSeat,
      },
      {
        ...say(
          'Two servers that didn’t have Ann’s name told Bob “no value”. So he sent his own, and both names got a majority.',
        ),
        keyMoment: proposesOwnName,
      },
    ],
    misses: [
      ...CUSTOMERS.flatMap(([node, name]) => [
        say(
          `${name} crashed before sending a name, and it takes two names to sell a seat twice.`,
          hasCrashed(node),
          hasSentNoName(node),
        ),
        say(
          `${name} never got two answers, and so sent no name. You need late messages, not lost ones.`,
          hasSentNoName(node),
          run.has({ type: 'dropped' }),
        ),
      ]),
      ...ACCEPTORS.map((node) =>
        say(
          `${node} got Ann’s name {gap} before Bob’s question, so Bob found her name and kept it.`,
          run.inOrder({ ...acceptance('Ann'), node }, { ...reportOfAnn, from: node }),
          run.inOrder({ ...reportOfAnn, type: 'delivered', from: node }, proposal('bob', 'Ann')),
        ),
      ),
      say(
        'Ann was too slow: a server already had Bob’s attempt #2, so it rejected her older #1.',
        run.has(annsRejection),
      ),
      say(
        'Ann’s first attempt didn’t get through to two servers and back. A later one found “Bob”, so she kept his name.',
        run.has(proposal('ann', 'Bob')),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'sell-the-seat-once',
    title: 'Sell the seat exactly once',
    situation:
      'Ann (ballot #1) and Bob (#2) want one seat. Each asks three acceptors what they have (“prepare”), and then needs two to accept a name. Bob asks while Ann’s name is on its way.',
    rules: 'Give the acceptors a rule that sells the seat exactly once, in both tests.',
    concept: 'Promise',
    hints: [
      'An acceptor can’t tell a slow Ann from a dead Ann. Which rule never waits for one particular server?',
    ],
    scenario: adapt(backToBack, {
      params: { diskWriteUs: 0, timeoutUs: 400 * ms },
      stop: { atUs: 900 * ms },
      playbackUsPerSecond: 80 * ms,
    }),
    variant: withoutPromises,
    // One bar can't show acceptors that keep different names.
    timeline: { ...timeline, bars: [] },
    choices: [
      {
        label: 'The acceptors’ rule',
        options: [
          { id: 'lock', label: 'First proposer only', variant: guardedBy('lock') },
          { id: 'promise', label: 'Highest ballot only', variant: guardedBy('promise') },
          {
            id: 'first-value',
            label: 'Never change a name',
            variant: guardedBy('first value'),
          },
        ],
      },
    ],
    trials: [
      {
        title: 'Ann is slow',
        variant: { script: ACCEPTORS.map(delayAccept) },
        failures: [
          {
            ...say('Both names got a majority.', isSoldTwice),
            unreached: 'Only the system before the fix fails this test.',
          },
        ],
        success: 'Ann’s name arrived after Bob’s prepare, but only one name got a majority.',
        keyMoments: [
          keepsPromise,
          ignoresBob,
          keyMoment(
            { before: bobsNameArrives },
            '“Bob” is arriving, but the acceptors already have “Ann”.',
            run.has(acceptance('Ann'), 3),
            run.has(proposal('bob', 'Bob')),
          ),
        ],
      },
      {
        title: 'Ann, S3 crash',
        variant: {
          script: [
            delayAccept('S1'),
            lose(message('ann', 'S2', 'accept'), 25 * ms),
            ...['ann', 'S3'].map((id) => ({ at: 125 * ms, command: crash(id) })),
          ],
        },
        failures: [
          say(
            'That is a lock, and Ann crashed while she held it. S2 waits for her name for ever, so Bob gets no majority.',
            isUnsold,
            now.params({ guard: 'lock' }),
          ),
          say(
            'S1 got “Ann” first, and S2 got “Bob”. Neither may change, so no name gets a majority while S3 is down.',
            isUnsold,
          ),
        ],
        success: 'Bob’s #2 took over without waiting for Ann, and S1 rejected her late #1.',
        keyMoments: [
          keepsPromise,
          ignoresBob,
          keyMoment(
            { after: acceptance('Bob') },
            'S1 keeps “Ann”, S2 keeps “Bob”, and S3 is down.',
            now.params({ guard: 'first value' }),
            now.stores('S1', 'accepted', 'Ann'),
            now.stores('S2', 'accepted', 'Bob'),
            hasCrashed('S3'),
          ),
        ],
      },
    ],
    outcomes: [{ ...soldTwice, unreached: 'It is the result before the fix.' }, unsold, soldOnce],
    explanation:
      'An acceptor that answers Bob’s #2 promises to reject lower ballots. So the answer stays true, and no acceptor has to wait for Ann.',
  },
  {
    kind: 'break',
    id: 'seat-for-bob',
    title: 'Get the seat for Bob',
    situation:
      'Ann and Bob want one seat. In <Term>Paxos</Term>, a name is chosen once two acceptors accept it. After two answers to his “prepare”, Bob proposes the name that they report, or else his own.',
    rules: 'S1 has accepted “Ann”. Get the seat for Bob anyway. You deliver the requests.',
    concept: 'Accepted is not chosen',
    hints: ['Bob needs only two of the three promises. Which acceptor would tell him about Ann?'],
    scenario: tallScenario,
    variant: { workload, params },
    network,
    goals: [goal('Bob gets the seat', 'Bob didn’t get the seat', hasBobSeat)],
    outcomes: [
      {
        when: [run.hasFacts({ chosen: ['Bob'] }), isAnnRejected],
        decidedBy: [{ type: 'delivered', kind: 'accept', from: 'ann' }],
        text: 'A promise stopped Ann: Bob’s seat',
        status: 'ok',
      },
      ...outcomes,
    ],
    explanations: [
      say(
        'Only S1 had accepted “Ann”, so that name wasn’t chosen. S2 and S3 reported no name, and promised to reject Ann’s older ballot. So Bob could safely propose his own. If two acceptors had accepted “Ann”, he would have heard from at least one.',
      ),
    ],
    deadEnds: adoptionDeadEnds,
  },
  {
    kind: 'break',
    id: 'forgotten-promise',
    title: 'Give the seat to both Ann and Bob',
    situation:
      'Ann (<Term>ballot</Term> #1) and Bob (#2) want one seat. Each needs two acceptors to accept, and stops if rejected. The bug: acceptors keep names on disk, but promises only in memory.',
    rules: 'Let both Ann and Bob get the seat. You deliver the requests, and may restart one acceptor.',
    concept: 'Durable promises',
    hints: [
      'Bob proposes his own name only if two promises report no name. What stops Ann after that?',
      'Let S2 and S3 promise #2. Restart S2 just before Ann’s name reaches it.',
    ],
    isOptional: true,
    scenario: tallScenario,
    variant: { workload, params: { ...params, mutant: 'forgets-its-promise' } },
    network: {
      ...network,
      opening: [...network.opening, 'drop accept 1 ann>S3'],
      actions: ACCEPTORS.map((id) => ({
        id: `restart-${id.toLowerCase()}`,
        label: `Restart ${id}`,
        menu: 'Restart',
        commands: [crash(id), restart(id)],
      })),
    },
    goals: [
      goal('Ann gets the seat', 'Ann didn’t get the seat', hasAnnSeat),
      goal('Bob gets the seat', 'Bob didn’t get the seat', hasBobSeat),
    ],
    oldTrick: {
      moves: [
        'deliver prepare 1 bob>S2',
        'deliver prepare 1 bob>S3',
        'deliver accept 1 bob>S2',
        'deliver accept 1 bob>S3',
        'deliver accept 1 ann>S2',
      ],
      text: 'Avoiding S1 still gets Bob the seat. But S2 and S3 have promised #2, so they reject Ann’s ballot #1.',
    },
    outcomes: [
      {
        when: [hasAnnSeat, hasBobSeat],
        decidedBy: [{ type: 'crashed' }],
        text: 'A restart erased a promise: 1 seat, 2 owners',
        status: 'violated',
      },
      {
        when: [isAnnRejected],
        decidedBy: [{ type: 'delivered', kind: 'accept', from: 'ann' }],
        text: 'S2 kept its promise, and stopped Ann',
        status: 'ok',
        isFinal: true,
      },
      ...outcomes,
    ],
    explanations: [
      say(
        'S2 told Bob that it had no name, and promised to reject ballot #1. After its restart it accepted #1, so Bob relied on a report that had become false. That’s why a real acceptor writes each promise to disk before it answers.',
      ),
    ],
    deadEnds: [
      ...adoptionDeadEnds,
      say('S2 remembered its promise, and rejected Ann. She has given up ballot #1.', isAnnRejected),
      say('Ann can only reach S2, so S2 must forget its promise. No restart is left.', not(hasCrashed('S2'))),
      say(
        'Accepting Bob’s ballot is a promise too, so S2 will reject Ann. No restart is left.',
        now.node('S2', { state: { promised: 2 } }),
      ),
      say('S2 had made no promise to Bob yet, and you have used your only restart.'),
    ],
    fix: { variant: { params: { mutant: 'none' } } },
  },
);
