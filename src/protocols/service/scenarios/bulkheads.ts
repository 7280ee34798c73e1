/**
 * A pizza shop with six workers takes orders and shows reviews. The reviews come from another
 * service, which becomes forty times slower.
 */

import {
  choice,
  defineScenario,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
} from '#/engine/scenario/builders';

const latency = { profile: 'constant', us: ms } as const;

export default defineScenario({
  protocol: 'service',
  name: 'bulkheads',
  title: 'One slow service, and a shop that needs it',
  summary:
    'Customers send 30 orders per second to a pizza shop. Visitors ask it for reviews, 30 times per second, and for each of them the shop asks a review service. After 3 s, that service is 40 times slower. The shop has 6 workers.',
  seed: 24,
  nodes: [
    { id: 'customers', role: 'client', label: 'Customers' },
    { id: 'readers', role: 'client', label: 'Visitors' },
    { id: 'shop', role: 'service', label: 'Shop' },
    { id: 'reviews', role: 'dependency', label: 'Reviews' },
  ],
  scene: 'bulkhead',
  links: [
    link('customers', 'shop', { latency }),
    link('readers', 'shop', { latency }),
    link('shop', 'reviews', { latency }),
  ],
  params: {
    callsPerSecond: 30,
    timeoutUs: second,
    retries: 0,
    heavyClient: 'readers',
    heavyFactor: 1,
    workUs: 50_000,
    queueCapacity: 20,
  },
  stop: { atUs: 12 * second },
  // The slowdown outlasts the run, also if late faults extend it.
  script: [
    {
      id: 'slow-reviews',
      label: 'the review service slowed down',
      at: 3 * second,
      durationUs: 600 * second,
      command: set('heavyFactor', 40),
      endCommand: set('heavyFactor', 1),
    },
  ],
  knobs: [
    slider('slower', 'Reviews slower', { scripted: 'slow-reviews', adjusts: 'value' }, range(1, 60, 1, '×'), {
      help: 'How many times as long the review service takes for an answer, from 3 s on.',
      default: 40,
      healthy: 1,
    }),
    slider('workers', 'Workers', param('workers'), range(2, 24, 1), {
      help: 'How many requests the shop can work on at the same time.',
      default: 6,
    }),
    choice('pools', 'Worker pools', param('layout'), {
      options: { shared: 'shared', split: 'separate' },
      help: 'Separate: some workers are only for reviews, and the others only for orders.',
      default: 'shared',
    }),
    slider('for-reviews', 'For reviews', param('heavyWorkers'), range(1, 12, 1), {
      help: 'How many of the workers are for reviews, if they are separate. One is always left for orders.',
      default: 3,
      only: { knob: 'pools', is: 'split' },
    }),
  ],
  primaryKnobs: ['slower', 'workers', 'pools', 'for-reviews'],
  actions: [],
  // The initial run plays for 10 s of real time.
  playbackUsPerSecond: 1_200_000,
  spec: 'bulkhead',
  faultDefaults: { atUs: 2 * second, downtimeUs: second, delayUs: 200 * ms },
});
