/** An incompatible schema change. A server and its two clients deploy a renamed field a few seconds apart. */

import {
  bothWays,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';
import { deployTimeKnob, dualReadKnob } from '../knobs';
import { SERVER_ROLE } from '../types';

const createDeployment = (id: string, at: number, node: string) =>
  ({ id, at, node, op: { f: 'deploy' } }) as const;

export default defineScenario({
  protocol: 'orders',
  name: 'one-administrator',
  title: 'Two teams rename a field',
  summary:
    'A phone app and a web shop each send one order per second. Both rename “address” to “deliverTo”, three seconds after Sam’s kitchen has done so. Orders take 1.7 s from the phone app, and 0.7 s from the web shop.',
  seed: 1,
  scene: 'rename',
  playbackUsPerSecond: 1100 * ms,
  nodes: [
    { id: 'phone', role: 'app', label: 'Phone app' },
    { id: 'web', role: 'app', label: 'Web shop' },
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: [
    link('phone', 'kitchen', constantLatency(1700 * ms)),
    link('web', 'kitchen', constantLatency(700 * ms)),
  ],
  params: {
    orders: 8,
    initialDelayUs: 750 * ms,
    staggerUs: 500 * ms,
    timeoutUs: 5 * second,
    hasAddressField: true,
  },
  workload: [
    createDeployment('kitchen-deploys', 3_000_000, 'kitchen'),
    createDeployment('phone-deploys', 6_000_000, 'phone'),
    createDeployment('web-deploys', 6_000_000, 'web'),
  ],
  stop: { atUs: 20 * second },
  knobs: [
    // The failure is the gap between the teams' deployments.
    {
      ...deployTimeKnob('kitchen-deploys', 'Sam deploys at', 3),
      help: 'Both apps deploy at 6 s.',
      healthy: 6,
    },
    deployTimeKnob('phone-deploys', 'Phone deploys at', 6),
    deployTimeKnob('web-deploys', 'Web deploys at', 6),
    dualReadKnob,
    slider('lost', 'Messages lost', loss(bothWays('phone', 'kitchen')), range(0, 100, 10, '%'), {
      help: 'Between the phone app and the kitchen.',
      default: 0,
    }),
  ],
  primaryKnobs: ['kitchen-deploys', 'phone-deploys', 'dual-read'],
  actions: [],
  faultDefaults: { atUs: 4 * second, downtimeUs: 2 * second, delayUs: second },
  spec: 'renamed',
  checks: ['a confirmation means a pizza'],
});
