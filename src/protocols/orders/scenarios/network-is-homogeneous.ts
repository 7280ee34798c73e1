/**
 * Fixed versus adaptive timeouts. Three clients with very different latencies order from a server that later
 * crashes.
 */

import {
  bothWays,
  choice,
  crash,
  defineScenario,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  restart,
  second,
  slider,
} from '#/engine/scenario/builders';
import { SERVER_ROLE } from '../types';

const clientLatencies = [
  ['office', 4, 6],
  ['train', 150, 240],
  ['ferry', 280, 320],
] as const;

export default defineScenario({
  protocol: 'orders',
  name: 'network-is-homogeneous',
  title: 'One timeout on three networks',
  summary:
    'An office, a train and a ferry each order four pizzas, one after another. Each way takes about 5, 200 and 300 ms. An app reports a failure if no confirmation comes in time. Before the last orders, the kitchen crashes.',
  seed: 9,
  scene: 'alarms',
  playbackUsPerSecond: 250 * ms,
  nodes: [
    ...clientLatencies.map(([id]) => ({
      id,
      role: 'app',
      label: `${id[0]?.toUpperCase()}${id.slice(1)}`,
    })),
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: clientLatencies.map(([id, minMs, maxMs]) =>
    link(id, 'kitchen', { latency: { profile: 'uniform', minUs: minMs * 1000, maxUs: maxMs * 1000 } }),
  ),
  params: { orders: 4, initialDelayUs: 50 * ms, intervalUs: 750 * ms },
  script: [
    {
      id: 'crash',
      at: 2200 * ms,
      durationUs: 3600 * second,
      command: crash('kitchen'),
      endCommand: restart('kitchen'),
      // Runs with another number of orders are about false alarms only.
      only: { param: 'orders', is: 4 },
    },
  ],
  stop: { atUs: 20 * second },
  knobs: [
    slider('timeout', 'Timeout', param('timeoutUs'), range(10, 2000, 10, 'ms'), {
      help: 'How long an app waits for a confirmation before it reports a failure.',
      default: 500,
    }),
    choice('timeout-mode', 'Timeout type', param('timeoutMode'), {
      options: { fixed: 'fixed', adaptive: 'adaptive' },
      help: 'An app can measure how long confirmations take on its own link, and wait a little longer than that.',
      default: 'fixed',
    }),
    slider('ferry-delay', 'Ferry’s delay', latency(bothWays('ferry', 'kitchen')), range(5, 450, 5, 'ms'), {
      help: 'How long a message takes between the ferry and the kitchen, each way.',
      default: 300,
    }),
    slider('lost', 'Train’s loss', loss(bothWays('train', 'kitchen')), range(0, 100, 10, '%'), {
      help: 'Between the train and the kitchen.',
      default: 0,
    }),
  ],
  primaryKnobs: ['ferry-delay', 'timeout', 'timeout-mode'],
  faultDefaults: { atUs: 700 * ms, downtimeUs: 750 * ms, delayUs: 100 * ms },
  spec: 'alarms',
  checks: ['a confirmation means a pizza'],
});
