/** A field is renamed: the name that each app writes, the names that Sam reads, and the pizzas that he bakes. */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount, formatDuration } from '#/engine/text';
import { detectField } from '../address-field';
import { getTimeoutTimerName } from '../app';
import { findTimeout, getOrderHistories, isWaiting } from '../order-outcomes';
import type { AddressField, LedgerEntry, OrdersDisk, OrdersMessages } from '../types';
import { createMarks, findNode } from './order-marks';

const MAX_PIZZAS = 16;
const WIDTH = 400;
const NAMES = ['address', 'deliverTo'] as const;

/** The old name is grey and the new one blue: in the apps, on the wires and in the kitchen. */
export const FIELDS = {
  address: { text: 'address', tone: 'plain', look: 'solid', size: 15 },
  deliverTo: { text: 'deliverTo', tone: 'stored', look: 'solid', size: 15 },
} as const satisfies Record<AddressField, Token>;

const getDisk = (run: SceneRun, node: string) => getNodeDisk<OrdersDisk>(findNode(run, node));
const getPizzas = ({ history }: SceneRun) => getEffects<LedgerEntry>(history, 'ledger');

const drawField = (run: SceneRun, node: string, y: number, field: AddressField): Mark =>
  createMarks(run, node).token([0, y], field, { ...FIELDS[field], width: 84, height: 22 });

function drawApp(run: SceneRun, node: string): Mark[] {
  return [
    createMarks(run, node).text([0, -15], `${run.getName(node)} writes`, { size: 15 }),
    drawField(run, node, 13, getDisk(run, node).field ?? 'address'),
  ];
}

function drawKitchen(run: SceneRun): Mark[] {
  const { text, person } = createMarks(run, 'kitchen');
  const reads = getDisk(run, 'kitchen').reads ?? { address: true, deliverTo: false };
  const fields = NAMES.filter((field) => reads[field]);
  const mood = getPizzas(run).some(({ value }) => !value.to) ? 'annoyed' : 'calm';
  return [
    person([0, -103], 'Sam', mood, 54),
    text([0, -60], `${run.getName('kitchen')} reads`, { size: 15 }),
    ...fields.map((field, i) => drawField(run, 'kitchen', -36 + 24 * i, field)),
  ];
}

/** Draws the pizzas in Sam's kitchen. One without an address carries a question mark. */
function drawPizzas(run: SceneRun): Mark[] {
  const pizzas = getPizzas(run);
  const lost = pizzas.filter(({ value }) => value.to === null);
  const shown = pizzas.slice(-MAX_PIZZAS);
  const columns = shown.length > 10 ? 6 : 5;
  const step = 126 / columns;
  const text = `${formatCount(pizzas.length, 'pizza')}${lost.length > 0 ? `, ${lost.length} without an address` : ''}`;
  return [
    {
      type: 'text',
      at: [WIDTH - (lost.length > 0 ? 4 : 72), 226],
      text,
      align: lost.length > 0 ? 'end' : 'middle',
      size: 15,
      tone: run.mark(pizzas, 'plain'),
    },
    ...shown.flatMap((pizza, i): Mark[] => {
      const at = run.at(
        'kitchen',
        step * ((i % columns) - (columns - 1) / 2),
        -5 + step * (1 + Math.floor(i / columns)),
      );
      const drawing: Mark = { type: 'glyph', at, glyph: 'pizza', size: step - 1, alt: '' };
      const sticker = { text: '?', look: 'solid', size: 16, width: 18, height: 20, alt: '' } as const;
      return lost.includes(pizza)
        ? [drawing, { type: 'token', at, tone: run.mark(pizza, 'waiting'), ...sticker }]
        : [drawing];
    }),
  ];
}

/** Draws Sam's deadline and the phone's, if he waits for his only app to stop using the old name. */
function drawDeadlines(run: SceneRun): Mark[] {
  const { view, history } = run;
  if (!view.params.extendsDualRead || findNode(run, 'web')) return [];
  const formatTimeLeft = (node: string, timerName: string) => {
    const timer = findNode(run, node)?.timers.find(({ name }) => name === timerName);
    return timer && formatDuration(1000 * Math.round((timer.dueAt - view.at) / 1000));
  };
  const orders = getOrderHistories(history).filter(({ from }) => from === 'phone');
  const untilTimeout = formatTimeLeft('phone', getTimeoutTimerName(orders.find(isWaiting)?.orderNumber ?? 0));
  const untilDrop = formatTimeLeft('kitchen', 'end dual read');
  const countdown = untilTimeout ? [`timeout in ${untilTimeout}`] : [];
  const phoneLines = orders.some(findTimeout) ? ['timed out'] : countdown;
  const phoneTone = orders.some(findTimeout) ? 'failed' : 'waiting';
  const kitchenLine = untilDrop ? `Sam removes “address” in ${untilDrop}` : 'Sam has removed “address”';
  const look = { size: 15, tone: 'waiting' } as const;
  return [
    ...phoneLines.map((line) =>
      createMarks(run, 'phone').text([-66, -48], line, { ...look, align: 'start', tone: phoneTone }),
    ),
    createMarks(run, 'kitchen').text([-78, 66], kitchenLine, { ...look, align: 'end' }),
  ];
}

function describeEvent({ trigger, entries }: SceneEvent): string | null {
  if (trigger.type === 'timer fired') {
    if (trigger.name === 'end dual read') return 'Sam stops reading “address”.';
    return trigger.name === 'next order' ? 'The phone sends an order.' : 'An order times out.';
  }
  if (trigger.type !== 'delivered' || trigger.from !== 'phone') return null;
  const writes = entries.filter((entry) => entry.type === 'persisted');
  if (writes.some(({ key }) => key === 'dual read ends at'))
    return 'Sam sees “address”, and starts his countdown again.';
  const isLost = writes.some(({ key, value }) => key === 'ledger' && (value as LedgerEntry).to === null);
  return isLost ? 'Sam finds no address, but confirms the order.' : 'Sam reads the order, and confirms it.';
}

export const renameScene: Scene = {
  size: [WIDTH, 240],
  maxBend: 20,
  place: (_, nodes) => ({
    phone: { at: [72, nodes.some(({ id }) => id === 'web') ? 88 : 132], shape: 'box', size: [140, 68] },
    web: { at: [72, 192], shape: 'box', size: [140, 68] },
    kitchen: { at: [328, 132], shape: 'box', size: [140, 154] },
  }),

  draw: (run) => [
    ...getRoleNodes(run.view, 'app').flatMap(({ id }) => drawApp(run, id)),
    ...drawKitchen(run),
    ...drawPizzas(run),
    ...drawDeadlines(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    const field = kind === 'order' && !('bytes' in body) && detectField(body);
    return field ? FIELDS[field] : null;
  },

  describeEvent,
};
