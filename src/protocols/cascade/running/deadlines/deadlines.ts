/**
 * Users who wait 1 s for a database, and never retry. Its designs differ in `propagatesDeadline` and
 * `minRemainingUs`. It has the roles of `../shop.ts`, without any service in between.
 */

import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { ms } from '#/engine/units';
import { readCount } from '../../../service/running/read-count';
import timeouts from '../../scenarios/timeouts';
import { shop } from '../shop';
import { createDeadlinesJudge, type DeadlinesFacts, type DeadlinesTag } from './deadlines-judge';
import { deadlinesScene } from './deadlines-scene';
import { GAP_US, MARGIN_US, PATIENCE_US, QUEUE_CAPACITY } from './query';

const LINK = ['users', 'database'] as const;
const DELAY_MS = 60;

export const deadlines: RunningSystem<DeadlinesFacts, DeadlinesTag> = {
  module: shop.module,
  scenario: {
    ...(timeouts as Scenario),
    nodes: (timeouts as Scenario).nodes.filter(({ id }) => id !== 'web'),
    links: [link(...LINK, constantLatency(DELAY_MS * ms))] as Scenario['links'],
    params: {
      arrivals: 'none',
      userTimeoutUs: PATIENCE_US,
      databaseWorkers: 1,
      workDistribution: 'constant',
      queueCapacity: QUEUE_CAPACITY,
      shedsExpired: true,
    },
    playbackUsPerSecond: 500 * ms,
    script: [],
    knobs: [],
  },
  scene: deadlinesScene,
  lanes: LINK,
  clientGroups: [{ label: 'Users', nodes: ['users'] }],
  statusNames: { right: 'served', error: 'rejected', unknown: 'timed out' },
  gapUs: GAP_US,
  recentCount: 10,
  getRequests: () => [{ node: 'users', op: { f: 'call' } }],
  actions: {},
  gauges: {
    wasted: { isTotal: true, read: ({ wastedCount }) => readCount(wastedCount, 'failed') },
    skipped: { isTotal: true, read: ({ skippedCount }) => readCount(skippedCount, 'waiting') },
  },
  sliders: {
    work: {
      label: 'Work per request',
      min: 100,
      max: 600,
      step: 50,
      defaultValue: 100,
      format: formatMs,
      getCommands: (workMs) => [{ verb: 'set', param: 'databaseWorkUs', value: workMs * ms }],
      describeLimit: ({ work = 0 }) => ({
        text: `A user comes every ${formatMs(GAP_US / ms)}${work * ms > GAP_US ? ', so the database can’t keep up' : ', and waits 1 s'}.`,
        isCrossed: work * ms > GAP_US,
      }),
    },
    delay: {
      label: 'Delay each way',
      min: DELAY_MS,
      max: 360,
      step: 50,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay([LINK], delayMs)],
      describeLimit: ({ work = 0, delay = 0 }) => ({
        text: `Work and travel take ${formatMs(work + 2 * delay)}. The margin is ${formatMs(MARGIN_US / ms)}.`,
        isCrossed: (work + 2 * delay) * ms > MARGIN_US,
      }),
    },
    loss: createLossSlider([LINK]),
  },
  crashable: { database: [112, -59] },
  cuttable: [LINK],
  createJudge: createDeadlinesJudge,
};
