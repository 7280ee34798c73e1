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
import * as variants from './scenario';

const elected = { type: 'persisted', key: 'leaderships' } as const;

/** An election, a crash, a split vote, and the election that ends it. */
export const story = defineStory(variants.splitVote, [
  step('S1’s timeout runs out first', { type: 'sent', kind: 'RequestVote' }, { afterUs: 80 * ms }).caption(
    'Each ring is a random timeout. S1’s ran out first, so it starts election number 1, or “term 1”, and asks for votes.',
  ),
  step(
    'Two of three votes win',
    { type: 'sent', kind: 'AppendEntries', message: 2 },
    { afterUs: 80 * ms },
  ).caption(
    'A majority voted for S1, so it leads. Its heartbeats refill the others’ rings before they run out.',
  ),
  step('The leader crashes', { type: 'crashed', node: 'S1' }, { afterUs: 900 * ms }).caption(
    'S1 has crashed. Nothing tells S2 and S3, but no heartbeat refills their rings.',
  ),
  step(
    'Two candidates at once',
    { type: 'sent', from: 'S3', kind: 'RequestVote' },
    { afterUs: 22 * ms, asks: 'Who will lead term 2?', pointsAt: ['S2', 'S3'] },
  ).caption(
    'S2’s ring ran out, and a moment later S3’s. Both start the next election, term 2, and ask for votes.',
  ),
  step(
    'Term 2 has no winner',
    { type: 'sent', from: 'S2', to: 'S3', kind: 'Vote' },
    { afterUs: 75 * ms, answers: true, pointsAt: ['S2', 'S3'] },
  ).caption(
    'A server has one vote per term, and both have used theirs. They must wait for new random timeouts.',
  ),
  step('S2 wins term 3', { ...elected, node: 'S2' }, { afterUs: 190 * ms }).caption(
    'This time S2 was well ahead, and won term 3. S1 has restarted, and follows the new leader.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. What happens when the leader crashes?' },
  {
    text: 'Crash the leader. Who takes over?',
    answer: 'A follower whose timeout runs out asks for votes, and leads a new term once it has a majority.',
    atUs: 7000 * ms,
    commands: [{ verb: 'crash' }],
    numbers: { 'crashed leaders replaced': [1, 2] },
  },
  {
    text: 'Draw a line that cuts the leader off from both other servers. How many crowns do you get?',
    answer: 'Two: the old leader hasn’t heard of the new term, but only the new leader has a majority.',
    atUs: 7000 * ms,
    drags: 'line',
    commands: [{ verb: 'cut' }],
    numbers: { 'servers that act as leader': [2, 3] },
  },
  {
    text: 'Every timeout is now exactly 1,000 ms. Crash the leader. Who wins?',
    answer: 'No server so far: the two that are left time out together, and each votes for itself.',
    setup: { 'election-max': 1000 },
    atUs: 7000 * ms,
    commands: [{ verb: 'crash' }],
    numbers: { 'terms since the last win': [2, 1000], 'servers that act as leader': [0, 0] },
  },
];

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

const expectSecondLeader = (node: string) => run.hasFacts({ 'winner of term 2': node });

export const prediction = ask.predict('two-candidates', 'Two candidates in one term', variants.splitVote, {
  question:
    'S1 has crashed. S2 starts an election for term 2. Before its request arrives, S3 starts one for term 2 as well. Which server will lead term 2?',
  section: 'Random timeouts break ties',
  hints: ['A winner needs two of the three votes.', 'For whom have S2 and S3 already voted in term 2?'],
  reason: 'Each server has one vote per term. If no candidate gets a majority, the term has no leader.',
  options: [
    option('first', 'S2', expectSecondLeader('S2'))
      .because('S3 had voted for itself before S2’s request arrived, and it can’t vote twice in a term.')
      .rightIf('S2’s request arrives before S3’s timeout ends', variants.s2MissesLastHeartbeat),
    option('last', 'S3', expectSecondLeader('S3'))
      .because('Both ask for the same term, and S2 has already used its vote in that term.')
      .rightIf('S3’s timeout ends well before S2’s', variants.s3MissesLastHeartbeat),
    option('neither', 'Neither', run.hasFacts({ 'winner of term 2': null })).because(
      'Each has only its own vote, and one of three is no majority.',
    ),
    option('both', 'Both', run.violates('election safety'))
      .because('A candidate’s own vote isn’t enough. It needs two of the three votes.')
      .neverRight('Two winners need four votes in one term, and there are only three.'),
  ],
});

const s3Wins = { ...elected, node: 'S3' } as const;
const s3Asks = { type: 'sent', from: 'S3', to: 'S1', kind: 'RequestVote' } as const;

export const quiz = [
  ask.predict('survivor', 'What a surviving follower does', variants.twoDown, {
    question: 'S1 leads. Now S1 and S2 both crash, and stay down. What does S3 do?',
    section: 'One vote each allows one winner',
    hints: ['Does S3 still get heartbeats? If not, how many votes can it collect?'],
    reason: 'Only missing heartbeats start an election, and only a majority of all servers can decide it.',
    pauseBefore: { type: 'crashed' },
    options: [
      option('leads', 'It becomes the leader', run.has(s3Wins))
        .because(
          'The heartbeats stop, so S3 asks for votes. But crashed servers still count, and one vote of three is no majority.',
        )
        .rightIf('S2 stays up, and S3 times out well before it', variants.s3TimesOutFirst),
      option('asks', 'It keeps starting elections', [
        run.has(s3Wins, 0),
        run.has({ ...s3Asks, message: 3 }),
      ]).because('Each timeout starts a new term, and in each term S3 gets only its own vote.'),
      option(
        'waits',
        'It stays a follower, and waits',
        run.has({ type: 'sent', from: 'S3', kind: 'RequestVote' }, 0),
      )
        .because(
          'Only the leader’s heartbeats keep a follower quiet, and they have stopped. S3 can’t know that it has no chance.',
        )
        .rightIf('only S2 crashes', variants.followerDown),
    ],
    twin: {
      difference: 'no server crashes, but S3 is cut off',
      variant: variants.followerCutOff,
      pauseBefore: { type: 'command', verb: 'cut' },
      question:
        'S1 leads term 1. Now the network cuts S3 off from both other servers. Several timeouts later, S3 is still cut off. Which term is it in?',
      options: [
        option('first', 'Term 1, as a follower', run.has(s3Asks, 0)),
        option('second-won', 'Term 2, as its leader', run.has(s3Wins)),
        option('second-open', 'Term 2, still waiting for votes', [run.has(s3Wins, 0), run.has(s3Asks, 1)]),
        option('higher', 'A term above 2, as a candidate', [
          run.has(s3Wins, 0),
          run.has({ ...s3Asks, message: 2 }),
        ]),
      ],
      key: 'higher',
      because:
        'S3 hears no heartbeats, so each timeout starts a new term. Its own vote is never a majority of three. S1 and S2 carry on in term 1.',
    },
  }),
  ask.transfer('two-sites', 'Placing Raft servers', {
    question:
      'This Raft cluster must keep accepting writes, without an operator, if any one site is lost. Which layout does that?',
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
  ask.transfer('leader-only-job', 'A job that only the leader runs', {
    question:
      'Every server runs this code once a minute. `isLeader` returns the server’s own Raft role. Can two servers send the invoices at the same time?',
    exhibit: exhibit.code('invoices.ts', ['if (raft.isLeader()) {', '  await mailer.sendInvoices();', '}']),
    section: 'A higher term ends an old leadership',
    hints: ['When does a leader that is cut off learn that it has been replaced?'],
    reason:
      'Raft allows one leader per term, not one at a time. It protects what goes through a majority, and nothing else.',
    options: [
      answer('old-term', 'Yes, if they lead different terms.').right(
        'A leader that is cut off or paused keeps its role while the others elect a new one. The mailer asks no majority.',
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
];

export const reserve = [
  ask.possibilities('slow-elections', 'Elections on a slow network', {
    question:
      'These Raft servers start without a leader. Nothing crashes or gets lost, but messages are slow.',
    exhibit: exhibit.config('raft.yaml', [
      'servers: 3',
      '# drawn again for each election',
      'election_timeout: { min: 1s, max: 2s }',
    ]),
    section: 'Random timeouts break ties',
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
        'Delays give no server a second vote. Two winners need four votes in one term, and there are only three.',
      ),
    ],
  }),
];
