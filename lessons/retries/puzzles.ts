import { definePuzzles, ms, not, now, run, say, second } from '#/course/author';
import scenario from './scenario';

const isLate = not(run.counts('seconds', { atMost: 8 }));
const hasTooManyCalls = not(run.counts('calls', { atMost: 400 }));
const isUnfinished = not(run.counts('back', { atLeast: 100 }));
const hasJitter = now.params({ backoff: 'full jitter' });

export default definePuzzles({
  kind: 'defend',
  id: 'reconnect',
  title: 'Reconnect 100 phones',
  rules:
    '100 phones call a service at once. It holds 25 calls, and finishes 50 per second. Reconnect all within 8 s. If it’s down for 5 s first, you may take 20 s, but only 400 calls. Choose how phones wait: a fixed time, <Term name="backoff">doubling</Term>, or with <Term>jitter</Term>.',
  concept: 'Backoff with jitter',
  hints: [
    'Phones that wait equally long retry together, and only 25 of them get in.',
    'The 75 rejected phones are 1.5 s of work. Spread their retries over about that time. Jitter doubles its range after each failure.',
  ],
  scenario: {
    ...scenario,
    // The waits on offer are outside this slider's range.
    knobs: scenario.knobs.filter(({ id }) => id !== 'first-wait'),
    stop: { atUs: 20 * second },
    playbackUsPerSecond: 2500 * ms,
  },
  outcomes: [
    {
      when: [isUnfinished],
      text: 'Waits too long: only {back} phones got back',
      status: 'degraded',
      unit: '# phones',
    },
    {
      when: [run.counts('back', 100)],
      text: 'All back in {seconds} s, with {calls} calls',
      status: 'ok',
    },
  ],
  choices: [
    {
      label: 'Waits between tries',
      options: [
        { id: 'fixed', label: 'Fixed', variant: { knobs: { wait: 'fixed' } } },
        { id: 'doubling', label: 'Doubling', variant: { knobs: { wait: 'exponential' } } },
        { id: 'jitter', label: 'Jitter', variant: { knobs: { wait: 'full jitter' } } },
      ],
    },
    {
      label: 'First wait, at most',
      options: [
        { id: 'short', label: '0.1 s', variant: { params: { backoffBaseUs: 100 * ms } } },
        { id: 'medium', label: '2 s', variant: { params: { backoffBaseUs: 2 * second } } },
        { id: 'long', label: '8 s', variant: { params: { backoffBaseUs: 8 * second } } },
      ],
    },
  ],
  trials: [
    {
      title: 'No outage',
      outcomes: [
        {
          when: [isLate, not(isUnfinished), not(hasJitter)],
          text: 'Phones retried together: it took {seconds} s',
          status: 'degraded',
          unit: '# s',
        },
        {
          when: [isLate, not(isUnfinished)],
          text: 'Waits too long: the last phone took {seconds} s',
          status: 'degraded',
          unit: '# s',
        },
      ],
      failures: [
        say(
          'After 20 s, only {back} phones were back. The phones retried together, so only 25 got in each time.',
          isUnfinished,
        ),
        say(
          'The last phone needed {seconds} s, more than 8 s. The retries were so far apart that the service was mostly idle.',
          isLate,
          hasJitter,
        ),
        say(
          'The last phone needed {seconds} s, more than 8 s. The phones retried together, so only 25 got in each time.',
          isLate,
        ),
      ],
      success: 'All phones were back after {seconds} s, with {calls} calls.',
    },
    {
      title: 'Down for 5 s',
      variant: { knobs: { down: 5 } },
      outcomes: [
        {
          when: [hasTooManyCalls, not(hasJitter)],
          text: 'Phones retried together: {calls} calls',
          status: 'degraded',
          unit: '# calls',
        },
        {
          when: [hasTooManyCalls],
          text: 'Waits too short: {calls} calls',
          status: 'degraded',
          unit: '# calls',
        },
      ],
      failures: [
        say(
          'The phones made {calls} calls, more than 400. With such short waits, they kept calling a service that was down.',
          hasTooManyCalls,
          hasJitter,
        ),
        say(
          'The phones made {calls} calls, more than 400. They retried during the outage, and after it they still came in waves.',
          hasTooManyCalls,
        ),
        say(
          'After 20 s, only {back} phones were back. The waits were so long that the service was mostly idle.',
          isUnfinished,
        ),
      ],
      success: 'All phones got back with {calls} calls. The last one needed {seconds} s.',
    },
  ],
  explanation:
    'The 75 rejected phones are 1.5 s of work. Random waits of up to 2 s bring them back about as fast as the service can take them. That limit doubles after each failure, so a service that is down gets fewer and fewer calls.',
});
