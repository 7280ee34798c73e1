import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import figure7 from '#/protocols/raft/scenarios/raft-figure-7';
import figure8 from '#/protocols/raft/scenarios/raft-figure-8';
import * as variants from './scenario';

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

const bobIsAnswered = { type: 'completed', op: 'bob-reads' } as const;
const s4Restarts = { type: 'restarted', node: 'S4' } as const;

const wins = (node: string) => [run.has({ type: 'persisted', node, key: 'leaderships' }, 1)];
/** S4's entry at the pizza's index. */
const rivalEntry = { index: 2, term: 2, f: 'no-op', value: null, call: '' };
const erasesPizza = ['S3', 'S5'].map((node) =>
  run.has({ type: 'persisted', node, key: 'log', contains: rivalEntry }),
);

export const quiz = [
  ask.predict('three-down', 'Several servers crash', variants.threeDown, {
    situation:
      'S1, S2 and S3 have committed “pizza”. S4 and S5 missed it while their links were cut. S1, S2 and S3 are about to crash, and will stay down.',
    question: 'What does Bob get when he reads?',
    section: 'A read needs a majority too',
    hints: ['Only a leader answers. How many running servers does it take to elect one?'],
    reason:
      'With a majority, Raft elects a leader that has every committed entry. Without a majority, it gives no answer.',
    scene: 'five logs',
    pauseBefore: { type: 'crashed' },
    options: [
      option('old', 'No order', run.returns('bob-reads', 0))
        .because(
          'Only a leader answers, and it needs three of the five votes. S4 and S5 have two, and no server with “pizza” would vote for them.',
        )
        .rightIf('only S1 crashes, and S2 never got “pizza”', variants.storedOnTwo),
      option('none', 'Only a timeout', run.endsWith('bob-reads', 'unknown')).because(
        'S4 and S5 have two votes of five, so they can’t elect a leader to answer Bob.',
      ),
      option('kept', 'The value “pizza”', run.returns('bob-reads', 'pizza'))
        .because(
          '“pizza” is safe on three disks. But only a leader answers, and electing it takes three running servers.',
        )
        .rightIf('S2 and S3 stay up', variants.storedOnThree),
    ],
    twin: {
      difference: 'S1, S2 and S4 crash, and S4 comes back',
      variant: variants.majorityReturns,
      situation:
        'S1, S2 and S3 have committed “pizza”. S4 and S5 missed it while their links were cut. S1, S2 and S4 are about to crash. Bob asks S3, and keeps trying. Soon after, S4 restarts.',
      question: 'What does Bob get?',
      options: [
        option('at-once', '“pizza”, before S4 is back', [
          run.returns('bob-reads', 'pizza'),
          run.inOrder(bobIsAnswered, s4Restarts),
        ]),
        option('later', '“pizza”, after S4 is back', [
          run.returns('bob-reads', 'pizza'),
          run.inOrder(s4Restarts, bobIsAnswered),
        ]),
        option('old', 'No order', run.returns('bob-reads', 0)),
        option('none', 'Only a timeout', run.endsWith('bob-reads', 'unknown')),
      ],
      key: 'later',
      because:
        'Two servers can’t elect a leader, so Bob waits. With S4 there are three, and only S3 can win, because it refuses the older logs.',
    },
  }),
  ask.transfer('next-leader', 'Who can lead next', {
    situation: 'S1 led this Raft cluster of five servers in term 2, and has crashed. It stays down.',
    question: 'Which servers could win the next election?',
    section: 'A voter refuses an older log',
    hints: [
      'A server refuses a candidate whose log is older than its own. Count each candidate’s possible votes.',
    ],
    reason: 'A winner has every committed entry, but it needn’t have the longest log.',
    exhibit: exhibit.log('The logs. All these entries are from term 2.', [
      'S1: no-op, pizza, sushi',
      'S2: no-op, pizza, sushi',
      'S3: no-op, pizza',
      'S4: no-op',
      'S5: no-op',
    ]),
    isScale: true,
    options: [
      answer('none', 'None of them').wrong('Four servers are running, and a winner needs only three votes.'),
      answer('longest', 'Only S2').wrong(
        'A winner doesn’t need every vote. Its log must satisfy three voters, including itself.',
      ),
      answer('committed', 'S2 or S3').right(
        'Both can get the votes of S4 and S5, and both have the committed “pizza”. “sushi” wasn’t committed, and may be lost.',
      ),
      answer('any', 'Any of the four').wrong(
        'Asking first isn’t enough. Voters compare the candidate’s log with their own.',
      ),
    ],
  }),
  ask.transfer('early-answer', 'Reviewing a commit rule', {
    replaces: ['commit-rule', 'local-reads'],
    situation:
      'To answer sooner, the leader of five Raft servers runs this code. Elections follow the usual rules.',
    question: 'Can a “saved” write be lost if only the leader crashes?',
    exhibit: exhibit.code('write.ts', [
      'await log.appendToDisk(entry);',
      'const copies = followers.map(',
      '  (server) => server.store(entry));',
      '// waits for the first follower',
      'await Promise.any(copies);',
      "reply('saved');",
    ]),
    section: 'A voter refuses an older log',
    hints: ['How many servers may lack the entry when the leader replies? How many votes win?'],
    reason: 'Voters can protect a write only if every majority includes a server that has it.',
    options: [
      answer('outvoted', 'Yes: a server without it can win.').right(
        'Three servers may lack the write. They can elect one of themselves, which then erases it.',
      ),
      answer('all', 'Yes: it is safe only on all five disks.').wrong(
        'Raft never needs all five. If it did, one crashed follower would stop all writes.',
      ),
      answer('longest', 'No: the longest log wins the election.').wrong(
        'No server sees all the logs. Each voter compares only the candidate’s log with its own.',
      ),
      answer('merged', 'No: the new leader fetches the copy.').wrong(
        'Entries travel only from a leader to its followers, never the other way.',
      ),
    ],
  }),
  ask.possibilities('second-write', 'Pizza, and then sushi', {
    replaces: ['matching-logs'],
    question:
      'S1 led term 1, and was copying a second write, “sushi”, when it crashed. It stays down, and the other four hold an election.',
    section: 'An uncommitted entry may survive or not',
    hints: ['A winner needs three votes, including its own. Which servers would refuse each candidate?'],
    reason:
      'Every possible winner has the committed entries. Whether the other entries survive depends on who wins.',
    exhibit: exhibit.log('The writes in each log, all from term 1', [
      'S1: pizza, then sushi (crashed)',
      'S2: pizza',
      'S3: no writes',
      'S4: pizza',
      'S5: pizza, then sushi',
    ]),
    items: [
      possibility('kept', 'Can “sushi” still become committed?').yes(
        'S5 can win. It adds its no-op after “sushi”. Once a majority has that no-op, both are committed.',
      ),
      possibility('shorter', 'Can S2 win the election?').yes(
        'S5 refuses, but S2, S3 and S4 are a majority. S2 then erases “sushi”, which was never committed.',
      ),
      possibility('lost', 'Can “pizza” be lost if S3 asks for votes first?').no(
        'S2, S4 and S5 all refuse S3’s older log. Every server that can win has “pizza”.',
      ),
    ],
  }),
  ask.possibilities('mixed-terms', 'Votes among mixed terms', {
    question:
      'These Raft logs have entries of two terms. S1 has crashed, and now the other four lose power. All keep their logs, and some restart.',
    section: 'A voter refuses an older log',
    hints: ['A voter compares the terms of the last entries. Length counts only if the terms are equal.'],
    reason: 'A winner’s log must be at least as up-to-date as the logs of a majority, not of all servers.',
    variant: variants.mixedTerms('S2', 'S3', 'S5'),
    scene: 'five logs',
    pauseBefore: { type: 'crashed', nth: 6 },
    items: [
      possibility(
        'longest',
        'Only S2, S3 and S5 restart. Can S2 win the next election?',
        variants.mixedTerms('S2', 'S3', 'S5'),
        wins('S2'),
      ).no(
        'S2 needs all three votes. S5 refuses: its last entry has a higher term, although its log is shorter.',
      ),
      possibility(
        'all',
        'All five restart. Can S2 win the next election?',
        variants.mixedTerms('S2', 'S1', 'S3', 'S4', 'S5'),
        wins('S2'),
      ).yes('S4 and S5 refuse, but S1, S2 and S3 are a majority. The entry of term 2 was never committed.'),
      possibility(
        'shorter',
        'Only S1, S2 and S5 restart. Can S5 win the next election?',
        variants.mixedTerms('S5', 'S1', 'S2'),
        wins('S5'),
      ).yes(
        'S5’s log ends in term 2, so S1 and S2 vote for it. S5 then overwrites their two uncommitted writes.',
      ),
    ],
  }),
  ask.possibilities('old-entry', 'Four copies of an old entry', {
    question:
      'In Raft, S2 leads term 3. The “pizza” of term 1 is now in four logs, and S4 has an entry of term 2 in its place. Then the power fails, and only S3, S4 and S5 restart.',
    section: 'A leader counts copies only for its own term',
    hints: ['A winner needs all three votes. Whose log ends in the highest term?'],
    reason:
      'Copies alone don’t commit an entry of an earlier term. It is committed once the leader has an entry of its own term on a majority.',
    variant: variants.oldEntry(1030),
    scene: 'five logs',
    pauseBefore: { type: 'crashed', nth: 10 },
    items: [
      possibility('erased', 'Can the next leader erase “pizza”?', variants.oldEntry(1030), erasesPizza).yes(
        'S4’s log ends in term 2, so S3 and S5 vote for it. S4 then overwrites their “pizza”, which was never committed.',
      ),
      possibility(
        'covered',
        'Could “pizza” be erased if S3 and S5 had also stored S2’s entry of term 3?',
        variants.oldEntry(1045),
        erasesPizza,
      ).no(
        'Their logs would end in term 3, so they would refuse S4. Every possible winner would have “pizza”.',
      ),
    ],
  }),
];
