/** A field is renamed: the name that each app writes, the names that Sam reads, and the pizzas that he bakes. */

import type { Mark, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatDuration } from '#/engine/text';
import { detectField } from '../address-field';
import { getTimeoutTimerName } from '../app';
import { findTimeout, getOrderHistories, isConfirmed, isWaiting } from '../order-outcomes';
import type { AddressField, LedgerEntry, OrdersDisk, OrdersMessages } from '../types';
import { createMarks, findNode, isRunning } from './order-marks';

const MAX_PIZZAS = 16;

/** The old name is round and light, and the new one square and dark. */
const FIELDS = {
  address: { text: 'address', tone: 'stored' },
  deliverTo: { text: 'deliverTo', tone: 'stored', look: 'solid', width: 88 },
} as const satisfies Record<AddressField, Token>;

const getDisk = (run: SceneRun, node: string) => getNodeDisk<OrdersDisk>(findNode(run, node));
const getPizzas = ({ history }: SceneRun) => getEffects<LedgerEntry>(history, 'ledger');

function drawApp(run: SceneRun, node: 'phone' | 'web'): Mark[] {
  const { text, glyph, token } = createMarks(run, node);
  const field = getDisk(run, node).field ?? 'address';
  const confirmed = getOrderHistories(run.history).filter(
    (order) => order.from === node && isConfirmed(order),
  );
  return [
    glyph([-52, -28], node === 'phone' ? 'phone' : 'browser', 30, { tone: 'stored' }),
    text([-30, -28], run.getName(node), { align: 'start', size: 17 }),
    text([-50, 4], 'writes', { isLight: true, size: 15 }),
    token([24, 4], field, FIELDS[field]),
    text([0, 34], `${confirmed.length} confirmed`, {
      size: 15,
      tone: run.mark(
        confirmed.map(({ request }) => request),
        confirmed.length > 0 ? 'ok' : 'plain',
      ),
    }),
  ];
}

function drawKitchen(run: SceneRun): Mark[] {
  const { pick, mark } = run;
  const { text, person, token } = createMarks(run, 'kitchen');
  const reads = getDisk(run, 'kitchen').reads ?? { address: true, deliverTo: false };
  const fields = (['address', 'deliverTo'] as const).filter((field) => reads[field]);
  const latest = run.hasEnded || !isRunning(run, 'kitchen') ? undefined : getPizzas(run).at(-1);
  const mood = getPizzas(run).some(({ value }) => !value.to) ? 'annoyed' : 'calm';
  const bubble = { tone: mark(latest, 'ok' as const), tail: run.at('kitchen'), size: 17 };
  return [
    person(pick([0, -54], [-128, -9]), 'Sam', mood, pick(64, 44)),
    text(pick([0, -10], [-128, 22]), run.getName('kitchen'), { size: pick(18, 15) }),
    text(pick([0, 14], [-68, 0]), 'reads', { isLight: true, size: 15 }),
    ...fields.map((field, i) => token(pick([0, 42 + 33 * i], [4 + 94 * i, 0]), field, FIELDS[field])),
    ...(latest && pick(true, false)
      ? [token([0, -126], latest.value.to ? 'One pizza to Elm St' : 'One pizza to… nowhere', bubble)]
      : []),
  ];
}

function drawShelf(run: SceneRun): Mark[] {
  const { pick, mark } = run;
  const pizzas = getPizzas(run);
  const lost = pizzas.filter(({ value }) => value.to === null);
  const [columns, step] = [pick(4, 8), pick(48, 40)];
  const [left, top] = pick([586, 110], [40, 320]);
  const label = { type: 'text', at: pick<Point>([658, 306], [180, 390]), size: pick(18, 16) } as const;
  const count: Mark = { ...label, text: `${lost.length} without address`, tone: mark(pizzas, 'plain') };
  return [
    ...Array.from({ length: MAX_PIZZAS }, (_, i) => pizzas.slice(-MAX_PIZZAS)[i]).flatMap(
      (pizza, i): Mark[] => {
        const [x, y] = [left + step * (i % columns), top + step * Math.floor(i / columns)];
        const glyph: Mark = {
          type: 'glyph',
          at: [x, y],
          glyph: 'pizza',
          size: step - 2,
          count: pizza ? 1 : 0,
        };
        if (pizza?.value.to !== null) return [glyph];
        const sticker = { text: '?', look: 'solid', size: 15, height: 25, alt: '' } as const;
        return [glyph, { type: 'token', at: [x + 7, y + 7], tone: mark(pizza, 'waiting'), ...sticker }];
      },
    ),
    // Before the first loss, the count would give the story's answer away.
    ...(lost.length > 0 || run.hasEnded ? [count] : []),
  ];
}

/** If Sam waits for the old name to stop arriving, draws his deadline and that of the phone's oldest order. */
function drawDeadlines(run: SceneRun): Mark[] {
  const { view, history, pick } = run;
  if (!view.params.extendsDualRead) return [];
  const formatTimeLeft = (node: string, timerName: string) => {
    const timer = findNode(run, node)?.timers.find(({ name }) => name === timerName);
    return timer && formatDuration(1000 * Math.round((timer.dueAt - view.at) / 1000));
  };
  const orders = getOrderHistories(history).filter(({ from }) => from === 'phone');
  const untilTimeout = formatTimeLeft('phone', getTimeoutTimerName(orders.find(isWaiting)?.orderNumber ?? 0));
  const untilDrop = formatTimeLeft('kitchen', 'end dual read');
  const countdown = untilTimeout ? ['timeout', `in ${untilTimeout}`] : [];
  const phoneLines = orders.some(findTimeout) ? ['timed out'] : countdown;
  const kitchenLines = untilDrop ? ['drops “address”', `in ${untilDrop}`] : ['has dropped', '“address”'];
  const drawLines = (node: string, [x, y]: Point, lines: readonly string[]) =>
    lines.map((line, i) => createMarks(run, node).text([x, y + 20 * i], line, { tone: 'waiting' }));
  return [
    ...drawLines('phone', pick([0, 66], [-44, 64]), phoneLines),
    ...drawLines('kitchen', pick([0, 116], [112, -70]), kitchenLines),
  ];
}

function describeEvent({ trigger, entries }: SceneEvent): string | null {
  if (trigger.type === 'timer fired') {
    if (trigger.name === 'end dual read') return 'Sam drops “address”.';
    return trigger.name === 'next order' ? 'The apps send new orders.' : 'An order times out.';
  }
  if (trigger.type !== 'delivered' || trigger.from !== 'phone') return null;
  const writes = entries.filter((entry) => entry.type === 'persisted');
  if (writes.some(({ key }) => key === 'dual read ends at'))
    return 'Sam sees “address”, and starts his countdown again.';
  const isLost = writes.some(({ key, value }) => key === 'ledger' && (value as LedgerEntry).to === null);
  return isLost ? 'Sam finds no address, but confirms the order.' : 'Sam reads the order, and confirms it.';
}

export const renameScene: Scene = {
  place: (pick) => ({
    phone: { at: pick([88, 84], [88, 52]), shape: 'box', size: [164, 98] },
    web: { at: pick([176, 300], [272, 52]), shape: 'box', size: [164, 98] },
    kitchen: { at: pick([478, 186], [180, 260]), shape: 'box', size: pick([128, 196], [320, 70]) },
  }),

  draw: (run) => [
    ...drawApp(run, 'phone'),
    ...drawApp(run, 'web'),
    ...drawKitchen(run),
    ...drawShelf(run),
    ...drawDeadlines(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    const field = kind === 'order' && !('bytes' in body) && detectField(body);
    return field ? FIELDS[field] : { glyph: 'receipt', size: 24 };
  },

  describeEvent,
};
