/** A shop that keeps saving orders on three databases. Its designs differ in `replicasToWaitFor` (0 or 1) and `needsAllReplicas`. */

import type { ProtocolModule } from '#/engine/contracts';
import { createLossSlider, formatMs } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { failover } from '..';
import type { FailoverParams } from '../types';
import { database, shop, type TakeoverDisk, type TakeoverMessages } from './roles';
import { createTakeoverJudge, GAP_US, type TakeoverFacts, type TakeoverTag } from './takeover-judge';
import { takeoverScene } from './takeover-scene';

const DATABASES = ['A', 'B', 'C'];
const DATABASE_LINKS = [
  ['A', 'B'],
  ['A', 'C'],
  ['B', 'C'],
] as const;
const LINK_RULES = constantLatency(100 * ms);
const PARAMS = { ...(failover.protocol.params as unknown as FailoverParams), replyTimeoutUs: 550 * ms };
const MESSAGE_NAMES: Readonly<Record<string, string>> = {
  replicate: 'copy',
  probe: 'check',
  status: 'answer',
};

const module: ProtocolModule = {
  ...failover,
  protocol: defineProtocol<TakeoverMessages, FailoverParams, TakeoverDisk>({
    name: failover.protocol.name,
    roles: { shop, database },
    assumes: failover.protocol.assumes,
    params: PARAMS,
  }),
};

const scenario = defineScenario({
  protocol: 'failover',
  name: 'takeover',
  title: 'A primary and two replicas',
  summary: 'A shop keeps saving orders on database A, which copies them to B and C.',
  seed: 1,
  nodes: [{ id: 'shop', role: 'shop', label: 'Shop' }, ...DATABASES.map((id) => ({ id, role: 'database' }))],
  links: [
    ...DATABASES.map((id) => link('shop', id, LINK_RULES)),
    ...DATABASE_LINKS.map(([a, b]) => link(a, b, LINK_RULES)),
  ],
  stop: { atUs: second },
  playbackUsPerSecond: 200 * ms,
  knobs: [],
});

export const takeover: RunningSystem<TakeoverFacts, TakeoverTag> = {
  module,
  scenario: scenario as Scenario,
  scene: takeoverScene,
  nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? kind,
  lanes: ['shop', ...DATABASES],
  clientGroups: [{ label: 'Orders', nodes: ['shop'] }],
  statusNames: { right: 'saved', unknown: 'waiting', error: 'rejected', wrong: 'saved, then lost' },
  gapUs: GAP_US,
  recentCount: 4,
  getRequests: () => [{ node: 'shop', op: { f: 'order', value: null } }],
  actions: {},
  gauges: {
    lost: {
      isTotal: true,
      read: ({ lostCount: value }) => ({ value, text: String(value), tone: value > 0 ? 'failed' : 'plain' }),
    },
  },
  sliders: {
    // At its maximum, fewer orders wait than the shop allows. By default, it exceeds a gap, so some copy is always unsent.
    lag: {
      label: 'Replication lag',
      min: 0,
      max: 1000,
      step: 100,
      defaultValue: 500,
      isSetting: true,
      format: formatMs,
      getCommands: (lagMs) => [{ verb: 'set', param: 'lagUs', value: lagMs * ms }],
    },
    loss: { ...createLossSlider(DATABASE_LINKS), label: 'Messages lost between databases' },
  },
  crashable: { A: [32, 6], B: [-28, 14], C: [30, 14] },
  cuttable: [['A', 'C']],
  createJudge: (design, report) => createTakeoverJudge({ ...PARAMS, ...design }, report),
};
