/** The scene of a lease: whom the lock service has given it to, what each server believes, and the bookings. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { LockState } from '../lock-service';
import type { ServerState } from '../server';
import type { LeaseDisk, LeaseMessages } from '../types';

function formatHolder(holder: LockState['holder'] | undefined, getName: SceneRun['getName']): string {
  if (holder === null) return 'free';
  if (!holder || holder === 'unknown') return 'holder?';
  return `${getName(holder)}’s lease`;
}

function drawLock({ at, pick, getName }: SceneRun, lock: NodeView): Mark[] {
  const node = lock.id;
  const holder = getNodeState<LockState>(lock)?.holder;
  const [timer] = lock.timers;
  const text = formatHolder(holder, getName);
  return [
    { type: 'glyph', node, at: at(node), glyph: 'lock', size: 50 },
    { type: 'text', node, at: at(node, -58, -14), text: 'Lock service', align: 'end', size: pick(19, 16) },
    {
      type: 'text',
      node,
      at: at(node, 58, -14),
      text,
      align: 'start',
      size: pick(19, 16),
      tone: timer ? 'stored' : 'plain',
    },
    ...(timer
      ? [{ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt } as const]
      : []),
  ];
}

function drawServer({ at, pick, mark, history, getName }: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const [job] = state?.jobs ?? [];
  const requests = history.requests.filter((request) => request.node === node);
  const name: Mark = { type: 'text', node, at: at(node), text: getName(node), size: 28 };
  if (!state || requests.length === 0) return [name];
  const hasLock = job !== undefined && job.step !== 'acquiring';
  const textWithoutLock = job ? 'I wait for the lock' : state.lastResult;
  const toneWithoutLock = job ? 'waiting' : 'plain';
  const text = hasLock ? `I have token ${job.token}` : textWithoutLock;
  const isLeft = node === 'A';
  return [
    name,
    {
      type: 'token',
      node,
      text,
      size: pick(18, 14),
      tail: at(node, 0, pick(0, isLeft ? -16 : 16)),
      glyph: hasLock ? 'key' : undefined,
      at: pick(at(node, 0, -76), at(node, isLeft ? 42 : -42, isLeft ? -16 : 16)),
      align: pick('middle', isLeft ? 'start' : 'end'),
      tone: mark(requests, hasLock ? 'stored' : toneWithoutLock),
    },
  ];
}

function drawStorage({ at, pick, mark, history }: SceneRun, storage: NodeView): Mark[] {
  const node = storage.id;
  const { bookings = [], 'highest lock number': highest } = getNodeDisk<LeaseDisk>(storage);
  const tone = mark(getEffects(history, 'bookings'), bookings.length > 0 ? 'stored' : 'plain');
  const drawSide = (dx: number, dy: number, text: string, style = {}): Mark => ({
    type: 'text',
    node,
    at: at(node, dx, dy),
    text,
    size: pick(19, 15),
    align: dx < 0 ? 'end' : 'start',
    ...style,
  });
  return [
    { type: 'body', node, tone },
    { type: 'glyph', node, at: at(node, 0, 10), glyph: 'dining-table', size: 56 },
    drawSide(-54, 8, 'Storage'),
    drawSide(54, 8, formatList(bookings.slice(-2).map(({ guest }) => guest)) || 'table free', { tone }),
    ...(highest
      ? [drawSide(-54, 30, `has seen token ${highest}`, { size: pick(16, 14), isLight: true })]
      : []),
  ];
}

/** Describes an event by what it makes a node send, or by the token that a server receives. */
function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  if (trigger.type === 'restarted') return `${getName(String(trigger.node))} starts again.`;
  const sent = entries.find((entry) => entry.type === 'sent');
  if (trigger.type === 'timer fired' && trigger.node === 'lock')
    return sent ? `The lease ends, and ${getName(sent.to)} is next.` : 'The lease ends.';
  if (!sent) return null;
  const { kind, body } = asMessage<LeaseMessages>(sent);
  const [sender, receiver] = [sent.from, sent.to].map(getName);
  switch (kind) {
    case 'acquire':
      return `${sender} asks for the lock.`;
    case 'read':
      return `${sender} gets token ${body.token}, and asks if the table is free.`;
    case 'table':
      return `${receiver} reads “${body.isFree ? 'free' : 'taken'}”.`;
    case 'write':
      return `${sender} sends ${body.guest}’s booking, with token ${body.token}.`;
    case 'done':
      return `The storage accepts ${receiver}’s booking.`;
    case 'rejected':
      return `The storage refuses ${receiver}’s request.`;
    default:
      return null;
  }
}

export const lockScene: Scene = {
  place(pick) {
    const circle = (at: Point, size: number): NodePlace => ({ at, shape: 'circle', size: [size, size] });
    return {
      lock: circle(pick([380, 56], [180, 52]), 84),
      A: circle(pick([110, 200], [38, 198]), pick(92, 64)),
      B: circle(pick([650, 200], [322, 198]), pick(92, 64)),
      storage: { at: pick([380, 326], [180, 352]), shape: 'database', size: [88, 88] },
    };
  },

  draw: (run) =>
    run.view.nodes.flatMap((node) => {
      if (node.role === 'server') return drawServer(run, node);
      if (node.role === 'storage') return drawStorage(run, node);
      return drawLock(run, node);
    }),

  drawMessage(message) {
    const { kind, body } = asMessage<LeaseMessages>(message);
    switch (kind) {
      case 'acquire':
        return { text: 'lock?' };
      case 'lock':
        return { glyph: 'key', text: `token ${body.token}`, tone: 'stored' };
      case 'read':
        return { text: 'free?' };
      case 'table':
        return { text: body.isFree ? 'free' : 'taken' };
      case 'write':
        return { text: `${body.guest}, token ${body.token}`, tone: 'stored', look: 'solid' };
      case 'done':
        return { text: 'booked', tone: 'ok' };
      case 'rejected':
        return { text: 'refused', tone: 'waiting' };
      case 'release':
        return { text: 'unlock' };
      default:
        return null;
    }
  },

  describeEvent,
};
