/** The cost of polling versus pushing: a phone tracks the location of a pizza delivery. */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

export const createReport = (at: number, status: string) => ({
  at,
  node: 'courier',
  op: { f: 'report', value: status },
});

export default defineScenario({
  protocol: 'live-updates',
  name: 'transport-is-free',
  title: 'Where is my pizza?',
  summary:
    'A courier reports three times within a minute. Nora’s phone asks the tracker every second, and each answer has 20 kB. Messages take 400 ms. The bill is for a million customers, at $0.09 per GB.',
  seed: 1,
  scene: 'bill',
  playbackUsPerSecond: 650 * ms,
  nodes: [
    { id: 'phone', role: 'screen', label: 'Nora' },
    { id: 'tracker', role: 'tracker', label: 'Tracker' },
    { id: 'courier', role: 'source', label: 'Courier' },
  ],
  links: [
    link('phone', 'tracker', constantLatency(400 * ms)),
    link('tracker', 'courier', constantLatency(400 * ms)),
  ],
  /** Timed so that each report just misses a poll. */
  workload: [
    createReport(11_200_000, 'on its way'),
    createReport(28_200_000, 'nearby'),
    createReport(48_200_000, 'at the door'),
  ],
  stop: { atUs: 60_900 * ms },
  // Short, so that a fault up to the last report doesn't lengthen the run, and with it the bill.
  gracePeriodUs: 11 * second,
  faultDefaults: { atUs: 40 * second, downtimeUs: 5 * second, delayUs: 2 * second },
  tryStartUs: 800 * ms,
  knobs: [
    slider('poll-interval', 'Poll interval', param('pollIntervalUs'), range(1, 30, 1, 's'), { default: 1 }),
    slider('answer', 'Answer size', param('answerBytes'), range(1, 50, 1, 'kB'), {
      help: 'How much data each answer has. A pushed change has 20 kB.',
      default: 20,
    }),
    choice('delivery', 'Updates', param('delivery'), {
      options: { poll: 'poll', push: 'push', both: 'both' },
      default: 'poll',
    }),
    slider('lost', 'Messages lost', loss(bothWays('phone', 'tracker')), range(0, 100, 5, '%'), {
      help: 'Between the tracker and Nora’s phone.',
      default: 0,
    }),
  ],
  primaryKnobs: ['poll-interval', 'lost', 'delivery'],
  spec: 'bill',
});
