/** The scene of sharding: the app's rule as a table or a ring, and the videos that each shard owns. */

import type { Mark, NodePlace, Point, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import {
  asMessage,
  getNodeDisk,
  getNodeState,
  getRoleNodes,
  getRunParams,
} from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { second } from '#/engine/units';
import { drawLegend, drawNote, drawText, ERROR, REQUEST } from '../service/load-marks';
import { createRing, hashKey, placeKey } from './placement';
import { QUEUE_CAPACITY, REJECTION_EFFECT, WRITES_PER_SECOND } from './shard';
import { getRates } from './spec';
import { COMMENTS_PER_SECOND, isViral, listKeys } from './traffic';
import type { KeyOwner, ShardingDisk, ShardingMessages, ShardingParams, ShardState } from './types';

const LETTERS = 'ABCD';
const VIRAL = { ...REQUEST, tone: 'waiting' } as const;
const SWATCH = { tone: 'stored', width: 14, height: 14 } as const;
const MOVE_LEGEND = [
  [{ ...SWATCH, look: 'solid' }, 'moved'],
  [{ ...SWATCH, look: 'ghost', tone: 'waiting' }, 'fenced'],
] as const;

const readApp = (view: View) => getNodeDisk<ShardingDisk>(view.nodes[0]);
const countShards = (view: View) => readApp(view).shardCount ?? getRunParams<ShardingParams>(view).shards;

function drawKey(key: number, at: Point, size: number, hasChanged: boolean): Mark {
  const common = { node: 'app', key: `rule ${key}`, alt: '' };
  return isViral(key)
    ? { ...common, type: 'glyph', glyph: 'star', at, size: size + 4 }
    : drawText('app', at, String(key), {
        ...common,
        size,
        tone: hasChanged ? 'stored' : 'plain',
        isLight: !hasChanged,
      });
}

/** Draws how the app picks a shard. The new shard, and the keys whose shard it changes, are blue. */
function drawRule({ view, at, pick }: SceneRun): Mark[] {
  const params = getRunParams<ShardingParams>(view);
  const { placement, shards: firstCount } = params;
  const [count, keys, size] = [countShards(view), listKeys(params), pick(19, 14)];
  const hasChanged = (key: number) =>
    placeKey(key, count, placement) !== placeKey(key, firstCount, placement);
  const drawLetter = (shard: number, place: Point): Mark => ({
    type: 'token',
    node: 'app',
    key: `letter ${shard}`,
    at: place,
    text: LETTERS[shard],
    alt: '',
    look: 'solid',
    tone: shard < firstCount ? 'plain' : 'stored',
    size,
    width: size + 10,
    height: size + 10,
  });
  if (placement === 'modulo') {
    const [dx, top] = pick([46, -56], [30, -28]) as [number, number];
    const dy = Math.min(pick(32, 20), pick(176, 92) / (Math.floor(keys.length / count) + 1));
    const getCell = (column: number, y: number) => at('app', (column - (count - 1) / 2) * dx, y);
    return [
      drawText('app', at('app', 0, pick(-124, -72)), 'App', { size: pick(19, 16) }),
      drawNote('app', at('app', 0, pick(-96, -54)), `video ID % ${count}`, { size: pick(17, 14) }),
      ...Array.from({ length: count }, (_, shard) => drawLetter(shard, getCell(shard, top))),
      ...keys.map((key) =>
        drawKey(
          key,
          getCell(key % count, top + size + 12 + Math.floor(key / count) * dy),
          size,
          hasChanged(key),
        ),
      ),
    ];
  }
  const radius = pick(156, 92);
  const getPoint = (turns: number, r: number) =>
    // biome-ignore lint/nursery/noJsRestrictedProperties: a place in the drawing doesn't affect the run.
    at('app', r * Math.sin(2 * Math.PI * turns), -r * Math.cos(2 * Math.PI * turns));
  const ring = createRing(count).toSorted((a, b) => a.at - b.at);
  return [
    drawText('app', at('app', 0, pick(-26, -20)), 'App', { size: pick(19, 16) }),
    drawNote('app', at('app', 0, pick(2, 0)), 'next shard', { size: pick(17, 14) }),
    drawNote('app', at('app', 0, pick(24, 17)), 'clockwise', { size: pick(17, 14) }),
    ...ring.map(({ shard, at: to }, i): Mark => {
      const from = (ring[i - 1]?.at ?? Number(ring.at(-1)?.at) - 1) + pick(0.028, 0.036);
      return {
        type: 'arc',
        node: 'app',
        at: at('app'),
        radius,
        turns: [from, to],
        tone: shard < firstCount ? 'plain' : 'stored',
      };
    }),
    ...ring.map(({ shard, at: turns }) => drawLetter(shard, getPoint(turns, radius))),
    ...keys.map((key) => drawKey(key, getPoint(hashKey(key), radius - pick(28, 21)), size, hasChanged(key))),
  ];
}

const getQueueStart = ({ at, pick }: SceneRun, node: string) => pick(at(node, -4, 22), at(node, -30, 34));

type Tile = { readonly at: Point; readonly width: number; readonly height: number; readonly size: number };

/** Draws a tile for each video that the shard at an index owns. */
function drawVideos(
  { view, history, mark }: SceneRun,
  node: string,
  index: number,
  getTile: (i: number) => Tile,
): Mark[] {
  const params = getRunParams<ShardingParams>(view);
  const { moves = [] } = readApp(view);
  const findMove = (key: number) => moves.findLast((move) => move.key === key);
  const keys = listKeys(params).filter((key) => {
    const move = findMove(key);
    return move ? move.shard === node : placeKey(key, params.shards, params.placement) === index;
  });
  const fences = getEffects<number>(history, 'fences').filter((fence) => fence.node === node);
  return keys.map((key, i): Mark => {
    const tile = getTile(i);
    const fence = fences.find(({ value }) => value === key);
    const comments = history.requests.filter(({ value }) => (value as KeyOwner).key === key);
    const unfencedLook = findMove(key) ? 'solid' : 'tint';
    return {
      type: 'token',
      node,
      key: `video ${key}`,
      ...tile,
      ...(isViral(key)
        ? { glyph: 'star', size: Math.min(17, tile.height - 7), alt: 'viral video' }
        : { text: String(key) }),
      look: fence ? 'ghost' : unfencedLook,
      tone: mark(
        [...comments, ...(fence ? [fence] : [])],
        fence ? ('waiting' as const) : ('stored' as const),
      ),
    };
  });
}

function drawShard(run: SceneRun, { id: node }: NodeView, index: number, rate: number): Mark[] {
  const { view, at, pick } = run;
  const params = getRunParams<ShardingParams>(view);
  const name = drawText(node, pick(at(node, -128, 22), at(node, 0, -54)), run.getName(node), {
    size: pick(17, 15),
    align: pick('start', 'middle'),
  });
  if (index >= countShards(view))
    return [name, drawNote(node, pick(at(node, 0, -14), at(node)), 'spare', { size: 16 })];
  const [pitch, rowLength] = pick([33, 8], [26, 3]) as [number, number];
  const tiles = drawVideos(run, node, index, (i) => {
    const [column, row] = [i % rowLength, Math.floor(i / rowLength)];
    return {
      width: pitch - 3,
      height: pick(30, 19),
      size: pick(16, 14),
      at: pick(at(node, -114 + column * pitch, -16), at(node, (column - 1) * pitch, -32 + row * 21)),
    };
  });
  const isOverloaded = rate > WRITES_PER_SECOND;
  return [
    ...(isOverloaded ? [{ type: 'body', node, tone: 'waiting' } as const] : []),
    name,
    ...(params.shardKey === 'video' ? tiles : [drawNote(node, at(node, 0, -16), 'any video')]),
    {
      type: 'dots',
      node,
      at: getQueueStart(run, node),
      size: pick(12, 10),
      step: [pick(14, 12), 0],
      items: Array.from({ length: QUEUE_CAPACITY }, () => ({ look: 'tint' })),
    },
    ...pick([drawNote(node, at(node, -36, 22), 'queue', { alt: '' })], []),
    drawText(node, pick(at(node, 130, 22), at(node, 0, 54)), `${rate}/s`, {
      size: pick(19, 16),
      align: pick('end', 'middle'),
      tone: isOverloaded ? 'waiting' : 'plain',
    }),
  ];
}

/** Returns a function that gives the comments per second that a shard gets. */
function readRates({ view, history, now }: SceneRun) {
  // After the last comment, the rates stay as they were.
  const endUs = (getRunParams<ShardingParams>(view).comments * second) / COMMENTS_PER_SECOND;
  const rates = getRates(history.requests, Math.min(now, endUs));
  return ({ id, status }: NodeView) =>
    status === 'crashed' || view.links.some(({ to, cut }) => cut && to === id) ? 0 : (rates.get(id) ?? 0);
}

/** Draws the shards with their rates, and the legends. */
function drawShards(run: SceneRun): Mark[] {
  const { view, history, pick } = run;
  const getRate = readRates(run);
  const hasFence = getEffects(history, 'fences').length > 0;
  return [
    ...getRoleNodes(view, 'shard').flatMap((shard, i) => drawShard(run, shard, i, getRate(shard))),
    ...drawLegend(pick([346, 326], [8, 12]), [
      [REQUEST, 'comment'],
      [VIRAL, 'viral'],
      [ERROR, 'rejected'],
    ]),
    ...drawLegend(pick([346, 14], [288, 12]), [
      [null, `limit ${WRITES_PER_SECOND}/s`],
      [{ ...SWATCH, look: 'tint' }, 'video'],
      ...(hasFence ? MOVE_LEGEND : []),
    ]),
  ];
}

const listQueue = (shard: NodeView) =>
  (getNodeState<ShardState>(shard)?.queue ?? []).map(({ comment }) =>
    isViral(comment.key) ? VIRAL : REQUEST,
  );

export const shardsScene: Scene = {
  // Only about 25 comments are in flight, so all are drawn.
  sampleEvery: 1,
  streamWidth: 9,

  place: (pick) => ({
    app: { at: pick([176, 190], [180, 106]), shape: 'circle', size: pick([312, 312], [184, 184]) },
    ...Object.fromEntries(
      [...LETTERS].map((_, i): [string, NodePlace] => [
        `shard${i}`,
        { at: pick([614, 52 + 92 * i], [45 + 90 * i, 330]), shape: 'box', size: pick([284, 80], [86, 136]) },
      ]),
    ),
  }),

  draw: (run) => [...drawRule(run), ...drawShards(run)],

  drawQueues: (run) =>
    getRoleNodes(run.view, 'shard').map(
      (shard): QueueMark => ({
        type: 'dots',
        at: getQueueStart(run, shard.id),
        items: listQueue(shard),
        size: run.pick(12, 10),
        step: [run.pick(14, 12), 0],
      }),
    ),

  getRedrawKey: (view) => `${countShards(view)} ${readApp(view).moves?.length}`,

  drawMessage(message) {
    const { kind, body } = asMessage<ShardingMessages>(message);
    if (kind === 'comment') return isViral(body.key) ? VIRAL : REQUEST;
    return kind === 'rejected' || kind === 'moved' ? { ...ERROR, size: 7 } : null;
  },
};

const getRowQueue = ({ at }: SceneRun, node: string) =>
  ({ type: 'dots', at: at(node, -2, 10), size: 9, step: [10, 0] }) as const;

/** Draws a shard with its queue, and beside it its videos and its load. */
function drawRow(run: SceneRun, node: string, index: number, rate: number): Mark[] {
  const { at, view, history, params } = run;
  const name = drawText(node, at(node, 0, -10), run.getName(node), { size: 16 });
  if (index >= countShards(view)) return [name, drawNote(node, at(node, 0, 10), 'spare')];
  const isOverloaded = rate > WRITES_PER_SECOND;
  const rejected = getEffects(history, REJECTION_EFFECT).filter((effect) => effect.node === node).length;
  const line = { size: 14, align: 'start' } as const;
  return [
    ...(isOverloaded ? [{ type: 'body', node, tone: 'waiting' } as const] : []),
    name,
    drawNote(node, at(node, -31, 9), 'queue', { alt: '' }),
    {
      ...getRowQueue(run, node),
      node,
      items: Array.from({ length: QUEUE_CAPACITY }, () => ({ look: 'tint' })),
    },
    ...(params.shardKey === 'video'
      ? drawVideos(run, node, index, (i) => ({
          at: at(node, 76 + 24 * i, -14),
          width: 22,
          height: 18,
          size: 14,
        }))
      : [drawNote(node, at(node, 65, -14), 'any video', line)]),
    drawText(node, at(node, 65, 3), `gets ${rate}/s, max ${WRITES_PER_SECOND}`, {
      ...line,
      tone: isOverloaded ? 'waiting' : 'plain',
    }),
    ...(rejected > 0
      ? [drawText(node, at(node, 65, 18), `${rejected} rejected`, { ...line, tone: 'waiting' })]
      : []),
  ];
}

/** Low enough to stand above a chart: the app only names its rule, which must be modulo. */
export const compactShardsScene: Scene = {
  ...shardsScene,
  size: [428, 212],
  maxBend: 14,
  place: (_, nodes) =>
    Object.fromEntries(
      nodes.map(({ id, role }, i): [string, NodePlace] => [
        id,
        role === 'app'
          ? { at: [50, 118], shape: 'box', size: [96, 46] }
          : { at: [220, 38 + (148 * (i - 1)) / (nodes.length - 2)], shape: 'box', size: [116, 44] },
      ]),
    ),
  draw(run) {
    const getRate = readRates(run);
    return [
      { type: 'person', at: run.at('app', -18, -47), name: 'Ann', mood: 'calm', size: 48 },
      { type: 'text', at: [285, 7], text: 'videos', size: 14, align: 'start', isLight: true, alt: '' },
      drawText('app', run.at('app', 0, -10), 'App', { size: 16 }),
      drawNote('app', run.at('app', 0, 10), `${run.params.shardKey} ID % ${countShards(run.view)}`),
      ...getRoleNodes(run.view, 'shard').flatMap((shard, i) => drawRow(run, shard.id, i, getRate(shard))),
    ];
  },
  drawQueues: (run) =>
    getRoleNodes(run.view, 'shard').map((shard) => ({
      ...getRowQueue(run, shard.id),
      items: listQueue(shard),
    })),
};
