/**
 * A food shop whose three servers log each order. Its designs differ in `sort` and `counterRule`.
 * Kitchen notifies Shop of each meal, so that on a fast network one path leads through all lines.
 */

import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { formatOffset } from '../../time/running/format-offset';
import { createClockProtocol, logicalClocks } from '..';
import lamportScenario from '../scenarios/lamport';
import type { ClockMessages } from '../types';
import { createLogJudge, type LogFacts, type LogTag } from './log-judge';
import { logScene } from './log-scene';
import { SERVERS } from './order';

const LINKS = [
  ['shop', 'payment'],
  ['payment', 'kitchen'],
  ['kitchen', 'shop'],
] as const;
const GAP_MS = 200;

const { nodes, durable, ...scenario } = lamportScenario as Scenario;

function describeSkew({ skew = 0, delay = 0 }: SliderValues) {
  const isCrossed = Math.abs(skew) > delay;
  if (skew === 0) return { text: 'All clocks are right.', isCrossed };
  return { text: `The clock’s error ${isCrossed ? 'exceeds' : 'is within'} the delay.`, isCrossed };
}

export const foodShop: RunningSystem<LogFacts, LogTag> = {
  // The judge reads each line from the trace, so a disk needs only the last.
  module: { ...logicalClocks, protocol: createClockProtocol((ctx, line) => ctx.persist('log', [line])) },
  scenario: {
    ...scenario,
    nodes: nodes.filter(({ id }) => id !== 'door'),
    links: LINKS.map(([a, b]) => ({ between: [nodeId(a), nodeId(b)], rules: { fifo: true } })),
    durable: {
      shop: durable?.shop ?? {},
      payment: durable?.payment ?? {},
      kitchen: { task: { text: 'cooked', notifies: 'shop' } },
    },
    playbackUsPerSecond: 90 * ms,
    workload: [],
    knobs: [],
    actions: [],
  },
  scene: logScene,
  lanes: SERVERS,
  nameMessage(message) {
    const { kind, body } = asMessage<ClockMessages>(message);
    return kind === 'job' ? body.job : 'ready';
  },
  clientGroups: [{ label: 'Orders', nodes: ['shop'] }],
  statusNames: {
    right: 'causes first',
    unsynced: 'causes first, but out of time order',
    wrong: 'effect first',
    unknown: 'never cooked',
  },
  gapUs: GAP_MS * ms,
  recentCount: 4,
  getRequests: (index) => [{ node: 'shop', op: { f: 'order', value: index % 2 === 0 ? 'pizza' : 'taco' } }],
  actions: {},
  gauges: {
    outOfTime: {
      isTotal: true,
      read: ({ outOfTimeCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'waiting' : 'plain',
      }),
    },
  },
  sliders: {
    skew: {
      label: 'Payment’s clock',
      min: -400,
      max: 400,
      step: 50,
      defaultValue: 0,
      format: formatOffset,
      getCommands: (offsetMs) => [{ verb: 'clock', node: nodeId('payment'), offsetUs: offsetMs * ms }],
      describeLimit: describeSkew,
    },
    // An order ends within two gaps, so its lines are still on the stage.
    delay: {
      label: 'Message delay',
      min: 40,
      max: 160,
      step: 20,
      defaultValue: 40,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(LINKS, delayMs)],
    },
    loss: createLossSlider(LINKS),
  },
  // A crashed Shop would queue its orders without a limit.
  crashable: { payment: [12, 62], kitchen: [-39, -4] },
  cuttable: LINKS,
  createJudge: createLogJudge,
};
