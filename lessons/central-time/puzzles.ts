import { breaks, definePuzzles, ms, not, now, run, say, sayTiming, sliderChoice } from '#/course/author';
import {
  bothHave,
  healthy,
  isBaked,
  isCancelDone,
  isOrderDone,
  isUpdateFirst,
  outcomes,
  withoutTimestampServer,
} from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const lostWrites = { number: 'discarded', label: 'Lost writes', atMost: 0 };
const saveTime = { number: 'writeMs', label: 'A save takes', unit: 'ms', atMost: 50 };

const blockedMisses = [
  say('The shop heard no “done”, so it never asked the bank. Let both writes finish.', not(isOrderDone)),
  say('Billing’s write didn’t finish. Can it finish, and still lose?', not(isCancelDone)),
  sayTiming(
    'The winning write hasn’t reached the other server. What if an update is only late?',
    not(bothHave('cancelled')),
  ),
];

export default definePuzzles(
  {
    kind: 'live',
    id: 'bake-it-anyway',
    title: 'Get a cancelled pizza baked',
    situation:
      'A pizza shop saves “ordered” at server A. The bank rejects the card, so Billing saves “cancelled” at B. The later timestamp wins, and the servers have hybrid clocks.',
    rules: 'Make both servers keep “ordered”, although Billing hears “done”.',
    concept: 'A cause outside the system',
    hints: [
      'B’s clock shows only 15, yet B stamps “cancelled” with more than 48. How does B know of that 48?',
      'Let Billing’s write reach B before A’s update does.',
    ],
    scenario: withoutTimestampServer,
    variant: { knobs: healthy },
    healthy: 'B hears A’s time, 48. “48 + 2” means two events after 48, so “cancelled” wins.',
    slider: 'replication-delay',
    timeline: { ...timeline, untilUs: 58 * ms },
    settleUs: 600 * ms,
    goal: isBaked,
    solution: ['slider 12'],
    outcomes,
    explanations: [
      say('B didn’t know A’s timestamp yet. It used its own slow clock, so “cancelled” looked older.'),
    ],
    misses: [
      ...blockedMisses,
      say(
        'A’s update reached B before Billing’s write, and B chose a later timestamp. What if the update is late?',
        isUpdateFirst,
      ),
      {
        ...say(
          'Billing’s write came so late that even B’s slow clock had reached A’s timestamp. Let it come sooner.',
        ),
        unreached: 'It takes a late update and long delays on the links of both clients.',
      },
    ],
  },
  {
    kind: 'defend',
    id: 'cancel-for-certain',
    replaces: ['cancel-for-sure', 'cancel-with-bad-clocks', 'cancel-in-time'],
    title: 'Cancel the order, with bad clocks',
    situation:
      'Server A confirms “ordered”. Then B saves “cancelled”, before hearing from A. The later timestamp wins, and each clock may be 20 ms wrong. Server T, 30 ms away, gives out timestamps.',
    rules: 'Make “cancelled” win, and finish each save within 50 ms.',
    concept: 'Commit wait',
    hints: [
      'One clock may be fast while the other is slow. How far apart are they then?',
      'Server A must not say “done” until B’s clock has reached A’s timestamp, 48.',
    ],
    scenario: {
      ...scenario,
      params: { ...scenario.params, gossipUs: 0 },
      stop: { atUs: 400 * ms },
      playbackUsPerSecond: 16 * ms,
    },
    timeline: { ...timeline, lanes: { shop: 'Shop', A: 'A', time: 'T', B: 'B', bank: 'Billing' } },
    variant: { knobs: { error: 20, distance: 30 } },
    choices: [
      {
        label: 'Time from',
        options: [
          { id: 'wall', label: 'Own clock', variant: { knobs: { timestamps: 'wall clock' } } },
          { id: 'hybrid', label: 'Hybrid clock', variant: { knobs: { timestamps: 'hybrid' } } },
          { id: 'oracle', label: 'Server T', variant: { knobs: { timestamps: 'oracle' } } },
        ],
      },
      sliderChoice('Delay “done”', [0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100], 0, (wait) => [
        `${wait} ms`,
        { knobs: { wait } },
      ]),
    ],
    outcomes: [
      { when: [bothHave('ordered')], text: '“Cancelled” looked older', status: 'violated' },
      { when: [breaks(saveTime)], text: 'Too slow', status: 'degraded' },
      { when: [bothHave('cancelled')], text: 'Cancelled, in {writeMs} ms', status: 'ok' },
    ],
    trials: [
      {
        title: 'The limits',
        limits: [lostWrites, saveTime],
        failures: [
          say(
            'A’s timestamp, 48, hadn’t reached B. So the hybrid clock used B’s slow time, which was below 48.',
            breaks(lostWrites),
            now.params({ timestamps: 'hybrid' }),
          ),
          say(
            'When “cancelled” arrived, B’s slow clock was still below A’s timestamp, 48. How long must A wait?',
            breaks(lostWrites),
          ),
          say(
            'T keeps the writes in order, but asking T already takes 60 ms.',
            breaks(saveTime),
            now.params({ timestamps: 'oracle' }),
          ),
          say(
            '“Cancelled” wins, but A waits longer than B’s clock needs. What is the shortest wait that works?',
            breaks(saveTime),
          ),
        ],
        success:
          'The clocks are 40 ms apart, and A waits 40 ms. By then, even B’s slow clock has reached A’s timestamp.',
      },
    ],
    explanation:
      'Two clocks that are each 20 ms wrong can be 40 ms apart. After a wait of 40 ms, even the slowest clock has reached A’s timestamp, so any later write wins. But every save is 40 ms slower. If T were close, asking T would be faster.',
  },
  {
    kind: 'live',
    id: 'beat-the-wait',
    title: 'Beat the commit wait',
    situation:
      'A pizza shop saves “ordered” at server A, and then Billing saves “cancelled” at B. The later timestamp wins. The servers have hybrid clocks, and wait 40 ms before they say “done”.',
    rules:
      'Get the cancelled pizza baked again: Billing hears “done”, and both servers keep “ordered”. One fault isn’t enough.',
    concept: 'The error bound must be true',
    hints: [
      'Two things protect the cancellation: A’s update, and the wait. What does each of them rely on?',
      'Make the clocks worse than the wait allows, and delay the link between A and B.',
    ],
    scenario: { ...withoutTimestampServer, playbackUsPerSecond: 4_600 },
    variant: { knobs: { ...healthy, wait: 40 } },
    healthy: 'All is well: each server waits 40 ms before “done”, and “cancelled” wins.',
    slider: 'error',
    timeline,
    settleUs: 600 * ms,
    goal: isBaked,
    solution: ['slider 30', 'delay A B 10ms'],
    outcomes,
    explanations: [
      say('B hadn’t got A’s update yet, and the clocks were further apart than the wait. No server noticed.'),
    ],
    misses: [
      ...blockedMisses,
      say(
        'The clocks were at most 40 ms apart, so the wait was enough on any network. What if they were worse?',
        run.counts('clockErrorMs', { atMost: 20 }),
      ),
      say(
        'The wait is too short now. But A’s update told B the timestamp of “ordered”. What if that update is late?',
        isUpdateFirst,
        run.counts('stampLeadMs', 0),
      ),
      say(
        'The wait is too short, but Billing’s write came late enough. Try worse clocks, and delay only A’s update.',
      ),
    ],
  },
);
