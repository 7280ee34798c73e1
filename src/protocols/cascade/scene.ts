/** The scene of a chain of tiers: requests flow through workers and pile up in queues. Retries are hollow. */

import type { Mark, NodePlace, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { Micros, NodeView } from '#/engine/sim';
import { capitalize, formatNumber } from '#/engine/text';
import { ANSWER, ERROR, getRequestToken, REQUEST, RETRY } from '../service/load-marks';
import { GOODPUT_WINDOW_US, toPercent } from '../service/traffic-spec';
import { getCapacity } from './observe';
import type { TierState } from './tier';
import type { CascadeMessages, CascadeParams } from './types';

const CHAIN = ['users', 'web', 'orders', 'stock', 'database'];
const SECOND_US = 1_000_000;
const SAMPLE_EVERY = 8;
/** A longer queue has several requests to a dot. */
const MAX_QUEUE_DOTS = 50;
const BAR_US = 500_000;
const BAR_COUNT = 44;
const FACE_COUNT = 9;

/** Counts the calls that ended in a period, other than by a crash of the users. */
function countCalls({ history }: SceneRun, from: Micros, to: Micros) {
  const calls = history.requests.filter(
    ({ endedAt, observation }) =>
      endedAt !== null && endedAt > from && endedAt <= to && observation?.as !== 'crash',
  );
  return { calls, served: calls.filter(({ outcome }) => outcome === 'ok').length };
}

export function drawUsers(run: SceneRun, node: string): Mark[] {
  const { at, pick, now } = run;
  const { calls, served } = countCalls(run, now - GOODPUT_WINDOW_US, now);
  const failed = calls.filter(({ outcome }) => outcome !== 'ok');
  const share = calls.length > 0 ? served / calls.length : 0;
  const failedTone = calls.length > 0 ? run.mark(failed, 'waiting' as const) : 'plain';
  const pitch = pick(25, 16);
  const faces = Array.from({ length: FACE_COUNT }, (_, i): Mark => {
    const isServed = i < Math.round(share * FACE_COUNT);
    const place = at(node, ((i % 3) - 1) * pitch, (Math.floor(i / 3) - 1) * pitch);
    return { type: 'glyph', node, at: place, glyph: 'user', size: pitch, tone: isServed ? 'ok' : failedTone };
  });
  const text = calls.length > 0 ? `${toPercent(served, calls.length)} % served` : 'no answers';
  const align = pick('middle', 'start');
  const tone = failed.length > 0 || calls.length === 0 ? failedTone : 'ok';
  return [
    ...faces,
    { type: 'text', node, at: pick(at(node, 0, 56), at(node, 36, -10)), text: 'Users', size: 17, align },
    { type: 'text', node, at: pick(at(node, 0, 79), at(node, 36, 11)), text, size: 15, tone, align },
  ];
}

function readTier({ view, pick }: SceneRun, tier: NodeView) {
  const params = getRunParams<CascadeParams>(view);
  const { queue = [], running = {} } = getNodeState<TierState>(tier)?.pool ?? {};
  const perDot = Math.ceil(params.queueCapacity / MAX_QUEUE_DOTS) || 1;
  const rowLength = pick(3, 2);
  const rowCount = Math.max(1, Math.ceil(params.queueCapacity / perDot / rowLength));
  const isDatabase = view.nodes.at(-1)?.id === tier.id;
  return { params, queue, running, perDot, rowLength, rowCount, isDatabase, pitch: pick(12, 9.5) };
}

function drawJobs(run: SceneRun, tier: NodeView): Extract<Mark, { type: 'dots' }>[] {
  const { at, pick } = run;
  const node = tier.id;
  const { queue, running, perDot, rowLength, rowCount, isDatabase, pitch } = readTier(run, tier);
  const workerPitch = pick(9.5, 6.2);
  return [
    {
      type: 'dots',
      node,
      at: pick(at(node, -pitch, -52), at(node, 45, 5)),
      items: queue
        .filter((_, i) => i % perDot === 0)
        .slice(0, rowCount * rowLength)
        .map(getRequestToken),
      size: pick(10, 8),
      step: pick<Point>([pitch, 0], [0, 10]),
      rows: { length: rowLength, step: pick<Point>([0, -pitch], [pitch, 0]) },
    },
    {
      type: 'dots',
      node,
      at: isDatabase ? at(node, 0, 6) : at(node, -3 * workerPitch, 2.5 * workerPitch),
      items: Object.values(running).map(getRequestToken),
      size: isDatabase ? 14 : workerPitch - 1.2,
      step: [workerPitch, 0],
      rows: { length: 7, step: [0, -workerPitch] },
    },
  ];
}

function drawTier(run: SceneRun, tier: NodeView): Mark[] {
  const { at, pick } = run;
  const node = tier.id;
  const { params, queue, perDot, rowCount, isDatabase, pitch } = readTier(run, tier);
  const length = rowCount * pitch + 8;
  const align = pick('middle', 'start');
  const marks: Mark[] = [
    {
      type: 'text',
      node,
      at: pick(at(node, 0, 56), at(node, 36, -17)),
      text: capitalize(node),
      size: 17,
      align,
    },
    {
      type: 'token',
      node,
      at: pick(at(node, 0, -42 - length / 2), at(node, 36 + length / 2, 10)),
      width: pick(46, length),
      height: pick(length, 27),
      alt: `${queue.length} queued`,
    },
  ];
  // No count, because the dots change more often than a text.
  const queueLabel = {
    type: 'text',
    node,
    text: perDot > 1 ? `queue, ${perDot} per dot` : 'queue',
    alt: '',
    size: 14,
    tone: 'plain',
    isLight: true,
  } as const;
  const wideLabel = { ...queueLabel, at: at(node, 0, -52 - length) };
  if (!isDatabase)
    return [...marks, pick<Mark>(wideLabel, { ...queueLabel, at: [334, at(node)[1] - 15], align: 'end' })];

  const load = run
    .getRecentEntries(SECOND_US)
    .filter((entry) => entry.type === 'delivered' && entry.to === node).length;
  const limit = getCapacity(tier, params);
  const rates = {
    type: 'text',
    node,
    size: 15,
    align: pick('middle', 'end'),
    tone: load > limit ? 'waiting' : 'plain',
  } as const;
  const [gets, can] = [`gets ${formatNumber(load)}/s`, `can do ${formatNumber(limit)}/s`];
  return pick<Mark[]>(
    [
      ...marks,
      { ...wideLabel, text: 'queue' },
      { ...rates, at: at(node, 0, 77), text: gets },
      { ...rates, at: at(node, 0, 96), text: can },
    ],
    [...marks, { ...rates, size: 14, at: [352, at(node)[1] - 16], text: `${gets}, ${can}` }],
  );
}

function drawLegend({ pick }: SceneRun): Mark[] {
  const entries = [
    [REQUEST, 'first try'],
    [RETRY, 'retry'],
    [ANSWER, 'answer'],
    [ERROR, 'error'],
  ] as const;
  const text = { type: 'text', size: 14, tone: 'plain', align: 'start', isLight: true, alt: '' } as const;
  return [
    ...entries.flatMap(([token, label], i): Mark[] => {
      const [x, y] = pick([22, 40 + 22 * i], [222 + 76 * (i % 2), 12 + 18 * Math.floor(i / 2)]);
      return [
        { type: 'token', at: [x, y], ...token },
        { ...text, at: [x + 11, y], text: label },
      ];
    }),
    { ...text, at: pick([16, 136], [216, 48]), text: `1 in ${SAMPLE_EVERY} shown on links` },
  ];
}

function getShape(index: number): NodePlace['shape'] {
  if (index === 0) return 'none';
  return index === CHAIN.length - 1 ? 'database' : 'box';
}

export const chainScene: Scene = {
  sampleEvery: SAMPLE_EVERY,

  place: (pick) =>
    Object.fromEntries(
      CHAIN.map((id, i): [string, NodePlace] => [
        id,
        {
          at: pick([58 + 160 * i, 274], [52, 28 + 86 * i]),
          shape: getShape(i),
          size: pick([76, 72], [52, 46]),
        },
      ]),
    ),

  draw: (run) => [
    ...drawLegend(run),
    ...run.view.nodes.flatMap((node) =>
      node.role === 'client' ? drawUsers(run, node.id) : drawTier(run, node),
    ),
  ],

  drawQueues: (run) => getRoleNodes(run.view, 'tier').flatMap((tier) => drawJobs(run, tier)),

  drawMessage(message) {
    const { kind, body } = asMessage<CascadeMessages>(message);
    if (kind === 'request') return getRequestToken(body);
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },

  drawStrip({ history, now }) {
    const end = Math.floor(now / BAR_US);
    const first = Math.max(0, end - BAR_COUNT);
    const bars = Array.from({ length: end - first }, () => ({ served: 0, total: 0 }));
    for (const { endedAt, outcome } of history.requests) {
      const bar = endedAt === null ? undefined : bars[Math.floor(endedAt / BAR_US) - first];
      if (!bar) continue;
      bar.total++;
      if (outcome === 'ok') bar.served++;
    }
    const [served, total] = bars.reduce(([a, b], bar) => [a + bar.served, b + bar.total], [0, 0]);
    return {
      label: 'Users served',
      alt: `${served} of the latest ${total} calls`,
      items: bars.map((bar) => ({ okShare: bar.total > 0 ? bar.served / bar.total : null })),
    };
  },
};
