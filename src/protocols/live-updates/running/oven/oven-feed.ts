/** Sam's oven camera, which keeps running. Its designs differ in `bufferSize` and `dropsOldest`. */

import type { Mark, ProtocolModule, SceneRun } from '#/engine/contracts';
import { asMessage, getRunParams } from '#/engine/contracts/selectors';
import { createLossSlider } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, defineProtocol, nodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import { liveUpdates } from '../..';
import { screen } from '../../roles';
import ovenScenario from '../../scenarios/bandwidth-is-infinite';
import type { UpdateDisk, UpdateMessages, UpdateParams } from '../../types';
import { camera, type FeedParams } from './camera';
import { TOO_OLD_US } from './explain-feed';
import { createFeedJudge, type FeedFacts, type FeedTag } from './feed-judge';

const LINK = ['camera', 'tablet'] as const;
const { protocol, labels } = liveUpdates;

const module: ProtocolModule = {
  ...liveUpdates,
  protocol: defineProtocol<UpdateMessages, FeedParams, UpdateDisk>({
    name: protocol.name,
    roles: { source: camera, screen },
    assumes: protocol.assumes,
    params: {
      ...(protocol.params as unknown as UpdateParams),
      bytesPerSecond: 1,
      bufferSize: 1,
      dropsOldest: false,
    },
  }),
  labels: { ...labels, operationNames: ['take picture'], formatOperation: () => 'picture' },
};

/** The camera hands the link one picture at a time, so the link's own queue stays empty. */
const setBandwidth = (bytesPerSecond: number): Command[] => [
  { verb: 'set', param: 'bytesPerSecond', value: bytesPerSecond },
  {
    verb: 'rule',
    links: [{ from: nodeId('camera'), to: nodeId('tablet') }],
    rules: { bandwidth: { bytesPerSecond, queueLimit: 1 } },
  },
];

function describeLoad({ size = 0, bandwidth = 0 }: SliderValues) {
  const excess = size - bandwidth;
  if (excess === 0) return { text: 'The camera sends exactly what the link can carry.', isCrossed: false };
  const amount = `${Math.abs(excess)} kB/s ${excess > 0 ? 'more' : 'less'}`;
  return { text: `The camera sends ${amount} than the link can carry.`, isCrossed: excess > 0 };
}

function readAge({ ageUs }: FeedFacts): Reading {
  if (ageUs === null) return { value: null, text: '–', tone: 'plain' };
  return {
    value: ageUs / second,
    text: formatDuration(ageUs),
    tone: ageUs < TOO_OLD_US ? 'plain' : 'failed',
  };
}

function drawPicture({ at }: SceneRun, node: string, name: string, number: number | null): Mark[] {
  return [
    { type: 'text', node, at: at(node, 0, -30), text: name, size: 15 },
    { type: 'glyph', node, at: at(node), glyph: 'pizza', size: 40, count: number === null ? 0 : 1, alt: '' },
    {
      type: 'text',
      node,
      at: at(node, 0, 31),
      text: number === null ? 'no picture' : `#${number}`,
      size: 15,
    },
  ];
}

function drawFeed(facts: FeedFacts, run: SceneRun): Mark[] {
  const { takenNumber, shownNumber, bufferedCount } = facts;
  const { bufferSize } = getRunParams<FeedParams>(run.view);
  const isTooOld = shownNumber !== null && (takenNumber - shownNumber) * second >= TOO_OLD_US;
  const restingMood = shownNumber === null ? 'waiting' : 'calm';
  return [
    ...drawPicture(run, 'camera', 'Camera', takenNumber),
    ...drawPicture(run, 'tablet', 'Tablet', shownNumber),
    ...(isTooOld ? [{ type: 'body', node: 'tablet', tone: 'failed' } as const] : []),
    {
      type: 'person',
      at: run.at('tablet', 70, 10),
      name: 'Sam',
      mood: isTooOld ? 'annoyed' : restingMood,
      size: 50,
    },
    {
      type: 'text',
      at: [6, 132],
      text: `Buffer: ${bufferedCount} of ${bufferSize}`,
      size: 15,
      align: 'start',
    },
    {
      type: 'dots',
      at: [14, 154],
      items: Array.from({ length: bufferSize }, (_, index) =>
        index < bufferedCount ? { tone: 'waiting', look: 'solid' } : { tone: 'plain', look: 'ghost' },
      ),
      size: 13,
      step: [18, 0],
      alt: '',
    },
  ];
}

export const ovenFeed: RunningSystem<FeedFacts, FeedTag> = {
  module,
  scenario: { ...(ovenScenario as Scenario), playbackUsPerSecond: 2 * second, params: {}, knobs: [] },
  scene: {
    size: [380, 168],
    place: () => ({
      camera: { at: [46, 60], shape: 'box', size: [80, 88] },
      tablet: { at: [282, 60], shape: 'box', size: [84, 88] },
    }),
    draw: drawFeed,
    drawMessage: (message) => ({
      glyph: 'photo',
      text: `#${asMessage<UpdateMessages>(message).body?.sequenceNumber}`,
      tone: 'stored',
      size: 15,
    }),
  },
  lanes: LINK,
  clientGroups: [
    { label: 'Tablet', nodes: ['tablet'] },
    { label: 'Buffer', nodes: ['camera'] },
  ],
  statusNames: {
    right: 'picture recent or kept',
    wrong: 'picture too old',
    error: 'picture dropped',
    unknown: 'no picture',
  },
  gapUs: second,
  recentCount: 4,
  getRequests: (index) => [{ node: 'camera', op: { f: 'take picture', value: index + 1 } }],
  actions: {},
  gauges: {
    age: { read: readAge },
  },
  sliders: {
    size: {
      label: 'Picture size',
      min: 50,
      max: 300,
      step: 25,
      defaultValue: 100,
      format: (kB) => `${kB} kB`,
      getCommands: (kB) => [{ verb: 'set', param: 'pictureBytes', value: 1000 * kB }],
      describeLimit: describeLoad,
    },
    bandwidth: {
      label: 'Bandwidth',
      min: 25,
      max: 200,
      step: 25,
      defaultValue: 125,
      format: (kB) => `${kB} kB/s`,
      getCommands: (kB) => setBandwidth(1000 * kB),
    },
    loss: createLossSlider([LINK]),
  },
  crashable: { tablet: [44, -42] },
  cuttable: [LINK],
  createJudge: createFeedJudge,
};
