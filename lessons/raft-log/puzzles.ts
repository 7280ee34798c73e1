import { anyOf, definePuzzles, goal, invoke, ms, not, now, run, say, withoutNodes } from '#/course/author';
import { accountScenario, withdrawal } from '#/protocols/raft/scenarios/puzzles/account';
import { aliceIsUpset, hasPizza, isSaved, leaderLacksPizza } from './conditions';
import lessonScenario from './scenario';
import { timedPuzzles } from './timed-puzzles';

const writePizza = { id: 'alice-writes', node: 'alice', op: { f: 'write', value: 'pizza' } };

const scenario = {
  ...withoutNodes(lessonScenario, 'S4', 'S5', 'bob'),
  scene: 'entry',
  script: [],
  knobs: lessonScenario.knobs.filter(({ id }) => id === 'election-min'),
  primaryKnobs: ['election-min'],
  params: { electionMaxUs: 600 * ms, heartbeatUs: 0, maxEntries: 1, retriesWrites: false, timeoutUs: 0 },
  workload: [{ ...writePizza, at: 250 * ms }],
};

/** S1 wins term 1, and all servers store its no-op. */
const electS1 = [
  'wait',
  'deliver RequestVote 1 S1>S2',
  'deliver RequestVote 1 S1>S3',
  'deliver AppendEntries 1 S1>S2',
  'deliver AppendEntries 1 S1>S3',
];

/** Only S1 stores the pizza. */
const strandPizza = [...electS1, 'wait', 'drop AppendEntries 2 S1>S2', 'drop AppendEntries 2 S1>S3'];
/** S3 wins term 2, and stores its no-op. */
const electS3 = ['wait', 'deliver RequestVote 1 S3>S1', 'deliver RequestVote 1 S3>S2'];

const isErased = not(anyOf(...['S1', 'S2', 'S3'].map(hasPizza)));
const goals = [
  goal('Alice is told “saved”', 'Alice wasn’t told “saved”', isSaved),
  goal('A new leader lacks the pizza', 'No leader lacks the saved pizza', leaderLacksPizza),
];
const replacedTooSoon = say(
  'S1 stopped leading before it had counted two copies, so it won’t tell Alice “saved”.',
  not(isSaved),
  now.node('S1', { state: { role: 'follower' } }),
);
const outcomes = [
  {
    when: [isSaved, leaderLacksPizza],
    decidedBy: [{ type: 'delivered', kind: 'Vote', contains: true }],
    text: 'S3 leads, and will erase the pizza',
    status: 'violated',
    reaction: aliceIsUpset,
  },
  {
    when: [isSaved],
    text: 'Every leader kept the “saved” order',
    status: 'ok',
    reaction: { person: 'Alice', mood: 'pleased', says: 'Pizza is coming!' },
  },
  {
    when: [not(isSaved)],
    text: 'Never “saved”, so no promise was broken',
    status: 'degraded',
    reaction: { person: 'Alice', mood: 'waiting', says: 'Is it saved?' },
  },
] as const;

const isCommitted = now.node('S1', { state: { machine: { value: 'pizza' } } });

const isAlicePaid = run.returns('alice-withdraws', true);
const hasBobLooked = run.has({ type: 'completed', node: 'bob' });
const isReadStale = run.violates('linearizable');

export default definePuzzles(
  ...timedPuzzles,
  {
    kind: 'break',
    id: 'revive-the-pizza',
    title: 'Commit an order that timed out',
    situation:
      'Only S1 stored Alice’s pizza order, and she gave up waiting. S3 now leads this <Term>Raft</Term> cluster. Each box is a log entry, with its term. A leader’s entries replace any that differ.',
    rules: 'Get Alice’s pizza committed (green), although she gave up. You deliver the requests.',
    concept: 'Uncommitted entry',
    hints: [
      'Entries travel only from a leader to its followers. Which server must lead?',
      'Deliver nothing from S3. Wait for S1’s election, and then keep delivering its messages to S2.',
    ],
    scenario,
    variant: { seed: 280, params: { timeoutUs: ms } },
    network: {
      holds: ['RequestVote', 'AppendEntries'],
      untilUs: 739 * ms,
      opening: [...strandPizza, 'wait', ...electS3],
    },
    goals: [goal('The pizza is committed', 'The pizza isn’t committed', isCommitted)],
    outcomes: [
      {
        when: [isCommitted],
        decidedBy: [{ type: 'delivered', kind: 'RequestVote', from: 'S1', to: 'S2' }],
        text: 'Alice gave up, but her order is committed',
        status: 'ok',
        reaction: { person: 'Alice', mood: 'annoyed', says: 'I thought it had failed!' },
      },
      { when: [isErased], text: 'Erased, but Alice was never told “saved”', status: 'ok' },
      { when: [hasPizza('S1')], text: 'The pizza is stored, but not committed', status: 'degraded' },
    ],
    explanations: [
      say(
        'S1 won term 3 with S2’s vote, and copied its log. Once a second server had S1’s no-op of term 3, that entry was committed, and so was the pizza before it. A timeout doesn’t mean that a write has failed.',
      ),
    ],
    deadEnds: [
      say(
        'S3’s no-op has replaced the only copy of the pizza. Raft allows that, because it wasn’t committed.',
        isErased,
      ),
      say('S2’s log now ends in term 2, and S1’s in term 1. So S2 won’t vote for S1, and neither will S3.'),
    ],
  },
  {
    kind: 'break',
    id: 'lose-two-copies',
    replaces: ['figure-8'],
    title: 'Lose an order that has two copies',
    situation:
      '<Term>Raft</Term> leader S1 has Alice’s order from term 1. Each box is a log entry, with its term. Voters refuse a log that ends in a lower term. A leader’s entries replace any that differ.',
    rules:
      'Here, two copies commit even an entry of an earlier term. Let Alice hear “saved”, and get a leader elected that lacks her pizza. You deliver the requests.',
    concept: 'Raft’s Figure 8',
    hints: [
      'S3’s log ends in term 2. What may S2 store, and still vote for S3?',
      'Give S2 the pizza, but not the no-op after it. Then wait for S3’s election.',
    ],
    scenario,
    // With this seed, S1 and S3 time out in turn, and S2 never does.
    variant: { seed: 280, params: { mutant: 'counts-old-terms' } },
    network: {
      holds: ['RequestVote', 'AppendEntries'],
      untilUs: 1000 * ms,
      opening: [
        ...strandPizza,
        ...electS3,
        'drop AppendEntries 1 S3>S1',
        'drop AppendEntries 1 S3>S2',
        // S1 wins term 3.
        'wait',
        'deliver RequestVote 2 S1>S2',
        'drop AppendEntries 3 S1>S3',
        'deliver RequestVote 2 S1>S3',
      ],
    },
    goals,
    outcomes,
    explanations: [
      say(
        'The pizza was on a majority, but S2’s log ended in term 1 and S3’s in term 2, so S2 voted for S3. That’s why a Raft leader counts copies only for entries of its own term. With S1’s no-op of term 3, S2 would have refused S3.',
      ),
    ],
    deadEnds: [
      say(
        'Two logs now end in term 3, so S3 can’t be elected. The pizza is really safe.',
        now.node('S2', { durable: { log: [{}, {}, { term: 3 }] } }),
      ),
      replacedTooSoon,
      say('S2 and S3 are in term 4 and refuse S1’s entries, so Alice won’t be told “saved”.'),
    ],
    fix: { variant: { params: { mutant: 'none' } } },
  },
  {
    kind: 'break',
    id: 'stale-leader-read',
    title: 'Show Bob money that is gone',
    rules:
      'Three <Term>Raft</Term> servers keep a $100 account. A leader pays once a second server copies the payout, but reads the balance from its own copy. Alice wants $60, and won’t retry. You deliver the messages.',
    concept: 'Stale read from an old leader',
    hints: [
      'A leader knows of every payout that it has made. Could another server pay Alice?',
      'Elect S2 and let it pay Alice, while S3 hears nothing. Then let Bob look.',
    ],
    scenario: accountScenario,
    variant: {
      seed: 97,
      params: { mutant: 'reads-without-quorum' },
      workload: [{ id: 'alice-withdraws', at: 0, node: 'alice', op: withdrawal }],
    },
    network: {
      holds: ['RequestVote', 'AppendEntries', { kind: 'request', from: 'alice', to: 'S2' }],
      untilUs: 2417 * ms,
      // With this seed, S3's timer ends first, and then S2's.
      opening: [
        'wait',
        'deliver RequestVote 1 S3>S1',
        'deliver RequestVote 1 S3>S2',
        'deliver AppendEntries 1 S3>S1',
        'deliver AppendEntries 1 S3>S2',
      ],
      actions: [{ id: 'bob-reads', label: 'Let Bob ask S3', commands: [invoke('bob', 'read')] }],
    },
    goals: [
      goal('Alice gets $60', 'Alice didn’t get $60', isAlicePaid),
      goal('After that, Bob sees $100', 'Bob didn’t see $100 after the payout', isReadStale),
    ],
    outcomes: [
      {
        when: [isAlicePaid, isReadStale],
        decidedBy: [{ type: 'delivered', kind: 'request', from: 'bob' }],
        text: 'The old leader showed $100, but $40 is left',
        status: 'violated',
      },
      {
        when: [hasBobLooked, not(isReadStale)],
        text: 'The balance was right when Bob looked',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'pleased', says: 'That adds up.' },
      },
      {
        when: [run.has({ type: 'invoked', node: 'bob' }), not(hasBobLooked)],
        text: 'S3 stepped down, and showed no balance',
        status: 'degraded',
        reaction: { person: 'Bob', mood: 'waiting', says: 'I’ll have to ask again.' },
      },
      { when: [not(hasBobLooked)], text: 'Bob hasn’t looked, so he saw nothing wrong', status: 'ok' },
    ],
    explanations: [
      say(
        'S3 never heard that S2 had replaced it and paid Alice. An old leader can’t get a write confirmed, but this read asked no other server. Before it answers a read, a Raft leader must check with a majority that it still leads.',
      ),
    ],
    deadEnds: [
      say('Bob looked before Alice was paid, so $100 was the right answer.', hasBobLooked, not(isAlicePaid)),
      say(
        'S3 has heard of term 2, so it no longer answers from its own copy.',
        now.node('S3', { state: { role: 'follower' } }),
      ),
      say(
        'S2 sent Alice to S3. If S3 pays her, its own copy is up to date.',
        now.node('alice', { state: { server: 'S3' } }),
      ),
      say('S2 wasn’t the leader yet, so it refused Alice. No money leaves the account.'),
    ],
    fix: { variant: { params: { mutant: 'none' } } },
  },
);
