/** The scene of sharding: the app's rule as a table or a ring, and the videos that each shard owns. */

import { getCrowdMoods } from '#/engine/contracts/mood';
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
const findMove = (view: View, key: number) => readApp(view).moves?.findLast((move) => move.key === key);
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

/** Returns the videos that the shard at an index owns. */
function listVideos(view: View, node: string, index: number): number[] {
  const params = getRunParams<ShardingParams>(view);
  return listKeys(params).filter((key) => {
    const move = findMove(view, key);
    return move ? move.shard === node : placeKey(key, params.shards, params.placement) === index;
  });
}

/** Draws a tile for each video of a shard. */
function drawTiles({ view, history, mark, at, pick }: SceneRun, node: string, index: number): Mark[] {
  const [pitch, rowLength] = pick([33, 8], [26, 3]) as [number, number];
  const fences = getEffects<number>(history, 'fences').filter((fence) => fence.node === node);
  return listVideos(view, node, index).map((key, i): Mark => {
    const [column, row] = [i % rowLength, Math.floor(i / rowLength)];
    const tile = {
      width: pitch - 3,
      height: pick(30, 19),
      size: pick(16, 14),
      at: pick(at(node, -114 + column * pitch, -16), at(node, (column - 1) * pitch, -32 + row * 21)),
    };
    const fence = fences.find(({ value }) => value === key);
    const comments = history.requests.filter(({ value }) => (value as KeyOwner).key === key);
    const unfencedLook = findMove(view, key) ? 'solid' : 'tint';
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
  const isOverloaded = rate > WRITES_PER_SECOND;
  return [
    ...(isOverloaded ? [{ type: 'body', node, tone: 'waiting' } as const] : []),
    name,
    ...(params.shardKey === 'video'
      ? drawTiles(run, node, index)
      : [drawNote(node, at(node, 0, -16), 'any video')]),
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

/** Returns the time for which rates are shown. After the last comment, they stay as they were. */
const getRateTime = ({ view, now }: SceneRun) =>
  Math.min(now, (getRunParams<ShardingParams>(view).comments * second) / COMMENTS_PER_SECOND);

/** Returns a function that gives how many of some comments a shard gets per second. */
function readRates(run: SceneRun, comments = run.history.requests) {
  const { view } = run;
  const rates = getRates(comments, getRateTime(run));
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
  sampleEvery: 2,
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

/** A shard's load, as a bar beside it. `left` is from the shard's centre. */
const GAUGE = { left: 48, y: 12, height: 12, unitsPerComment: 1.1, maxRate: 100 };
const LIMIT_WIDTH = GAUGE.unitsPerComment * WRITES_PER_SECOND;
const CROWD = ['Ann', 'Ben', 'Cleo', 'Leo'];

/** Draws the comments per second that a shard gets against what it can write, with the viral video's share last. */
function drawGauge({ at }: SceneRun, node: string, rate: number, viralRate: number): Mark[] {
  const getX = (value: number) => GAUGE.left + GAUGE.unitsPerComment * Math.min(value, GAUGE.maxRate);
  const bar = { type: 'token', node, align: 'start', height: GAUGE.height } as const;
  const parts = [
    ['stored', 0, rate - viralRate],
    ['waiting', rate - viralRate, rate],
  ] as const;
  const isOverloaded = rate > WRITES_PER_SECOND;
  return [
    { ...bar, at: at(node, GAUGE.left, GAUGE.y), width: LIMIT_WIDTH },
    ...parts
      .map(([tone, from, to]) => ({
        ...bar,
        at: at(node, getX(from), GAUGE.y),
        width: getX(to) - getX(from),
        tone,
        look: 'solid' as const,
      }))
      .filter(({ width }) => width > 0),
    { ...bar, at: at(node, GAUGE.left + LIMIT_WIDTH, GAUGE.y), width: 3, height: 20, look: 'solid' },
    drawText(node, at(node, getX(Math.max(rate, WRITES_PER_SECOND)) + 7, GAUGE.y), `${rate}/s`, {
      size: 14,
      align: 'start',
      tone: isOverloaded ? 'failed' : 'plain',
      alt: `gets ${rate}/s, max ${WRITES_PER_SECOND}`,
    }),
  ];
}

/** Draws a shard's videos in a row. The viral one is a star, as in the text. */
function drawVideos({ at, view, params }: SceneRun, node: string, index: number): Mark[] {
  if (params.shardKey !== 'video')
    return [drawNote(node, at(node, GAUGE.left, -10), 'any video', { align: 'start' })];
  return listVideos(view, node, index).map((key, i): Mark => {
    const video = { type: 'glyph', node, at: at(node, GAUGE.left + 11 + 25 * i, -10), size: 23 } as const;
    return isViral(key)
      ? { ...video, glyph: 'star', alt: 'viral video' }
      : { ...video, glyph: 'video', alt: `video ${key}` };
  });
}

/** Draws a shard, and beside it its videos and its load. */
function drawRow(run: SceneRun, node: string, index: number, rate: number, viralRate: number): Mark[] {
  const { at, view, history } = run;
  const name = drawText(node, at(node, 0, 2), run.getName(node), { size: 15 });
  if (index >= countShards(view))
    return [name, drawNote(node, at(node, GAUGE.left, 0), 'spare', { align: 'start' })];
  const rejected = getEffects(history, REJECTION_EFFECT).filter((effect) => effect.node === node).length;
  return [
    ...(rate > WRITES_PER_SECOND ? [{ type: 'body', node, tone: 'failed' } as const] : []),
    rejected > 0 ? { ...name, alt: `${run.getName(node)}, ${rejected} rejected` } : name,
    ...drawVideos(run, node, index),
    ...drawGauge(run, node, rate, viralRate),
  ];
}

/** Draws the people who comment. Their moods follow the comments that ended in the last second. */
function drawCrowd(run: SceneRun): Mark[] {
  const { at, history } = run;
  const sinceUs = getRateTime(run) - second;
  const recent = history.requests.filter(
    ({ f, endedAt }) => f === 'comment' && (endedAt ?? 0) > Math.max(0, sinceUs),
  );
  const saved = recent.filter(({ outcome }) => outcome === 'ok').length;
  const failed = recent.length - saved;
  // Cheering would draw the eye away from those who failed.
  const moods = getCrowdMoods(
    CROWD.length,
    failed > 0 ? { annoyed: failed, calm: saved } : { pleased: saved },
  );
  const rejected = getEffects(history, REJECTION_EFFECT).length;
  return [
    ...CROWD.map(
      (name, i): Mark => ({
        type: 'person',
        at: at('app', -22 + 40 * (i % 2), i < 2 ? -42 : 44),
        name,
        mood: moods[i] ?? 'calm',
        size: 40,
        alt: '',
      }),
    ),
    ...(rejected > 0
      ? [drawText(undefined, at('app', 0, 75), `${rejected} rejected`, { size: 15, tone: 'failed' })]
      : []),
  ];
}

/** Low enough to stand above a chart: the app only names its rule, which must be modulo. */
export const compactShardsScene: Scene = {
  ...shardsScene,
  size: [418, 181],
  maxBend: 14,
  place: (_, nodes) =>
    Object.fromEntries(
      nodes.map(({ id, role }, i): [string, NodePlace] => [
        id,
        role === 'app'
          ? { at: [50, 98], shape: 'box', size: [96, 44] }
          : {
              at: [208, 38 + (122 * (i - 1)) / (nodes.length - 2)],
              shape: 'database',
              size: [78, 40],
            },
      ]),
    ),
  draw(run) {
    const { at, view, history, params } = run;
    const getRate = readRates(run);
    const getViralRate = readRates(
      run,
      history.requests.filter(({ f, value }) => f === 'comment' && isViral((value as KeyOwner).key)),
    );
    return [
      ...drawCrowd(run),
      drawNote(undefined, at('shard0', GAUGE.left, -31), `max ${WRITES_PER_SECOND} comments/s each`, {
        align: 'start',
        alt: '',
      }),
      drawText('app', at('app', 0, -10), 'App', { size: 16 }),
      drawNote('app', at('app', 0, 10), `${params.shardKey} ID % ${countShards(view)}`),
      ...getRoleNodes(view, 'shard').flatMap((shard, i) =>
        drawRow(run, shard.id, i, getRate(shard), getViralRate(shard)),
      ),
    ];
  },
  drawQueues: (run) =>
    getRoleNodes(run.view, 'shard').map((shard) => ({
      type: 'dots',
      at: run.at(shard.id, -25, 14),
      size: 9,
      step: [10, 0],
      items: listQueue(shard),
    })),
};
