import { crash, definePuzzles, ms, not, now, restart, run, say } from '#/course/author';
import lessonScenario from './scenario';

/** With this seed, S2's timer ends first, then S3's, and then S2's again. */
const scenario = {
  ...lessonScenario,
  scene: 'vote',
  seed: 70,
  knobs: lessonScenario.knobs.filter(({ id }) => id !== 'election-max'),
  primaryKnobs: ['loss'],
  params: { electionMinUs: 1000 * ms, electionMaxUs: 3000 * ms, heartbeatUs: 0 },
};
/** Exact, so that the puzzle that starts at this moment has no time left, and no Wait button. */
const SECOND_TIMEOUT_US = 1551 * ms;
const AFTER_THREE_TIMEOUTS_US = 2500 * ms;
/** Keeps logs out of the puzzles that are only about votes. */
const withoutWrites = { params: { mutant: 'skips-the-no-op' } };
const electS3 = ['deliver RequestVote 1 S3>S1', 'deliver Vote 1 S1>S3'];

const leads = (server: string) => now.node(server, { state: { role: 'leader' } });
const hasVoted = (server: string, votedFor: string) => now.node(server, { state: { votedFor } });
const isOldWriteCopied = now.node('S1', { durable: { log: [{ term: 1 }] } });
const hasTwoCrowns = run.counts('servers that act as leader', 2);

const replacements = ['S1', 'S2', 'S3'].map((server) => ({
  id: `${server.toLowerCase()}-disk-lost`,
  label: `Replace ${server}`,
  commands: [crash(server, { disk: 'lost' }), restart(server)],
  when: [not(run.has({ type: 'crashed' }))],
}));

export default definePuzzles(
  {
    kind: 'break',
    id: 'elect',
    title: 'Rig an election: S3 must win term 1',
    rules:
      'Which server may approve payments? They vote. When a server’s timer ends, it votes for itself and asks the others. Each has one vote per “term”, a numbered round. Two votes win.',
    concept: 'Leader election',
    hints: [
      'S2 asked first, but you decide whose request arrives first.',
      'Deliver nothing until S3 asks too. Which server still has its vote then?',
    ],
    scenario,
    variant: withoutWrites,
    network: {
      holds: ['RequestVote', 'Vote', 'AppendEntries'],
      untilUs: SECOND_TIMEOUT_US,
      opening: ['wait'],
    },
    goals: [say('S3 leads term 1', leads('S3'))],
    explanations: [
      say(
        'This algorithm is called Raft. S2 asked first, but S3 reached S1 first, and got its only vote. Among servers with the same data, timing picks the leader. But can it pick two?',
      ),
    ],
    deadEnds: [
      say('S3 has given its only vote in term 1 to S2, so S3 can’t win this election.', hasVoted('S3', 'S2')),
      say('S1 and S2 have both voted for S2, so S3 can’t get two votes in term 1.', hasVoted('S1', 'S2')),
    ],
  },
  {
    kind: 'break',
    id: 'two-crowns',
    title: 'Crown two leaders at once',
    rules:
      'S3 leads until it hears of a later term. It is sending S1 a “write”: new data to copy. Servers refuse writes from an earlier term.',
    concept: 'Stale leader',
    hints: [
      'A server that hears nothing from S3 starts term 2. What must S3 never find out?',
      'Elect S2 with S1’s vote. Only then deliver S3’s write to S1.',
    ],
    scenario,
    network: {
      holds: ['RequestVote', 'Vote', 'AppendEntries', 'Appended'],
      untilUs: AFTER_THREE_TIMEOUTS_US,
      opening: [
        'wait',
        'wait',
        ...electS3,
        'drop RequestVote 1 S2>S1',
        'drop RequestVote 1 S2>S3',
        'drop RequestVote 1 S3>S2',
        'drop AppendEntries 1 S3>S2',
      ],
    },
    goals: [
      say('Two leaders', hasTwoCrowns),
      say(
        'S1 refuses S3’s write',
        not(now.waiting({ kind: 'AppendEntries', from: 'S3', to: 'S1' })),
        not(isOldWriteCopied),
      ),
    ],
    explanations: [
      say(
        'S3 never heard of term 2, so it keeps its crown. But it can’t save a new write: that needs a second server, and both others now refuse term 1. So far, Raft has survived you.',
      ),
    ],
    deadEnds: [
      say('S3 has heard of term 2, so it has stopped leading.', not(leads('S3'))),
      say(
        'S1 was still in term 1, so it copied S3’s write. Now it won’t vote for S2 either, whose data is older.',
        isOldWriteCopied,
      ),
    ],
  },
  {
    kind: 'break',
    id: 'one-term',
    title: 'Break Raft: two leaders in one term',
    rules:
      'Two leaders need four votes, and three servers have only three per term. So Raft promises that this never happens. You may replace one server with a new machine of the same name.',
    concept: 'Durable votes',
    hints: [
      'One server must vote twice. How does a server know that it has voted?',
      'Let S1 vote. Then make it forget, before the other request arrives.',
    ],
    scenario,
    variant: withoutWrites,
    network: {
      holds: ['RequestVote', 'Vote', 'AppendEntries'],
      untilUs: SECOND_TIMEOUT_US,
      opening: ['wait', 'wait', 'drop RequestVote 1 S2>S3', 'drop RequestVote 1 S3>S2'],
      actions: replacements,
    },
    goals: [say('Two leaders at once, in one term', hasTwoCrowns, run.violates('election safety'))],
    oldTrick: {
      moves: [...electS3, 'deliver RequestVote 1 S2>S1'],
      text: 'Delaying messages isn’t enough here: S1 votes once in term 1, and refuses the second request.',
    },
    explanations: [
      say(
        'The new S1 had an empty disk, so it voted again. Now both leaders can confirm writes, and spend the same money. Raft survives delays and crashes only if disks remember. With a new disk, a server must join as a new member.',
      ),
    ],
    deadEnds: [
      ...['S2', 'S3'].flatMap((server) => [
        say(
          `The new ${server} neither leads nor asks for votes.`,
          run.has({ type: 'crashed', node: server }),
        ),
        say(
          `${server} has heard that term 1 has a leader, so it has stopped counting votes.`,
          now.node(server, { state: { role: 'follower' } }),
        ),
      ]),
      say(
        'S1 had no vote to forget yet, and you may replace only one server.',
        not(run.has({ type: 'sent', kind: 'Vote' })),
      ),
      say('S1 remembered its vote and refused. No request for term 1 is left.'),
    ],
  },
);
