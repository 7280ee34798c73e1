/** A minimal scenario for figure tests: one client, one payment service and one link. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';

const browser = nodeId('browser');
const payment = nodeId('payment');
const request = { from: browser, to: payment };
const reply = { from: payment, to: browser };
const latency = { profile: 'constant', us: 50_000 } as const;

export const sampleScenario: Scenario = {
  name: 'sample',
  title: 'A call',
  summary: 'A browser asks a payment service to charge 10.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client' },
    { id: payment, role: 'server' },
  ],
  links: [{ between: [browser, payment], rules: { latency } }],
  workload: [{ at: 10_000, node: browser, op: { f: 'charge', value: 10 } }],
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 80_000,
  knobs: [
    {
      id: 'timeout',
      label: 'Browser timeout',
      bind: { param: 'timeoutUs', scale: 1000 },
      kind: { unit: 'ms', min: 20, max: 1000, step: 10 },
      default: 200,
    },
  ],
  actions: [
    { id: 'cut', label: 'Cut the link', command: { verb: 'cut', links: [request, reply] } },
    {
      id: 'again',
      label: 'Charge 10 again',
      command: { verb: 'invoke', node: browser, op: { f: 'charge', value: 10 } },
    },
  ],
  kinds: { charge: { noun: 'charge request' } },
};
