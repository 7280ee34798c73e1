/** A hundred phones lose their connection at the same moment and all reconnect. */

import {
  choice,
  constantLatency,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
} from '#/engine/scenario/builders';

export default defineScenario({
  protocol: 'service',
  kinds: { request: { noun: 'connect' }, answer: { noun: 'connected' } },
  name: 'retries',
  title: 'A hundred phones reconnect at once',
  summary:
    'A hundred phones lose their connection to a service at the same moment, and reconnect at once. Each message takes 0.6 s. The service needs 20 ms for each phone, and 24 can wait. It rejects the others, and they try again later.',
  seed: 24,
  nodes: [
    { id: 'phones', role: 'client' },
    { id: 'service', role: 'service' },
  ],
  scene: 'reconnect',
  links: [link('phones', 'service', constantLatency(600 * ms))],
  params: {
    arrivals: 'none',
    workers: 1,
    workUs: 20 * ms,
    workDistribution: 'constant',
    queueCapacity: 24,
    timeoutUs: 3 * second,
    retries: 2_000,
    backoffCapUs: 16 * second,
  },
  workload: [{ id: 'reconnect', at: 200 * ms, node: 'phones', op: { f: 'reconnect' } }],
  stop: { atUs: 14 * second },
  // Long enough for a fifth wave, if a fault has cost the phones their first.
  gracePeriodUs: 24 * second,
  script: [
    {
      id: 'service-down',
      label: 'the service rejected every call',
      at: 200 * ms,
      durationUs: 0,
      command: set('rejectsAll', true),
      endCommand: set('rejectsAll', false),
    },
  ],
  knobs: [
    choice('wait', 'Backoff', param('backoff'), {
      options: { fixed: 'fixed', exponential: 'doubling', 'full jitter': 'jitter' },
      help: 'How long a phone waits before it tries again. With jitter, it picks a random part of the doubling wait.',
      default: 'exponential',
    }),
    slider('first-wait', 'First wait', param('backoffBaseUs'), range(0.5, 4, 0.5, 's'), {
      help: 'How long a phone waits before its second try.',
      default: 1,
    }),
    slider('phones', 'Phones', param('users'), range(10, 120, 10), { default: 100 }),
    slider('down', 'Service down', durationOf('service-down'), range(0, 5, 1, 's'), {
      help: 'How long the service rejects every call.',
      default: 0,
      healthy: 0,
    }),
  ],
  primaryKnobs: ['phones', 'down', 'wait'],
  actions: [],
  playbackUsPerSecond: second,
  spec: 'reconnect',
  faultDefaults: { atUs: 500 * ms, downtimeUs: second, delayUs: 200 * ms },
});
