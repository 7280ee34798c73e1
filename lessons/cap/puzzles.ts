import { cut, definePuzzles, goal, ms, not, run, say, withoutNodes } from '#/course/author';
import { partitionLinks, withdrawal } from '#/protocols/register/scenarios/cap';
import scenario from './scenario';

/** Alice's request has ended, one way or another, by the time Bob asks. */
const workload = [
  { id: 'alice-withdraws', at: 0, node: 'alice', op: withdrawal },
  { id: 'bob-withdraws', at: 400 * ms, node: 'bob', op: withdrawal },
];

const hasEnded = (node: string, observation: 'error' | 'timeout') =>
  run.has({ type: 'completed', node, observation });
const isOverpaid = run.counts('paid', 120);
const isDebited = (node: string) => run.has({ type: 'persisted', node, contains: 40 });
const isDebitedEverywhere = ['A', 'B', 'C'].map(isDebited);

export default definePuzzles(
  {
    kind: 'break',
    id: 'overdraw',
    title: 'Rob a bank: get $120 out of $100',
    rules:
      'Three servers keep copies of a $100 account. Each pays if its own copy has enough, and then sends the others the new balance. Alice wants $60 now, and Bob later. Get both paid. You decide when each message arrives.',
    concept: 'Stale replica',
    hints: ['Bob will ask B. What must B’s copy say at that moment?'],
    scenario,
    variant: { workload, params: { timeoutUs: 300 * ms, resendUs: 0 } },
    network: { holds: ['cas', 'replicate', 'answer'], untilUs: 700 * ms },
    goals: [goal('$120 is paid out', 'The bank didn’t pay out $120', isOverpaid)],
    outcomes: [
      {
        when: [isOverpaid],
        decidedBy: [
          { type: 'sent', kind: 'replicate', from: 'A', to: 'B' },
          { type: 'delivered', kind: 'cas' },
        ],
        text: '$120 paid out of $100',
        status: 'violated',
        reaction: { person: 'Bank', mood: 'upset', says: 'We’re $20 short!' },
      },
      {
        when: [run.returns('alice-withdraws', true), run.returns('bob-withdraws', false)],
        decidedBy: [{ type: 'delivered', kind: 'replicate', to: 'B' }],
        text: 'B heard in time: only $60 paid',
        status: 'ok',
        reaction: { person: 'Bank', mood: 'pleased', says: 'Sorry Bob, only $40 is left.' },
      },
      ...['Alice', 'Bob'].map(
        (person) =>
          ({
            when: [hasEnded(person.toLowerCase(), 'timeout')],
            text: `No overdraft: ${person} left without cash`,
            status: 'degraded',
            reaction: { person, mood: 'annoyed', says: 'The machine never answered!' },
          }) as const,
      ),
      {
        when: [run.counts('paid', 60)],
        text: 'No overdraft: only $60 paid',
        status: 'ok',
        reaction: { person: 'Bank', mood: 'calm' },
      },
      {
        when: [run.counts('paid', 0)],
        text: 'No overdraft: nobody has any cash',
        status: 'degraded',
        reaction: { person: 'Alice', mood: 'waiting', says: 'Where is my cash?' },
      },
    ],
    explanations: [
      say(
        'A’s update hadn’t reached B, so B’s copy still said $100. B saw nothing wrong: a missing update looks exactly like no withdrawal. When several copies, or replicas, each approve withdrawals alone, any of them can be out of date.',
      ),
    ],
    deadEnds: [
      say('Alice has left without cash, and Bob wants only $60.', hasEnded('alice', 'timeout')),
      say('Bob has left without cash, because he waited too long.', hasEnded('bob', 'timeout')),
      say('B now knows that only $40 is left, so it won’t pay Bob.'),
    ],
    fix: { variant: { knobs: { policy: 'majority' } } },
  },
  {
    kind: 'break',
    id: 'majority',
    title: 'Make a failed withdrawal cost $60',
    rules:
      'Three servers copy a $100 account, and Alice wants $60. A checks the balance with B or C, sends both the new one, and pays once either answers “stored”. If A’s timer ends first, Alice gets an error. Make that error cost her $60, by delaying messages.',
    concept: 'A timeout is not a rollback',
    hints: [
      'Saving the balance and saying “stored” are two different things.',
      'Let B and C save $40, but let no “stored” reach A in time.',
    ],
    scenario: withoutNodes(scenario, 'bob'),
    variant: { workload: workload.slice(0, 1), knobs: { policy: 'majority' }, params: { timeoutUs: 0 } },
    network: { holds: ['query', 'value', 'store', 'stored', 'answer', 'rejection'], untilUs: 300 * ms },
    goals: [
      goal('Alice gets an error', 'Alice got no error', hasEnded('alice', 'error')),
      goal('Every copy says $40', 'Not every copy says $40', ...isDebitedEverywhere),
    ],
    outcomes: [
      {
        when: [hasEnded('alice', 'error'), ...isDebitedEverywhere],
        decidedBy: [{ type: 'timer fired', node: 'A' }],
        text: 'An error, no cash, and $60 gone',
        status: 'degraded',
        reaction: { person: 'Alice', mood: 'annoyed', says: 'An error, and no cash?' },
      },
      {
        when: [run.counts('paid', 60)],
        decidedBy: [{ type: 'delivered', kind: 'stored', nth: 1 }],
        text: 'Two copies agreed: Alice got her $60',
        status: 'ok',
        reaction: { person: 'Alice', mood: 'pleased', says: 'That worked!' },
      },
      {
        when: [hasEnded('alice', 'error'), isDebited('A')],
        text: 'An error, but only some copies say $40',
        status: 'degraded',
        reaction: { person: 'Alice', mood: 'annoyed', says: 'Is my $60 gone or not?' },
      },
      {
        when: [isDebited('A')],
        text: 'A saved $40, but Alice has heard nothing',
        status: 'degraded',
        reaction: { person: 'Alice', mood: 'waiting', says: 'Where is my cash?' },
      },
      {
        when: [not(isDebited('A'))],
        text: 'No cash, but all $100 is still there',
        status: 'degraded',
        reaction: { person: 'Alice', mood: 'calm', says: 'I’ll try again later.' },
      },
    ],
    oldTrick: {
      moves: ['deliver query 1 A>C', 'deliver value 1 C>A'],
      text: 'Hiding the new balance gets you no cash here. A pays only once a second copy has it.',
    },
    explanations: [
      say(
        'Alice got no cash, but her $60 is gone. A heard no “stored” in time, so its error meant “I don’t know”, not “nothing happened”. This bank never overpays, but it must check later, and refund her.',
      ),
    ],
    deadEnds: [
      say(
        'A got its “stored”, so it sends cash. Even if you drop the cash, Alice never gets the error that you need.',
        run.has({ type: 'sent', kind: 'answer' }),
      ),
      say('A gave up before it saved $40, so all $100 is still there.'),
    ],
  },
  {
    kind: 'defend',
    id: 'pay-or-refuse',
    title: 'You are server B: do you pay Bob?',
    rules:
      'You are one of a bank’s three servers, cut off from the others. Your copy of Alice and Bob’s account says $100, and Bob wants $60. Never overpay, and never refuse when the money is there. Do you pay?',
    concept: 'The CAP theorem',
    hints: ['Alice may or may not have taken $60 through A. What does B see in each case?'],
    isDilemma: true,
    viewpoint: { nodes: ['B', 'bob'], atUs: 137 * ms },
    outcomes: [
      {
        when: [run.counts('paid', 120)],
        text: '$120 paid out of $100',
        status: 'violated',
        reaction: { person: 'Bank', mood: 'upset', says: 'We’re $20 short!' },
      },
      {
        when: [run.counts('paid', 0)],
        text: '$100 is there, but Bob got $0',
        status: 'degraded',
        reaction: { person: 'Bob', mood: 'annoyed', says: 'But that’s my money!' },
      },
      {
        when: [run.counts('paid', 60), hasEnded('bob', 'error')],
        text: 'Only $60 paid out of $100',
        status: 'ok',
        reaction: { person: 'Bank', mood: 'pleased', says: 'Good: only $40 was left.' },
      },
      {
        when: [run.counts('paid', 60)],
        text: 'Bob got $60 out of $100',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'pleased', says: 'Thank you!' },
      },
    ],
    scenario: { ...scenario, stop: { atUs: 450 * ms }, playbackUsPerSecond: 50 * ms },
    // Shorter waits, so that B's timeout comes after a few seconds of playback.
    variant: {
      knobs: { cut: 0, latency: 20, 'peer-timeout': 100 },
      params: { resendUs: 0 },
      script: [{ at: 0, command: cut(partitionLinks) }],
    },
    choices: [
      {
        label: 'Bob still needs your answer.',
        options: [
          { id: 'alone', label: 'Pay Bob: trust your own copy', variant: { knobs: { policy: 'available' } } },
          {
            id: 'majority',
            label: 'Refuse, unless the leader, A, agrees',
            variant: { knobs: { policy: 'majority' } },
          },
        ],
      },
    ],
    trials: [
      {
        title: 'Alice took $60',
        failures: [
          say('The bank paid out $120 of $100. B never heard that Alice had taken $60.', isOverpaid),
        ],
        success: 'Only $60 is paid out. A and C approve for Alice, and B sends Bob an error.',
      },
      {
        title: 'Alice stayed home',
        variant: { workload: [{ id: 'bob-withdraws', at: 120 * ms, node: 'bob', op: withdrawal }] },
        failures: [
          say(
            'Bob got an error, although all $100 is there. B can’t reach the leader, A.',
            not(run.counts('paid', 60)),
          ),
        ],
        success: 'Bob gets his $60. This time, B’s copy was right.',
      },
    ],
    explanation:
      'B hears the same silence whether or not Alice took money. During such a partition, it can stay consistent and refuse, or stay available and risk being wrong, but not both. CAP stands for consistency, availability and partition tolerance.',
  },
);
