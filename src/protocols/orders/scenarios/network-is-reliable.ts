/**
 * At-least-once delivery. Six pizza orders are retried over a lossy link until they are confirmed, so some
 * are processed twice.
 */

import { bothWays, constantLatency, defineScenario, link, ms, second } from '#/engine/scenario/builders';
import { deduplicationKnob, lossKnob, repeatAfterKnob, sendModeKnob } from '../knobs';
import { SERVER_ROLE } from '../types';

const bothDirections = bothWays('app', 'kitchen');

export default defineScenario({
  protocol: 'orders',
  name: 'network-is-reliable',
  title: 'Six orders over a bad link',
  summary:
    'Six customers order a pizza each, one every 60 ms. Messages take 50 ms each way, and 3 in 10 get lost. The app sends an order again if no confirmation has come after 150 ms.',
  seed: 6,
  scene: 'pizzas',
  playbackUsPerSecond: 60 * ms,
  nodes: [
    { id: 'app', role: 'app', label: 'App' },
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: [link('app', 'kitchen', constantLatency(50 * ms))],
  params: { orders: 6, initialDelayUs: 10_000, intervalUs: 60_000 },
  stop: { atUs: 20 * second },
  knobs: [
    lossKnob(bothDirections),
    repeatAfterKnob,
    sendModeKnob,
    {
      ...deduplicationKnob,
      label: 'Sam remembers',
      kind: [
        { value: 'never', label: 'nothing' },
        { value: 'with the work', label: 'IDs' },
      ],
    },
  ],
  primaryKnobs: ['lost', 'sends', 'deduplication'],
  faultDefaults: { atUs: 150 * ms, downtimeUs: 200 * ms, delayUs: 60 * ms },
  spec: 'pizzas',
  checks: ['a confirmation means a pizza'],
});
