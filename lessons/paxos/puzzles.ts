import { crash, definePuzzles, goal, not, now, restart, run, say } from '#/course/author';
import lessonScenario from './scenario';

const scenario = { ...lessonScenario, scene: 'addressed seat' };
const acceptors = ['S1', 'S2', 'S3'];
const workload = [
  { id: 'ann-books', at: 0, node: 'ann', op: { f: 'book', value: 'Ann' } },
  { id: 'bob-books', at: 0, node: 'bob', op: { f: 'book', value: 'Bob' } },
];
/** Each proposer has one ballot, and nothing waits for a timer. */
const params = { diskWriteUs: 0, maxBallot: 2 };
const network = {
  holds: ['prepare', 'accept'],
  untilUs: 0,
  opening: [...acceptors.map((id) => `deliver prepare 1 ann>${id}`), 'deliver accept 1 ann>S1'],
};

const hasBobSeat = run.returns('bob-books', 'Bob');
const hasAnnSeat = run.returns('ann-books', 'Ann');
const hasRestarted = (node: string) => run.has({ type: 'crashed', node });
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
    when: [run.hasFacts({ chosen: ['Bob'] }), isAnnRejected],
    decidedBy: [{ type: 'delivered', kind: 'accept', from: 'ann' }],
    text: 'A promise stopped Ann: Bob’s seat',
    status: 'ok',
  },
  {
    when: [run.hasFacts({ chosen: ['Bob'] })],
    decidedBy: [{ type: 'delivered', kind: 'prepare', from: 'bob' }],
    text: 'A majority gave Bob the seat',
    status: 'ok',
  },
  {
    when: [
      run.hasFacts({ chosen: ['Ann'] }),
      run.has({ type: 'sent', from: 'bob', kind: 'accept', contains: 'Ann' }),
    ],
    decidedBy: [{ type: 'delivered', kind: 'prepare', from: 'bob', to: 'S1' }],
    text: 'Bob had to propose Ann, so she gets the seat',
    status: 'ok',
  },
  { when: [run.hasFacts({ chosen: ['Ann'] })], text: 'A majority gave Ann the seat', status: 'ok' },
  { when: [run.hasFacts({ chosen: [] })], text: 'No majority, so no owner', status: 'degraded' },
] as const;

export default definePuzzles(
  {
    kind: 'break',
    id: 'seat-for-bob',
    title: 'Get the seat for Bob',
    rules:
      'Ann and Bob want one seat. In <Term>Paxos</Term>, a name is chosen once two <Term name="acceptor">acceptors</Term> accept it. S1 has accepted “Ann”. Bob’s “prepare” asks for a <Term>promise</Term>. After two promises he proposes “Bob”, unless one reports a name: then he adopts it. Get “Bob” chosen. You deliver the requests.',
    concept: 'Accepted is not chosen',
    hints: ['Bob needs only two of the three promises. Which acceptor would tell him about Ann?'],
    scenario,
    variant: { workload, params },
    network,
    goals: [goal('Bob gets the seat', 'Bob didn’t get the seat', hasBobSeat)],
    outcomes,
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
    rules:
      'For experts. Ann (<Term>ballot</Term> #1) and Bob (#2) want one seat. Each needs two <Term name="acceptor">acceptors</Term> to accept, and stops if rejected. The bug: acceptors keep names on disk, but <Term name="promise">promises</Term> only in memory. Let both get it. You deliver the requests, and may restart one acceptor.',
    concept: 'Durable promises',
    hints: [
      'Bob proposes his own name only if two promises report no name. What stops Ann after that?',
      'Let S2 and S3 promise #2. Restart S2 just before Ann’s name reaches it.',
    ],
    isOptional: true,
    scenario,
    variant: { workload, params: { ...params, mutant: 'forgets-its-promise' } },
    network: {
      ...network,
      opening: [...network.opening, 'drop accept 1 ann>S3'],
      actions: acceptors.map((id) => ({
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
      say(
        'Ann can only reach S2, so S2 must forget its promise. No restart is left.',
        not(hasRestarted('S2')),
      ),
      say(
        'Accepting Bob’s ballot is a promise too, so S2 will reject Ann. No restart is left.',
        now.node('S2', { state: { promised: 2 } }),
      ),
      say('S2 had made no promise to Bob yet, and you have used your only restart.'),
    ],
    fix: { variant: { params: { mutant: 'none' } } },
  },
);
