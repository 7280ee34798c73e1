/** The scene of a bulkhead: each worker holds a pizza or a star, and a wall can divide the workers. */

import type { Mark, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { Compartment } from '#/engine/policies/bulkhead';
import { formatDuration, formatNumber } from '#/engine/text';
import { ANSWER, drawNote, drawText, ERROR } from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, getPoolPolicy, type ServerState } from '../server';
import type { ServiceMessages } from '../types';

/** A caller's face follows this many calls, which is more than can be waiting. */
const RECENT_CALLS = 60;

const getGlyph = ({ heavy }: { readonly heavy: boolean }) => (heavy ? 'star' : 'pizza');
const countFailed = ({ history }: SceneRun, node: string) =>
  history.shortfall.filter((call) => call.node === node).length;

/** Returns each pool's jobs, the centre of its queue and the places of its workers. */
function layOutPools({ view, at }: SceneRun) {
  const params = getRunParams<ServiceParams>(view);
  const { queued, running } = getJobs(getNodeState<ServerState>(view.nodes.find(({ id }) => id === 'shop')));
  const compartments: Compartment[] = params.layout === 'split' ? ['quick', 'heavy'] : ['all'];
  const [width, height] = [92, 108 / compartments.length];
  return compartments.map((name, i) => {
    const y = 10 + (i - (compartments.length - 1) / 2) * (height + 6);
    const { workers } = getPoolPolicy(params, name);
    const columns = Math.min(workers, Math.ceil(Math.sqrt((workers * width) / height)));
    const rows = Math.ceil(workers / columns);
    const pitch = Math.min(width / 2, width / columns, height / rows);
    const places = Array.from({ length: workers }, (_item, k) =>
      at(
        'shop',
        38 + ((k % columns) - (columns - 1) / 2) * pitch,
        y + (Math.floor(k / columns) - (rows - 1) / 2) * pitch,
      ),
    );
    const isOwn = ({ pool }: { pool: Compartment }) => pool === name;
    const jobs = { queued: queued.filter(isOwn), running: running.filter(isOwn) };
    return { ...jobs, places, size: pitch - 4, queueAt: at('shop', -46, y) };
  });
}

function drawShop(run: SceneRun): Mark[] {
  const { at } = run;
  const node = 'shop';
  const pools = layOutPools(run);
  // The labels stand just above the highest box.
  const top =
    Math.min(
      ...pools.flatMap(({ places, size, queueAt }) => [
        queueAt[1] - 26,
        ...places.map(([, y]) => y - size / 2),
      ]),
    ) -
    at(node)[1] -
    13;
  const hasQueue = getRunParams<ServiceParams>(run.view).queueCapacity !== 0;
  return [
    drawText(node, at(node, 68, -80), 'Shop', { size: 15 }),
    drawNote(node, at(node, -46, top), hasQueue ? 'queue' : 'no queue', { alt: '' }),
    drawNote(node, at(node, 38, top), 'workers', { alt: '' }),
    ...pools.flatMap(({ places, size, queueAt, queued, running }): Mark[] => [
      {
        type: 'token',
        node,
        at: queueAt,
        width: 68,
        height: 52,
        alt: `${queued.length} queued, ${running.filter(({ heavy }) => heavy).length} of ${places.length} workers on reviews`,
      },
      ...places.map((place): Mark => ({ type: 'token', node, at: place, width: size, height: size })),
    ]),
    ...(pools.length > 1
      ? [
          {
            type: 'token',
            node,
            at: at(node, 0, 10),
            width: 176,
            height: 5,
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
    { type: 'glyph', node, at: at(node, -22, 6), glyph, size: 26 },
    { type: 'person', node, name, at: at(node, 14), size: 44, mood: isFailing ? 'annoyed' : 'calm' },
    drawText(node, at(node, 0, -31), getName(node), { size: 15 }),
    drawText(node, at(node, 0, 31), `${formatNumber(failed)} failed`, {
      size: 15,
      tone: mark(calls, failed > 0 ? ('failed' as const) : ('ok' as const)),
    }),
  ];
}

export const bulkheadScene: Scene = {
  size: [400, 186],
  sampleEvery: 6,
  maxBend: 16,
  streamWidth: 7,

  place: () => ({
    customers: { at: [40, 40], shape: 'none', size: [72, 44] },
    readers: { at: [40, 146], shape: 'none', size: [72, 44] },
    shop: { at: [214, 114], shape: 'box', size: [176, 140] },
    reviews: { at: [372, 134], shape: 'circle', size: [44, 44] },
  }),

  draw(run) {
    const { view, at } = run;
    const { workUs, heavyFactor } = getRunParams<ServiceParams>(view);
    return [
      ...drawCaller(run, 'customers', 'Nora', 'pizza'),
      ...drawCaller(run, 'readers', 'Bob', 'star'),
      ...drawShop(run),
      { type: 'glyph', node: 'reviews', at: at('reviews'), glyph: 'star', size: 26 },
      drawText('reviews', at('reviews', -2, -70), 'Reviews', { size: 15 }),
      drawText('reviews', at('reviews', -2, -51), formatDuration(workUs * heavyFactor), {
        size: 15,
        tone: heavyFactor > 1 ? 'fault' : 'plain',
      }),
      drawNote('reviews', at('reviews', -2, -34), 'each'),
    ];
  },

  drawQueues: (run) =>
    layOutPools(run).flatMap(({ places, size, queueAt: [x, y], queued, running }): QueueMark[] => [
      ...queued.map(
        (job, i): QueueMark => ({
          type: 'glyph',
          at: [x + 25 - 12.6 * Math.floor(i / 4), y - 18.6 + 12.4 * (i % 4)],
          glyph: getGlyph(job),
          size: 12.5,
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
