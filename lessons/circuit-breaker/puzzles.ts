import { definePuzzles, not, now, run, say, second } from '#/course/author';
import scenario from './scenario';

const openAt = (breakerFailures: number) => ({ params: { breaker: true, breakerFailures } });
const openFor = (seconds: number) => ({ params: { breakerOpenUs: seconds * second } });

const tooManyWait = not(run.counts('failed after a wait', { atMost: 50 }));
const tooFewPay = not(run.counts('share', { atLeast: 60 }));
/** The outage ends at 8 s. */
const staysOpen = not(run.measures('errors', [10, 11], { atMost: 0 }));

export default definePuzzles({
  kind: 'defend',
  id: 'flaky-or-dead',
  title: 'Stop only the hopeless calls',
  rules:
    'A shop calls Payments for 20 customers per second. If 30 % of requests get lost, 60 % of customers must still pay. If Payments dies, let at most 50 wait for a <Term>timeout</Term>, and notice its return within 2 s. Set the shop’s <Term>circuit breaker</Term>.',
  concept: 'Circuit breaker',
  hints: [
    'With 30 % lost, about 3 of 10 calls fail, and sometimes a few more. With Payments dead, all 10 fail.',
    'An open breaker sends nothing. It can notice that Payments is back only when it tries again.',
  ],
  scenario: {
    ...scenario,
    // The options go beyond the ranges of the breaker's sliders.
    knobs: scenario.knobs.filter(({ id }) => ['down', 'lost'].includes(id)),
    primaryKnobs: ['down'],
    stop: { atUs: 11 * second },
    playbackUsPerSecond: 2 * second,
  },
  choices: [
    {
      label: 'Open when failures reach',
      options: [
        { id: 'few', label: '2 in 10', variant: openAt(2) },
        { id: 'some', label: '4 in 10', variant: openAt(4) },
        { id: 'most', label: '9 in 10', variant: openAt(9) },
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
      title: '30 % get lost',
      variant: { knobs: { down: 0, lost: 30 } },
      outcomes: [
        {
          when: [tooFewPay],
          text: 'Calls blocked too soon: only {share} % could pay',
          status: 'degraded',
          unit: '# %',
          reaction: { person: 'Customer', mood: 'annoyed', says: 'Let me try!' },
        },
        {
          when: [not(tooFewPay), run.counts('failed at once', 0)],
          text: 'No call blocked: {share} % could still pay',
          status: 'ok',
          reaction: { person: 'Customer', mood: 'pleased', says: 'My payment went through.' },
        },
      ],
      failures: [
        say(
          'Only {share} % could pay. Payments was running, but the breaker opened and stopped {failed at once} calls. Most of them would have worked.',
          tooFewPay,
          run.counts('failed at once', { atLeast: 1 }),
        ),
      ],
      success: '{share} % could pay. No call was stopped, so only the lost requests failed.',
    },
    {
      title: 'Dead for 5 s',
      outcomes: [
        {
          when: [tooManyWait, now.params({ breaker: false })],
          text: 'No breaker: {failed after a wait} waited for a dead service',
          status: 'degraded',
          unit: '# customers',
          reaction: { person: 'Customer', mood: 'annoyed', says: 'All that waiting, for an error?' },
        },
        {
          when: [staysOpen],
          text: 'Payments is back, but blocked for too long',
          status: 'degraded',
          reaction: { person: 'Customer', mood: 'annoyed', says: 'Why can’t I pay yet?' },
        },
        {
          when: [not(staysOpen)],
          text: 'Hopeless calls blocked: only {failed after a wait} had to wait',
          status: 'ok',
          reaction: { person: 'Customer', mood: 'pleased', says: 'And now I can pay again.' },
        },
      ],
      failures: [
        say(
          '{failed after a wait} customers waited for a timeout, more than 50. The shop kept calling a dead service.',
          tooManyWait,
        ),
        say(
          'Payments had been back for 2 s, but the breaker was still open. It sent no call, so it couldn’t notice.',
          staysOpen,
        ),
      ],
      success:
        'Only {failed after a wait} customers waited for a timeout. A probe soon found that Payments was back.',
    },
  ],
  explanation:
    'An open breaker bets that the next call would fail too. With 30 % lost, 9 failures in 10 are rare, but a dead service gets there in about a second. Test the bet often: each probe makes only one customer wait.',
});
