import { anyOf, definePuzzles, goal, invoke, ms, not, now, run, say, withoutNodes } from '#/course/author';
import { accountScenario, withdrawal } from '#/protocols/raft/scenarios/puzzles/account';
import { shopWithRivals } from '#/protocols/raft/scenarios/puzzles/shop';
import { aliceIsUpset, hasPizza, hasWon, isSaved, isSushiSaved, leads } from './conditions';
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
const hasSushi = (node: string) => now.stores(node, 'log', 'sushi');
const erasesSavedPizza = [isSaved, anyOf(hasSushi('S1'), hasSushi('S2'))];
const isCommitted = now.node('S1', { state: { machine: { value: 'pizza' } } });

const isAlicePaid = run.returns('alice-withdraws', true);
const hasBobLooked = run.has({ type: 'completed', node: 'bob' });
const isReadStale = run.violates('linearizable');

export default definePuzzles(
  ...timedPuzzles,
  {
    kind: 'break',
    id: 'pizza-or-sushi',
    replaces: ['lose-two-copies', 'figure-8'],
    title: 'Lose an order that has two copies',
    situation:
      'These leaders say “saved” once two logs have an order. Voters refuse a log that ends in a lower term.',
    rules:
      'Let one leader save its order, and the next leader overwrite it. Compare the logs: which server must lead first?',
    concept: 'Raft’s Figure 8',
    hints: [
      'Suppose S2 has the pizza: would it vote for S3? Suppose it has the sushi: would it vote for S1?',
      'Elect S1, and let it copy the pizza to S2 only. Then wait for S3’s next election.',
    ],
    scenario: shopWithRivals,
    variant: { params: { mutant: 'counts-old-terms' } },
    network: {
      holds: ['RequestVote', 'AppendEntries'],
      keepsLatest: ['RequestVote'],
      untilUs: 565 * ms,
      opening: ['wait', 'wait', 'drop RequestVote 1 S3>S1', 'drop RequestVote 1 S1>S3'],
    },
    goals: [
      goal('Saved', 'No order was saved', anyOf(isSaved, isSushiSaved)),
      goal('Then overwritten', 'No saved order was overwritten', ...erasesSavedPizza),
    ],
    outcomes: [
      {
        when: erasesSavedPizza,
        decidedBy: [{ type: 'delivered', kind: 'AppendEntries', contains: 'sushi' }],
        text: 'The sushi overwrote the saved pizza',
        status: 'violated',
        reaction: aliceIsUpset,
      },
      { when: [isSushiSaved], text: 'The sushi is saved, and stays', status: 'ok' },
      {
        when: [isSaved, run.violates('leader completeness')],
        text: 'S3 leads, but hasn’t overwritten the pizza',
        status: 'violated',
      },
      { when: [isSaved], text: 'The saved pizza is still there', status: 'ok' },
      { when: [not(isSaved)], text: 'Never “saved”, so no promise was broken', status: 'degraded' },
    ],
    explanations: [
      say(
        'Two logs had the pizza, but both ended in term 1. S3’s ended in term 2, so it still won. Copies alone don’t protect an entry of an earlier term.',
      ),
    ],
    deadEnds: [
      say(
        'The pizza has replaced the only sushi, so nothing can overwrite it. Which other server could take the copy?',
        not(hasSushi('S3')),
      ),
      say(
        'S3 can save only the sushi, of term 2. A server that has it refuses S1, whose log ends in term 1.',
        leads('S3'),
        not(hasWon('S1')),
      ),
      say(
        'S1 was replaced before it had a second copy of the pizza, so Alice wasn’t told “saved”.',
        leads('S3'),
      ),
      say(
        'You need two leaders in turn: one saves an order, and the next overwrites it. Too few elections are left.',
      ),
    ],
    fix: { variant: { params: { mutant: 'none', writesNoOp: true } } },
  },
  {
    kind: 'break',
    id: 'revive-the-pizza',
    isOptional: true,
    title: 'Commit an order that timed out',
    situation:
      'Only S1 stored Alice’s pizza order, and she gave up waiting. S3 now leads this <Term>Raft</Term> cluster. Each box is a log entry, with its term. A leader’s entries replace any that differ.',
    rules: 'Get Alice’s pizza committed (✓), although she gave up. You deliver the requests.',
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
        reaction: { person: 'Alice', mood: 'annoyed' },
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
    id: 'stale-leader-read',
    isOptional: true,
    title: 'Show Bob money that is gone',
    situation:
      'Three <Term>Raft</Term> servers keep a $100 account. A leader pays once a second server copies the payout, but reads the balance from its own copy.',
    rules: 'Get Alice her $60, and then let Bob see $100. Alice won’t retry. You deliver the messages.',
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
