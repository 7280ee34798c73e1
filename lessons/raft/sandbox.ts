import { allOf, anyOf, defineSandbox, keyMoment, ms, not, now, run, say, used } from '#/course/author';
import {
  bothAskAlone,
  electionsFail,
  hasHappened,
  hasLeaders,
  hasSeveralLeaders,
  hasSteppedDown,
  lacksMajority,
  SETTLE_US,
  slowCluster,
} from './timed-puzzles';
import timeline from './timeline';

const hasTwoLeaders = run.violates('election safety');
const hasOutdatedLeader = run.violates('leader completeness');
const winsAlone = now.params({ winsAlone: true });
const votesAgain = now.params({ votesAgain: true });
const forgetsVote = now.params({ mutant: 'forgets-vote' });
const isFirstTerm = run.counts('highest term', 1);
const isDown = (node: string) => now.node(node, { status: 'crashed' });
const isMajorityDown = anyOf(
  allOf(isDown('S1'), anyOf(isDown('S2'), isDown('S3'))),
  allOf(isDown('S2'), isDown('S3')),
);
const secondWin = { type: 'persisted', key: 'leaderships', nth: 2 } as const;
const secondYes = { type: 'delivered', kind: 'Vote', contains: true, nth: 2 } as const;
const yes = { type: 'sent', kind: 'Vote', contains: true } as const;
const refusal = (from: string) => ({ ...yes, from, contains: false }) as const;
const secondCrash = { type: 'crashed', node: 'S1', nth: 2 } as const;
/** Two more elections fail before one has a winner. */
const untilNewLeader = { ...timeline, untilUs: 8400 * ms };
const crashesAfterVoting = run.inOrder({ ...yes, to: 'S2' }, secondCrash);
const missesVoteRequest = run.has({ type: 'dropped', kind: 'RequestVote', reason: 'receiver down' });
/** S1 loses its crown, and is then the only voter that the two candidates can reach. */
const leavesS1AsVoter = ['off disk', 'cut S2 S3 from 1970ms to 4450ms', 'crash S1 from 1970ms to 3000ms'];
const votesTwice = keyMoment(
  { before: secondYes },
  'This term has a leader, but another “yes” is on its way.',
  run.counts('elections won', 2),
  run.counts('highest term', 2),
);

export default defineSandbox({
  replays: 'stop-every-election',
  attack: ['crash S1', 'cut S2 S3'],
  rules: 'Try to get two leaders in one term.',
  healthy: 'S1 leads term 1, and its heartbeats refill the rings before they run out.',
  // Longer than the puzzle, so that a leader that has stepped down also times out.
  scenario: { ...slowCluster, stop: { atUs: 7000 * ms }, playbackUsPerSecond: 600 * ms },
  slider: 'latency',
  timeline,
  settleUs: SETTLE_US,
  switches: [
    {
      id: 'majority',
      label: 'A winner needs 2 of 3',
      off: { params: { winsAlone: true } },
      attack: ['off majority', 'crash S1', 'cut S2 S3 from 1970ms to 4500ms'],
      round: {
        goal: 'The majority rule is off, so a candidate’s own vote is enough.',
        prompt: 'S1 is down, and for a while S2 and S3 can’t hear each other. Watch who leads.',
        timeline: untilNewLeader,
        cures: [
          {
            ...say(
              'S2 and S3 each had only their own vote, so neither won term 2. The price: a long time without a leader.',
              run.counts('elections won', 2),
              run.counts('leader’s term', { atLeast: 3 }),
            ),
            keyMoment: keyMoment(
              { after: { type: 'sent', kind: 'RequestVote', from: 'S3' } },
              'Each candidate has one vote, and needs two.',
              hasLeaders(0),
              run.counts('highest term', 2),
            ),
          },
        ],
      },
    },
    {
      id: 'once',
      label: 'One vote per term',
      off: { params: { votesAgain: true } },
      attack: ['off once', 'crash S1', 'delay S2 S3 240ms from 1970ms to 5700ms'],
      round: {
        goal: 'A server may now vote twice. Get two leaders in one term.',
        start: ['off once', 'crash S1', 'delay S2 S3 20ms from 1970ms to 5700ms'],
        prompt: 'S1 is down. Slow the link between S2 and S3 with the slider.',
        timeline: untilNewLeader,
        misses: [
          say(
            'S2’s request reached S3 before S3 timed out, so S2 was the only candidate. Can S3 run too?',
            not(run.has({ type: 'sent', kind: 'RequestVote', from: 'S3' })),
          ),
        ],
        breaks: [
          {
            ...say(
              'S2 and S3 each voted for itself, and then for the other. So both had two votes in term 2.',
              run.has({ ...yes, from: 'S2' }),
              run.has({ ...yes, from: 'S3' }),
              run.counts('highest term', 2),
            ),
            keyMoment: votesTwice,
          },
        ],
        cures: [
          {
            ...say(
              'S2 and S3 had each voted for itself, so they refused each other. Neither won term 2, so they had to try again.',
              run.has(refusal('S2')),
              run.has(refusal('S3')),
            ),
            keyMoment: keyMoment(
              { after: refusal('S3') },
              'S3 has voted for itself, so it says “no” to S2.',
              hasLeaders(0),
            ),
          },
        ],
      },
    },
    {
      id: 'disk',
      label: 'Votes are saved to disk',
      off: { params: { mutant: 'forgets-vote' } },
      attack: [...leavesS1AsVoter, 'crash S1 from 3860ms to 4010ms'],
      round: {
        goal: 'A restart now erases a server’s vote. Get two leaders in one term.',
        start: [...leavesS1AsVoter, 'crash S1 from 4600ms to 4750ms'],
        prompt: 'S2 and S3 both ask S1 for its vote. Drag S1’s second, short crash to a worse time.',
        timeline: { ...timeline, untilUs: 5000 * ms },
        misses: [
          say('S1 was down when a candidate asked, so it couldn’t vote twice.', missesVoteRequest),
          say(
            'S1 crashed only after it had said “yes” to S2 and “no” to S3. Crash it earlier.',
            run.inOrder(refusal('S1'), secondCrash),
          ),
          say(
            'S1 restarted before it had voted, so it had nothing to forget.',
            run.inOrder(secondCrash, { ...yes, from: 'S1' }),
          ),
        ],
        breaks: [
          {
            ...say(
              'S1 voted for S2, restarted, and forgot that vote. So it voted for S3 too, in the same term.',
              crashesAfterVoting,
              run.inOrder(secondCrash, { ...yes, to: 'S3' }),
            ),
            keyMoment: votesTwice,
          },
        ],
        cures: [
          {
            ...say(
              'S1 restarted, found its vote for S2 on its disk, and refused S3.',
              crashesAfterVoting,
              run.inOrder(secondCrash, refusal('S1')),
            ),
            keyMoment: keyMoment(
              { after: refusal('S1') },
              'S1 remembers its vote, so it says “no” to S3.',
              run.has(secondCrash),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'One leader per term, never with old data',
    keptIf: not(anyOf(hasTwoLeaders, hasOutdatedLeader)),
    failures: [say('One term had several leaders', hasTwoLeaders), say('A server with old data was elected')],
  },
  price: {
    text: 'In the end, a leader can reach a majority',
    keptIf: not(anyOf(hasLeaders(0), lacksMajority)),
    failures: [
      say('In the end, no server led', hasLeaders(0)),
      say('In the end, no leader could reach a majority'),
    ],
  },
  reasons: [
    say(
      'Each candidate needed only its own vote. So several won one term, and none ended with a majority.',
      hasTwoLeaders,
      winsAlone,
      lacksMajority,
    ),
    {
      ...say(
        'Each candidate needed only its own vote, so more than one won the same election.',
        hasTwoLeaders,
        winsAlone,
      ),
      keyMoment: keyMoment(
        { after: secondWin },
        'A second server crowns itself, in the same term.',
        hasTwoLeaders,
      ),
    },
    {
      ...say(
        'A server voted, restarted, and forgot its vote. So it voted again in the same term.',
        hasTwoLeaders,
        not(votesAgain),
      ),
      keyMoment: votesTwice,
    },
    {
      ...say(
        'Servers could vote twice in one term, so two candidates each got two votes.',
        hasTwoLeaders,
        run.counts('highest term', 2),
        run.counts('elections won', 3),
      ),
      keyMoment: votesTwice,
    },
    say('A server gave two votes in one term, so two candidates each had a majority.', hasTwoLeaders),
    say(
      'A server won without asking anyone, so no voter could refuse it for lacking confirmed data.',
      hasOutdatedLeader,
      winsAlone,
    ),
    say(
      'Raft makes progress only while a majority is running: two of these three servers.',
      hasLeaders(0),
      isMajorityDown,
    ),
    {
      ...bothAskAlone,
      ...say(
        'S2 and S3 can’t reach each other. Raft promises a leader only while a majority can talk.',
        hasLeaders(0),
        ...bothAskAlone.when,
      ),
    },
    say(
      'Two servers can’t hear each other, so they keep taking the crown from each other. Nothing unsafe happens.',
      lacksMajority,
      hasSteppedDown,
      used('cut'),
      not(anyOf(used('delay'), used('slider'))),
      run.has({ type: 'command', verb: 'heal' }, 0),
      run.hasFacts({ hasFullyConnectedServer: true }),
    ),
    say(
      'The latest election had no winner by the end. While messages are lost or slow, Raft may have no leader.',
      hasLeaders(0),
      electionsFail,
    ),
    say(
      'The last leader has crashed or stepped down, and no later election has a winner yet.',
      hasLeaders(0),
    ),
    say(
      'Nothing unsafe happened. But a leader without a follower has no majority, so it can’t confirm a write.',
      lacksMajority,
    ),
    say(
      '{leader} won term {leader’s term}. An older leader hasn’t heard of that term, so it still believes that it leads.',
      hasSeveralLeaders,
    ),
    say('No ring ran out, so no new election tested the voting rules.', isFirstTerm),
    say(
      'A follower started an election, but the leader hasn’t heard of it, and still has a majority.',
      run.counts('terms since the last win', { atLeast: 1 }),
    ),
    say('By luck, no other server started the same term. {leader} needed only its own vote.', winsAlone),
    say(
      'By luck, no term had two winners, although a server can now vote twice.',
      anyOf(votesAgain, forgetsVote),
    ),
    say(
      '{first leader} heard of term {deposing term}, and stepped down. {leader} got two of the three votes.',
      hasSteppedDown,
    ),
    say(
      'S1 came back as a follower, without its crown. {leader} got two of the three votes in a later term.',
      hasHappened('restarted', 'S1'),
    ),
    {
      ...say('{leader} got two of the three votes, and no other candidate of that term did.'),
      keyMoment: keyMoment(
        { before: { ...secondYes, nth: 1 } },
        'A “yes” is on its way: the second vote of three.',
        now.waiting('Vote'),
      ),
    },
  ],
});
