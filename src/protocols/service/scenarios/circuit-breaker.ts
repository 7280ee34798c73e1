/** A shop whose payment service is down for a while, and a circuit breaker that can stop the calls to it. */

import {
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const requestLinks = [{ from: 'shop', to: 'payments' }] as const;

export default defineScenario({
  protocol: 'service',
  kinds: { request: { noun: 'payment' }, answer: { noun: 'reply' } },
  name: 'circuit-breaker',
  title: 'A circuit breaker',
  summary:
    'A shop makes 20 calls per second to a payment service, and waits at most 0.5 s for each answer. The service is down from 3 s to 8 s. A circuit breaker in the shop can stop the calls after 5 failures among the last 10.',
  seed: 28,
  nodes: [
    { id: 'shop', role: 'client', label: 'Shop' },
    { id: 'payments', role: 'service', label: 'Payments' },
  ],
  scene: 'payments',
  links: [link('shop', 'payments', constantLatency(5 * ms))],
  params: {
    callsPerSecond: 20,
    timeoutUs: 500_000,
    retries: 0,
    workers: 4,
    workUs: 50_000,
    breakerWindow: 10,
    breakerFailures: 5,
    breakerProbes: 1,
  },
  script: [timedFault('outage', 3 * second, 5 * second, crash('payments'))],
  stop: { atUs: 14 * second },
  playbackUsPerSecond: 1_200_000,
  knobs: [
    toggle('breaker', 'Circuit breaker', param('breaker'), {
      help: 'It stops the calls to a service that keeps failing.',
      default: false,
    }),
    slider('down', 'Payments down', durationOf('outage'), range(0, 8, 0.5, 's'), {
      help: 'How long the payment service is down, from 3 s on.',
      default: 5,
      healthy: 0,
    }),
    slider('lost', 'Requests lost', loss(requestLinks), range(0, 80, 5, '%'), { default: 0 }),
    slider('failures', 'Failures to open', param('breakerFailures'), range(2, 10, 1), {
      help: 'How many of the last 10 calls must fail before the breaker opens.',
      default: 5,
      only: { knob: 'breaker', is: true },
    }),
    slider('open', 'Stays open', param('breakerOpenUs'), range(0.5, 5, 0.5, 's'), {
      help: 'How long the breaker waits before it lets a call through again.',
      default: 1,
      only: { knob: 'breaker', is: true },
    }),
    slider('slowdown', 'Payments slower', param('slowdown'), range(1, 10, 1, '×'), {
      default: 1,
      healthy: 1,
    }),
    slider('timeout', 'Timeout', param('timeoutUs'), range(50, 2000, 50, 'ms'), {
      default: 500,
    }),
  ],
  primaryKnobs: ['down', 'breaker', 'failures', 'open'],
  actions: [],
  spec: 'payments',
  faultDefaults: { atUs: second, downtimeUs: second, delayUs: 150 * ms },
});
