/** The scene of a lease: whom the lock service has given it to, what each server believes, and the bookings. */

import type { Mark, Scene, SceneEvent, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatNamed } from '#/engine/text';
import type { LockState } from '../lock-service';
import type { ServerState } from '../server';
import type { LeaseDisk, LeaseMessages } from '../types';
import {
  drawDiningRoom,
  getSide,
  MIDDLE_X,
  placeSpeech,
  SERVER_PLACES,
  STAGE_SIZE,
  TEXT_SIZE,
} from './restaurant';

export const STEP_SPEECH = {
  acquiring: 'May I lead?',
  reading: 'Is it free?',
  working: 'I read “free”',
  checked: 'Lease is OK',
  rechecked: 'Still OK',
  writing: 'I write',
} as const;

/** Tokens are drawn only where the storage looks at them. */
export const usesTokens = ({ checks }: SceneRun['params']) => checks !== 'nothing' && checks !== 'free table';

function formatHolder(holder: LockState['holder'] | undefined, getName: SceneRun['getName']): string {
  if (holder === null) return 'no lease';
  if (!holder || holder === 'unknown') return 'holder?';
  return `${getName(holder)}’s lease`;
}

export function drawLock({ at, getName }: SceneRun, lock: NodeView): Mark[] {
  const node = lock.id;
  const [timer] = lock.timers;
  const text = formatHolder(getNodeState<LockState>(lock)?.holder, getName);
  const label = { type: 'text', node, size: TEXT_SIZE } as const;
  const marks: Mark[] = [
    { type: 'glyph', node, at: at(node), glyph: 'lock', size: 28 },
    { ...label, at: at(node, -30, -20), text: 'Lock service', align: 'end' },
    { ...label, at: at(node, 30, -20), text, align: 'start', tone: timer ? 'ok' : 'plain' },
  ];
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks;
}

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const { at, history, params, getName } = run;
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const [job] = state?.jobs ?? [];
  const requests = history.requests.filter((request) => request.node === node);
  const hasLease = job !== undefined && job.step !== 'acquiring';
  const name = getName(node);
  const marks: Mark[] = [{ type: 'text', node, at: at(node, 0, hasLease ? -18 : 0), text: name, size: 18 }];
  if (!state || requests.length === 0) return marks;
  const [x, y] = at(node);
  const inward = -getSide(at(node));
  const hasWoken = run
    .getRecentEntries(run.now + 1)
    .some((entry) => entry.type === 'resumed' && entry.node === node);
  if (hasWoken && server.status !== 'paused')
    marks.push({
      type: 'text',
      node,
      at: [x - 2 * inward, y + 56],
      text: 'was frozen',
      size: 14,
      tone: 'plain',
    });
  const text = job ? STEP_SPEECH[job.step] : state.lastResult;
  marks.push(
    { type: 'arrow', at: [x + 76 * inward, y + 70], to: [x + 28 * inward, y + 26], tone: 'plain', alt: '' },
    {
      ...placeSpeech(at(node), 36),
      // What a paused server believes is the point, so its speech doesn't fade with it.
      ...(server.status === 'paused' ? { alt: `${name}: ${text}` } : { node }),
      text,
      tone: hasLease ? 'ok' : 'plain',
    },
  );
  if (!hasLease) return marks;
  const hasToken = usesTokens(params);
  marks.push(
    { type: 'body', node, tone: 'ok' },
    {
      type: 'glyph',
      node,
      at: at(node, hasToken ? -13 : 0, 5),
      glyph: 'crown',
      size: 24,
      alt: 'acts as leader',
    },
  );
  if (hasToken)
    marks.push({
      type: 'text',
      node,
      at: at(node, 14, 6),
      text: `#${job.token}`,
      alt: `token ${job.token}`,
      tone: 'ok',
    });
  return marks;
}

/** Draws the storage with the guests for whom it has booked the table. */
export function drawStorage(
  { at, params }: SceneRun,
  storage: NodeView,
  guests: readonly string[],
  tone: SceneTone,
): Mark[] {
  const node = storage.id;
  const highest = getNodeDisk<LeaseDisk>(storage)['highest lock number'];
  const label = { type: 'text', node, size: TEXT_SIZE } as const;
  const marks: Mark[] = [
    { type: 'body', node, tone },
    { ...label, at: at(node, 0, -3), text: 'Storage' },
    { ...label, at: at(node, 0, 15), text: guests.join(', ') || 'free', tone, size: 15 },
  ];
  if (usesTokens(params))
    marks.push({
      ...label,
      at: at(node, 0, 39),
      text: `highest: ${highest ? `#${highest}` : 'none'}`,
      tone: highest ? 'ok' : 'plain',
    });
  return marks;
}

/** Describes an event by what it makes a node send, or by the token that a server receives. */
function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  if (trigger.type === 'restarted')
    return `${formatNamed('Server', getName(String(trigger.node)))} starts again.`;
  const sent = entries.find((entry) => entry.type === 'sent');
  if (trigger.type === 'timer fired' && trigger.node === 'lock')
    return sent ? `The lease ends, and ${getName(sent.to)} is next.` : 'The lease ends.';
  if (!sent) return null;
  const { kind, body } = asMessage<LeaseMessages>(sent);
  const [sender, receiver] = [sent.from, sent.to].map(getName);
  switch (kind) {
    case 'acquire':
      return `Server ${sender} asks for the lock.`;
    case 'read':
      return `Server ${sender} gets token ${body.token}, and asks if the table is free.`;
    case 'table':
      return `Server ${receiver} reads “${body.isFree ? 'free' : 'taken'}”.`;
    case 'write':
      return `Server ${sender} sends ${body.guest}’s booking, with token ${body.token}.`;
    case 'done':
      return `The storage accepts ${receiver}’s booking.`;
    case 'rejected':
      return `The storage refuses ${receiver}’s request.`;
    default:
      return null;
  }
}

export const lockScene: Scene = {
  size: STAGE_SIZE,
  maxBend: 10,
  place: () => ({
    lock: { at: [MIDDLE_X, 30], shape: 'circle', size: [40, 40] },
    ...SERVER_PLACES,
    storage: { at: [MIDDLE_X, 98], shape: 'database', size: [80, 58] },
  }),

  draw: (run) => [
    ...drawDiningRoom(run),
    ...run.view.nodes.flatMap((node) => {
      if (node.role === 'server') return drawServer(run, node);
      if (node.role !== 'storage') return drawLock(run, node);
      const { bookings = [] } = getNodeDisk<LeaseDisk>(node);
      const tone = run.mark(getEffects(run.history, 'bookings'), bookings[0] ? 'stored' : 'plain');
      const guests = bookings.slice(-2).map(({ guest }) => guest);
      return drawStorage(run, node, guests, tone);
    }),
  ],

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<LeaseMessages>(message);
    const addToken = (text: string, token: number) => (usesTokens(params) ? `${text} #${token}` : text);
    switch (kind) {
      case 'acquire':
        return { text: 'lease?' };
      case 'lock':
        return { glyph: 'crown', text: addToken('lease', body.token), tone: 'ok' };
      case 'read':
        return { text: params.checks === 'write tokens' ? 'free?' : addToken('free?', body.token) };
      case 'table':
        return { text: body.isFree ? 'free' : 'taken' };
      case 'write':
        return { text: addToken(body.guest, body.token), tone: 'stored', look: 'solid' };
      case 'done':
        return { text: 'booked', tone: 'ok' };
      case 'rejected':
        return { text: 'refused' };
      case 'release':
        return { text: 'unlock' };
      default:
        return null;
    }
  },

  describeEvent,
};
