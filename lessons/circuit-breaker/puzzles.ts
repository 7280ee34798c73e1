import { definePuzzles, not, run, say, second } from '#/course/author';
import scenario from './scenario';

const openAt = (breakerFailures: number) => ({ params: { breaker: true, breakerFailures } });
const openFor = (seconds: number) => ({ params: { breakerOpenUs: seconds * second } });

const tooManyWait = not(run.counts('failed after a wait', { atMost: 50 }));

export default definePuzzles({
  kind: 'defend',
  id: 'flaky-or-dead',
  title: 'Stop only the hopeless calls',
  rules:
    '20 customers come per second. If 40 % of requests get lost, let half still pay. If Payments dies, let at most 50 wait for a timeout. Notice its return within 2 s.',
  concept: 'A breaker is a bet',
  hints: [
    'With 40 % lost, about 8 of 20 calls fail, and sometimes a few more. With Payments dead, all 20 fail.',
    'An open breaker sends nothing. It can notice that Payments is back only when it tries again.',
  ],
  scenario: {
    ...scenario,
    // The options go beyond the ranges of the breaker's sliders.
    knobs: scenario.knobs.filter(({ id }) => ['down', 'lost'].includes(id)),
    primaryKnobs: ['down'],
    playbackUsPerSecond: 2 * second,
  },
  variant: { params: { breakerWindow: 20 } },
  choices: [
    {
      label: 'Failures in 20 calls to open',
      options: [
        { id: 'few', label: '4', variant: openAt(4) },
        { id: 'some', label: '7', variant: openAt(7) },
        { id: 'most', label: '18', variant: openAt(18) },
        { id: 'never', label: 'Never', variant: { params: { breaker: false } } },
      ],
    },
    {
      label: 'Then stop calls for',
      options: [
        { id: 'minute', label: '60 s', variant: openFor(60) },
        { id: 'long', label: '8 s', variant: openFor(8) },
        { id: 'short', label: '1 s', variant: openFor(1) },
      ],
    },
  ],
  trials: [
    {
      title: '40 % get lost',
      variant: { knobs: { down: 0, lost: 40 } },
      failures: [
        say(
          'Only {share} % could pay. Payments was running, but the breaker opened and stopped {failed at once} calls. Most of them would have worked.',
          not(run.counts('share', { atLeast: 50 })),
        ),
      ],
      success: '{share} % could pay. No call was stopped, so only the lost requests failed.',
    },
    {
      title: 'Dead for 5 s',
      failures: [
        say(
          '{failed after a wait} customers waited for a timeout, more than 50. The shop kept calling a dead service.',
          tooManyWait,
        ),
        say(
          'Payments had been back for 2 s, but the breaker was still open. It sent no call, so it couldn’t notice.',
          // The outage ends at 8 s.
          not(run.measures('errors', [10, 11], { atMost: 0 })),
        ),
      ],
      success:
        'Only {failed after a wait} customers waited for a timeout. A test call soon found that Payments was back.',
    },
  ],
  explanation:
    'An open breaker bets that the next call would fail too. With 40 % lost, 18 failures in 20 are rare, but a dead service gets there within 2 s. Test the bet often: each test makes only one customer wait.',
});
