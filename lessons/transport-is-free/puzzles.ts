import { bothWays, cut, definePuzzles, heal, ms, not, now, run, say, second } from '#/course/author';
import { createReport } from '#/protocols/live-updates/scenarios/transport-is-free';
import scenario from './scenario';

const links = bothWays('phone', 'tracker');
const reports = Array.from({ length: 20 }, (_, i) =>
  createReport(i * second + 500 * ms, `${20 - i} s to go`),
);
const isTooExpensive = not(run.counts('dollars', { atMost: 25 }));

export default definePuzzles({
  kind: 'defend',
  id: 'cheap-live-map',
  title: 'Pay less for a live map',
  rules:
    'The courier reports a position every second, for 20 s. Each message to Nora adds $1.80 to the bill. Stay under $25, and keep her map under 5 s late, even if one message is lost.',
  concept: 'Polling versus push',
  hints: [
    'Push sends every position. Does Nora need them all, or only the latest?',
    'If one poll is lost, how long does the map go without an update?',
  ],
  scenario: {
    ...scenario,
    stop: { atUs: 20_900 * ms },
    gracePeriodUs: 5 * second,
    playbackUsPerSecond: 3 * second,
  },
  variant: { workload: reports },
  choices: [
    {
      label: 'Updates',
      options: [
        { id: 'poll', label: 'Poll', variant: { knobs: { delivery: 'poll' } } },
        { id: 'push', label: 'Push', variant: { knobs: { delivery: 'push' } } },
        { id: 'both', label: 'Both', variant: { knobs: { delivery: 'both' } } },
      ],
    },
    {
      label: 'Poll interval',
      options: [1, 2, 4].map((seconds) => ({
        id: `${seconds}s`,
        label: `${seconds} s`,
        variant: { knobs: { 'poll-interval': seconds } },
      })),
    },
  ],
  trials: [
    {
      title: 'Good signal',
      failures: [
        say(
          '{messages} answers cost {bill}, more than $25. Nora doesn’t need a new position every second.',
          isTooExpensive,
          now.params({ delivery: 'poll' }),
        ),
        say(
          '{messages} messages cost {bill}, more than $25. Push pays for every change, and the position changes every second.',
          isTooExpensive,
        ),
      ],
      success: '{messages} answers cost {bill}. The map was at most {late} s late.',
    },
    {
      title: 'A short tunnel',
      variant: {
        script: [
          { at: 7950 * ms, command: cut(links) },
          { at: 8850 * ms, command: heal(links) },
        ],
      },
      failures: [
        say(
          'The map was {late} s late, more than 5 s. One poll was lost, so Nora waited twice as long for an update.',
          not(run.counts('late', { atMost: 5 })),
        ),
      ],
      success: 'The next update repaired the loss. The map was at most {late} s late.',
    },
  ],
  explanation:
    'Pushing every change is cheap only if changes are rare. A poll gets the latest position, and skips the others. One lost poll doubles the wait, so two intervals must fit into 5 s. Pushing only every 2 s would work too.',
});
