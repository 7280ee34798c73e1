/** A lamp on two replicas, which Ann keeps switching. Its designs differ in `timestamps`, `roundRobin` and `checksVersions`. */

import type { Mark, Mood, ProtocolModule, SceneRun, Token } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { createClient } from '../client';
import { clockStore, createStoreProtocol } from '../clock-store';
import { createBoundedReplica } from '../replica';
import clocksScenario from '../scenarios/clocks';
import { drawReplica } from '../scenes/lamp';
import { drawStoreMessage, getStored, placeCircle } from '../scenes/marks';
import { formatStamp } from '../timestamp';
import type { TimeMessages } from '../types';
import { formatOffset } from './format-offset';
import { createLampJudge, type LampFacts, type LampTag } from './lamp-judge';

const REPLICAS = ['A', 'B'];
const LINKS = [
  ['A', 'B'],
  ['ann', 'A'],
  ['ann', 'B'],
] as const;
const LATENCY = { profile: 'constant', us: 40 * ms } as const;
/** From “on” to “off”. No slider has a step at it, so that no outcome hangs on two events in one microsecond. */
const GAP_MS = 200;
/** Ann rests for a gap after each pair, so that its updates arrive before the next pair. */
const VALUES = ['on', 'off', null];
const MAX_CACHED_REPLIES = 4;

const module: ProtocolModule = {
  ...clockStore,
  protocol: createStoreProtocol({
    // A, B, then B, A. If “off” always went to B, which wins a tie, versions would look safe on a slow link.
    client: createClient((calls) => Math.ceil(calls / 2)),
    replica: createBoundedReplica(MAX_CACHED_REPLIES),
  }),
};

const ANSWERS = { ok: 'done', failed: 'rejected', unknown: 'no answer' } as const;

function getMood({ latest }: LampFacts): Mood {
  return latest?.outcome && (latest.outcome !== 'ok' || latest.isIgnored) ? 'annoyed' : 'calm';
}

function drawAnn(facts: LampFacts, { at, getName }: SceneRun): Mark[] {
  const node = 'ann';
  const name = getName(node);
  const { latest } = facts;
  const answer = latest?.outcome ? `: ${ANSWERS[latest.outcome]}` : '';
  const line = { type: 'text', node, align: 'start', size: 15 } as const;
  return [
    { type: 'person', node, at: at(node), name, mood: getMood(facts), size: 48 },
    { ...line, at: at(node, -32, -12), align: 'end', text: name },
    {
      ...line,
      at: at(node, 32, -14),
      text: latest ? `“${latest.value}”${answer}` : '',
      tone: latest?.outcome && latest.outcome !== 'ok' ? 'waiting' : undefined,
    },
    { ...line, at: at(node, 48, 4), text: latest?.isIgnored ? 'but ignored' : '', tone: 'failed' },
  ];
}

function drawStamp(run: SceneRun, node: string): Mark[] {
  const timestamp = getStored(run, node)?.timestamp;
  if (!timestamp) return [];
  const text = timestamp.isCounter ? `version ${timestamp.c}` : `timestamp ${formatStamp(timestamp)}`;
  return [{ type: 'text', node, at: run.at(node, 0, 60), text, size: 14, isLight: true }];
}

function drawMessage(...[message, run]: Parameters<typeof drawStoreMessage>): Token | null {
  const { kind, body } = asMessage<TimeMessages>(message);
  if (kind === 'rejected') return { text: 'rejected', tone: 'waiting', size: 14 };
  // A resend is a dot, because it is rarely news.
  if (kind === 'gossip' && body.isPeriodic) return { tone: 'stored' };
  return { ...drawStoreMessage(message, run), size: 14 };
}

function describeGap({ skew = 0, delay = 0 }: SliderValues) {
  const names = [Math.abs(skew) > GAP_MS ? 'skew' : [], delay > GAP_MS ? 'delay' : []].flat();
  const isCrossed = names.length > 0;
  const comparison = isCrossed ? `: less than the ${names.join(' and ')}` : '';
  return { text: `“Off” comes ${formatMs(GAP_MS)} after “on”${comparison}.`, isCrossed };
}

export const lamp: RunningSystem<LampFacts, LampTag> = {
  module,
  scenario: {
    ...(clocksScenario as Scenario),
    links: LINKS.map(([a, b]) => ({ between: [nodeId(a), nodeId(b)], rules: { latency: LATENCY } })),
    // No slider slows Ann's links, and she has her answer or has given up before her next write.
    params: { gossipUs: VALUES.length * GAP_MS * ms, timeoutUs: 120 * ms },
    playbackUsPerSecond: 150 * ms,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: {
    size: [400, 200],
    place: () => ({
      A: { at: [68, 130], shape: 'box', size: [120, 94] },
      B: { at: [332, 130], shape: 'box', size: [120, 94] },
      ann: placeCircle([200, 26], 46, 'none'),
    }),
    drawMessage,
    draw: (facts, run) => [
      ...REPLICAS.flatMap((node) => [...drawReplica(run, node, 'stored'), ...drawStamp(run, node)]),
      ...drawAnn(facts, run),
      {
        type: 'text',
        at: [200, 190],
        text: facts.hasMissedUpdate ? 'out of sync' : '',
        size: 15,
        tone: 'waiting',
      },
    ],
  },
  lanes: ['ann', ...REPLICAS],
  clientGroups: [{ label: 'Ann', nodes: ['ann'] }],
  statusNames: {
    right: 'saved',
    unsynced: 'one copy',
    unknown: 'no answer',
    error: 'rejected',
    wrong: 'ignored',
  },
  gapUs: GAP_MS * ms,
  recentCount: 4,
  getRequests(index) {
    const value = VALUES[index % VALUES.length];
    return value ? [{ node: 'ann', op: { f: 'write', value } }] : [];
  },
  actions: {},
  gauges: {},
  sliders: {
    skew: {
      label: 'B’s clock',
      min: -300,
      max: 300,
      step: 30,
      defaultValue: 0,
      format: formatOffset,
      getCommands: (offsetMs) => [{ verb: 'clock', node: nodeId('B'), offsetUs: offsetMs * ms }],
      describeLimit: describeGap,
    },
    delay: {
      label: 'Link delay',
      min: 60,
      max: 390,
      step: 30,
      defaultValue: 60,
      format: formatMs,
      getCommands: (delayMs) => [setDelay([['A', 'B']], delayMs)],
    },
    loss: {
      label: 'Replies lost',
      min: 0,
      max: 80,
      step: 10,
      defaultValue: 0,
      format: (percent) => `${percent} %`,
      getCommands: (percent) => [
        {
          verb: 'rule',
          links: REPLICAS.map((replica) => ({ from: nodeId(replica), to: nodeId('ann') })),
          rules: { loss: percent / 100 },
        },
      ],
    },
  },
  crashable: { A: [64, 40], B: [-64, 40] },
  cuttable: LINKS,
  createJudge: createLampJudge,
};
