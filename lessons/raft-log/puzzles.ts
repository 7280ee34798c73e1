import { anyOf, definePuzzles, ms, not, now, run, say, withoutNodes } from '#/course/author';
import lessonScenario from './scenario';

const scenario = {
  ...withoutNodes(lessonScenario, 'S4', 'S5', 'bob'),
  scene: 'entry',
  script: [],
  knobs: lessonScenario.knobs.filter(({ id }) => id === 'voters'),
  primaryKnobs: ['voters'],
  params: { electionMaxUs: 600 * ms, heartbeatUs: 0, maxEntries: 1, retriesWrites: false, timeoutUs: 0 },
  workload: [{ id: 'alice-writes', at: 250 * ms, node: 'alice', op: { f: 'write', value: 'pizza' } }],
};

/** S1 wins term 1, and all servers store its no-op. */
const electS1 = [
  'wait',
  'deliver RequestVote 1 S1>S2',
  'deliver RequestVote 1 S1>S3',
  'deliver AppendEntries 1 S1>S2',
  'deliver AppendEntries 1 S1>S3',
];

const hasPizza = (server: string) => now.stores(server, 'log', 'pizza');
const isSaved = run.endsWith('alice-writes', 'ok');
const goals = [
  say('Alice is told “saved”', isSaved),
  say('No log has the pizza', not(anyOf(...['S1', 'S2', 'S3'].map(hasPizza)))),
];
const deposedTooSoon = say(
  'S1 stopped leading before it had counted two copies, so it won’t tell Alice “saved”.',
  not(isSaved),
  now.node('S1', { state: { role: 'follower' } }),
);

export default definePuzzles(
  {
    kind: 'break',
    id: 'erase-the-pizza',
    title: 'Erase an order that was saved',
    rules:
      'S1 tells Alice “saved” once another server answers that it has copied her pizza. A new leader’s entries replace any that differ. These servers have a bug: they vote without comparing logs.',
    concept: 'Election restriction',
    hints: [
      'The next leader must lack the pizza. Whose timer (the ring) ends first?',
      'Copy the pizza only to S3, and let S1 hear of it. Then elect S2.',
    ],
    scenario,
    // With this seed, S2's timer ends next.
    variant: { seed: 355, knobs: { voters: 'votes-for-any-log' } },
    network: {
      holds: ['RequestVote', 'AppendEntries', { kind: 'Appended', to: 'S1' }],
      untilUs: 480 * ms,
      opening: [...electS1, 'deliver Appended 1 S2>S1', 'deliver Appended 1 S3>S1', 'wait'],
    },
    goals,
    explanations: [
      say(
        'S2 won without the pizza, and overwrote both copies. In real Raft, S1 and S3 would refuse to vote for S2, because their logs are newer. A saved entry is on a majority, so every winner needs a vote from a server that has it.',
      ),
    ],
    deadEnds: [
      say(
        'S2’s timer ends first, and S2 now has the pizza. A leader never erases its own entries.',
        hasPizza('S2'),
      ),
      deposedTooSoon,
      say('S2 and S3 are in term 2 and refuse S1’s pizza, so Alice won’t be told “saved”.'),
    ],
    fix: { variant: { knobs: { voters: 'none' } } },
  },
  {
    kind: 'break',
    id: 'figure-8',
    title: 'For experts: erase the pizza again',
    rules:
      'Now voters refuse a log whose last entry has an earlier term than theirs. S1 leads again, with Alice’s pizza from term 1. The new bug: two copies count as “saved”, even for an earlier term’s entry.',
    concept: 'Raft’s Figure 8',
    hints: [
      'S3’s log ends in term 2. What may S2 store, and still vote for S3?',
      'Give S2 the pizza, but not the entry after it. S3 starts an election only after it has heard of term 3.',
    ],
    scenario: {
      ...scenario,
      knobs: lessonScenario.knobs.filter(({ id }) => id === 'election-min'),
      primaryKnobs: ['election-min'],
    },
    // With this seed, S1 and S3 time out in turn, and S2 never does.
    variant: { seed: 280, params: { mutant: 'counts-old-terms' } },
    network: {
      holds: ['RequestVote', 'AppendEntries'],
      untilUs: 1000 * ms,
      opening: [
        ...electS1,
        // Only S1 stores the pizza.
        'wait',
        'drop AppendEntries 2 S1>S2',
        'drop AppendEntries 2 S1>S3',
        // S3 wins term 2, and only S3 stores its no-op.
        'wait',
        'deliver RequestVote 1 S3>S1',
        'deliver RequestVote 1 S3>S2',
        'drop AppendEntries 1 S3>S1',
        'drop AppendEntries 1 S3>S2',
        // S1 wins term 3.
        'wait',
        'deliver RequestVote 2 S1>S2',
        'drop AppendEntries 3 S1>S3',
      ],
    },
    goals,
    explanations: [
      say(
        'The pizza was on a majority, but S2’s log ended in term 1 and S3’s in term 2, so S2 voted for S3. That’s why a Raft leader counts copies only for entries of its own term. With S1’s entry of term 3, S2 would have refused S3.',
      ),
    ],
    deadEnds: [
      say(
        'Two logs now end in term 3, so S3 can’t be elected. The pizza is really safe.',
        now.node('S2', { durable: { log: [{}, {}, { term: 3 }] } }),
      ),
      deposedTooSoon,
      say('S2 and S3 are in term 4 and refuse S1’s entries, so Alice won’t be told “saved”.'),
    ],
    fix: { variant: { params: { mutant: 'none' } } },
  },
);
