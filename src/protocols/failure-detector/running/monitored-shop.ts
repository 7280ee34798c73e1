/**
 * Sam's shop, whose monitor watches two servers and passes each order to one of them. Its designs differ in `limit` and
 * `readinessLimit`. A verdict restarts nothing.
 */

import type { Mark, ProtocolModule, SceneRun } from '#/engine/contracts';
import { getRoleNodes } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, type NodeView } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { failureDetector } from '..';
import { drawRecord, drawServerBody, verdictScene } from '../scene';
import type { DetectorDisk, DetectorMessages, DetectorParams } from '../types';
import type { ServerRecord } from './records';
import { balancer, pausingServer, SERVERS, type ShopParams } from './roles';
import { createShopJudge, getUnreportedUs, isUnreported, type ShopFacts, type ShopTag } from './shop-judge';

/** The limits that a design can have, in missed answers. */
export const SHORT_LIMIT = 2;
export const LONG_LIMIT = 10;

const INTERVAL_US = 500 * ms;
const TIMEOUT_US = 400 * ms;
const DELAY_MS = 180;
const LINKS = SERVERS.map((server) => ['monitor', server] as const);

const { protocol, labels } = failureDetector;

const module: ProtocolModule = {
  ...failureDetector,
  protocol: defineProtocol<DetectorMessages, ShopParams, DetectorDisk>({
    name: protocol.name,
    roles: { monitor: balancer, responder: pausingServer },
    assumes: protocol.assumes,
    params: { ...(protocol.params as unknown as DetectorParams), pauseUs: 0 },
  }),
  labels: { ...labels, operationNames: ['order'], formatOperation: () => 'order' },
};

const scenario = defineScenario({
  protocol: 'failure-detector',
  name: 'monitored-shop',
  title: 'A monitor that keeps running',
  summary:
    'A monitor asks two servers twice per second whether they are there, and gives them orders in turn.',
  seed: 26,
  nodes: [
    { id: 'monitor', role: 'monitor', label: 'Monitor' },
    { id: 'A', role: 'responder' },
    { id: 'B', role: 'responder' },
  ],
  links: LINKS.map(([a, b]) => link(a, b, constantLatency(DELAY_MS * ms))),
  // Each order comes just after a question's timeout, so that it meets every new verdict.
  params: { intervalUs: INTERVAL_US, timeoutUs: TIMEOUT_US, initialDelayUs: INTERVAL_US - TIMEOUT_US },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: 625 * ms,
  knobs: [],
  actions: [],
  spec: 'verdicts',
});

/** Draws a server with the truth beside it, opposite the monitor's record of it. */
function drawServer(run: SceneRun, server: NodeView, record: ServerRecord): Mark[] {
  const { id: node, truth, isFalseAlarm } = record;
  const line = { type: 'text', size: 14, align: 'start' } as const;
  const remark = isFalseAlarm ? 'false alarm' : isUnreported(record) && 'unreported';
  const marks: Mark[] = [
    ...drawServerBody(run, server),
    { ...line, at: run.at(node, 31, -17), text: 'in fact:', isLight: true, alt: '' },
    {
      ...line,
      at: run.at(node, 31, 0),
      text: truth === 'crashed' ? 'down' : truth,
      alt: `${node} is ${truth}`,
    },
  ];
  if (truth === 'paused') marks[0] = { type: 'body', node, tone: 'waiting' };
  if (remark)
    marks.push({
      ...line,
      at: run.at(node, 31, 17),
      text: remark,
      tone: isFalseAlarm ? 'failed' : 'waiting',
    });
  return marks;
}

function describeLimit({ delay = 0, pause = 0 }: SliderValues) {
  const timeout = formatDuration(TIMEOUT_US);
  if (2 * delay * ms > TIMEOUT_US)
    return { text: `A round trip of ${formatMs(2 * delay)} misses the ${timeout} timeout.`, isCrossed: true };
  if (pause === 0) return { text: `No answer within ${timeout} is a miss.`, isCrossed: false };
  const limit = pause * ms > LONG_LIMIT * INTERVAL_US ? LONG_LIMIT : SHORT_LIMIT;
  return {
    text: `Each pause of ${formatDuration(pause * ms)} causes ${limit} misses or more.`,
    isCrossed: true,
  };
}

const toReading = (value: number, tone: Reading['tone'], text = String(value)): Reading => ({
  value,
  text,
  tone: value > 0 ? tone : 'plain',
});

export const monitoredShop: RunningSystem<ShopFacts, ShopTag> = {
  module,
  scenario: scenario as Scenario,
  scene: {
    size: [410, 190],
    place: () => ({
      monitor: { at: [79, 95], shape: 'box', size: [154, 164] },
      A: { at: [296, 56], shape: 'circle', size: [50, 50] },
      B: { at: [296, 134], shape: 'circle', size: [50, 50] },
    }),
    draw: ({ servers }, run) => [
      { type: 'text', node: 'monitor', at: run.at('monitor', 0, -64), text: 'Monitor says', size: 16 },
      ...getRoleNodes(run.view, 'responder').flatMap((server, row) => [
        ...drawRecord(run, server, 66 * row - 25),
        ...drawServer(run, server, servers[row] as ServerRecord),
      ]),
    ],
    drawMessage: verdictScene.drawMessage,
  },
  nameMessage: ({ kind }) => kind,
  lanes: ['A', 'monitor', 'B'],
  clientGroups: [
    { label: 'Verdicts', nodes: SERVERS },
    { label: 'Orders', nodes: ['monitor'] },
  ],
  statusNames: {
    right: 'right or on time',
    wrong: 'false “dead”',
    unsynced: 'verdict outdated',
    unknown: 'order stuck',
    error: 'order rejected',
  },
  gapUs: INTERVAL_US,
  recentCount: 4,
  getRequests: (index) => [{ node: 'monitor', op: { f: 'order', value: index } }],
  actions: {},
  gauges: {
    falseAlarms: { isTotal: true, read: ({ falseAlarmCount }) => toReading(falseAlarmCount, 'failed') },
    unreported: {
      read(facts, nowUs) {
        const seconds = Math.round(getUnreportedUs(facts, nowUs) / (100 * ms)) / 10;
        return toReading(seconds, 'waiting', `${seconds} s`);
      },
    },
  },
  sliders: {
    // No step is so near a limit that the result would depend on when the pause begins.
    pause: {
      label: 'B’s pauses',
      min: 0,
      max: 6000,
      step: 1500,
      defaultValue: 0,
      format: (pauseMs) => (pauseMs > 0 ? formatDuration(pauseMs * ms) : 'none'),
      getCommands: (pauseMs) => [{ verb: 'set', param: 'pauseUs', value: pauseMs * ms }],
      describeLimit,
    },
    // At each step, an answer beats its timeout or comes after the next question, and an order arrives in time.
    delay: {
      label: 'Message delay',
      min: 80,
      max: 380,
      step: 100,
      defaultValue: DELAY_MS,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(LINKS, delayMs)],
    },
    loss: { ...createLossSlider([['monitor', 'B']]), label: 'Loss on B’s link', step: 10 },
  },
  crashable: { A: [-36, -32], B: [-36, 32] },
  cuttable: LINKS,
  createJudge: createShopJudge,
};
