/** The scene of a thundering herd: phones call in waves, and a chart keeps the shape of their calls. */

import type { Mark, Point, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { BURST_ATTEMPT_EFFECT } from '../client';
import {
  ANSWER,
  drawLegend,
  drawNote,
  drawText,
  ERROR,
  getRequestToken,
  REQUEST,
  RETRY,
} from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, type ServerState } from '../server';
import type { ServiceDisk, ServiceMessages } from '../types';
import { ID_BLOCK_SIZE } from '../workload';

const REJECTION = { ...ERROR, size: 7 };
/** A bar of this many calls has its count beside it, if no other bar is in the way. */
const MIN_WAVE_CALLS = 10;
const BAR_US = 250_000;
/** The time that the chart spans. In a longer run, it and each bar span a multiple. */
const CHART_US = 14_000_000;

const readJobs = (view: View) => getJobs(getNodeState<ServerState>(view.nodes[1]));
const countConnected = ({ history }: SceneRun) => history.counts.answered;

function describeService(view: View): string {
  if (view.nodes[1]?.status !== 'running') return '';
  if (getRunParams<ServiceParams>(view).rejectsAll) return 'rejects all';
  return readJobs(view).running.length > 0 ? 'busy' : 'idle';
}

/** Returns whether each phone of a `client` has reconnected. */
export function listReconnected(view: View): readonly boolean[] {
  const { users } = getRunParams<ServiceParams>(view);
  const { pending } = getNodeDisk<ServiceDisk>(view.nodes[0]);
  const waiting = new Set(pending?.map((id) => (Number(id.split(' ')[1]) - 1) % ID_BLOCK_SIZE));
  return Array.from({ length: users }, (_, i) => pending !== undefined && !waiting.has(i));
}

function drawPhones({ view, at, pick }: SceneRun): QueueMark[] {
  const phones = listReconnected(view);
  const rowCount = pick(10, 5);
  const columnCount = Math.ceil(phones.length / rowCount);
  const [dx, dy] = pick([15, 20], [13.5, 17]) as [number, number];
  return phones.map((isConnected, i) => ({
    type: 'glyph',
    glyph: 'phone',
    at: at(
      'phones',
      (Math.floor(i / rowCount) - (columnCount - 1) / 2) * dx,
      ((i % rowCount) - (rowCount - 1) / 2) * dy,
    ),
    size: dy,
    tone: isConnected ? 'ok' : 'waiting',
  }));
}

/** Draws a bar for each moment at which phones called. */
function drawChart({ history, pick, view }: SceneRun): Mark[] {
  const [[left, base], width, height] = pick<[Point, number, number]>(
    [[30, 352], 700, 62],
    [[12, 380], 336, 40],
  );
  const calls = getEffects(history, BURST_ATTEMPT_EFFECT);
  const counts = new Map<number, number>();
  const scale = 1 + Math.floor((calls.at(-1)?.at ?? 0) / CHART_US);
  for (const bar of calls.map(({ at }) => Math.floor(at / (scale * BAR_US))))
    counts.set(bar, (counts.get(bar) ?? 0) + 1);
  const pitch = (width * BAR_US) / CHART_US;
  const max = Math.max(getRunParams<ServiceParams>(view).users, ...counts.values());
  return [
    { type: 'arrow', at: [left, base + 2], to: [left + width, base + 2] },
    ...[...counts].flatMap(([bar, count]): Mark[] => {
      const size = Math.max(2, (height * count) / max);
      const at: Point = [left + (bar + 0.5) * pitch, base - size / 2];
      const isWave =
        count >= MIN_WAVE_CALLS && [-1, 1, 2, 3, 4, 5].every((offset) => !counts.has(bar + offset));
      const label = drawText(undefined, [at[0] + pitch, base - 9], String(count), {
        size: 14,
        align: 'start',
      });
      return [
        { type: 'token', at, width: pitch - 1, height: size, tone: 'stored', look: 'solid' },
        ...(isWave ? [label] : []),
      ];
    }),
    drawNote(undefined, [left, base + 13], formatCount(calls.length, 'call'), {
      align: 'start',
      isLight: false,
    }),
    drawNote(undefined, [left + width - 10, base + 13], 'time', { align: 'end', alt: '' }),
  ];
}

export const reconnectScene: Scene = {
  // The links' latency is exactly the flight of a dot, so these dots are the real messages.
  sampleEvery: 1,
  streamWidth: 80,

  place: (pick) => ({
    phones: { at: pick([118, 150], [180, 72]), shape: 'none', size: pick([190, 206], [330, 90]) },
    service: { at: pick([654, 150], [180, 282]), shape: 'box', size: pick([160, 190], [250, 92]) },
  }),

  draw(run) {
    const { view, at, pick } = run;
    const { users, queueCapacity } = getRunParams<ServiceParams>(view);
    const [connected, activity] = [countConnected(run), describeService(view)];
    return [
      drawText('phones', pick(at('phones', 0, -120), at('phones', -136, -58)), 'Phones'),
      drawText(
        'phones',
        pick(at('phones', 0, 118), at('phones', 0, -58)),
        `${connected} of ${users} connected`,
        {
          size: 15,
          tone: connected === users ? 'ok' : 'waiting',
        },
      ),
      drawText('service', pick(at('service', 0, -120), at('service', -72, -20)), 'Service'),
      drawText('service', pick(at('service', 0, -62), at('service', -72, 12)), activity, {
        size: pick(24, 18),
        tone: activity === 'busy' ? 'ok' : 'waiting',
      }),
      {
        type: 'token',
        node: 'service',
        at: pick(at('service', 0, 14), at('service', 48, -9)),
        ...pick({ width: 132, height: 92 }, { width: 132, height: 56 }),
        alt: `${readJobs(view).queued.length} queued`,
      },
      drawNote('service', pick(at('service', 0, 75), at('service', 48, 32)), `queue for ${queueCapacity}`),
      ...drawLegend(pick([296, 16], [8, 134]), [
        [REQUEST, 'first call'],
        [RETRY, 'retry'],
      ]),
      ...drawLegend(pick([410, 16], [280, 134]), [
        [REJECTION, 'rejected'],
        [ANSWER, 'connected'],
      ]),
      ...drawChart(run),
    ];
  },

  drawQueues: (run) => [
    ...drawPhones(run),
    {
      type: 'dots',
      at: run.pick(run.at('service', -50, -16), run.at('service', -4.5, -25)),
      items: readJobs(run.view).queued.slice(0, 24).map(getRequestToken),
      size: run.pick(16, 13),
      step: run.pick([0, 20], [0, 16]),
      rows: { length: run.pick(4, 3), step: run.pick([20, 0], [15, 0]) },
    },
  ],

  getRedrawKey: (view) => `${describeService(view)} ${view.messages.length > 0}`,

  drawMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind === 'request') return { ...getRequestToken(body), size: 7 };
    if (kind === 'answer') return ANSWER;
    return REJECTION;
  },
};
