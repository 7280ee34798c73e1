/** The app's hash ring, and the comments in each shard's queue. */

import { range } from 'd3-array';
import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { hashKey } from '../placement';
import { QUEUE_CAPACITY } from '../shard';
import { isViral, listKeys } from '../traffic';
import type { ShardingParams, ShardState } from '../types';
import { formatVideo, getLetter } from './explain-request';
import { placeOnRing, RING } from './ring';
import { type PageMessages, USER_COUNT } from './roles';

const RADIUS = 70;
/** Turns the ring, so that Shard B's point faces Shard B. */
const ROTATION = 0.25 - Number(RING[0]?.at);
/** An arc begins this far after the point before it, so that it is seen to lead to its own. */
const ARC_GAP = 0.045;

function drawApp({ view, at }: SceneRun): Mark[] {
  const node = 'app';
  const params = getRunParams<ShardingParams>(view);
  const isByUser = params.shardKey === 'user';
  const keys = isByUser ? range(1, USER_COUNT + 1) : listKeys(params);
  const hotKeys = isByUser ? [] : keys.filter(isViral);
  function getPoint(turns: number, radius: number) {
    const angle = 2 * Math.PI * (turns + ROTATION);
    // biome-ignore lint/nursery/noJsRestrictedProperties: a place in the drawing doesn't affect the run.
    return at(node, radius * Math.sin(angle), -radius * Math.cos(angle));
  }
  const drawKey = (key: number): Mark =>
    hotKeys.includes(key)
      ? { type: 'glyph', node, at: getPoint(hashKey(key), RADIUS - 29), glyph: 'star', size: 20, alt: '' }
      : { type: 'token', node, at: getPoint(hashKey(key), RADIUS - 16), tone: 'stored', size: 7, alt: '' };
  const hotLetters = hotKeys.map((key) => getLetter(`shard${placeOnRing(key)}`));
  const alt = isByUser ? 'users on a hash ring' : `videos on a hash ring, ★ on ${hotLetters.join(' and ')}`;
  return [
    { type: 'text', node, at: at(node, 0, -10), text: 'App', size: 16 },
    { type: 'text', node, at: at(node, 0, 8), text: `${params.shardKey}s`, size: 14, isLight: true, alt },
    ...RING.map(
      ({ shard, at: to }): Mark => ({
        type: 'arc',
        node,
        at: at(node),
        radius: RADIUS,
        turns: [to + ROTATION - 1 / RING.length + ARC_GAP, to + ROTATION],
        tone: hotKeys.some((key) => placeOnRing(key) === shard) ? 'waiting' : 'plain',
      }),
    ),
    ...RING.map(
      ({ shard, at: turns }): Mark => ({
        type: 'token',
        node,
        at: getPoint(turns, RADIUS),
        text: getLetter(`shard${shard}`),
        look: 'solid',
        size: 14,
        width: 22,
        height: 22,
        alt: '',
      }),
    ),
    ...keys.map(drawKey),
  ];
}

function drawShard({ at }: SceneRun, shard: NodeView): Mark[] {
  const node = shard.id;
  const queue = getNodeState<ShardState>(shard)?.queue ?? [];
  const slots = Array.from({ length: QUEUE_CAPACITY }, (_, index): Mark => {
    const key = queue[index]?.comment.key;
    const slot = {
      type: 'token',
      node,
      at: at(node, 22 * index - 48, 0),
      width: 20,
      height: 22,
      size: 14,
      alt: '',
    } as const;
    if (key === undefined) return { ...slot, look: 'ghost', tone: 'plain' };
    return { ...slot, text: formatVideo(key), look: 'tint', tone: isViral(key) ? 'waiting' : 'stored' };
  });
  const name = getLetter(node);
  return [
    { type: 'body', node, tone: queue.length === QUEUE_CAPACITY ? 'waiting' : 'plain' },
    {
      type: 'text',
      node,
      at: at(node, -70, 0),
      text: name,
      size: 16,
      alt: `${queue.length} comments queued`,
    },
    ...slots,
  ];
}

export const commentsScene: RunningSystem['scene'] = {
  size: [418, 176],
  place: () => ({
    app: { at: [78, 84], shape: 'circle', size: [2 * RADIUS, 2 * RADIUS] },
    shard0: { at: [312, 24], shape: 'box', size: [166, 32] },
    shard1: { at: [312, 84], shape: 'box', size: [166, 32] },
    shard2: { at: [312, 144], shape: 'box', size: [166, 32] },
  }),
  draw: (_facts, run) => [
    ...drawApp(run),
    ...getRoleNodes(run.view, 'shard').flatMap((shard) => drawShard(run, shard)),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<PageMessages>(message);
    switch (kind) {
      case 'comment':
        return isViral(body.key) ? { glyph: 'star', size: 16 } : { tone: 'stored' };
      case 'read':
        return { glyph: 'browser', size: 16 };
      case 'rejected':
        return { tone: 'failed' };
      case 'saved':
      case 'rows':
        return null;
    }
  },
};
