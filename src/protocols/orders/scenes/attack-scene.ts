/** An attack on an order: the digit that Nora writes, what your router passes on, and what Sam reads. */

import type { Mark, NodePlace, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import { formatCount } from '#/engine/text';
import { formatSecureOrder } from '../labels';
import { getRecorded, isWaiting, measureOrders, type OrderHistory } from '../order-outcomes';
import { CARD_NUMBER } from '../secure-channel';
import { getPrivateKey, getPublicKey } from '../toy-cipher';
import { isSameOrder, type OrderStatus, type OrdersMessages } from '../types';
import { createMarks, getCustomerMood, isRunning } from './order-marks';

const MAX_PIZZAS = 10;
const KEY_OWNERS = { phone: 'Nora’s', router: 'yours', kitchen: 'Sam’s' };

type Words = readonly [text: string, tone: SceneTone];

const PHONE_WORDS: Readonly<Record<Exclude<OrderStatus, 'pending'>, Words>> = {
  confirmed: ['Confirmed', 'ok'],
  'confirmed-late': ['Confirmed, but late', 'waiting'],
  'timed-out': ['No reply', 'waiting'],
  'wrong-address': ['Refused', 'waiting'],
  'invalid-certificate': ['That’s not Sam’s key', 'waiting'],
};

/** A byte of the order. Its bits that differ from `original` stand out in `tone`. */
interface Digit {
  readonly byte: number;
  readonly original: number;
  readonly label: string;
  readonly tone?: SceneTone;
}

const toByte = (amount: number) => String(amount).charCodeAt(0);

/** Returns a place in the column below a node, or on a phone in the row beside it. */
const getOffset = ({ pick }: SceneRun, dx: number, wideY: number, narrowY: number): Point =>
  pick([dx, wideY], [178 + dx, narrowY]);

function drawPortrait(run: SceneRun, node: string): Mark {
  const { pick, history } = run;
  const { glyph, person } = createMarks(run, node);
  const [offset, size] = [pick<Point>([0, -12], [0, -11]), pick(64, 42)];
  if (node === 'router') return glyph(offset, 'router', pick(56, 38), { tone: 'stored' });
  if (node === 'kitchen') return person(offset, 'Sam', 'calm', size);
  const mood = getCustomerMood(measureOrders(history).histories);
  return person(offset, 'Nora', mood, size);
}

function drawParty(run: SceneRun, node: string, words?: Words, digit?: Digit): Mark[] {
  const { pick } = run;
  const { text, token } = createMarks(run, node);
  const bits = [7, 6, 5, 4, 3, 2, 1, 0].map((bit, i) => {
    const at = getOffset(run, pick(26, 25) * (i - 3.5), 92, -1);
    const cell = { width: 23, height: pick(32, 27), size: pick(18, 16), alt: '' };
    if (!digit) return token(at, '', { ...cell, look: 'ghost' });
    const isChanged = ((digit.byte ^ digit.original) >> bit) & 1;
    return token(
      at,
      String((digit.byte >> bit) & 1),
      isChanged ? { ...cell, tone: digit.tone, look: 'solid' } : cell,
    );
  });
  const bubble = { tone: words?.[1], size: pick(17, 15), tail: run.at(node, 0, pick(0, -32)) };
  return [
    drawPortrait(run, node),
    text([0, pick(30, 17)], run.getName(node), { size: pick(17, 14) }),
    ...(words && isRunning(run, node) ? [token(getOffset(run, 0, -84, -32), words[0], bubble)] : []),
    ...bits,
    ...(digit ? [text(getOffset(run, 0, 124, 22), digit.label, { size: pick(16, 14), isLight: true })] : []),
  ];
}

function drawPhone(run: SceneRun, order: OrderHistory | undefined): Mark[] {
  if (!order) return drawParty(run, 'phone');
  const { amount, status, request } = order;
  const [text, tone] =
    status === 'pending'
      ? [`${formatCount(amount, 'pizza')}, please`, 'plain' as const]
      : PHONE_WORDS[status];
  const words: Words = [text, run.mark(request, tone)];
  const digit = { byte: toByte(amount), original: toByte(amount), label: `the digit “${amount}”, in bits` };
  const marks = createMarks(run, 'phone');
  return [
    ...drawParty(run, 'phone', status !== 'pending' || isWaiting(order) ? words : undefined, digit),
    ...run.pick(
      [marks.glyph([0, 182], 'card', 80), marks.text([0, 230], `card ${CARD_NUMBER}`, { tone: 'plain' })],
      [],
    ),
  ];
}

function drawRouter(run: SceneRun, order: OrderHistory | undefined): Mark[] {
  const { history, mark, params, pick } = run;
  const { text, glyph } = createMarks(run, 'router');
  const forwarding = getRecorded(history, 'order forwarded').at(-1)?.value;
  const cardReads = getRecorded(history, 'card read');
  const hasCard = cardReads.length > 0;
  const isChanged = forwarding?.received !== forwarding?.forwarded;
  const change = params.attack === 'impersonate' ? 'rewritten' : 'one bit flipped';
  const intactHandling = String(params.attack).startsWith('copy') ? 'and copied' : 'unchanged';
  const handling = isChanged ? change : intactHandling;
  const digit = forwarding && {
    byte: forwarding.forwarded,
    original: forwarding.received,
    label: `${params.encrypts ? 'encrypted' : 'plain text'}, ${handling}`,
    tone: mark(order?.entries, 'waiting' as const),
  };
  const isNoise = params.encrypts && forwarding;
  const tone = mark(cardReads, 'plain');
  let words: Words | undefined;
  if (hasCard) words = ['I can read it', tone];
  else if (isNoise) words = ['Just noise to me', tone];
  return [
    ...drawParty(run, 'router', words, digit),
    ...(hasCard || pick(true, false)
      ? [
          glyph(getOffset(run, pick(0, -70), 182, 48), 'card', pick(80, 34), { count: hasCard ? 1 : 0 }),
          text(
            getOffset(run, pick(0, 20), 230, 48),
            hasCard ? `card ${CARD_NUMBER} stolen` : 'no card number',
            { tone },
          ),
        ]
      : []),
  ];
}

function drawKitchen(run: SceneRun, order: OrderHistory | undefined, pizzas: number): Mark[] {
  const { history, mark, pick } = run;
  const { glyph } = createMarks(run, 'kitchen');
  const { surplus } = measureOrders(history);
  const amount = order?.entries.at(-1)?.value.amount;
  const isRejected =
    order && getRecorded(history, 'order discarded').some(({ value }) => isSameOrder(value, order));
  const tone = mark([...surplus, ...(order?.entries ?? [])], 'ok' as const);
  const digit =
    order && amount !== undefined
      ? {
          byte: toByte(amount),
          original: toByte(order.amount),
          label: `Sam reads the digit “${amount}”`,
          tone,
        }
      : undefined;
  let words: Words | undefined;
  if (isRejected && amount === undefined) words = ['Wrong MAC. Rejected.', 'waiting'];
  else if (pizzas > 0) words = [`${formatCount(pizzas, 'pizza')}, coming up`, tone];
  const count = Math.min(MAX_PIZZAS, pizzas || pick(1, 0));
  const columns = pick(5, MAX_PIZZAS);
  return [
    ...drawParty(run, 'kitchen', words, digit),
    ...Array.from({ length: count }, (_, i) => {
      const row = Math.floor(i / columns);
      const dx = pick(42, 22) * ((i % columns) - (Math.min(columns, count - row * columns) - 1) / 2);
      return glyph(
        getOffset(run, dx, (count > columns ? 172 : 186) + 46 * row, -66),
        'pizza',
        pick(count > 2 ? 52 : 68, 34),
        { count: Math.sign(pizzas) },
      );
    }),
  ];
}

export const attackScene: Scene = {
  place(pick) {
    const party = (at: Point): NodePlace => ({ at, shape: 'circle', size: pick([104, 104], [68, 68]) });
    return {
      phone: party(pick([116, 116], [66, 48])),
      router: party(pick([380, 116], [66, 198])),
      kitchen: party(pick([644, 116], [66, 348])),
    };
  },

  draw(run) {
    const { histories, fulfilled: pizzas } = measureOrders(run.history);
    const order = histories.at(-1);
    return [...drawPhone(run, order), ...drawRouter(run, order), ...drawKitchen(run, order, pizzas)];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    if (kind === 'hello' || kind === 'certificate') {
      const owner = Object.entries(KEY_OWNERS).find(
        ([node]) => getPublicKey(getPrivateKey(node)) === body.key,
      );
      return {
        glyph: 'key',
        text: owner?.[1],
        size: 15,
        tone: owner?.[0] === 'router' ? 'waiting' : undefined,
      };
    }
    if (kind !== 'order' || !('bytes' in body)) return { glyph: 'receipt', size: 42 };
    const text = body.mac === null ? formatSecureOrder(body) : `${formatSecureOrder(body)} MAC`;
    return { text, glyph: body.isEncrypted ? 'lock' : undefined, tone: 'stored', look: 'solid', size: 15 };
  },

  describeEvent({ trigger, entries }) {
    if (trigger.type === 'invoked') return 'Nora places her order.';
    if (trigger.type !== 'delivered' || trigger.kind !== 'order') return null;
    const sentCount = entries.filter(({ type }) => type === 'sent').length;
    if (trigger.node === 'router') return sentCount > 1 ? 'Your router adds a copy.' : null;
    if (entries.some(({ type }) => type === 'persisted'))
      return 'This ID is new to Sam, so he bakes the order.';
    return sentCount > 0
      ? 'Sam has seen this ID, and bakes nothing.'
      : 'The order fails Sam’s check, so he throws it away.';
  },
};
