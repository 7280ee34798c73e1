import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import {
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

export default defineSandbox({
  replays: 'leave-no-leader',
  attack: ['crash S1', 'cut S2 S3'],
  rules: 'Try to get two leaders in one term.',
  healthy: 'S1 leads term 1, and its heartbeats refill the rings before they run out.',
  // Longer than the puzzle, so that a leader that has stepped down also times out.
  scenario: { ...slowCluster, stop: { atUs: 7000 * ms }, playbackUsPerSecond: 600 * ms },
  slider: 'latency',
  timeline,
  settleUs: SETTLE_US,
  switches: [
    { id: 'majority', label: 'A winner needs 2 of 3', off: { params: { winsAlone: true } } },
    { id: 'once', label: 'One vote per term', off: { params: { votesAgain: true } } },
    { id: 'disk', label: 'Votes are saved to disk', off: { params: { mutant: 'forgets-vote' } } },
  ],
  outcomes: [
    {
      when: [hasTwoLeaders],
      text: 'Two leaders in one term',
      status: 'violated',
      reaction: { person: 'Bank', mood: 'upset', says: 'Which one is in charge?' },
    },
    { when: [hasOutdatedLeader], text: 'A leader with old data', status: 'violated' },
    {
      when: [crowns(0)],
      text: 'No leader',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'annoyed', says: 'Who can pay me now?' },
    },
    { when: [hasSeveralCrowns], text: 'Crowns of different terms', status: 'degraded' },
    { when: [lacksMajority], text: '{leader} leads, but alone', status: 'degraded' },
    { when: [crowns(1)], text: '{leader} leads term {leader’s term}', status: 'ok' },
  ],
  reasons: [
    say('Each needed only its own vote, so both won the same election.', hasTwoLeaders, winsAlone),
    say(
      'A server voted, restarted, and forgot its vote. So it voted again in the same term.',
      hasTwoLeaders,
      not(votesAgain),
    ),
    say('A server voted for two candidates in one term, so each of them counted two votes.', hasTwoLeaders),
    say(
      'A server won without asking anyone, so no voter could refuse it for lacking confirmed data.',
      hasOutdatedLeader,
      winsAlone,
    ),
    say(
      'No candidate got a second vote in time. Raft would rather have no leader than two in one term.',
      crowns(0),
      electionsFail,
    ),
    say('The last leader has crashed or stepped down, and no later election has a winner yet.', crowns(0)),
    say(
      '{leader} won term {leader’s term}. An older leader hasn’t heard of that term, so it still believes that it leads.',
      hasSeveralCrowns,
    ),
    say(
      'It keeps its crown until it hears of a higher term. But without a follower, it can’t confirm a write.',
      lacksMajority,
    ),
    say(
      '{leader} won the first election, and no ring has run out since. So nothing has tested the voting rules.',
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
      '{first leader} heard of term {deposing term}, and stepped down. {leader} got two of the three votes.',
      hasSteppedDown,
    ),
    say(
      'S1 came back as a follower, without its crown. {leader} got two of the three votes in a later term.',
      hasHappened('restarted', 'S1'),
    ),
    say('{leader} got two of the three votes, and no other candidate of that term did.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get two leaders in one term, while a winner needs 2 of 3.',
      when: [hasTwoLeaders, not(winsAlone)],
      hint: 'Let servers vote twice, and cut S2–S3. Crash S1 for about a second, so that both of the others ask for its vote.',
      solution: ['off once', 'cut S2 S3', 'crash S1 from 1970ms to 3000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Do it again, with only “Votes are saved to disk” off.',
      when: [hasTwoLeaders, not(winsAlone), not(votesAgain), forgetsVote],
      hint: 'Use the same faults. Then crash S1 again just after its vote for S2, and restart it before S3’s request arrives.',
      solution: ['off disk', 'cut S2 S3', 'crash S1 from 1970ms to 3000ms', 'crash S1 from 3800ms to 4100ms'],
    },
  ],
});
