/** The scene of a bulkhead: each worker holds a pizza or a star, and a wall can divide the workers. */

import type { Mark, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { Compartment } from '#/engine/policies/bulkhead';
import { formatCount, formatDuration, formatNumber } from '#/engine/text';
import { ANSWER, drawBelt, drawNote, drawText, ERROR } from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, getPoolPolicy, type ServerState } from '../server';
import type { ServiceMessages } from '../types';

/** A caller's face follows this many calls, which is more than can be waiting. */
const RECENT_CALLS = 60;

/** The belt shows its oldest requests, in rows from the workers' end. */
const BELT = { width: 84, columns: 4, rows: 2, pitch: 20 };

const getGlyph = ({ heavy }: { readonly heavy: boolean }) => (heavy ? 'star' : 'pizza');
const countFailed = ({ history }: SceneRun, node: string) =>
  history.shortfall.filter((call) => call.node === node).length;

/** Returns each pool's jobs, the centre of its belt and the places of its workers. */
function layOutPools({ view, at }: SceneRun) {
  const params = getRunParams<ServiceParams>(view);
  const { queued, running } = getJobs(getNodeState<ServerState>(view.nodes.find(({ id }) => id === 'shop')));
  const compartments: Compartment[] = params.layout === 'split' ? ['quick', 'heavy'] : ['all'];
  const [width, height] = [88, 114 / compartments.length];
  return compartments.map((name, i) => {
    const y = 10 + (i - (compartments.length - 1) / 2) * (height + 8);
    const { workers } = getPoolPolicy(params, name);
    const columns = Math.min(workers, Math.round(Math.sqrt((workers * width) / height)));
    const rows = Math.ceil(workers / columns);
    const pitch = Math.min(width / 2, width / columns, height / rows);
    const places = Array.from({ length: workers }, (_item, k) =>
      at(
        'shop',
        41 + ((k % columns) - (columns - 1) / 2) * pitch,
        y + (Math.floor(k / columns) - (rows - 1) / 2) * pitch,
      ),
    );
    const isOwn = ({ pool }: { pool: Compartment }) => pool === name;
    const jobs = { queued: queued.filter(isOwn), running: running.filter(isOwn) };
    return { ...jobs, places, size: pitch - 4, queueAt: at('shop', -44, y + 10) };
  });
}

function drawShop(run: SceneRun): Mark[] {
  const { at } = run;
  const node = 'shop';
  const pools = layOutPools(run);
  const { workers, queueCapacity } = getRunParams<ServiceParams>(run.view);
  return [
    drawText(node, at(node, 0, -61), `Shop: ${formatCount(workers, 'worker')}`, { size: 15 }),
    ...pools.flatMap(({ places, size, queueAt: [x, y], queued, running }): Mark[] => [
      ...drawBelt(node, [x - BELT.width / 2, y], BELT.width),
      drawNote(node, [x, y + 13], queueCapacity === 0 ? 'no queue' : `queue: ${queued.length}`, {
        alt: `${queued.length} queued, ${running.filter(({ heavy }) => heavy).length} of ${places.length} workers on reviews`,
      }),
      ...places.map((place): Mark => ({ type: 'token', node, at: place, width: size, height: size })),
    ]),
    ...(pools.length > 1
      ? [
          {
            type: 'token',
            node,
            at: at(node, 0, 12),
            width: 180,
            height: 4,
            look: 'solid',
            alt: 'bulkhead',
          } as const,
        ]
      : []),
  ];
}

function drawCaller(run: SceneRun, node: string, name: string, glyph: 'pizza' | 'star'): Mark[] {
  const { at, history, mark, getName } = run;
  const failed = countFailed(run, node);
  const calls = history.requests.filter((call) => call.node === node);
  const isFailing = calls
    .slice(-RECENT_CALLS)
    .some(({ outcome }) => outcome === 'failed' || outcome === 'unknown');
  return [
    { type: 'person', node, name, at: at(node), size: 46, mood: isFailing ? 'annoyed' : 'calm' },
    { type: 'glyph', node, at: at(node, 14, 12), glyph, size: 23 },
    drawText(node, at(node, 0, -31), getName(node), { size: 15 }),
    drawText(node, at(node, 0, 33), `${formatNumber(failed)} failed`, {
      size: 15,
      tone: mark(calls, failed > 0 ? ('failed' as const) : ('ok' as const)),
    }),
  ];
}

export const bulkheadScene: Scene = {
  size: [418, 186],
  sampleEvery: 6,
  maxBend: 16,
  streamWidth: 7,

  place: () => ({
    customers: { at: [39, 39], shape: 'none', size: [56, 44] },
    readers: { at: [39, 146], shape: 'none', size: [56, 44] },
    shop: { at: [226, 109], shape: 'box', size: [180, 150] },
    reviews: { at: [384, 109], shape: 'box', size: [66, 58] },
  }),

  draw(run) {
    const { view, at } = run;
    const { workUs, heavyFactor } = getRunParams<ServiceParams>(view);
    return [
      ...drawCaller(run, 'customers', 'Nora', 'pizza'),
      ...drawCaller(run, 'readers', 'Bob', 'star'),
      ...drawShop(run),
      { type: 'glyph', node: 'reviews', at: at('reviews', 0, -9), glyph: 'star', size: 28 },
      drawText('reviews', at('reviews', 0, 16), 'Reviews', { size: 14 }),
      drawText('reviews', at('reviews', 0, 41), formatDuration(workUs * heavyFactor), {
        size: 15,
        tone: heavyFactor > 1 ? 'fault' : 'plain',
      }),
      drawNote('reviews', at('reviews', 0, 57), 'each'),
    ];
  },

  drawQueues: (run) =>
    layOutPools(run).flatMap(({ places, size, queueAt: [x, y], queued, running }): QueueMark[] => [
      ...queued.slice(0, BELT.columns * BELT.rows).map(
        (job, i): QueueMark => ({
          type: 'glyph',
          at: [x + BELT.pitch * (1.5 - (i % BELT.columns)), y - 15 - 16 * Math.floor(i / BELT.columns)],
          glyph: getGlyph(job),
          size: BELT.pitch,
        }),
      ),
      // Stars stay longest, so they come first and keep their places.
      ...running
        .toSorted((a, b) => Number(b.heavy) - Number(a.heavy))
        .flatMap((job, i): QueueMark[] =>
          places[i] ? [{ type: 'glyph', at: places[i], glyph: getGlyph(job), size: 0.82 * size }] : [],
        ),
    ]),

  drawMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind === 'request') return { glyph: getGlyph(body), size: 18 };
    if (kind === 'lookup') return { glyph: 'star', size: 18 };
    if (kind === 'rejection') return ERROR;
    return ANSWER;
  },
};
