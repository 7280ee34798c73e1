import {
  anyOf,
  bothWays,
  crash,
  cut,
  definePuzzles,
  goal,
  ms,
  not,
  now,
  restart,
  run,
  say,
} from '#/course/author';
import { accountScenario as scenario, withdrawal } from '#/protocols/raft/scenarios/puzzles/account';
import { timedPuzzles } from './timed-puzzles';

/** Exact, so that the puzzle that starts at this moment has no time left, and no Wait button. */
const SECOND_TIMEOUT_US = 1551 * ms;
const AFTER_THREE_TIMEOUTS_US = 2500 * ms;

/** Leaves only payouts in the logs. Raft's writes are safe without a new leader's no-op. */
const withWithdrawals = (...clients: string[]) => ({
  params: { writesNoOp: false },
  workload: clients.map((node) => ({ id: `${node}-withdraws`, at: 0, node, op: withdrawal })),
});
const electS3 = ['deliver RequestVote 1 S3>S1', 'deliver Vote 1 S1>S3'];

const leads = (server: string) => now.node(server, { state: { role: 'leader' } });
const hasVoted = (server: string, votedFor: string) => now.node(server, { state: { votedFor } });
const isPaid = (client: string) => run.returns(`${client}-withdraws`, true);
const wasRefused = (client: string) => run.has({ type: 'delivered', kind: 'redirect', to: client });
const hasCopiedBobsPayout = run.has({ type: 'persisted', node: 'S1', key: 'log', contains: 'bob/1' });
const hasTwoLeadersInOneTerm = run.violates('election safety');

const replacements = ['S1', 'S2', 'S3'].map((server) => ({
  id: `${server.toLowerCase()}-disk-lost`,
  label: `Replace ${server}`,
  menu: 'Replace a server',
  commands: [crash(server, { disk: 'lost' }), restart(server)],
  when: [not(run.has({ type: 'crashed' }))],
}));

const askedTooSoon = (name: string, server: string) =>
  say(
    `${server} wasn’t the leader when ${name}’s request arrived, so it refused. Only a leader may pay.`,
    wasRefused(name.toLowerCase()),
  );

const refused = (name: string) =>
  ({
    when: [wasRefused(name.toLowerCase())],
    text: `${name} asked too soon`,
    status: 'degraded',
    reaction: { person: name, mood: 'annoyed', says: 'Who is in charge here?' },
    isFinal: true,
  }) as const;

const paidOnly = (name: string, other: string) =>
  ({
    when: [isPaid(name.toLowerCase()), not(isPaid(other.toLowerCase()))],
    text: `Only ${name} got $60`,
    status: 'ok',
    reaction: { person: name, mood: 'pleased', says: 'I got my $60!' },
  }) as const;

const paidNobody = {
  when: [not(anyOf(isPaid('alice'), isPaid('bob')))],
  text: 'Nobody was paid',
  status: 'degraded',
  reaction: { person: 'Bob', mood: 'annoyed', says: 'I still have no cash.' },
} as const;

export default definePuzzles(
  ...timedPuzzles,
  {
    kind: 'break',
    id: 'pick-the-leader',
    replaces: ['elect'],
    title: 'Elect server S3, then pay Bob',
    situation:
      'This bank uses <Term>Raft</Term>: its three servers elect a leader, and only the leader pays. A server asks for votes when its timer ends.',
    rules:
      'Wait until S3 asks for votes too. Then make S3 win and pay Bob. Each server votes once per <Term name="election term">term</Term>, and two votes win.',
    concept: 'Leader election',
    hints: [
      'S2 asked first, but you decide whose request arrives first.',
      'Deliver S3’s request to S1 before S2’s. Keep Bob’s request until S3 has won.',
    ],
    scenario,
    variant: withWithdrawals('bob'),
    network: { holds: ['RequestVote', 'Vote', 'request'], untilUs: SECOND_TIMEOUT_US, opening: ['wait'] },
    goals: [
      goal('S3 leads term 1', 'S3 isn’t the leader', leads('S3')),
      goal('Bob gets $60', 'Bob didn’t get $60', isPaid('bob')),
    ],
    outcomes: [
      {
        when: [leads('S3'), isPaid('bob')],
        decidedBy: [{ type: 'delivered', kind: 'RequestVote', to: 'S1', nth: 1 }],
        text: 'One leader: S3 won, and paid Bob',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'pleased', says: 'I got my $60!' },
      },
      {
        when: [anyOf(hasVoted('S1', 'S2'), hasVoted('S3', 'S2'))],
        text: 'The deciding vote went to S2',
        status: 'degraded',
        isFinal: true,
      },
      refused('Bob'),
      {
        when: [leads('S3')],
        text: 'Bob’s request hasn’t reached the leader',
        status: 'degraded',
        reaction: paidNobody.reaction,
      },
      {
        when: [not(anyOf(leads('S2'), leads('S3')))],
        text: 'No leader, so no payout',
        status: 'degraded',
        reaction: paidNobody.reaction,
      },
    ],
    explanations: [
      say(
        'S2 asked first, but S3 reached S1 first, and got its only vote. In Raft, any two of the three servers can elect a leader, so the bank depends on no single server. But can there be two leaders?',
      ),
    ],
    deadEnds: [
      askedTooSoon('Bob', 'S3'),
      say('S3 has given its only vote in term 1 to S2, so S3 can’t win this election.', hasVoted('S3', 'S2')),
      say('S1 and S2 have both voted for S2, so S3 can’t get two votes in term 1.', hasVoted('S1', 'S2')),
    ],
  },
  {
    kind: 'break',
    id: 'old-leader',
    replaces: ['two-crowns'],
    title: 'Crown a second leader, in secret',
    situation:
      'S3 leads a bank until it hears of a later <Term name="election term">term</Term>. A leader pays once a second server has the payout. That server then votes only for servers that have it.',
    rules:
      'Wait for S2’s next election, and make S2 win it while S3 keeps its crown. Then get Alice paid, and make S1 refuse Bob’s payout.',
    concept: 'Stale leader',
    hints: [
      'S3 keeps its crown only until it hears of term 2. Which other server can vote for S2?',
      'Elect S2 with S1’s vote. Only then deliver Alice’s request, and both payouts to S1.',
    ],
    scenario,
    variant: withWithdrawals('alice', 'bob'),
    network: {
      holds: ['RequestVote', 'Vote', 'request', 'AppendEntries', { kind: 'Appended', to: 'S3' }],
      keepsLatest: ['AppendEntries'],
      untilUs: AFTER_THREE_TIMEOUTS_US,
      opening: [
        'wait',
        'wait',
        ...electS3,
        'drop RequestVote 1 S2>S1',
        'drop RequestVote 1 S2>S3',
        'drop RequestVote 1 S3>S2',
        'deliver request 1 bob>S3',
        'drop AppendEntries 2 S3>S2',
      ],
    },
    goals: [
      goal('Two leaders', 'S2 and S3 don’t both lead', leads('S2'), leads('S3')),
      goal('Alice gets $60', 'S2 didn’t pay Alice', isPaid('alice')),
      goal(
        'S1 refuses S3',
        'S1 didn’t refuse S3',
        not(hasCopiedBobsPayout),
        not(now.waiting({ kind: 'AppendEntries', from: 'S3', to: 'S1' })),
      ),
    ],
    outcomes: [
      {
        when: [leads('S2'), leads('S3'), isPaid('alice'), not(hasCopiedBobsPayout)],
        decidedBy: [{ type: 'delivered', kind: 'RequestVote', from: 'S2', to: 'S1' }],
        text: 'Two crowns, but the old leader can’t pay',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'waiting', says: 'My payout is still pending…' },
      },
      { when: [hasCopiedBobsPayout], text: 'S1 accepted Bob’s payout', status: 'ok', isFinal: true },
      refused('Alice'),
      paidOnly('Alice', 'Bob'),
      paidNobody,
    ],
    explanations: [
      say(
        'S3 never heard of term 2, so it keeps its crown. But Bob’s payout needs a second copy, and both other servers now refuse anything from term 1. Two servers think that they lead, and only the newer leader can pay.',
      ),
    ],
    deadEnds: [
      askedTooSoon('Alice', 'S2'),
      say('S3 has heard of term 2, so it has stopped leading.', not(leads('S3'))),
      say(
        'S1 was still in term 1, so it copied Bob’s payout. Now it won’t vote for S2, which lacks that payout.',
        hasCopiedBobsPayout,
      ),
    ],
  },
  {
    kind: 'break',
    id: 'both-leaders-pay',
    replaces: ['one-term'],
    title: 'Break Raft: get $120 out of $100',
    situation:
      'A bank’s servers each vote once per <Term name="election term">term</Term>, and two votes elect a leader. A leader pays once a second server confirms.',
    rules:
      'Alice and Bob each ask once for $60. Get both paid. You deliver the messages, and may replace one server with a new machine.',
    concept: 'Durable votes',
    hints: [
      'Two leaders need four votes, so one server must vote twice. How does a server know that it has voted?',
      'Let S1 vote, replace it, and let it vote again. Keep Alice’s and Bob’s requests until S2 and S3 both lead.',
    ],
    scenario,
    variant: { ...withWithdrawals('alice', 'bob'), script: [{ at: 0, command: cut(bothWays('S2', 'S3')) }] },
    network: {
      holds: ['RequestVote', 'Vote', 'request', 'AppendEntries'],
      keepsLatest: ['AppendEntries'],
      untilUs: SECOND_TIMEOUT_US,
      opening: ['wait', 'wait'],
      actions: replacements,
    },
    goals: [
      goal('Two leaders in term 1', 'Term 1 didn’t get two leaders', hasTwoLeadersInOneTerm),
      goal('Both get $60', 'The bank didn’t pay out $120', isPaid('alice'), isPaid('bob')),
    ],
    oldTrick: {
      moves: [...electS3, 'deliver RequestVote 1 S2>S1'],
      text: 'Delaying messages isn’t enough here: S1 votes once in term 1, and refuses the second request.',
    },
    outcomes: [
      {
        when: [hasTwoLeadersInOneTerm, isPaid('alice'), isPaid('bob')],
        decidedBy: [{ type: 'crashed' }],
        text: 'Two leaders paid $120 out of $100',
        status: 'violated',
        reaction: { person: 'Bob', mood: 'pleased', says: 'Me too!' },
      },
      {
        when: [hasTwoLeadersInOneTerm],
        decidedBy: [{ type: 'crashed' }],
        text: 'Two leaders in one term, but no overdraft',
        status: 'violated',
      },
      paidOnly('Alice', 'Bob'),
      paidOnly('Bob', 'Alice'),
      refused('Alice'),
      refused('Bob'),
      paidNobody,
    ],
    explanations: [
      say(
        'The new S1 had the old name but an empty disk. It forgot its vote, so it elected two leaders in one term, and confirmed a payout for each. Raft is safe only if disks remember. With a new disk, a server must join as a new member.',
      ),
    ],
    deadEnds: [
      askedTooSoon('Alice', 'S2'),
      askedTooSoon('Bob', 'S3'),
      ...['S2', 'S3'].map((server) =>
        say(
          `The new ${server} neither leads nor asks for votes.`,
          run.has({ type: 'crashed', node: server }),
        ),
      ),
      say(
        'S1 had no vote to forget yet, and you may replace only one server.',
        not(run.has({ type: 'sent', kind: 'Vote' })),
      ),
      say(
        'The new S1 has copied a payout, so it won’t vote for a server that lacks that payout.',
        run.has({ type: 'crashed', node: 'S1' }),
        now.stores('S1', 'log', 'cas'),
      ),
      say('S1 remembered its vote and refused. No request for a vote is left.'),
    ],
  },
);
