/** A dimmable lamp on two servers. Alice keeps turning it up at A, while Carol reads it at A, and Bob at B. */

import type { Mark, NodePlace, Point, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import { type RunningSystem, STATUS_TONES } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { capitalize } from '#/engine/text';
import { ms } from '#/engine/units';
import { register } from '..';
import { readCell } from '../cell';
import lampScenario from '../scenarios/linearizability';
import type { RegisterMessages } from '../types';
import { createDimmerJudge, type DimmerFacts, type DimmerTag, HOMES, SERVERS } from './dimmer-judge';

const TIMEOUT_MS = 300;
/** Carol's read then ends at 100 ms. Bob starts only at odd tens, so that none of his events ties with another. */
const CAROL_START_MS = 60;
const SERVER_LINKS = [['A', 'B']] as const;

export const DIMMER_DESIGNS = {
  ownCopy: { policy: 'leader', followerReads: true },
  waitForB: { policy: 'quorum', writeQuorum: 2, readQuorum: 1, writeBack: false },
  // A server that forwards waits for twice its timeout.
  forward: { policy: 'leader', peerTimeoutUs: (TIMEOUT_MS / 2) * ms },
} as const;

const scenario = defineScenario({
  ...lampScenario,
  nodes: [...lampScenario.nodes, { id: 'carol', role: 'client', label: 'Carol' }],
  links: [...lampScenario.links, link('carol', 'A', constantLatency(20 * ms))],
  // A person waits for longer than a server does, and is done before the next turn.
  params: { peerTimeoutUs: TIMEOUT_MS * ms, timeoutUs: 360 * ms, resendUs: 0 },
  playbackUsPerSecond: 100 * ms,
  workload: [],
  script: [],
  knobs: [],
});

function drawPerson(node: string, { people }: DimmerFacts, at: SceneRun['at']): Mark[] {
  const { status = null, text = '' } = people[node] ?? {};
  const name = capitalize(node);
  const mood = status === null || status === 'right' ? 'calm' : 'annoyed';
  return [
    { type: 'text', node, at: at(node, 0, -52), text: name, size: 15 },
    {
      type: 'text',
      node,
      at: at(node, 0, -34),
      text,
      size: 15,
      tone: status ? STATUS_TONES[status] : 'plain',
    },
    { type: 'person', node, at: at(node), name, mood, size: 46 },
  ];
}

function drawServer(node: string, { copies }: DimmerFacts, at: SceneRun['at']): Mark[] {
  const value = copies[node] ?? 0;
  const isOld = value < (copies.A ?? 0);
  const tone = isOld ? 'waiting' : 'stored';
  const text = String(value);
  return [
    { type: 'body', node, tone },
    { type: 'text', node, at: at(node, -36, 7), text: node, size: 16 },
    { type: 'glyph', node, at: at(node, -12, 8), glyph: value === 0 ? 'lamp-off' : 'lamp-on', size: 30 },
    { type: 'text', node, at: at(node, 24, 7), text, alt: isOld ? `${text}, old` : text, size: 19, tone },
  ];
}

function drawMessage(message: Parameters<RunningSystem['scene']['drawMessage']>[0]): Token {
  const { kind, body } = asMessage<RegisterMessages>(message);
  if (kind === 'replicate' || kind === 'store')
    return { text: `update ${readCell(body.cell)}`, tone: 'stored', size: 14 };
  if (kind === 'stored') return { text: 'saved', tone: 'stored', size: 14 };
  if (kind === 'answer') return { text: message.to === 'alice' ? 'done' : String(body.value), size: 14 };
  if (kind === 'rejection') return { text: 'error', tone: 'waiting', size: 14 };
  return { text: kind === 'write' ? `write ${body.value}` : 'read', size: 14 };
}

const placePerson = (at: Point): NodePlace => ({ at, shape: 'none', size: [42, 42] });
const placeServer = (at: Point): NodePlace => ({ at, shape: 'database', size: [100, 52] });

export const dimmer: RunningSystem<DimmerFacts, DimmerTag> = {
  module: {
    ...register,
    protocol: {
      ...register.protocol,
      params: { ...register.protocol.params, writeQuorum: 1, readQuorum: 1 },
    },
    choices: { policy: ['leader', 'quorum'] },
  },
  scenario: scenario as Scenario,
  scene: {
    size: [360, 216],
    place: () => ({
      alice: placePerson([42, 62]),
      carol: placePerson([140, 62]),
      bob: placePerson([304, 62]),
      A: placeServer([66, 184]),
      B: placeServer([304, 184]),
    }),
    drawMessage,
    draw: (facts, { at }) => [
      ...SERVERS.flatMap((node) => drawServer(node, facts, at)),
      ...Object.keys(HOMES).flatMap((node) => drawPerson(node, facts, at)),
    ],
  },
  lanes: ['alice', 'carol', 'A', 'B', 'bob'],
  clientGroups: Object.keys(HOMES).map((node) => ({ label: capitalize(node), nodes: [node] })),
  statusNames: { right: 'allowed', error: 'error', unknown: 'unknown outcome', wrong: 'impossible' },
  gapUs: 400 * ms,
  recentCount: 1,
  getRequests: (index, { read = 0 }) =>
    [
      { node: 'alice', op: { f: 'write', value: index + 1 }, afterUs: 0 },
      { node: 'carol', op: { f: 'read' }, afterUs: CAROL_START_MS * ms },
      { node: 'bob', op: { f: 'read' }, afterUs: read * ms },
    ].sort((a, b) => a.afterUs - b.afterUs),
  actions: {},
  gauges: {},
  sliders: {
    delay: {
      label: 'Link delay',
      min: 20,
      max: 200,
      step: 20,
      defaultValue: 40,
      format: formatMs,
      getCommands: (delayMs) => [setDelay(SERVER_LINKS, delayMs)],
      describeLimit: ({ delay = 0 }) => ({
        text: `A round trip takes ${formatMs(2 * delay)}. The timeout is ${formatMs(TIMEOUT_MS)}.`,
        isCrossed: 2 * delay >= TIMEOUT_MS,
      }),
    },
    read: {
      label: 'Bob reads',
      isSetting: true,
      min: 10,
      max: 390,
      step: 20,
      defaultValue: 110,
      format: (afterMs) => `${formatMs(afterMs)} after the write`,
      getCommands: () => [],
    },
    loss: createLossSlider(SERVER_LINKS),
  },
  crashable: { A: [-50, -28], B: [38, -36] },
  cuttable: SERVER_LINKS,
  createJudge: (_, report) => createDimmerJudge(report),
};
