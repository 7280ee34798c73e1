/** An office and a ferry that keep ordering from Sam. The designs differ in `timeoutMode` and `timeoutMarginUs`. */

import type { Mark, ProtocolModule, SceneRun } from '#/engine/contracts';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { orders } from '../..';
import { DEFAULT_PARAMS, type OrdersParams } from '../../params';
import { alarmsScene } from '../../scenes/alarms-scene';
import { createMarks } from '../../scenes/order-marks';
import { type OrdersDisk, type OrdersMessages, SERVER_ROLE } from '../../types';
import {
  type AlarmFacts,
  type AlarmTag,
  type AppFacts,
  createAlarmsJudge,
  FIXED_TIMEOUT_US,
} from './alarms-judge';
import { formatWait } from './explain-order';
import { APPS, busyApp, kitchen } from './roles';

export const MARGIN_US = 400 * ms;

const FERRY_LINK = ['ferry', 'kitchen'] as const;
/** The ferry's round trip at the start. */
const USUAL_ROUND_TRIP_US = 400 * ms;
const GAP_US = 800 * ms;

const module: ProtocolModule = {
  ...orders,
  protocol: defineProtocol<OrdersMessages, OrdersParams, OrdersDisk>({
    name: orders.protocol.name,
    roles: { app: busyApp, [SERVER_ROLE]: kitchen },
    assumes: orders.protocol.assumes,
    params: DEFAULT_PARAMS,
  }),
};

const scenario = defineScenario({
  protocol: 'orders',
  name: 'two-networks',
  title: 'Two networks that keep running',
  summary:
    'An office and a ferry keep ordering pizzas. Each app reports a failure if no confirmation comes in time.',
  seed: 9,
  nodes: [
    { id: 'office', role: 'app', label: 'Office' },
    { id: 'ferry', role: 'app', label: 'Ferry' },
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: [
    link('office', 'kitchen', constantLatency(5 * ms)),
    link(...FERRY_LINK, constantLatency(USUAL_ROUND_TRIP_US / 2)),
  ],
  params: { timeoutUs: FIXED_TIMEOUT_US },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: GAP_US,
  knobs: [],
  actions: [],
  spec: 'alarms',
});

function drawApp(run: SceneRun, app: (typeof APPS)[number], { timeoutUs, result }: AppFacts): Mark[] {
  const { text, glyph, token } = createMarks(run, app);
  const beside = { align: 'end', size: 15 } as const;
  const marks = [
    glyph([0, -11], app, 30),
    text([0, 13], run.getName(app), { size: 15 }),
    text([-37, 15], `timeout ${formatWait(timeoutUs)}`, beside),
  ];
  if (result === 'failed')
    marks.push(token([-37, -11], 'Order failed', { ...beside, tone: 'failed', look: 'solid', height: 24 }));
  else if (result !== null)
    marks.push(token([-37, -11], `OK: ${formatWait(result)}`, { ...beside, tone: 'ok', height: 24 }));
  return marks;
}

function drawKitchen(run: SceneRun): Mark[] {
  const { text, person } = createMarks(run, 'kitchen');
  return [person([0, -9], 'Sam', 'calm', 36), text([0, 17], 'Sam', { size: 15 })];
}

function describeRoundTrip({ delay = 0, pause = 0 }: SliderValues) {
  const roundTripMs = 2 * delay + pause;
  return {
    text: `The ferry’s answers take ${formatMs(roundTripMs)}. The fixed timeout is ${formatWait(FIXED_TIMEOUT_US)}.`,
    isCrossed: roundTripMs * ms > FIXED_TIMEOUT_US,
  };
}

const describeMargin = ({ pause = 0 }: SliderValues) => ({
  text: `The extra margin covers a sudden pause of up to ${formatWait(MARGIN_US)}.`,
  isCrossed: pause * ms > MARGIN_US,
});

function readOfficeTimeout({ apps }: AlarmFacts): Reading {
  const timeoutUs = apps.office?.timeoutUs ?? 0;
  return { value: Math.round(timeoutUs / ms), text: formatWait(timeoutUs), tone: 'plain' };
}

export const twoNetworks: RunningSystem<AlarmFacts, AlarmTag> = {
  module,
  scenario: scenario as Scenario,
  scene: {
    size: [390, 160],
    place: () => ({
      office: { at: [160, 36], shape: 'circle', size: [60, 60] },
      ferry: { at: [160, 124], shape: 'circle', size: [60, 60] },
      kitchen: { at: [346, 72], shape: 'circle', size: [60, 60] },
    }),
    draw: ({ apps }, run) => [
      ...APPS.flatMap((app) => drawApp(run, app, apps[app] as AppFacts)),
      ...drawKitchen(run),
    ],
    drawMessage: alarmsScene.drawMessage,
  },
  lanes: ['office', 'ferry', 'kitchen'],
  clientGroups: [
    { label: 'Office', nodes: ['office'] },
    { label: 'Ferry', nodes: ['ferry'] },
  ],
  statusNames: { right: 'answered in time', wrong: 'false alarm', error: 'real failure' },
  gapUs: GAP_US,
  recentCount: 4,
  getRequests: () => APPS.map((node) => ({ node, op: { f: 'order', value: 1 } })),
  actions: {},
  gauges: { officeTimeout: { read: readOfficeTimeout } },
  // No round trip is exactly as long as the fixed timeout, even if a slider moves during it.
  sliders: {
    delay: {
      label: 'Ferry’s delay',
      min: 40,
      max: 600,
      step: 80,
      defaultValue: USUAL_ROUND_TRIP_US / 2 / ms,
      format: formatMs,
      getCommands: (delayMs) => [setDelay([FERRY_LINK], delayMs)],
      describeLimit: describeRoundTrip,
    },
    pause: {
      label: 'Sam’s pause',
      min: 0,
      max: 450,
      step: 150,
      defaultValue: 0,
      format: formatMs,
      getCommands: (pauseMs) => [{ verb: 'set', param: 'workUs', value: pauseMs * ms }],
      describeLimit: describeMargin,
    },
    loss: { ...createLossSlider([FERRY_LINK]), label: 'Ferry’s loss' },
  },
  crashable: { kitchen: [18, 42] },
  cuttable: [FERRY_LINK],
  createJudge: (_, report) => createAlarmsJudge(report),
};
