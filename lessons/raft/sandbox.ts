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
    },
    {
      id: 'once',
      label: 'One vote per term',
      off: { params: { votesAgain: true } },
      attack: ['off once', 'crash S1', 'delay S2 S3 300ms from 1970ms to 5700ms'],
    },
    {
      id: 'disk',
      label: 'Votes are saved to disk',
      off: { params: { mutant: 'forgets-vote' } },
      attack: ['off disk', 'cut S2 S3', 'crash S1 from 1970ms to 3000ms', 'crash S1 from 3800ms to 4100ms'],
    },
  ],
  guarantee: {
    text: 'One leader per term, never with old data',
    keptIf: not(anyOf(hasTwoLeaders, hasOutdatedLeader)),
    failures: [say('One term had several leaders', hasTwoLeaders), say('A server with old data was elected')],
  },
  price: {
    text: 'In the end, a leader has a majority',
    keptIf: not(anyOf(hasLeaders(0), lacksMajority)),
    failures: [say('In the end, no server led', hasLeaders(0)), say('In the end, no leader had a majority')],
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
