import { cut, definePuzzles, ms, not, run, say } from '#/course/author';
import { partitionLinks, withdrawal } from '#/protocols/register/scenarios/cap';
import scenario from './scenario';

/** Alice's request has ended, one way or another, by the time Bob asks. */
const workload = [
  { id: 'alice-withdraws', at: 0, node: 'alice', op: withdrawal },
  { id: 'bob-withdraws', at: 400 * ms, node: 'bob', op: withdrawal },
];
const roundKinds = ['query', 'store', 'stored'];

const hasEnded = (node: string, observation: 'error' | 'timeout') =>
  run.has({ type: 'completed', node, observation });
const isOverpaid = run.counts('paid', 120);

/** The moves with which A completes its nth request, with C alone. */
const confirmWithC = (nth: number) => [
  `deliver query ${nth} A>C`,
  `deliver store ${nth} A>C`,
  `deliver stored ${nth} C>A`,
];

export default definePuzzles(
  {
    kind: 'break',
    id: 'overdraw',
    title: 'Get $120 out of a $100 account',
    rules:
      'Three servers keep copies of one account. Each pays if its own copy has enough, and then sends the others the new balance. Alice wants $60 now. Bob will want $60 later.',
    concept: 'Stale replica',
    hints: ['Bob will ask B. What must B’s copy say at that moment?'],
    scenario,
    variant: { workload, params: { timeoutUs: 300 * ms, resendUs: 0 } },
    network: { holds: ['cas', 'replicate'], untilUs: 700 * ms },
    goals: [say('$120 is paid out', isOverpaid)],
    explanations: [
      say(
        'A’s update hadn’t reached B, so B’s copy still said $100. B saw nothing wrong: a missing update looks exactly like no withdrawal. Any server that decides from its own copy, or replica, may be using old data.',
      ),
    ],
    deadEnds: [
      say('Alice has left without cash, and Bob wants only $60.', hasEnded('alice', 'timeout')),
      say('Bob has left without cash, because his request didn’t reach B.', hasEnded('bob', 'timeout')),
      say('B now knows that only $40 is left, so it won’t pay Bob.'),
    ],
    fix: { variant: { knobs: { policy: 'majority' } } },
  },
  {
    kind: 'break',
    id: 'majority',
    title: 'Make $60 vanish',
    rules:
      'Alice wants $60, and later Bob does. Now server A decides, and needs 2 of 3 copies. It checks a second copy, saves the new balance, and answers only after a second copy says “stored”.',
    concept: 'A timeout is not a rollback',
    hints: [
      'A saves the new balance before it pays. What if it times out between the two?',
      'Let A save $40, but let no “stored” reach it. Then let Bob’s request finish normally.',
    ],
    scenario,
    variant: { workload, knobs: { policy: 'majority' }, params: { timeoutUs: 0 } },
    network: { holds: roundKinds, keepsLatest: roundKinds, untilUs: 700 * ms },
    goals: [
      say('Alice gets an error', hasEnded('alice', 'error')),
      say('Bob hears “only $40 left”', run.returns('bob-withdraws', false)),
    ],
    oldTrick: {
      moves: [...confirmWithC(1), 'wait', ...confirmWithC(2)],
      text: 'Keeping B out of date no longer works. B can’t pay alone: every decision needs a majority, 2 of the 3 copies.',
    },
    explanations: [
      say(
        'Server A saved $40, and then timed out. Alice got no cash, but her withdrawal counted. This bank never overpays, but a timeout still means “I don’t know”, not “nothing happened”. It must check later, and refund her.',
      ),
    ],
    deadEnds: [
      say(
        'A got its confirmation and paid Alice, so no money is missing.',
        run.returns('alice-withdraws', true),
      ),
      say(
        'That error came too early. A hadn’t saved $40 yet, so all $100 is still there.',
        run.endsWith('alice-withdraws', 'failed'),
      ),
      say('Bob got only an error. To tell him “only $40 left”, A needs a second copy to confirm in time.'),
    ],
  },
  {
    kind: 'defend',
    id: 'pay-or-refuse',
    title: 'Run the bank with B cut off',
    rules:
      'Now you design the bank. Server B can’t reach A or C, and Alice and Bob may each ask for $60. Never pay out more than $100, and never refuse a customer when the money is there.',
    concept: 'The CAP theorem',
    hints: ['Alice may or may not have taken $60 through A. What does B see in each case?'],
    isDilemma: true,
    scenario: { ...scenario, stop: { atUs: 450 * ms }, playbackUsPerSecond: 50 * ms },
    // Shorter waits, so that B's timeout comes after a few seconds of playback.
    variant: {
      knobs: { cut: 0, latency: 20, 'peer-timeout': 100 },
      params: { resendUs: 0 },
      script: [{ at: 0, command: cut(partitionLinks) }],
    },
    choices: [
      {
        label: 'Who approves a withdrawal?',
        options: [
          { id: 'alone', label: 'Any server, alone', variant: { knobs: { policy: 'available' } } },
          { id: 'majority', label: '2 of 3 servers, together', variant: { knobs: { policy: 'majority' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Alice and Bob ask',
        failures: [
          say('The bank paid out $120 of $100. B never heard that Alice had taken $60.', isOverpaid),
        ],
        success: 'Only $60 is paid out. A and C approve for Alice, and B sends Bob an error.',
      },
      {
        title: 'Only Bob asks',
        variant: { workload: [{ id: 'bob-withdraws', at: 10 * ms, node: 'bob', op: withdrawal }] },
        failures: [
          say(
            'Bob got an error, although all $100 is there. B can’t reach a second server.',
            not(run.counts('paid', 60)),
          ),
        ],
        success: 'Bob gets his $60. This time, B’s copy was right.',
      },
    ],
    explanation:
      'No design keeps both promises: B hears the same silence whether or not Alice took money. While it is cut off, B can answer and risk being wrong (availability), or refuse and stay correct (consistency). Choose the failure that costs you less.',
  },
);
