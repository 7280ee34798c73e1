import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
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
  { text: 'Watch the story. Does Alice’s write survive the leader’s crash?' },
  {
    text: 'Set **Voters compare logs** to *no*. Who leads next, and what does Bob read?',
    answer: 'S4 leads although it lacks the committed “pizza”, so Bob reads the old value.',
    knobs: { voters: 'votes-for-any-log' },
  },
  {
    text: 'Voters compare logs again, and S1 has just crashed. Crash S2 too. Does the write still survive?',
    answer: 'Yes: S3 still has the write, and S4 can’t win without S3’s vote.',
    commands: [{ verb: 'crash', nodes: ['S2'] }],
  },
  {
    text: 'Draw lines to cut links, and try to make Bob read 0 after Alice sees “saved”. Why can’t you?',
    answer:
      'Every majority has a voter that rejects candidates without the write, so Bob reads “pizza” or gets no answer.',
    drags: 'line',
    commands: [{ verb: 'cut' }],
  },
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
      )
      .rightIf('S2 and S3 crash as well', variants.threeDown),
  ],
});

export const quiz = [
  ask.predict('three-down', 'Several servers crash', variants.threeDown, {
    question:
      'S1, S2 and S3 have committed “pizza”. S4 and S5 missed it, and still have the value 0. Now S1, S2 and S3 crash, and stay down. What does Bob get when he reads?',
    section: 'Safer, not faster',
    hints: ['Only a leader answers. Can any running server get three of the five votes?'],
    reason:
      'With a majority, Raft elects a leader that has every committed entry. Without a majority, it gives no answer.',
    pauseBefore: { type: 'crashed' },
    options: [
      option('old', 'The initial value, 0', run.returns('bob-reads', 0))
        .because(
          'Only a leader answers, and it needs three of the five votes. S4 and S5 have two, and no server with “pizza” would vote for them.',
        )
        .rightIf('only S1 crashes, and S2 never got “pizza”', variants.storedOnTwo),
      option('none', 'No value at all', run.endsWith('bob-reads', 'unknown')).because(
        'S4 and S5 have two votes of five, so they can’t elect a leader to answer Bob.',
      ),
      option('kept', 'The value “pizza”', run.returns('bob-reads', 'pizza'))
        .because(
          '“pizza” is safe on three disks. But only a leader answers, and electing it takes three running servers.',
        )
        .rightIf('S2 and S3 stay up', variants.storedOnThree),
    ],
    twin: {
      difference: 'S3 stays up',
      variant: variants.twoDown,
      question:
        'S1, S2 and S3 have committed “pizza”. S4 and S5 missed it, and still have the value 0. Now S1 and S2 crash, and stay down. What does Bob get when he reads?',
      options: [
        option('old', 'The initial value, 0', run.returns('bob-reads', 0)),
        option('none', 'No value at all', run.endsWith('bob-reads', 'unknown')),
        option('kept', 'The value “pizza”', run.returns('bob-reads', 'pizza')),
      ],
      key: 'kept',
      because:
        'A winner needs all three remaining votes, and S3 refuses any log without “pizza”. So S3 leads: one copy is enough.',
    },
  }),
  ask.possibilities('matching-logs', 'Logs after an election', {
    question:
      'Three of a cluster’s five logs are shown. The new leader of term 6 sends its entry 4 to S2 and S3. This first message carries no other entry.',
    section: 'Followers make their logs match',
    hints: [
      'The message names the index and the term of the entry before the new one. Which follower has that entry?',
    ],
    reason:
      'A follower stores an entry only if the entry before it matches the leader’s. It then deletes whatever conflicts.',
    exhibit: exhibit.log('The term of each entry', [
      'index   1  2  3  4  5',
      'leader  1  1  4  6',
      'S2      1  1  4  4  4',
      'S3      1  1  2',
    ]),
    items: [
      possibility('short', 'Does S3 store the new entry now?').no(
        'S3’s entry 3 is of term 2, not 4, so S3 refuses. The leader will try again from an earlier entry.',
      ),
      possibility('long', 'Does S2 store the new entry now?').yes(
        'Entry 3 matches, so the leader’s entry 4 replaces S2’s. The length of S2’s log doesn’t matter.',
      ),
      possibility('tail', 'Does S2 keep its entry 5?').no(
        'A follower deletes a conflicting entry and all entries after it. They weren’t committed, or the leader would have them.',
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
        'That is true for each term. It doesn’t say that this server’s term is the latest.',
      ),
      answer('has-all', 'No, a leader has all committed entries.').wrong(
        'It has all entries that were committed when it was elected. It doesn’t have those of a later leader.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('next-leader', 'Who can lead next', {
    question:
      'S1 led this Raft cluster of five servers in term 2, and has crashed for good. Which servers could win the next election?',
    section: 'Voters protect what is committed',
    hints: [
      'A server refuses a candidate whose log is less up to date than its own. Count each candidate’s possible votes.',
    ],
    reason: 'A winner has every committed entry, but it needn’t have the longest log.',
    exhibit: exhibit.log('The term of each entry', [
      'index  1  2  3  4',
      'S1     1  2  2  2  (crashed)',
      'S2     1  2  2  2',
      'S3     1  2  2',
      'S4     1  2',
      'S5     1  2',
    ]),
    isScale: true,
    options: [
      answer('none', 'None of them').wrong('Four servers are running, and a winner needs only three votes.'),
      answer('longest', 'Only S2').wrong(
        'A winner doesn’t need every vote. Its log must satisfy three voters, including itself.',
      ),
      answer('committed', 'S2 or S3').right(
        'Both can get the votes of S4 and S5, and both have the committed entry 3. Entry 4 wasn’t committed, and may be lost.',
      ),
      answer('any', 'Any of the four').wrong(
        'Asking first isn’t enough. Voters compare the candidate’s log with their own.',
      ),
    ],
  }),
  ask.transfer('commit-rule', 'Reviewing a commit rule', {
    question:
      'A Raft leader runs this code after each reply from a follower. Which of Raft’s conditions for a commit is missing?',
    exhibit: exhibit.code('commit.ts', [
      'for (const entry of uncommitted()) {',
      '  if (countCopies(entry) >= majority) {',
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
        'Some entries can be on a majority, and still be overwritten after the next election.',
      ),
    ],
  }),
];
