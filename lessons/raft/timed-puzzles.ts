/** The puzzles that play in time, on the three servers without their customers. */

import {
  adapt,
  anyOf,
  crash,
  definePuzzles,
  ms,
  not,
  now,
  pause,
  range,
  resume,
  run,
  say,
  second,
  set,
  sliderChoice,
  used,
} from '#/course/author';
import lessonScenario from './scenario';
import timeline from './timeline';

const slowCluster = adapt(lessonScenario, {
  summary:
    'Three servers have elected S1. A follower that hears no heartbeat asks the others for their votes.',
  // S1 has the shortest timeout, and S3 the longest.
  seed: 431,
  script: [],
  params: { electionMinUs: second, electionMaxUs: 2 * second, heartbeatUs: 500 * ms },
  knobs: lessonScenario.knobs
    .filter(({ id }) => id === 'latency')
    .map((knob) => ({ ...knob, kind: range(300, 1200, 100, 'ms'), default: 300 })),
  primaryKnobs: ['latency'],
  tryStartUs: 1970 * ms,
  stop: { atUs: 5700 * ms },
  playbackUsPerSecond: 450 * ms,
  compressIdleTime: false,
  faultDefaults: { atUs: 2 * second, downtimeUs: 3 * second, delayUs: second },
});

/**
 * With equal timeouts, there would be no first leader to replace. So S1 wins while the timeouts are far apart, and the
 * followers draw from the learner's range at its first heartbeat.
 */
const tunableCluster = adapt(slowCluster, {
  // The followers draw about one third and two thirds of the range, as they do on average.
  seed: 938,
  params: { ...slowCluster.params, electionMaxUs: 20 * second },
  tryStartUs: 2050 * ms,
  stop: { atUs: 6200 * ms },
});

const timeoutSlider = (label: string, param: string, seconds: readonly number[], start: number) =>
  sliderChoice(label, seconds, start, (value) => [
    `${value} s`,
    { script: [{ at: 1500 * ms, command: set(param, value * second) }] },
  ]);

const crowns = (count: number) => run.counts('servers that act as leader', count);
const crashes = (count: number) => run.has({ type: 'crashed' }, count);
const leads = (node: string) => now.node(node, { state: { role: 'leader' } });
const isSecondElection = run.counts('highest term', { atLeast: 2 });
const electionsFail = run.counts('terms since the last win', { atLeast: 2 });
const isSplit = ['S2', 'S3'].map((node) =>
  run.has({ type: 'persisted', node, key: 'term and vote', contains: { currentTerm: 2, votedFor: node } }),
);

export const timedPuzzles = definePuzzles(
  {
    kind: 'live',
    id: 'no-leader',
    title: 'Leave the bank without a leader',
    situation:
      'Three servers run a bank, and S1 leads. Each ring is a timer, which the leader’s heartbeats refill. If a ring runs out, its server starts an election.',
    rules: 'Leave the bank without a leader (the crown). Crash at most one server.',
    concept: 'Majority vote',
    hints: [
      'Crash the leader, and watch. What does the next leader need from the other server?',
      'Crash S1, and also stop the messages between S2 and S3.',
    ],
    scenario: slowCluster,
    healthy: 'S1 won election 1, called “term 1”. Its heartbeats refill the rings before they run out.',
    slider: 'latency',
    timeline,
    goal: [crowns(0), electionsFail, anyOf(crashes(0), crashes(1))],
    solution: ['crash S1', 'cut S2 S3'],
    outcomes: [
      { when: [crowns(0)], text: 'No leader', status: 'degraded' },
      { when: [crowns(2)], text: 'Two crowns', status: 'degraded' },
      {
        when: [leads('S1'), run.violates('a leader has a majority')],
        text: 'S1 keeps its crown',
        status: 'degraded',
      },
      { when: [leads('S1')], text: 'S1 leads', status: 'ok' },
      ...['S2', 'S3'].map(
        (node) => ({ when: [leads(node)], text: `${node} leads now`, status: 'ok' }) as const,
      ),
    ],
    explanations: [
      say(
        'S2 and S3 each vote for themselves, but can’t reach each other. One vote of three never wins.',
        used('crash S1'),
        used('cut S2 S3'),
      ),
      say(
        'Nothing crashed, and no message was lost. But no candidate got a second vote before its next timeout.',
        crashes(0),
        run.has({ type: 'dropped' }, 0),
      ),
      say(
        'One election followed another, but no candidate got a second vote in time. One vote of three never wins.',
      ),
    ],
    misses: [
      {
        ...say(
          'But it can’t confirm anything alone. Undo a crash: you may crash only one server.',
          crashes(2),
          crowns(1),
        ),
        unreached: 'It takes crashes of both followers, a pair that the sample lacks.',
      },
      say(
        'A winner needs two of the three votes. Press Reset, and do it with only one crash.',
        anyOf(crashes(2), crashes(3)),
      ),
      {
        ...say(
          'But the next election is still open, and may have a winner. Can you make every election fail?',
          crowns(0),
        ),
        unreached: 'It takes lost heartbeats that start an election just before the run ends.',
      },
      say(
        'The others elected a new leader, and the old leader hasn’t heard of it. You want no crown at all.',
        crowns(2),
      ),
      say(
        'Two votes of three were enough. Leave S1 down, and add a fault that stops the second vote.',
        used('crash S1'),
      ),
      say(
        'It started an election, and two votes of three were enough. Can you stop the second vote?',
        not(leads('S1')),
      ),
      say(
        'It got a second vote in time, so it won a new election. What if S1 is gone?',
        not(now.node('S1', { state: { currentTerm: 1 } })),
      ),
      say(
        'A follower started an election, but S1 hasn’t heard of it. What else would remove S1?',
        isSecondElection,
      ),
      say('Losing a follower starts no election. Undo the crash, and try the leader.', crashes(1)),
      say('Enough heartbeats arrived, so no ring ran out. What happens if they stop?'),
    ],
  },
  {
    kind: 'defend',
    id: 'tune-the-timeouts',
    title: 'Replace only a dead leader',
    situation:
      'S1 leads three Raft servers. A follower that hears no heartbeat for its timeout starts an election. It picks that timeout at random from your range. Messages take 0.3 s.',
    rules:
      'Get a new leader within 4 s if S1 crashes, with average luck. Keep S1 if it only freezes for 1 s.',
    concept: 'Randomized election timeout',
    hints: [
      'The shortest timeout must be longer than the freeze, plus the 0.5 s between heartbeats.',
      'One follower must ask for votes long before the other does. How wide is your range?',
    ],
    scenario: tunableCluster,
    timeline,
    choices: [
      timeoutSlider('Shortest timeout', 'electionMinUs', [0.8, 1, 1.2, 1.4, 1.6, 1.8, 2], 1),
      timeoutSlider('Longest timeout', 'electionMaxUs', [2, 3, 4, 5, 6, 7, 8], 2),
    ],
    trials: [
      {
        title: 'S1 freezes 1 s',
        // With this seed, S2 draws the shortest timeout of the range.
        variant: {
          seed: 1548,
          script: [
            { at: 2140 * ms, command: pause('S1') },
            { at: 3140 * ms, command: resume('S1') },
          ],
        },
        failures: [
          say(
            'S2 picked the shortest timeout. The freeze plus the gap between heartbeats was longer, so S2 started an election.',
            isSecondElection,
          ),
        ],
        outcomes: [
          { when: [isSecondElection], text: 'A needless election', status: 'degraded' },
          { when: [leads('S1')], text: 'S1 still leads', status: 'ok' },
        ],
        success: 'S1 woke up, and its heartbeat arrived before even the shortest timeout ended.',
      },
      {
        title: 'S1 crashes',
        variant: { script: [{ at: 2200 * ms, command: crash('S1') }] },
        failures: [
          say(
            'S2 and S3 timed out too close together, so each had voted for itself before the other asked. How can one ask earlier?',
            crowns(0),
            ...isSplit,
          ),
          say('Both followers picked long timeouts, and waited too long for a dead leader.', crowns(0)),
        ],
        outcomes: [
          { when: [crowns(0)], text: 'No leader after 4 s', status: 'degraded' },
          { when: [crowns(1)], text: 'A new leader in time', status: 'ok' },
        ],
        success: 'The range is wide, so one follower timed out long before the other, and got its vote.',
      },
    ],
    explanation:
      'Even the shortest timeout is longer than the freeze plus the gap between heartbeats. And the range is wide enough that one follower usually asks long before the other.',
  },
);
