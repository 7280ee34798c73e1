/**
 * The scene of a consumer group. The log's refunds stand above their payments, in the same columns, and a pointer shows
 * where the next consumer will start.
 */

import type { Mark, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Entry, NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { ConsumerState } from './consumer';
import { traceRefunds } from './spec';
import { type GroupDisk, type GroupMessages, storesOffsetInDatabase } from './types';

const SLOTS = 10;
/** A log of up to this many refunds has room for words. */
const WIDE_SLOTS = 3;
/** From the middle of the broker or the database. Their names stand left of the slots. */
const ROW = { nameX: -171, left: -128, width: 330 };
/** A try fast-forwards after this many payments, which only happens if the group never gets ahead. */
const WATCHED_PAYMENTS = 20;

const getDisk = ({ view }: SceneRun, role: string) => getNodeDisk<GroupDisk>(getRoleNodes(view, role)[0]);

const hasWideSlots = ({ history }: SceneRun) => getEffects(history, 'log').length <= WIDE_SLOTS;
/** Leaves one slot free, at which the offset points once all refunds are done. */
const getSlotWidth = (run: SceneRun) => ROW.width / ((hasWideSlots(run) ? WIDE_SLOTS : SLOTS) + 1);

const getSlot = (run: SceneRun, node: string, offset: number, dx = 0, dy = 0): Point =>
  run.at(node, ROW.left + (offset + 0.5) * getSlotWidth(run) + dx, dy);

/** Draws a label that points at the slot of an offset, from `dy` above or below it. */
function drawPointer(run: SceneRun, node: string, offset: number, dy: number, token: Token): Mark {
  const [end, y] = run.at(node, ROW.left + ROW.width, 0);
  const x = Math.min(getSlot(run, node, offset)[0], end);
  return {
    type: 'token',
    node,
    at: [Math.min(x, end - (dy < 0 ? 42 : 58)), y + dy],
    tail: [x, y],
    size: 14,
    height: 19,
    ...token,
  };
}

function drawBroker(run: SceneRun): Mark[] {
  const { at, params } = run;
  const node = 'broker';
  const { log = [], committed = 0, assignment } = getDisk(run, 'broker');
  const owner = assignment?.consumer ? `log assigned to ${assignment.consumer}` : 'log unassigned';
  const isWide = hasWideSlots(run);
  const end: Mark = {
    type: 'text',
    node,
    at: getSlot(run, node, log.length),
    text: 'end of log',
    size: 14,
    tone: 'plain',
    isLight: true,
  };
  return [
    { type: 'text', node, at: at(node, ROW.nameX, -8), text: run.getName(node), size: 15 },
    {
      type: 'text',
      node,
      at: at(node, ROW.nameX, 8),
      text: 'refund log',
      size: 14,
      isLight: true,
      alt: owner,
    },
    ...log.slice(0, SLOTS).flatMap(({ offset }): Mark[] => [
      {
        type: 'glyph',
        node,
        at: isWide ? getSlot(run, node, offset, -14) : getSlot(run, node, offset, 0, -8),
        glyph: 'receipt',
        size: isWide ? 28 : 19,
      },
      {
        type: 'text',
        node,
        at: isWide ? getSlot(run, node, offset, 14) : getSlot(run, node, offset, 0, 10),
        text: isWide ? `#${offset}` : String(offset),
        size: 14,
        alt: '',
        tone: offset < committed ? 'plain' : 'stored',
        isLight: offset < committed,
      },
    ]),
    ...(isWide ? [end] : []),
    drawPointer(run, node, committed, -33, {
      text: `committed ${committed}`,
      ...(!storesOffsetInDatabase(params) && { tone: 'stored', look: 'solid' }),
    }),
  ];
}

/** Says in two words what a consumer is doing. */
export function describeConsumer({ phase, position, failures, batch }: ConsumerState): string {
  if (phase === 'polling') return 'polling';
  if (phase === 'reading') return 'which offset?';
  if (phase === 'committing') return `commit ${(batch.at(-1)?.offset ?? 0) + 1}`;
  return failures > 0 ? `can’t read #${position}` : `paying #${position}`;
}

function drawConsumer(run: SceneRun, consumer: NodeView): Mark[] {
  const { at } = run;
  const node = consumer.id;
  const state = getNodeState<ConsumerState>(consumer);
  const { batch = [], position = 0, failures = 0 } = state ?? {};
  const isOwner = getDisk(run, 'broker').assignment?.consumer === node;
  const unpaid = batch.filter(({ offset }) => offset >= position);
  const step = Math.min(20, 64 / unpaid.length);
  const marks: (Mark | false)[] = [
    isOwner && { type: 'body', node, tone: 'stored' },
    { type: 'text', node, at: at(node, 0, -19), text: run.getName(node), size: 14 },
    unpaid.length === 0 && { type: 'glyph', node, at: at(node), glyph: 'gear', size: 22 },
    ...unpaid.map(
      (_, i): Mark => ({
        type: 'glyph',
        node,
        at: at(node, step * (i - (unpaid.length - 1) / 2), 0),
        glyph: 'receipt',
        size: 22,
      }),
    ),
    {
      type: 'text',
      node,
      at: at(node, 0, 19),
      text: state ? describeConsumer(state) : 'memory lost',
      tone: failures > 0 ? 'failed' : undefined,
      size: 14,
      isLight: true,
    },
    !isOwner &&
      batch.length > 0 && {
        type: 'text',
        node,
        at: at(node, 0, 40),
        text: 'replaced',
        size: 14,
        tone: 'waiting',
      },
  ];
  return marks.filter((shown) => shown !== false);
}

/** Draws what a refund's customer has got: nothing, a coin, or too many. */
function drawPayment(run: SceneRun, refund: ReturnType<typeof traceRefunds>[number], slot: number): Mark[] {
  const { entry, offset, repeats, isPaid, isDeadLetter } = refund;
  const node = 'database';
  const isWide = hasWideSlots(run);
  const harm = run.mark(isPaid ? repeats : [entry, ...repeats], undefined);
  const isRepeated = repeats.length > 0;
  const at = isWide ? getSlot(run, node, slot, -16) : getSlot(run, node, slot, 0, isRepeated ? -8 : 0);
  const glyph = { type: 'glyph', node, at, size: isWide ? 28 : 22 } as const;
  const label = { type: 'text', node, size: 14, tone: harm ?? 'plain', isLight: !harm } as const;
  if (isDeadLetter) return [{ ...glyph, glyph: 'bin', alt: `${offset} is set aside` }];
  if (!isPaid)
    return [
      {
        ...label,
        at: getSlot(run, node, slot),
        text: isWide ? 'not paid' : '$0',
        alt: `${offset} is unpaid`,
      },
    ];
  const coin: Mark = { ...glyph, glyph: 'coin', count: repeats.length + 1, alt: `${offset} is paid` };
  const noteAt = isWide ? getSlot(run, node, slot, 17) : getSlot(run, node, slot, 0, 11);
  if (!isRepeated) return isWide ? [coin, { ...label, at: noteAt, text: 'paid', alt: '' }] : [coin];
  const again: Mark = {
    type: 'token',
    node,
    at: noteAt,
    width: 28,
    height: isWide ? 24 : 16,
    size: 14,
    look: 'solid',
    tone: harm ?? 'waiting',
    text: `×${repeats.length + 1}`,
    alt: `${offset} is paid again`,
  };
  return [coin, again];
}

/** Underlines the paid refunds that the next consumer would get again. */
function drawUncommitted(run: SceneRun): Mark[] {
  const node = 'database';
  const { committed = 0 } = getDisk(run, 'broker');
  const { payments = [] } = getDisk(run, node);
  const last = Math.min(SLOTS - 1, Math.max(...payments.map(({ offset }) => offset)));
  if (last < committed) return [];
  const [x, y] = getSlot(run, node, (committed + last) / 2, 0, 26);
  const width = (last - committed + 1) * getSlotWidth(run) - 6;
  const textX = Math.min(x, run.at(node, ROW.left + ROW.width - 66, 0)[0]);
  return [
    { type: 'token', node, at: [x, y], width, height: 5, tone: 'waiting', look: 'solid' },
    { type: 'text', node, at: [textX, y + 12], text: 'paid, not committed', size: 14, tone: 'waiting' },
  ];
}

function drawDatabase(run: SceneRun): Mark[] {
  const { at, history, params } = run;
  const node = 'database';
  const { payments = [], 'stored offset': stored = 0 } = getDisk(run, node);
  const total = formatCount(payments.length, 'payment');
  return [
    { type: 'text', node, at: at(node, ROW.nameX, -8), text: run.getName(node), size: 15 },
    { type: 'text', node, at: at(node, ROW.nameX, 8), text: 'payments', size: 14, isLight: true, alt: total },
    ...traceRefunds(history)
      .slice(0, SLOTS)
      .flatMap((refund, slot) => drawPayment(run, refund, slot)),
    ...(storesOffsetInDatabase(params)
      ? [
          drawPointer(run, node, stored, 36, {
            text: `stored offset ${stored}`,
            tone: 'stored',
            look: 'solid',
          }),
        ]
      : drawUncommitted(run)),
  ];
}

function omitRepetition(trace: readonly Entry[]): readonly Entry[] {
  const last = trace.filter((entry) => entry.type === 'persisted' && entry.key === 'payments')[
    WATCHED_PAYMENTS
  ];
  return last ? trace.filter(({ id }) => id <= last.id) : trace;
}

function describeEvent({ trigger, entries }: SceneEvent): string | null {
  const { node } = trigger;
  if (trigger.type === 'timer fired') {
    if (node === 'broker') return 'The broker replaces the slow consumer.';
    const sent = entries.find((entry) => entry.type === 'sent');
    const request = sent && asMessage<GroupMessages>(sent);
    return request?.kind === 'write'
      ? `Consumer ${node} sends payment #${request.body.refund.offset}.`
      : null;
  }
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<GroupMessages>(trigger);
  if (kind === 'batch') return `Consumer ${node} gets the log.`;
  if (kind === 'offset') return `Consumer ${node} reads stored offset ${body.offset}.`;
  if (kind === 'rejected')
    return `The ${trigger.from} rejects ${node}’s ${trigger.from === 'broker' ? 'commit' : 'payment'}.`;
  const hasPaid = entries.some((entry) => entry.type === 'persisted' && entry.key === 'payments');
  return kind === 'write' && hasPaid
    ? `The database pays refund #${body.refund.offset} for ${trigger.from}.`
    : null;
}

export const refundsScene: Scene = {
  size: [428, 238],
  maxBend: 2,

  place: () => ({
    broker: { at: [214, 43], shape: 'box', size: [420, 38] },
    A: { at: [48, 117], shape: 'box', size: [92, 60] },
    B: { at: [380, 117], shape: 'box', size: [92, 60] },
    database: { at: [214, 191], shape: 'box', size: [420, 40] },
  }),

  draw: (run) => [
    ...drawBroker(run),
    ...getRoleNodes(run.view, 'consumer').flatMap((consumer) => drawConsumer(run, consumer)),
    ...drawDatabase(run),
  ],

  drawMessage(message): Token | null {
    const { kind, body } = asMessage<GroupMessages>(message);
    switch (kind) {
      case 'batch':
        return {
          text: `from #${body.refunds[0]?.offset}`,
          glyph: 'receipt',
          tone: 'stored',
          size: 15,
        };
      case 'write':
        return {
          text: `#${body.refund.offset}`,
          glyph: body.refund.isMalformed ? 'receipt' : 'coin',
          size: 15,
        };
      case 'commit':
        return { text: `commit ${body.offset}`, tone: 'stored', look: 'solid' };
      case 'read':
        return { text: 'offset?' };
      // The broker's replies are dots, which have room to pass a repeated commit.
      case 'committed':
        return { tone: 'ok', look: 'solid', size: 9 };
      case 'rejected':
        return {
          ...(message.from === 'broker' ? { size: 9 } : { text: kind }),
          tone: 'plain',
          look: 'solid',
        };
      // The database's replies are too quick to watch, and polls never end.
      case 'offset':
      case 'written':
      case 'poll':
        return null;
    }
  },

  describeEvent,

  omitRepetition,
};
