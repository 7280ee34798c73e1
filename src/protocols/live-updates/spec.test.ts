import { adapt, cut } from '#/engine/scenario/builders';
import { testSpecCases } from '../spec-cases.fixture';
import pizzaCamera from './scenarios/bandwidth-is-infinite';
import pizzaTracker, { createReport } from './scenarios/transport-is-free';

const SAVED = 'ok: Sam saw the finished pizza 1 s late. It’s good.';
const UNSEEN = 'violated: wrong: The pizza burnt before Sam saw that it was done.';

await testSpecCases(adapt(pizzaCamera, { knobs: { picture: { default: 120 } } }), [
  ['gives a short delay in milliseconds', { link: 500 }, [], 'ok: Sam saw the finished pizza 260 ms late.'],
  ['shows the pictures of a restarted camera', {}, [[60_000, 'restart', 'camera']], SAVED],
  ['keeps the pizza out after a camera restart', {}, [[85_000, 'restart', 'camera']], SAVED],
  ['keeps Sam’s first sighting after a tablet restart', {}, [[85_000, 'wipe', 'tablet']], SAVED],
  ['burns the pizza without any picture', {}, [[0, 'partition', 'camera']], UNSEEN],
  [
    'does not call the pizza burnt before its time, if no event is left',
    {},
    [[10_000, 'crash', 'camera']],
    'degraded: The pizza is still in the oven.',
  ],
  ['burns the pizza if its picture is still queued', { picture: 300, link: 50 }, [], UNSEEN],
  [
    'burns the pizza if “take it out” is lost',
    {},
    [[0, cut([{ from: 'tablet', to: 'camera' }])]],
    'violated: wrong: Sam said “take it out” in time, but the pizza still burnt.',
  ],
]);

const push = { delivery: 'push' };
const workload = [
  createReport(5_300_000, 'left the shop'),
  createReport(35_700_000, 'in your street'),
  createReport(50_400_000, 'at the door'),
];

await testSpecCases({ ...pizzaTracker, workload }, [
  [
    'accepts the reports of a restarted courier',
    push,
    [[40_000, 'wipe', 'courier']],
    'ok: 3 messages, 3 with news: $5.40',
  ],
  [
    'keeps the bill after a tracker restart',
    {},
    [[20_000, 'wipe', 'tracker']],
    'ok: 60 messages, 3 with news: $108',
  ],
  [
    'keeps a report across a tracker restart',
    { 'poll-interval': 15 },
    [[36_500, 'restart', 'tracker']],
    'degraded: Nora knew 10.5 s late.',
  ],
  [
    'counts news once after a phone restart',
    {},
    [[20_000, 'restart', 'phone']],
    'ok: 55 messages, 3 with news',
  ],
  [
    'reports a push that the phone missed',
    push,
    [[33_000, 'restart', 'phone']],
    'degraded: Nora missed 1 report. Bill: $5.40',
  ],
  [
    'counts a report’s wait for its courier',
    push,
    [
      [40_000, { verb: 'pause', node: 'courier' }],
      [58_000, { verb: 'resume', node: 'courier' }],
    ],
    'degraded: Nora knew 8.4 s late.',
  ],
  [
    'doesn’t blame the system for a courier who stays down',
    {},
    [[40_000, 'crash', 'courier']],
    'ok: 60 messages, 2 with news',
  ],
  [
    'loses the last push forever',
    push,
    [[40_000, 'partition', 'phone']],
    'violated: lost: The courier says “at the door”. Nora will never know.',
  ],
  [
    'lets a poll fetch the last report after a repair',
    { 'poll-interval': 10 },
    [[40_000, 'partition', 'phone']],
    'degraded: The courier says “at the door”. Nora doesn’t know.',
  ],
  [
    'loses a report that never reaches the tracker',
    {},
    [[40_000, 'crash', 'tracker']],
    'violated: lost: The courier says',
  ],
]);
