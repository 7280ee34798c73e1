/** The scene of a consumer group: the log with its committed offset, above the payments in the same columns. */

import type { Mark, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Entry, NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { ConsumerState } from './consumer';
import { traceRefunds } from './spec';
import { type GroupDisk, type GroupMessages, storesOffsetInDatabase } from './types';

const SLOTS = 10;
const WIDE_SLOTS = 3;
/** A try fast-forwards after this many payments, which only happens if the group never gets ahead. */
const WATCHED_PAYMENTS = 20;

const getDisk = ({ view }: SceneRun, role: string) => getNodeDisk<GroupDisk>(getRoleNodes(view, role)[0]);

/** Whether the log is so short that its slots have room for words. */
const hasWideSlots = (run: SceneRun) => (getDisk(run, 'broker').log?.length ?? SLOTS) <= WIDE_SLOTS;
const getSlotWidth = (run: SceneRun) => (hasWideSlots(run) ? 108 : 29);

function getSlot(run: SceneRun, node: string, offset: number): Point {
  const width = getSlotWidth(run);
  return run.at(node, -165 + width / 2 + offset * (width + 3), 0);
}

/** Draws a box's name on the left, and a note on the right. */
function drawHeader({ at, getName }: SceneRun, node: string, dy: number, note: string): Mark[] {
  const dx = 166;
  return [
    { type: 'text', node, at: at(node, -dx, dy), text: getName(node), align: 'start', size: 16 },
    { type: 'text', node, at: at(node, dx, dy), text: note, align: 'end', size: 14, isLight: true },
  ];
}

function drawBroker(run: SceneRun): Mark[] {
  const { at } = run;
  const node = 'broker';
  const { log = [], committed = 0, assignment } = getDisk(run, 'broker');
  const owner = assignment?.consumer ? `log assigned to ${assignment.consumer}` : 'log unassigned';
  return [
    ...drawHeader(run, node, -28, ''),
    { type: 'text', node, at: at(node, -25, -28), text: owner, size: 14, isLight: true },
    ...log.slice(0, SLOTS).map(
      ({ offset }): Mark => ({
        type: 'token',
        node,
        text: hasWideSlots(run) ? `refund #${offset}` : String(offset),
        width: getSlotWidth(run),
        height: 21,
        size: 15,
        alt: '',
        at: getSlot(run, node, offset),
        tone: 'stored',
        look: offset < committed ? 'tint' : 'outline',
      }),
    ),
    {
      type: 'token',
      node,
      text: `committed ${committed}`,
      tone: 'stored',
      look: 'solid',
      at: at(node, 170, -28),
      align: 'end',
      size: 14,
      height: 19,
    },
  ];
}

function describeConsumer({ phase, position, failures, batch }: ConsumerState): string {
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
  const step = 9;
  return [
    { type: 'text', node, at: at(node, 0, -13), text: run.getName(node), size: 14 },
    {
      type: 'dots',
      node,
      size: step - 1,
      step: [step, 0],
      at: at(node, (step * (1 - batch.length)) / 2, 0),
      items: batch.map(({ offset }) => ({ tone: 'stored', look: offset < position ? 'solid' : 'outline' })),
    },
    {
      type: 'text',
      node,
      at: at(node, 0, batch.length > 0 ? 14 : 10),
      text: state ? describeConsumer(state) : 'memory lost',
      tone: failures > 0 ? 'waiting' : undefined,
      size: 14,
      isLight: true,
    },
  ];
}

function drawDatabase(run: SceneRun): Mark[] {
  const { mark, history, params } = run;
  const node = 'database';
  const { payments = [], 'stored offset': stored = 0 } = getDisk(run, 'database');
  const total = formatCount(payments.length, 'payment');
  const cell = {
    type: 'token',
    node,
    width: getSlotWidth(run),
    height: 23,
    size: 14,
  } as const;
  const refunds = traceRefunds(history).slice(0, SLOTS);
  return [
    ...drawHeader(
      run,
      node,
      27,
      storesOffsetInDatabase(params) ? `${total}, stored offset ${stored}` : total,
    ),
    ...refunds.flatMap(({ entry, offset, repeats, isPaid, isDeadLetter }, slot): Mark[] => {
      const at = getSlot(run, node, slot);
      if (isDeadLetter)
        return [{ type: 'glyph', node, at, glyph: 'mail', size: 22, alt: `${offset} is set aside` }];
      if (!isPaid)
        return [
          {
            ...cell,
            at,
            text: hasWideSlots(run) ? 'not paid' : String(offset),
            look: 'ghost',
            tone: mark([entry, ...repeats], undefined),
            alt: `${offset} is unpaid`,
          },
        ];
      const coin: Mark = {
        type: 'glyph',
        node,
        at,
        glyph: 'coin',
        size: 23,
        alt: `${offset} is paid`,
      };
      const again: Mark = {
        ...cell,
        at,
        look: 'solid',
        tone: mark(repeats, 'waiting'),
        text: `${hasWideSlots(run) ? 'paid ' : ''}×${repeats.length + 1}`,
        alt: `${offset} is paid again`,
      };
      return repeats.length > 0 ? [coin, again] : [coin];
    }),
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
    return request?.kind === 'write' ? `${node} sends payment #${request.body.refund.offset}.` : null;
  }
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<GroupMessages>(trigger);
  if (kind === 'batch') return `${node} gets the log.`;
  if (kind === 'offset') return `${node} reads stored offset ${body.offset}.`;
  if (kind === 'rejected')
    return `The ${trigger.from} rejects ${node}’s ${trigger.from === 'broker' ? 'commit' : 'payment'}.`;
  const hasPaid = entries.some((entry) => entry.type === 'persisted' && entry.key === 'payments');
  return kind === 'write' && hasPaid
    ? `The database pays refund #${body.refund.offset} for ${trigger.from}.`
    : null;
}

export const refundsScene: Scene = {
  size: [396, 264],
  maxBend: 2,

  place: () => ({
    broker: { at: [198, 39], shape: 'box', size: [354, 30] },
    A: { at: [52, 133], shape: 'box', size: [100, 62] },
    B: { at: [344, 133], shape: 'box', size: [100, 62] },
    database: { at: [198, 227], shape: 'box', size: [354, 30] },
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
          glyph: 'mail',
          tone: 'stored',
          size: 15,
        };
      case 'write':
        return {
          text: `#${body.refund.offset}`,
          glyph: body.refund.isMalformed ? 'mail' : 'coin',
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
          tone: 'waiting',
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
