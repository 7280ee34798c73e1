/** A video site that keeps getting comments and page views. Its designs differ in `shardKey` and `parts`. */

import { range } from 'd3-array';
import { createLossSlider } from '#/engine/running/network-sliders';
import type { Reading, Request, RunningSystem, SliderValues } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { sharding } from '..';
import scenario from '../scenarios/sharding';
import { WRITES_PER_SECOND } from '../shard';
import { getVideoKey, VIRAL_FROM_ID, VIRAL_VIDEO } from '../traffic';
import type { Comment, ShardingParams } from '../types';
import { type CommentFacts, type CommentTag, createCommentsJudge } from './comments-judge';
import { commentsScene } from './comments-scene';
import { formatVideo } from './explain-request';
import { type PageDisk, type PageMessages, roles } from './roles';

const GAP_US = 20 * ms;
const PARAMS = sharding.protocol.params as unknown as ShardingParams;
const LINKS = range(PARAMS.shards).map((index) => ['app', `shard${index}`] as const);
/** The videos whose pages are opened in turn: ★, and a quiet one of each shard. */
const PAGES = [1, VIRAL_VIDEO, 2, 3];
const GAPS_PER_PAGE = 3;
const PAGE_MESSAGES: Readonly<Record<string, string>> = { read: 'read', rows: 'rows' };

const readCount = (value: number): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? 'failed' : 'plain',
});

function getRequests(index: number, { load = 0, hot = 0 }: SliderValues): Request[] {
  const countBefore = (gapIndex: number) => Math.ceil((gapIndex * GAP_US * load) / second);
  const comments = range(countBefore(index), countBefore(index + 1)).map((id) => ({
    node: 'app',
    op: { f: 'write', value: getVideoKey(VIRAL_FROM_ID + id, { ...PARAMS, hotPercent: hot }) },
    afterUs: Math.floor((id * second) / load) - index * GAP_US,
  }));
  const video = PAGES[(index / GAPS_PER_PAGE) % PAGES.length];
  if (video === undefined) return comments;
  const page = { node: 'app', op: { f: 'look-up', value: video }, afterUs: GAP_US / 2 };
  return [...comments, page].sort((a, b) => a.afterUs - b.afterUs);
}

function describeLoad({ load = 0, hot = 0 }: SliderValues) {
  const rate = (load * (hot + (100 - hot) / PARAMS.shards)) / 100;
  return {
    text: `By video, Shard B gets ${Math.round(rate)} per second. Its limit is ${WRITES_PER_SECOND}.`,
    isCrossed: rate > WRITES_PER_SECOND,
  };
}

export const comments: RunningSystem<CommentFacts, CommentTag> = {
  module: {
    ...sharding,
    labels: {
      ...sharding.labels,
      getMessage: (kind) =>
        PAGE_MESSAGES[kind] ? { noun: PAGE_MESSAGES[kind] } : sharding.labels.getMessage(kind),
    },
    protocol: defineProtocol<PageMessages, ShardingParams, PageDisk>({
      name: sharding.protocol.name,
      assumes: sharding.protocol.assumes,
      params: PARAMS,
      roles,
    }),
  },
  scenario: {
    ...(scenario as Scenario),
    nodes: (scenario as Scenario).nodes.slice(0, 1 + PARAMS.shards),
    links: LINKS.map(([a, b]) => link(a, b, constantLatency(25 * ms))) as Scenario['links'],
    playbackUsPerSecond: 80 * ms,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: commentsScene,
  nameMessage: ({ kind, body }) => (kind === 'comment' ? `on ${formatVideo((body as Comment).key)}` : kind),
  lanes: ['app', ...LINKS.map(([, shard]) => shard)],
  clientGroups: [{ label: 'Traffic', nodes: ['app'] }],
  statusNames: {
    right: 'saved or loaded',
    error: 'comment rejected or page failed',
    unknown: 'comment unanswered',
  },
  gapUs: GAP_US,
  recentCount: 12,
  getRequests,
  actions: {},
  gauges: {
    rejected: { isTotal: true, read: ({ rejectedCount }) => readCount(rejectedCount) },
    unanswered: { isTotal: true, read: ({ unansweredCount }) => readCount(unansweredCount) },
    pages: { isTotal: true, read: ({ failedPageCount }) => readCount(failedPageCount) },
  },
  sliders: {
    hot: {
      label: 'Comments on ★',
      min: 0,
      max: 90,
      step: 10,
      defaultValue: 10,
      format: (percent) => `${percent} %`,
      getCommands: () => [],
      describeLimit: describeLoad,
    },
    load: {
      label: 'All comments',
      min: 60,
      max: 140,
      step: 20,
      defaultValue: 100,
      format: (rate) => `${rate}/s`,
      getCommands: () => [],
    },
    loss: createLossSlider(LINKS),
  },
  crashable: Object.fromEntries(LINKS.map(([, shard]) => [shard, [92, 0]])),
  cuttable: LINKS.slice(1, 2),
  createJudge: (_design, report) => createCommentsJudge(report),
};
