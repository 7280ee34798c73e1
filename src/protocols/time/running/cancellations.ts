/** Orders that are saved at A, and then cancelled at B. Its designs differ in `timestamps` and `commitWaitUs`. */

import type { Mark, NodePlace, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type NodeView, nodeId } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { ms } from '#/engine/units';
import { clockStore } from '../clock-store';
import orderScenario from '../scenarios/central-time';
import { drawInnerClock, getStored, placeCircle } from '../scenes/marks';
import { describeWait } from '../scenes/order';
import { formatStamp } from '../timestamp';
import { type CancellationFacts, type CancellationTag, createCancellationJudge } from './cancellation-judge';
import { type OrderMessages, orderProtocol } from './order-roles';

const UPDATE_LINKS = [['A', 'B']] as const;
const TIME_LINKS = [
  ['A', 'time'],
  ['B', 'time'],
] as const;
const SERVER_LINKS = [...UPDATE_LINKS, ...TIME_LINKS];
/** From A's “done” to B, the cause takes these three links. No slider slows them. */
const CAUSE_LINKS = [
  ['A', 'shop'],
  ['shop', 'bank'],
  ['bank', 'B'],
] as const;
const HOP_MS = 5;
/** Both writes are saved by then, at any setting. */
const GAP_MS = 250;

const STATUS_NAMES = {
  right: 'order cancelled',
  unsynced: 'cancelled only at B',
  unknown: 'no answer',
  wrong: 'cancellation lost',
} as const;

const scenario = defineScenario({
  ...orderScenario,
  links: [...SERVER_LINKS, ...CAUSE_LINKS].map(([a, b]) => link(a, b, constantLatency(HOP_MS * ms))),
  params: {},
  playbackUsPerSecond: 80 * ms,
  workload: [],
  script: [],
  knobs: [],
});

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const { at } = run;
  const node = server.id;
  const stored = getStored(run, node);
  const wait = describeWait(server);
  const text = { type: 'text', node, size: 14 } as const;
  const dish = stored?.value === 'ordered' ? 'pizza' : 'plate';
  const copy = stored ? `${formatValue(stored.value)} ${formatStamp(stored.timestamp)}` : 'empty';
  return [
    { ...text, at: at(node, -60, -11), text: node, size: 18 },
    ...drawInnerClock({ node, at: at(node, -22, -11), size: 42, periodUs: 4 * GAP_MS * ms }),
    wait
      ? { ...text, at: at(node, 38, -11), text: wait, size: 15, tone: 'waiting' }
      : { type: 'glyph', node, at: at(node, 38, -11), glyph: dish, size: 36 },
    { ...text, at: at(node, 0, 24), text: copy, tone: 'stored' },
  ];
}

function draw({ status }: CancellationFacts, run: SceneRun): Mark[] {
  const { at, getName, view, params } = run;
  const label = { type: 'text', size: 15 } as const;
  return [
    ...view.nodes.flatMap((node) => (node.role === 'replica' ? drawServer(run, node) : [])),
    { type: 'body', node: 'time', tone: params.timestamps === 'oracle' ? 'stored' : 'plain' },
    { type: 'text', node: 'time', at: at('time'), text: 'T' },
    {
      type: 'person',
      node: 'shop',
      at: at('shop'),
      name: 'Cook',
      mood: status === 'wrong' ? 'upset' : 'calm',
      size: 42,
    },
    {
      type: 'person',
      node: 'bank',
      at: at('bank'),
      name: 'Clerk',
      mood: status === 'unknown' ? 'annoyed' : 'calm',
      size: 42,
    },
    { ...label, node: 'shop', at: at('shop', -26), align: 'end', text: getName('shop') },
    { ...label, node: 'bank', at: at('bank', 26), align: 'start', text: getName('bank') },
    { ...label, at: [200, 205], text: 'through the bank', size: 14, isLight: true },
  ];
}

function drawMessage(message: Parameters<typeof asMessage>[0]): Token {
  const { kind, body } = asMessage<OrderMessages>(message);
  if (kind === 'declined') return { glyph: 'card', size: 28 };
  if (kind === 'gossip') return { glyph: body.cells['']?.value === 'ordered' ? 'pizza' : 'plate', size: 24 };
  return { tone: kind === 'done' ? 'ok' : 'stored' };
}

const MESSAGE_NAMES: Readonly<Record<string, string>> = {
  gossip: 'update',
  done: 'done',
  declined: 'bank',
  'time request': 'time?',
};

function describeWaitLimit({ error = 0, wait = 0 }: SliderValues) {
  const isCrossed = 2 * error > wait;
  const comparison = `${isCrossed ? 'more than' : 'within'} the wait of ${formatMs(wait)}`;
  return { text: `The clocks are ${formatMs(2 * error)} apart: ${comparison}.`, isCrossed };
}

const readSave = ({ saveUs }: CancellationFacts): Reading =>
  saveUs === null
    ? { value: null, text: '–', tone: 'plain' }
    : { value: saveUs / ms, text: formatMs(saveUs / ms), tone: 'plain' };

const placeServer = (x: number): NodePlace => ({ at: [x, 58], shape: 'box', size: [150, 76] });

export const cancellations: RunningSystem<CancellationFacts, CancellationTag> = {
  module: {
    ...clockStore,
    protocol: orderProtocol,
    labels: {
      ...clockStore.labels,
      getMessage: (kind) =>
        kind === 'declined' ? { noun: 'rejected card' } : clockStore.labels.getMessage(kind),
    },
    // No update is sent twice, so `gossipUs` is 0.
    minimums: {},
  },
  scenario: scenario as Scenario,
  scene: {
    size: [400, 214],
    place: () => ({
      A: placeServer(77),
      B: placeServer(323),
      time: placeCircle([200, 150], 28),
      shop: placeCircle([77, 190], 40, 'none'),
      bank: placeCircle([323, 190], 40, 'none'),
    }),
    draw,
    drawMessage,
  },
  lanes: ['time', 'A', 'shop', 'bank', 'B'],
  nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? '',
  clientGroups: [{ label: 'Orders', nodes: ['shop'] }],
  statusNames: STATUS_NAMES,
  gapUs: GAP_MS * ms,
  recentCount: 4,
  // A slow clock starts below 0, where a hybrid clock can't follow it.
  getRequests: (index) => (index > 0 ? [{ node: 'shop', op: { f: 'write', value: 'ordered' } }] : []),
  actions: {},
  gauges: { save: { requestCount: 1, read: readSave } },
  sliders: {
    error: {
      label: 'Clock error',
      min: 0,
      max: 50,
      step: 5,
      defaultValue: 0,
      format: (errorMs) => `±${formatMs(errorMs)}`,
      getCommands: (errorMs) => [
        { verb: 'clock', node: nodeId('A'), offsetUs: errorMs * ms },
        { verb: 'clock', node: nodeId('B'), offsetUs: 0 - errorMs * ms },
      ],
      describeLimit: describeWaitLimit,
    },
    wait: {
      label: 'Commit wait',
      min: 0,
      max: 100,
      step: 10,
      defaultValue: 40,
      isSetting: true,
      format: formatMs,
      getCommands: (waitMs) => [{ verb: 'set', param: 'commitWaitUs', value: waitMs * ms }],
    },
    // No step is at the 15 ms through the bank, so that no outcome hangs on two events in one microsecond.
    delay: {
      label: 'Delay A to B',
      min: 10,
      max: 40,
      step: 10,
      defaultValue: 30,
      isSetting: true,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(UPDATE_LINKS, delayMs)],
    },
    distance: {
      label: 'Delay to T',
      min: 5,
      max: 45,
      step: 5,
      defaultValue: 30,
      isSetting: true,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(TIME_LINKS, delayMs)],
    },
    loss: createLossSlider(SERVER_LINKS),
  },
  crashable: { A: [-52, 58], B: [52, 58], time: [-36, 12] },
  cuttable: SERVER_LINKS,
  createJudge: createCancellationJudge,
};
