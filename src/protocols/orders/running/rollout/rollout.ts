/** Five phones keep ordering while they switch from “address” to “deliverTo”. The designs differ in Sam's `plan`. */

import type { ProtocolModule } from '#/engine/contracts';
import { formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { orders } from '../..';
import { type OrdersMessages, SERVER_ROLE } from '../../types';
import { kitchen, PHONES, phone, ROLLOUT_PARAMS, type RolloutDisk, type RolloutParams } from './roles';
import {
  createRolloutJudge,
  formatPhone,
  type RolloutFacts,
  type RolloutTag,
  SILENCE_US,
} from './rollout-judge';
import { rolloutScene } from './rollout-scene';

const LINKS = PHONES.map((id) => [id, 'kitchen'] as const);
const USUAL_DELAY_MS = 700;

const module: ProtocolModule = {
  ...orders,
  protocol: defineProtocol<OrdersMessages, RolloutParams, RolloutDisk>({
    name: orders.protocol.name,
    roles: { app: phone, [SERVER_ROLE]: kitchen },
    assumes: orders.protocol.assumes,
    params: ROLLOUT_PARAMS,
  }),
};

const scenario = defineScenario({
  protocol: 'orders',
  name: 'rollout',
  title: 'A rename that is rolled out',
  summary: 'Five phones order in turn. One after the other, they rename “address” to “deliverTo”.',
  seed: 1,
  nodes: [
    ...PHONES.map((id) => ({ id, role: 'app' as const, label: formatPhone(id) })),
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: LINKS.map(([from, to]) => link(from, to, constantLatency(USUAL_DELAY_MS * ms))),
  params: { hasAddressField: true, extendsDualRead: true, dualReadUs: SILENCE_US, timeoutUs: 5 * second },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: 1100 * ms,
  knobs: [],
  actions: [],
  spec: 'renamed',
});

export const rollout: RunningSystem<RolloutFacts, RolloutTag> = {
  module,
  scenario: scenario as Scenario,
  scene: rolloutScene,
  lanes: [...PHONES, 'kitchen'],
  clientGroups: [{ label: 'Phones', nodes: PHONES }],
  statusNames: { right: 'address read', wrong: 'address lost', error: 'never reached Sam' },
  gapUs: second,
  recentCount: PHONES.length,
  getRequests: (index) => [{ node: PHONES[index % PHONES.length] as string, op: { f: 'order', value: 1 } }],
  actions: {
    restore: {
      label: 'Bring back “address”',
      requests: [],
      getCommands: ({ restoreCount }) => [{ verb: 'set', param: 'restoreCount', value: restoreCount + 1 }],
    },
  },
  gauges: {},
  sliders: {
    updated: {
      label: 'Updated phones',
      min: 0,
      max: PHONES.length,
      step: 1,
      defaultValue: 0,
      // A repair would otherwise roll every phone back.
      isSetting: true,
      format: (count) => `${count} of ${PHONES.length}`,
      getCommands: (value) => [{ verb: 'set', param: 'updatedCount', value }],
    },
    // No round trip reaches a phone's timeout.
    delay: {
      label: 'Phones’ delay',
      min: 100,
      max: 2300,
      step: 200,
      defaultValue: USUAL_DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(LINKS, delayMs)],
    },
  },
  crashable: { kitchen: [48, -90] },
  // The last phone to update.
  cuttable: LINKS.slice(-1),
  createJudge: (_, report) => createRolloutJudge(report),
};
