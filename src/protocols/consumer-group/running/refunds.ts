/** A consumer group whose log keeps getting refunds. Its designs differ in `commit`. */

import { createLossSlider, formatMs } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { consumerGroup } from '..';
import scenario from '../scenarios/logs-and-consumers';
import type { GroupMessages, GroupParams } from '../types';
import { createRefundsJudge, type RefundFacts, type RefundTag } from './refunds-judge';
import { endlessRefundsScene } from './refunds-scene';
import { type EndlessDisk, MAX_LAG, roles } from './roles';

const ROUND_TRIP_MS = 300;
const PARAMS = { ...consumerGroup.protocol.params, pollTimeoutUs: 4000 * ms } as unknown as GroupParams;
const DATABASE_LINKS = [
  ['A', 'database'],
  ['B', 'database'],
] as const;

const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

export const refunds: RunningSystem<RefundFacts, RefundTag> = {
  module: {
    ...consumerGroup,
    protocol: defineProtocol<GroupMessages, GroupParams, EndlessDisk>({
      name: consumerGroup.protocol.name,
      assumes: consumerGroup.protocol.assumes,
      params: PARAMS,
      roles,
    }),
  },
  scenario: {
    ...(scenario as Scenario),
    nodes: (scenario as Scenario).nodes.map((node) =>
      node.role === 'consumer' ? { ...node, label: node.id } : node,
    ),
    links: ['broker', 'database'].flatMap((store) =>
      ['A', 'B'].map((id) => link(id, store, constantLatency((ROUND_TRIP_MS / 2) * ms))),
    ) as Scenario['links'],
    playbackUsPerSecond: 1500 * ms,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: endlessRefundsScene,
  nameMessage: ({ kind }) => ({ write: 'pay', written: 'ok' })[kind] ?? kind,
  lanes: ['broker', 'A', 'B', 'database'],
  clientGroups: [{ label: 'Refunds', nodes: ['broker'] }],
  statusNames: {
    right: 'paid once',
    unsynced: 'not paid yet',
    error: 'over our broker’s limit',
    wrong: 'skipped or paid again',
  },
  gapUs: second,
  recentCount: 4,
  getRequests: () => [{ node: 'broker', op: { f: 'publish' } }],
  actions: {
    reboot: {
      label: 'Crash and restart a consumer as it pays',
      requests: [],
      react: (entry) =>
        entry.type === 'sent' && entry.kind === 'write'
          ? [
              { verb: 'crash', node: entry.from, disk: 'kept' },
              { verb: 'restart', node: entry.from },
            ]
          : [],
    },
  },
  gauges: {
    skipped: { isTotal: true, read: ({ skippedCount }) => readCount(skippedCount, 'failed') },
    extra: { isTotal: true, read: ({ extraCount }) => readCount(extraCount, 'failed') },
    lag: { read: ({ lag }) => readCount(lag, lag < MAX_LAG ? 'plain' : 'waiting') },
  },
  sliders: {
    loss: createLossSlider(DATABASE_LINKS),
    work: {
      label: 'Work per refund',
      min: 100,
      max: 900,
      step: 100,
      defaultValue: 100,
      format: formatMs,
      getCommands: (workMs) => [{ verb: 'set', param: 'workUs', value: workMs * ms }],
      describeLimit({ work = 0, batch = 0 }) {
        // The poll and the commit each take a round trip too. Reading a stored offset would add another.
        const totalUs = (batch * (work + ROUND_TRIP_MS) + 2 * ROUND_TRIP_MS) * ms;
        return {
          text: `A full batch takes ${formatDuration(totalUs)} or more. Poll timeout: ${formatDuration(PARAMS.pollTimeoutUs)}.`,
          isCrossed: totalUs >= PARAMS.pollTimeoutUs,
        };
      },
    },
    batch: {
      label: 'Batch size',
      min: 1,
      max: 8,
      step: 1,
      defaultValue: 4,
      isSetting: true,
      format: String,
      getCommands: (value) => [{ verb: 'set', param: 'batchSize', value }],
    },
  },
  crashable: { A: [54, 0], B: [-54, 0] },
  cuttable: DATABASE_LINKS,
  createJudge: (design, report) => createRefundsJudge({ ...PARAMS, ...design }, report),
};
