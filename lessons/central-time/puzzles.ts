import { definePuzzles, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const isCancellationLost = not(run.hasFacts({ storedValues: ['cancelled', 'cancelled'] }));
const isSlow = not(run.counts('writeMs', { atMost: 50 }));

export default definePuzzles({
  kind: 'defend',
  id: 'cancel-with-bad-clocks',
  replaces: ['cancel-in-time'],
  title: 'Cancel the order, with bad clocks',
  rules:
    'Server A confirms “ordered”. Then B saves “cancelled”, before hearing from A. The later timestamp wins, but clocks may be 20 ms wrong. Make “cancelled” win, with saves (6 ms plus waiting) within 50 ms. You may use <Term name="hybrid clock">hybrid clocks</Term>, or ask server T, which takes 60 ms.',
  concept: 'Commit wait',
  hints: [
    'One clock may be fast while the other is slow. How far apart are they then?',
    'A must not say “done” until B’s clock has reached A’s timestamp. Asking T takes two messages.',
  ],
  scenario: {
    ...scenario,
    params: { ...scenario.params, gossipUs: 0 },
    stop: { atUs: 310 * ms },
    playbackUsPerSecond: 16 * ms,
  },
  variant: { knobs: { error: 20, distance: 30 } },
  outcomes: [
    {
      when: [isCancellationLost],
      text: 'Still baked: “cancelled” looked older',
      status: 'violated',
    },
    {
      when: [isSlow, now.params({ timestamps: 'oracle' })],
      text: 'Asking T: a save takes {writeMs} ms',
      status: 'degraded',
      unit: '# ms',
      reaction: { person: 'Customer', mood: 'waiting', says: 'Why is saving so slow?' },
    },
    {
      when: [not(isCancellationLost)],
      text: 'The later “cancelled” won, saved in {writeMs} ms',
      status: 'ok',
    },
  ],
  choices: [
    {
      label: 'Timestamps come from',
      options: [
        { id: 'wall', label: 'Own clock', variant: { knobs: { timestamps: 'wall clock' } } },
        { id: 'hybrid', label: 'Hybrid clock', variant: { knobs: { timestamps: 'hybrid' } } },
        { id: 'oracle', label: 'Server T', variant: { knobs: { timestamps: 'oracle' } } },
      ],
    },
    {
      label: 'Wait before “done”',
      options: [0, 10, 20, 40].map((wait) => ({
        id: `wait-${wait}`,
        label: `${wait} ms`,
        variant: { knobs: { wait } },
      })),
    },
  ],
  trials: [
    {
      title: 'Both clocks are wrong',
      failures: [
        say(
          '“Ordered” won. B stamped “cancelled” before A’s timestamp reached it, so the hybrid clock had only B’s slow time to use.',
          isCancellationLost,
          now.params({ timestamps: 'hybrid' }),
        ),
        say(
          '“Ordered” won. A’s clock is 20 ms fast and B’s is 20 ms slow, so B’s clock hadn’t reached A’s timestamp yet.',
          isCancellationLost,
        ),
        say(
          'T keeps the writes in order, but a save took {writeMs} ms. The trip to T and back alone takes 60 ms.',
          isSlow,
        ),
      ],
      success: 'Both servers keep “cancelled”, and a save takes {writeMs} ms.',
    },
  ],
  explanation:
    'Two clocks that are each 20 ms wrong can be 40 ms apart. After a wait of 40 ms, even the slowest clock has reached A’s timestamp, so any later write wins. Every save pays for the clock error. If T were close, asking T would be faster.',
});
