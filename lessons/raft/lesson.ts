import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

const elected = { type: 'persisted', key: 'leaderships' } as const;

export const claims = [
  claim.run('slow-network', variants.slowNetwork, {
    text: 'If a round trip takes as long as the longest timeout, no server is elected.',
    checks: [run.counts('elections won', 0)],
  }),
  claim.run('tolerable-network', variants.tolerableNetwork, {
    text: 'If every message takes 0.3 s, one server is elected.',
    checks: [run.counts('elections won', 1)],
  }),
  claim.run('same-timeouts', variants.sameTimeouts, {
    text: 'If all three servers have the same election timeout, none of them is elected.',
    checks: [run.has(elected, 0)],
  }),
  claim.run('returns-as-follower', variants.splitVote, {
    text: 'When S1 restarts, it follows S2.',
    checks: [run.has({ ...elected, node: 'S1' }, 1), run.counts('elections won', 2), run.hasStatus('ok')],
  }),
];

const returnOfS3 = { type: 'command', verb: 'heal' } as const;
const savedTerm = { type: 'persisted', key: 'term and vote' } as const;
/** A candidate saves term 1 together with its vote, and a voter saves first the term and then the vote. */
const WRITES_IN_TERM_1 = { S1: 1, S2: 2 };
const keepsTerm = (node: 'S1' | 'S2') => run.has({ ...savedTerm, node }, WRITES_IN_TERM_1[node]);
const leavesTerm = (node: 'S1' | 'S2') =>
  run.inOrder(returnOfS3, { ...savedTerm, node, nth: WRITES_IN_TERM_1[node] + 1 });

export const quiz = [
  ask.predict('follower-returns', 'A follower comes back', variants.followerReturns, {
    replaces: ['survivor'],
    situation:
      'S1 leads term 1, and S2 follows it. S3 is cut off, and has reached a higher term without winning. The cut is about to end.',
    question: 'What does S1 do when it hears from S3?',
    section: 'An old leader steps down when it sees a higher term',
    hints: ['Every message carries its sender’s term. Compare the terms of S1 and S3.'],
    reason: 'Any higher term makes a leader step down, even if no server has won that term.',
    pauseBefore: returnOfS3,
    options: [
      option('stays', 'It keeps leading term 1', [keepsTerm('S1')])
        .because('S1 doesn’t ask whether S3 has won. The higher term might already have a leader.')
        .rightIf('S3 is back before its first timeout', variants.followerReturnsSoon),
      option('steps-down', 'It becomes a follower', [leavesTerm('S1')]).because(
        'S1 adopts the higher term and steps down. The bank has no leader until the next election is won.',
      ),
      option('moves-up', 'It leads S3’s term, without a vote', [
        run.counts('terms since the last win', 0),
        run.has({ ...elected, node: 'S1' }, 2),
        run.has({ type: 'sent', from: 'S1', kind: 'RequestVote' }, 2),
      ])
        .because('The votes for S1 count only in term 1. To lead another term, it must win that term.')
        .neverRight('A server leads only a term in which a majority has voted for it.'),
    ],
    twin: {
      difference: 'S3 can reach only S2',
      variant: variants.followerReachesS2,
      situation:
        'S1 leads term 1, and S2 follows it. S3 is cut off, and has reached a higher term without winning. Only its link to S2 will be repaired.',
      question: 'What happens to S1 and S2?',
      options: [
        option('neither', 'Both stay in term 1', [keepsTerm('S1'), keepsTerm('S2')]),
        option('follower', 'Only S2 leaves term 1', [keepsTerm('S1'), leavesTerm('S2')]),
        option('both', 'Both leave term 1', [leavesTerm('S1'), leavesTerm('S2')]),
      ],
      key: 'both',
      because:
        'S2 adopts the higher term from S3’s vote request. Its next reply to a heartbeat carries that term, so S1 steps down without hearing from S3.',
    },
  }),
  ask.transfer('two-sites', 'Placing Raft servers', {
    situation: 'This Raft cluster must keep accepting writes, without an operator, if any one site is lost.',
    question: 'Which layout does that?',
    exhibit: exhibit.config('cluster.yaml', [
      "# today's layout; all members vote",
      'members:',
      '  - { name: n1, site: east }',
      '  - { name: n2, site: east }',
      '  - { name: n3, site: west }',
      'available_sites: [east, west, north]',
    ]),
    section: 'Run three or five servers',
    hints: ['For each layout, remove the largest site. Is more than half of the cluster left?'],
    reason:
      'A cluster survives the loss of a site only if the other sites hold a majority. With two sites, that can’t be true for both.',
    options: [
      answer('two-two', '2 east, 2 west').wrong(
        'A majority of four is three. Losing either site leaves two servers.',
      ),
      answer('three-two', '3 east, 2 west').wrong(
        'That survives the loss of west. Losing east leaves two of five servers.',
      ),
      answer('three-sites', '2 east, 2 west, 1 north').right(
        'Losing any site leaves at least three of five servers.',
      ),
      answer('heavy-east', '3 east, 1 west, 1 north').wrong(
        'Three sites aren’t enough if one site holds the majority. Losing east leaves two of five servers.',
      ),
    ],
  }),
  ask.breakingPoint('head-start', 'A head start in an election', variants.withFollowersApart, {
    situation:
      'S1 wins term 1, crashes, and stays down. S2’s election timeout ends at 3,364 ms, and S3’s at 3,819 ms. A candidate waits at least 1 s for votes.',
    question: 'What is the smallest one-way delay between S2 and S3 that splits the vote in term 2?',
    section: 'Timeouts decide how soon you get a leader',
    hints: ['What must reach S3 before its own timeout ends? Does S3’s answer have to arrive by then too?'],
    reason:
      'Only S2’s request must arrive within those 3,819 − 3,364 = 455 ms. S3 then gives its one vote to S2, and restarts its timer.',
    label: 'Delay between S2 and S3',
    unit: 'ms',
    from: 40,
    to: 600,
    step: 40,
    key: 480,
    mistakes: { 'waits for the vote to come back': 227.5 },
    formerlyRight: [440, 520],
    safe: {
      text: 'S2 wins term 2',
      checks: [run.has({ ...elected, node: 'S2', contains: 2 })],
      because:
        'Then S2’s request arrives before S3 times out, so S3 votes for S2. That vote may come back later.',
    },
    broken: {
      text: 'Each votes for itself',
      checks: ['S2', 'S3'].map((node) =>
        run.has({ ...savedTerm, node, contains: { currentTerm: 2, votedFor: node } }),
      ),
      because:
        'A shorter delay is enough: S3 votes for itself as soon as its timeout ends without a request.',
    },
  }),
  ask.transfer('leader-only-job', 'A job that only the leader runs', {
    situation: 'Every server runs this code once a minute. `isLeader` returns the server’s own Raft role.',
    question: 'Can two servers send the invoices at the same time?',
    exhibit: exhibit.code('invoices.ts', ['if (raft.isLeader()) {', '  await mailer.sendInvoices();', '}']),
    section: 'An old leader steps down when it sees a higher term',
    hints: ['When does a leader that is cut off learn that it has been replaced?'],
    reason:
      'Raft allows one leader per term, not one at a time. It protects what goes through a majority, and nothing else.',
    options: [
      answer('old-term', 'Yes, if they lead different terms.').right(
        'A leader that is cut off or paused keeps its role while the others elect a new one. Sending mail needs no majority.',
      ),
      answer('split', 'Yes, if they split the vote in one term.').wrong(
        'After a split vote, neither candidate leads.',
      ),
      answer('one-vote', 'No, each server has only one vote.').wrong(
        'A server has one vote in each election, not one vote for ever.',
      ),
      answer('check-quorum', 'No, if cut-off leaders step down.').wrong(
        'A leader needs time to notice that it is cut off, and a server can be paused just after `isLeader` has returned.',
      ),
    ],
  }),
  ask.possibilities('slow-elections', 'Elections on a slow network', {
    question:
      'These Raft servers start without a leader. Nothing crashes or gets lost, but messages are slow.',
    exhibit: exhibit.config('raft.yaml', [
      'servers: 3',
      '# drawn again for each election',
      'election_timeout: { min: 1s, max: 2s }',
    ]),
    section: 'Timeouts decide how soon you get a leader',
    hints: ['Compare the timeouts with the time from a vote request to its answer.'],
    reason: 'Bad timing can keep Raft from electing a leader, but it can never give a term two leaders.',
    items: [
      possibility('slow', 'Every message takes 1.2 s. Can a server win?').no(
        'A vote takes 2.4 s to come back. By then the candidate is in a new term, in which that vote doesn’t count.',
      ),
      possibility('tolerable', 'Every message takes 0.3 s. Can a server win?').yes(
        'A vote returns after 0.6 s, before the candidate’s timeout ends.',
      ),
      possibility('two', 'The delays vary widely. Can two servers win the same term?').no(
        'Delays let no server vote twice. Two winners need four votes in one term, and there are only three.',
      ),
    ],
  }),
];
