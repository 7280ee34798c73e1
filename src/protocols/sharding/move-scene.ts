/** One video moves between two shards, with so few comments that each has an author. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { Comment, KeyOwner, ShardingDisk, ShardingMessages, ShardState } from './types';

/** By the ID of their comment. */
const AUTHORS = ['Ann', 'Ben'];

const formatComment = ({ id }: Comment) => `${AUTHORS[id]}’s comment`;
const findRequest = ({ history }: SceneRun, id: number) =>
  history.requests.find((request) => request.id === id);
const getOwner = ({ history }: SceneRun) =>
  getEffects<KeyOwner>(history, 'moves').at(-1)?.value.shard ?? 'shard0';

function drawAuthor(run: SceneRun, name: string, id: number): Mark[] {
  const [x, y] = [28, 40 + 132 * id];
  const request = findRequest(run, id);
  const isConfirmed = request?.outcome === 'ok';
  return [
    { type: 'person', at: [x, y], name, mood: getMood(request), size: 48 },
    { type: 'text', at: [x + 30, y - 8], text: name, align: 'start' },
    {
      type: 'text',
      at: [x + 30, y + 10],
      align: 'start',
      text: isConfirmed ? 'told “saved”' : 'waiting',
      tone: isConfirmed ? 'ok' : 'waiting',
      size: 14,
    },
  ];
}

function drawShard(run: SceneRun, shard: NodeView): Mark[] {
  const { at, mark, getName } = run;
  const node = shard.id;
  const isOwner = getOwner(run) === node;
  const { comments = [] } = getNodeDisk<ShardingDisk>(shard);
  const queue = getNodeState<ShardState>(shard)?.queue ?? [];
  const rows = AUTHORS.flatMap((name, id): Mark | [] => {
    const row = {
      type: 'token',
      node,
      at: at(node, 0, 5 + 23 * id),
      width: 118,
      height: 21,
      size: 14,
    } as const;
    const harm = mark(findRequest(run, id), undefined);
    const saved = comments.find((comment) => comment.id === id);
    const place = queue.findIndex(({ comment }) => comment.id === id);
    if (saved) return { ...row, text: formatComment(saved), tone: harm ?? 'stored', look: 'solid' };
    if (place >= 0)
      return { ...row, text: `${name}’s: ${place === 0 ? 'saving…' : 'queued'}`, tone: 'waiting' };
    return harm ? { ...row, text: `${name}’s is missing`, tone: harm } : [];
  });
  return [
    { type: 'body', node, tone: isOwner ? 'stored' : 'plain' },
    {
      type: 'text',
      node,
      at: at(node, 0, -15),
      text: `${getName(node)} (${node === 'shard0' ? 'old' : 'new'})`,
      size: 14,
    },
    ...(isOwner ? [{ type: 'glyph', node, at: at(node, -44, -39), glyph: 'video', size: 28 } as const] : []),
    ...rows,
  ];
}

function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  const name = getName(String(trigger.node));
  if (trigger.type === 'invoked')
    return trigger.f === 'switch' ? 'The app now reads only the new shard.' : null;
  const message = entries.find((entry) => entry.type === 'sent') ?? trigger;
  if (message.type !== 'sent' && message.type !== 'delivered') return null;
  const { kind, body } = asMessage<ShardingMessages>(message);
  if (message.type === 'delivered')
    return kind === 'comment' ? `${name} has ${formatComment(body)}, but hasn’t saved it yet.` : null;
  if (kind === 'saved') return `${name} saves and confirms ${formatComment(body)}.`;
  return kind === 'exported'
    ? `${name} sends a copy with ${formatCount(body.comments.length, 'comment')}.`
    : null;
}

export const moveScene: Scene = {
  size: [418, 212],
  maxBend: 14,
  place: () => ({
    app: { at: [52, 106], shape: 'box', size: [100, 52] },
    shard0: { at: [350, 54], shape: 'database', size: [130, 94] },
    shard1: { at: [350, 163], shape: 'database', size: [130, 94] },
  }),

  draw: (run) => [
    ...AUTHORS.flatMap((name, id) => drawAuthor(run, name, id)),
    { type: 'text', node: 'app', at: run.at('app', 0, -10), text: run.getName('app') },
    {
      type: 'text',
      node: 'app',
      at: run.at('app', 0, 11),
      text: `reads ${run.getName(getOwner(run))}`,
      tone: 'stored',
      size: 14,
    },
    ...getRoleNodes(run.view, 'shard').flatMap((shard) => drawShard(run, shard)),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<ShardingMessages>(message);
    if (kind === 'comment') return { glyph: 'chat', text: AUTHORS[body.id], tone: 'stored' };
    return kind === 'export' ? { text: 'copy now' } : null;
  },

  describeEvent,
};
