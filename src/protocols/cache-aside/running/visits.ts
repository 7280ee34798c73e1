/** A shop whose visitors keep reading one price. Its designs differ in `ttlUs` and `design`. */

import { createLossSlider, formatMs } from '#/engine/running/network-sliders';
import type { Reading, Request, RunningSystem } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { cacheAside } from '..';
import scenario from '../scenarios/caches';
import type { CacheDisk, CacheMessages, CacheParams } from '../types';
import { roles } from './roles';
import { createVisitsJudge, type VisitFacts, type VisitTag } from './visits-judge';
import { visitsScene } from './visits-scene';

const GAP_MS = 400;
const PARAMS = { ...cacheAside.protocol.params, connections: 2 } as unknown as CacheParams;
const CACHE_LINKS = [
  ['web', 'cache'],
  ['admin', 'cache'],
] as const;
const CHANGE: Request = { node: 'admin', op: { f: 'change' } };
const NAMES: Readonly<Record<string, string>> = { web: 'Web', admin: 'Admin' };

const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

export const visits: RunningSystem<VisitFacts, VisitTag> = {
  module: {
    ...cacheAside,
    protocol: defineProtocol<CacheMessages, CacheParams, CacheDisk>({
      name: cacheAside.protocol.name,
      assumes: cacheAside.protocol.assumes,
      roles,
      params: PARAMS,
    }),
  },
  scenario: {
    ...(scenario as Scenario),
    nodes: (scenario as Scenario).nodes.map((node) => ({ ...node, label: NAMES[node.id] ?? node.label })),
    links: [
      ...CACHE_LINKS.map(([from, to]) => link(from, to, constantLatency(70 * ms))),
      link('web', 'database', constantLatency(70 * ms)),
      // A write arrives just after the query of a read that began with it.
      link('admin', 'database', constantLatency(230 * ms)),
    ] as Scenario['links'],
    playbackUsPerSecond: 400 * ms,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: visitsScene,
  lanes: ['web', 'database', 'cache', 'admin'],
  clientGroups: [{ label: 'Visitors', nodes: ['web'] }],
  statusNames: {
    right: 'current price',
    unsynced: 'old price, not yet deleted',
    error: 'no price',
    wrong: 'stale price',
  },
  gapUs: GAP_MS * ms,
  recentCount: 12,
  getRequests: () => [{ node: 'web', op: { f: 'read' } }],
  actions: {
    // It has no requests, so that the visitors keep coming.
    change: {
      label: 'Raise the price',
      requests: [],
      getCommands: ({ isChanging }) =>
        isChanging ? [] : [{ verb: 'invoke', node: nodeId('admin'), op: CHANGE.op }],
    },
    race: {
      label: 'Raise it during a miss',
      requests: [{ node: 'web', op: { f: 'read', value: 'miss' } }, CHANGE],
    },
  },
  gauges: {
    old: { isTotal: true, read: ({ oldCount }) => readCount(oldCount, 'failed') },
    failed: { isTotal: true, read: ({ failedCount }) => readCount(failedCount, 'waiting') },
  },
  sliders: {
    query: {
      label: 'A query takes',
      min: 100,
      max: 1300,
      step: 200,
      defaultValue: 100,
      format: formatMs,
      getCommands: (queryMs) => [{ verb: 'set', param: 'queryUs', value: queryMs * ms }],
      describeLimit({ query = 0 }) {
        const count = Math.ceil(query / GAP_MS);
        return {
          text: `Queries at once if all reads miss: ${count}. The limit is ${PARAMS.connections}.`,
          isCrossed: count > PARAMS.connections,
        };
      },
    },
    loss: createLossSlider(CACHE_LINKS),
  },
  crashable: { cache: [64, -6] },
  cuttable: CACHE_LINKS,
  createJudge: (design, report) => createVisitsJudge({ ...PARAMS, ...design }, report),
};
