import { answer, ask, claim, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import figure7 from '#/protocols/raft/scenarios/raft-figure-7';
import figure8 from '#/protocols/raft/scenarios/raft-figure-8';
import * as variants from './scenario';

/** A write that reaches a bare majority, and the election that it survives. */
export const story = defineStory(variants.storedOnThree, [
  step(
    'Alice writes “pizza”',
    { type: 'persisted', node: 'S1', key: 'log', nth: 2 },
    { afterUs: 4 * ms },
  ).caption('S1 adds Alice’s pizza to its log and sends out copies. But it can’t reach S4 and S5.'),
  step('Three of five have stored it', { type: 'sent', kind: 'answer' }, { afterUs: 5 * ms }).caption(
    'Three of five logs have the pizza. That is a majority, so it is committed, and S1 tells Alice.',
  ),
  step(
    'S1 crashes, and S4 asks for votes',
    { type: 'sent', from: 'S4', kind: 'RequestVote' },
    { afterUs: 5 * ms, asks: 'What will Bob read later?' },
  ).caption(
    'The network works again, but S1 has crashed. S4 asks for votes first, and its log has no pizza.',
  ),
  step(
    'Two servers say no',
    { type: 'sent', kind: 'Vote', from: 'S5', to: 'S4' },
    { afterUs: 4 * ms, pointsAt: ['S2', 'S3', 'S4', 'S5'] },
  ).caption('Each voter compares S4’s log with its own. S2 and S3 say no, so S4 can’t get three votes.'),
  step(
    'S3 leads term 3',
    { type: 'sent', from: 'S3', to: 'S4', kind: 'AppendEntries', message: 2 },
    { afterUs: 5 * ms },
  ).caption(
    'S3 has the pizza, and wins term 3. It adds an empty entry, the “3”, and sends S4 and S5 what they missed.',
  ),
  step('Bob reads “pizza”', { type: 'completed', op: 'bob-reads' }, { answers: true }).caption(
    'Bob reads pizza. No server could win without a vote from a server that had it.',
  ),
]);

export const tasks = [
  {},
  { knobs: { voters: 'votes-for-any-log' } },
  { knobs: { voters: 'none' }, commands: [{ verb: 'crash', nodes: ['S2'] }] },
  { knobs: { voters: 'none' }, commands: [{ verb: 'cut' }] },
];

/** The logs of Figures 7 and 8 of the Raft paper. */
export const extraScenarios = [figure7, figure8];

export const claims = [
  claim.run('any-log', variants.votesForAnyLog, {
    text: 'If servers vote without comparing logs, S4 is elected and “pizza” is lost, although Alice had her answer.',
    checks: [
      run.endsWith('alice-writes', 'ok'),
      run.returns('bob-reads', 0),
      run.violates('leader completeness'),
    ],
  }),
];

export const prediction = ask.predict('bet', 'The leader answers and crashes', variants.storedOnThree, {
  question:
    'S1 leads. Three servers store Alice’s “pizza”: S1, S2 and S3. S1 answers her and crashes. S4, which missed “pizza”, is the first to ask for votes. Later Bob reads the value, which was 0 before. What does he get?',
  section: 'Voters protect what is committed',
  hints: [
    'S4 needs votes from three of the five servers. Who could give them?',
    'Each server compares the candidate’s log with its own before it votes.',
    'S4 can count on itself and on S5. S2 and S3 have “pizza”, and S4 doesn’t.',
  ],
  reason:
    'Any two majorities share a server. That server has the committed entry, and refuses a candidate that lacks it.',
  options: [
    option('nothing', 'The old value, 0', run.returns('bob-reads', 0))
      .because('Asking first isn’t enough. S2 and S3 have “pizza” in their logs and refuse to vote for S4.')
      .rightIf('servers vote without comparing logs', variants.votesForAnyLog),
    option('kept', '“pizza”', [
      run.returns('bob-reads', 'pizza'),
      run.has({ type: 'persisted', node: 'S4', key: 'leaderships' }, 0),
    ]).because('S4 gets only two votes. S3 asks next, has “pizza”, and is elected.'),
    option('silence', 'No answer', run.endsWith('bob-reads', 'unknown'))
      .because(
        'The others don’t need S1. “pizza” is in the logs of S2 and S3, and four servers are still up.',
        'restart-is-all-or-nothing',
      )
      .rightIf('S2 and S3 crash as well', variants.threeDown),
  ],
});

export const quiz = [
  ask.predict('three-down', 'Three of five servers crash', variants.threeDown, {
    question:
      'Three servers have “pizza”: S1, S2 and S3. Alice has her answer. Then all three crash. S4 and S5 are still up. What does Bob get when he reads?',
    section: 'Safer, not faster',
    hints: [
      'Which server could answer him?',
      'Only a leader answers, and a leader needs a majority of all five servers.',
      'S4 and S5 can vote for each other. That makes two votes of five.',
    ],
    reason: 'Without a majority, Raft gives no answer. It never gives a wrong one instead.',
    options: [
      option('old', 'The initial value, 0', run.returns('bob-reads', 0))
        .because('Crashed servers still count. S4 can get two votes of five, so it never leads.')
        .rightIf('only S1 crashes, and S2 never got “pizza”', variants.storedOnTwo),
      option('none', 'No answer at all', run.endsWith('bob-reads', 'unknown')).because(
        'S4 and S5 can’t elect a leader, so nobody answers Bob.',
      ),
      option('kept', 'The value “pizza”', run.returns('bob-reads', 'pizza'))
        .because('“pizza” is safe on three disks, but no running server has it.', 'more-replicas-are-better')
        .rightIf('S2 and S3 stay up', variants.storedOnThree),
    ],
  }),
  ask.transfer('figure-7', 'Logs after an election', {
    question:
      'The leader has just been elected in term 8. It sends its new entry 11 to the followers d and f. What do they do with this first message? Select all that apply.',
    exhibit: exhibit.log('The term of each entry', [
      'index   1  2  3  4  5  6  7  8  9 10 11 12',
      'leader  1  1  1  4  4  5  5  6  6  6  8',
      'd       1  1  1  4  4  5  5  6  6  6  7  7',
      'f       1  1  1  2  2  2  3  3  3  3  3',
    ]),
    section: 'Followers make their logs match',
    hints: [
      'The message names the entry before the new one: entry 10, of term 6. Which follower has that entry?',
      'A follower that has it stores the new entry after it, and deletes any entries that conflict.',
      'd has entry 10 of term 6. f has an entry of term 3 there.',
    ],
    reason: 'A follower stores an entry only if the entry before it is the same as the leader’s.',
    isMultiple: true,
    options: [
      answer('d-replaces', 'd replaces its entries 11 and 12 with the new entry.').right(
        'Entry 10 matches, so d accepts the new entry and deletes its two entries of term 7.',
      ),
      answer('d-keeps', 'd refuses, because its log is longer than the leader’s.').wrong(
        'Length doesn’t matter here. A follower’s entries give way to the leader’s.',
      ),
      answer('f-refuses', 'f refuses, and leaves its log as it is.').right(
        'f’s entry 10 is of term 3, not 6. The leader will try again from an earlier entry.',
      ),
      answer('f-stores', 'f replaces its entry 11 with the new entry.').wrong(
        'The new entry would then follow a different entry than it does in the leader’s log.',
      ),
      answer('f-copies', 'f replaces its entries 4 to 11 with the leader’s.').wrong(
        'That happens later. First the leader has to find the place where the two logs differ.',
      ),
    ],
  }),
  ask.transfer('commit-rule', 'Reviewing a commit rule', {
    question: 'A leader runs this code after each reply from a follower. What is missing?',
    exhibit: exhibit.code('commit.ts', [
      'for (const entry of log.after(commitIndex)) {',
      '  if (countCopies(entry) > servers.length / 2) {',
      '    commitIndex = entry.index;',
      '  }',
      '}',
    ]),
    section: 'A leader counts copies only in its own term',
    hints: ['Voters compare the term of the last entry first. Which entries can lose that comparison?'],
    reason:
      'A leader commits by counting only entries of its own term. Older entries are committed along with them.',
    options: [
      answer('own-term', 'The entry must be from the leader’s term.').right(
        'An older entry can be on a majority, and still be replaced by a server whose last entry has a higher term.',
      ),
      answer('all', 'Every follower must have stored the entry.').wrong(
        'That would be safe, but a single crashed follower would stop all writes.',
      ),
      answer('applied', 'The followers must have applied the entry.').wrong(
        'Followers apply an entry only after it is committed, so the leader would wait for ever.',
      ),
      answer('nothing', 'Nothing: the entry is on a majority.').wrong(
        'That is enough only for an entry that this leader has written in its current term.',
        'majority-means-committed',
      ),
    ],
  }),
  ask.transfer('local-reads', 'Reading from the leader’s memory', {
    question: 'Reads must return the latest committed write. Can this Raft server return a stale value?',
    exhibit: exhibit.code('read.ts', [
      'function read(key) {',
      "  if (this.role === 'leader') {",
      '    // all entries that this server knows',
      '    // to be committed are applied',
      '    return this.state.get(key);',
      '  }',
      '  throw new NotLeaderError();',
      '}',
    ]),
    section: 'Even a read needs a majority',
    hints: ['How does a leader find out that it has been replaced?'],
    reason: 'Before it answers a read, a leader must check with a majority that it still leads.',
    options: [
      answer('deposed', 'Yes, if it is cut off from the majority.').right(
        'The others can elect a new leader and commit writes. Until this server notices, its role still says “leader”.',
      ),
      answer('follower', 'Yes, if one follower’s log is behind.').wrong(
        'The read doesn’t use a follower’s state. A slow follower doesn’t make the leader’s state old.',
      ),
      answer('one-leader', 'No, a term has at most one leader.').wrong(
        'That is true for each term. But the leader of an old term can still be running while a newer term has begun.',
      ),
      answer('has-all', 'No, a leader has all committed entries.').wrong(
        'It has all entries that were committed when it was elected. It doesn’t have those of a later leader.',
      ),
    ],
  }),
];
