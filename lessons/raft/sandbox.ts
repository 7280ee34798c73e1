import { allOf, anyOf, defineSandbox, keyMoment, ms, not, now, run, say, used } from '#/course/author';
import {
  bothAskAlone,
  crowns,
  electionsFail,
  hasHappened,
  hasSeveralCrowns,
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
  outcomes: [
    { when: [hasTwoLeaders], text: 'Several leaders in one term', status: 'violated' },
    { when: [hasOutdatedLeader], text: 'A leader with old data', status: 'violated' },
    { when: [crowns(0)], text: 'No leader, but nothing unsafe', status: 'uncovered' },
    { when: [lacksMajority], text: '{leader} leads, but alone', status: 'uncovered' },
    { when: [isFirstTerm], text: '{leader} still leads term 1', status: 'untested' },
    { when: [hasSeveralCrowns], text: 'One leader per term', status: 'degraded' },
    {
      when: [run.counts('leader’s term', { atLeast: 3 })],
      text: '{leader} leads, after several elections',
      status: 'degraded',
    },
    { when: [crowns(1)], text: '{leader} leads term {leader’s term}', status: 'ok' },
  ],
  reasons: [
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
        'A server voted for two candidates in one term, so each of them counted two votes.',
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
      crowns(0),
      isMajorityDown,
    ),
    {
      ...bothAskAlone,
      ...say(
        'S2 and S3 can’t reach each other. Raft promises a leader only while a majority can talk.',
        crowns(0),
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
      'No candidate got a second vote in time. Raft promises a leader only if a majority can talk quickly.',
      crowns(0),
      electionsFail,
    ),
    say('The last leader has crashed or stepped down, and no later election has a winner yet.', crowns(0)),
    say(
      'Nothing unsafe happened. But a leader without a follower has no majority, so it can’t confirm a write.',
      lacksMajority,
    ),
    say(
      '{leader} won term {leader’s term}. An older leader hasn’t heard of that term, so it still believes that it leads.',
      hasSeveralCrowns,
    ),
    say(
      'No ring ran out, so no new election tested the voting rules. Try stopping the leader’s heartbeats.',
      isFirstTerm,
    ),
    say(
      'A follower started an election, but the leader hasn’t heard of it, and still has a majority.',
      run.counts('terms since the last win', { atLeast: 1 }),
    ),
    say(
      '{leader} needed only its own vote. No other server started the same term, but that was luck.',
      winsAlone,
    ),
    say(
      'With this rule off, a server can vote twice. No term had two winners, but that was luck.',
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
  goals: [
    {
      id: 'old-and-new-crown',
      text: 'With every rule on, end with two crowns.',
      when: [hasSeveralCrowns, not(anyOf(winsAlone, votesAgain, forgetsVote))],
      hint: 'The rules allow one leader per term. Get S1 replaced, without letting it find out.',
      solution: ['cut S1 S2', 'cut S1 S3'],
    },
    {
      id: 'two-winners-no-crash',
      text: 'Get two leaders in one term with no crash, while a winner needs 2 of 3.',
      when: [hasTwoLeaders, not(winsAlone), not(used('crash'))],
      hint: 'Let servers vote twice, and cut S1 off. Then slow S2’s request, so that S3 times out before it arrives.',
      solution: ['off once', 'cut S1 S2', 'cut S1 S3', 'slider 600'],
    },
  ],
});
