/** The scene of a bulkhead: each worker holds a pizza or a star, and a wall can divide the workers. */

import type { Mark, Point, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { Compartment } from '#/engine/policies/bulkhead';
import { formatDuration, formatNumber } from '#/engine/text';
import { ANSWER, drawLegend, drawNote, drawText, ERROR } from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, getPoolPolicy, type ServerState } from '../server';
import type { ServiceMessages } from '../types';

const SAMPLE_EVERY = 6;

const getGlyph = ({ heavy }: { readonly heavy: boolean }) => (heavy ? 'star' : 'pizza');
const countFailed = ({ history }: SceneRun, node: string) =>
  history.shortfall.filter((call) => call.node === node).length;

/** Returns each pool's jobs, the centre of its queue and the places of its workers. */
function layOutPools({ view, at, pick }: SceneRun) {
  const params = getRunParams<ServiceParams>(view);
  const { queued, running } = getJobs(getNodeState<ServerState>(view.nodes.find(({ id }) => id === 'shop')));
  const compartments: Compartment[] = params.layout === 'split' ? ['quick', 'heavy'] : ['all'];
  const [width, height] = [190, pick(160, 140) / compartments.length];
  return compartments.map((name, i) => {
    const y = 14 + (i - (compartments.length - 1) / 2) * (height + 6);
    const { workers } = getPoolPolicy(params, name);
    const columns = Math.min(workers, Math.max(3, Math.ceil(Math.sqrt((workers * width) / height) - 0.5)));
    const rows = Math.ceil(workers / columns);
    const pitch = Math.min(width / 3, width / columns, height / rows);
    const places = Array.from({ length: workers }, (_item, k) =>
      at(
        'shop',
        46 + ((k % columns) - (columns - 1) / 2) * pitch,
        y + (Math.floor(k / columns) - (rows - 1) / 2) * pitch,
      ),
    );
    const isOwn = ({ pool }: { pool: Compartment }) => pool === name;
    const jobs = { queued: queued.filter(isOwn), running: running.filter(isOwn) };
    return { ...jobs, places, size: pitch - 6, queueAt: at('shop', -102, y) };
  });
}

function drawShop(run: SceneRun): Mark[] {
  const { at, pick } = run;
  const node = 'shop';
  const pools = layOutPools(run);
  const top = pick(-80, -72);
  return [
    drawText(node, pick(at(node, 0, -130), at(node, 128, 106)), 'Shop', { size: 19 }),
    drawNote(node, at(node, -102, top), 'queue', { alt: '' }),
    drawNote(node, at(node, 46, top), 'workers', { alt: '' }),
    ...pools.flatMap(({ places, size, queueAt, queued, running }): Mark[] => [
      {
        type: 'token',
        node,
        at: queueAt,
        width: 82,
        height: 66,
        alt: `${queued.length} queued, ${running.filter(({ heavy }) => heavy).length} of ${places.length} workers on reviews`,
      },
      ...places.map((place): Mark => ({ type: 'token', node, at: place, width: size, height: size })),
    ]),
    ...(pools.length > 1
      ? [
          {
            type: 'token',
            node,
            at: at(node, 0, 14),
            width: 300,
            height: 6,
            look: 'solid',
            alt: 'bulkhead',
          } as const,
        ]
      : []),
  ];
}

function drawCaller(run: SceneRun, node: string, glyph: 'pizza' | 'star', side: number): Mark[] {
  const { at, pick, history, mark, getName } = run;
  const failed = countFailed(run, node);
  const calls = history.requests.filter((call) => call.node === node);
  const place = (dy: number, narrowDy: number): Point => pick(at(node, 0, dy), at(node, side * 34, narrowDy));
  const align = pick('middle', side > 0 ? 'start' : 'end');
  return [
    { type: 'glyph', node, at: at(node), glyph, size: pick(54, 38) },
    drawText(node, place(-56, -10), getName(node), { align }),
    drawText(node, place(56, 11), `${formatNumber(failed)} failed`, {
      align,
      tone: mark(calls, failed > 0 ? ('waiting' as const) : ('ok' as const)),
    }),
  ];
}

export const bulkheadScene: Scene = {
  sampleEvery: SAMPLE_EVERY,

  place: (pick) => ({
    customers: { at: pick([56, 100], [130, 32]), shape: 'circle', size: pick([80, 80], [56, 56]) },
    readers: { at: pick([56, 280], [230, 32]), shape: 'circle', size: pick([80, 80], [56, 56]) },
    shop: { at: pick([372, 190], [180, 196]), shape: 'box', size: pick([300, 210], [300, 180]) },
    reviews: { at: pick([702, 190], [180, 372]), shape: 'circle', size: pick([90, 90], [52, 52]) },
  }),

  draw(run) {
    const { view, at, pick } = run;
    const { workUs, heavyFactor } = getRunParams<ServiceParams>(view);
    const align = pick('middle', 'start');
    return [
      ...drawCaller(run, 'customers', 'pizza', -1),
      ...drawCaller(run, 'readers', 'star', 1),
      ...drawShop(run),
      { type: 'glyph', node: 'reviews', at: at('reviews'), glyph: 'star', count: 3, size: pick(48, 30) },
      drawText('reviews', pick(at('reviews', 0, -68), at('reviews', 36, -10)), 'Reviews', { align }),
      drawText(
        'reviews',
        pick(at('reviews', 0, 64), at('reviews', 36, 11)),
        `takes ${formatDuration(workUs * heavyFactor)}`,
        {
          align,
          tone: heavyFactor > 1 ? 'waiting' : 'plain',
        },
      ),
      ...drawLegend(pick([560, 326], [12, 348]), [
        [ANSWER, 'answer'],
        [ERROR, 'rejected'],
        [null, `1 in ${SAMPLE_EVERY} shown on links`],
      ]),
    ];
  },

  drawQueues: (run) =>
    layOutPools(run).flatMap(({ places, size, queueAt: [x, y], queued, running }): QueueMark[] => [
      ...queued.map(
        (job, i): QueueMark => ({
          type: 'glyph',
          at: [x + 30 - 15 * Math.floor(i / 4), y - 22 + 14.6 * (i % 4)],
          glyph: getGlyph(job),
          size: 14.5,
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
    if (kind === 'request') return { glyph: getGlyph(body), size: 24 };
    if (kind === 'lookup') return { glyph: 'star', size: 24 };
    if (kind === 'rejection') return ERROR;
    return ANSWER;
  },

  // Failures don't compare across runs: at the end, a rejection has counted, but a coming timeout hasn't.
};
