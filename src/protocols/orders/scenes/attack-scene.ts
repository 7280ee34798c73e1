/** An attack on an order: the pizzas that Nora asks for, what the router can see and change, and what Sam bakes. */

import type { GlyphName, Mark, NodePlace, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import type { AppState } from '../app';
import { formatSecureOrder } from '../labels';
import { getRecorded, isWaiting, measureOrders, type OrderHistory } from '../order-outcomes';
import type { RouterState } from '../router';
import { CARD_TEXT, readPlaintext } from '../secure-channel';
import { getPrivateKey, getPublicKey, getSharedKey } from '../toy-cipher';
import { isSameOrder, type LedgerEntry, type OrderStatus, type OrdersMessages } from '../types';
import { createMarks, findNode, getCustomerMood, isRunning } from './order-marks';

const MAX_PIZZAS = 9;
const ROWS = { keys: 121, things: 159, bits: 198 };
const BIT_WIDTH = 14;
const KEY_OWNERS = { phone: 'Nora’s', router: 'router’s', kitchen: 'Sam’s' };

const getSecret = (a: string, b: string) => getSharedKey(getPrivateKey(a), getPublicKey(getPrivateKey(b)));

/** The secret key of each pair. An order has the colour of the key that encrypts it. */
const SECRETS = [
  { key: getSecret('phone', 'kitchen'), letter: 'A', tone: 'stored' },
  { key: getSecret('phone', 'router'), letter: 'B', tone: 'fault' },
  { key: getSecret('router', 'kitchen'), letter: 'C', tone: 'plain' },
] as const;

type Words = readonly [text: string, tone: SceneTone];

const PHONE_WORDS: Readonly<Record<Exclude<OrderStatus, 'pending'>, Words>> = {
  confirmed: ['Confirmed', 'ok'],
  'confirmed-late': ['Confirmed late', 'waiting'],
  'timed-out': ['No reply', 'failed'],
  'wrong-address': ['Refused', 'failed'],
  'invalid-certificate': ['Not Sam’s key', 'failed'],
};

/** A byte of the order. Its bits that differ from `original` stand out in `tone`. */
interface Digit {
  readonly byte: number;
  readonly original: number;
  readonly label: string;
  readonly tone?: SceneTone;
}

const toByte = (digit: number) => String(digit).charCodeAt(0);

/** True if the rows of bits show the order's ID instead of its amount. */
const isIdAttacked = ({ params }: SceneRun) => params.attack === 'copy with another number';

function createDigit(run: SceneRun, action: string, value: number, original = value): Digit {
  const label = `${action} ${isIdAttacked(run) ? 'ID ' : ''}“${value}”`;
  return { byte: toByte(value), original: toByte(original), label };
}

/** Where each party's speech bubble stands, and the middle of the column below it. */
const PARTIES = {
  phone: { x: 2, align: 'start', columnX: 62 },
  router: { x: 200, align: 'middle', columnX: 200 },
  kitchen: { x: 398, align: 'end', columnX: 338 },
} as const;
type Party = keyof typeof PARTIES;

function getSecrets(run: SceneRun, node: Party) {
  const state = getNodeState<Partial<Pick<AppState, 'sessionKeys'> & RouterState>>(findNode(run, node));
  const keys = [state?.sessionKeys, state?.appKeys, state?.serverKeys].flatMap((byOrder) =>
    Object.values(byOrder ?? {}),
  );
  return SECRETS.filter(({ key }) => keys.includes(key));
}

/** Draws a party's secret keys. Until it has one, the row says what it lacks or will check. */
function drawSecrets(run: SceneRun, node: Party): Mark[] {
  const secrets = getSecrets(run, node);
  const label = { type: 'text', node, size: 14 } as const;
  const [centre] = run.at(node);
  const text = {
    phone: run.params.checksCertificate && 'checks certificate',
    router: 'no secret key',
    kitchen: run.params.usesMac && 'checks MAC',
  }[node];
  if (secrets.length === 0)
    return text
      ? [
          {
            ...label,
            at: [centre - (node === 'phone' ? 6 : 0), ROWS.keys],
            text: String(text),
            isLight: true,
          },
        ]
      : [];
  return secrets.flatMap(({ letter, tone }, i): Mark[] => {
    const x = centre + 88 * (i - (secrets.length - 1) / 2);
    return [
      { type: 'glyph', node, at: [x - 31, ROWS.keys], glyph: 'key', size: 20, alt: '' },
      { ...label, at: [x + 11, ROWS.keys], text: `secret ${letter}`, tone },
    ];
  });
}

const getBitX = (node: Party, bitFromLeft: number) => PARTIES[node].columnX + BIT_WIDTH * (bitFromLeft - 4.5);

/** Draws a byte on a strip of tape, or question marks if none has come yet. An impostor flips no bit, and gets no tape. */
function drawBits({ params }: SceneRun, node: Party, digit?: Digit): Mark[] {
  if (params.attack === 'impersonate') return [];
  const bits = digit
    ? [...digit.byte.toString(2).padStart(8, '0')]
    : Array<string>(8).fill(node === 'router' ? '?' : '–');
  const alt = digit ? `${digit.label}: ${bits.join(' ')}` : '';
  const at = [PARTIES[node].columnX, ROWS.bits] as const;
  return [
    { type: 'token', node, at, width: 122, height: 24, tone: 'stored', look: 'tint', alt },
    ...bits.map((text, i): Mark => {
      const bit = { node, at: [getBitX(node, i + 1), ROWS.bits], text, alt: '' } as const;
      const isChanged = digit && ((digit.byte ^ digit.original) >> (7 - i)) & 1;
      const isAttacked = params.attack === 'flip' && params.flippedBit === i + 1;
      return isChanged
        ? { ...bit, type: 'token', tone: digit.tone, look: 'solid', width: 16, height: 30, size: 18 }
        : { ...bit, type: 'text', isLight: !isAttacked };
    }),
  ];
}

/** Draws pizzas in rows of five, or an empty plate. */
function drawPizzas(node: Party, count: number): Mark[] {
  const { columnX } = PARTIES[node];
  const shown = Math.min(MAX_PIZZAS, count);
  const thing = { type: 'glyph', node, at: [columnX, ROWS.things] } as const;
  if (shown === 0) return [{ ...thing, glyph: 'plate', size: 58 }];
  if (shown === 1) return [{ ...thing, glyph: 'pizza', size: 40 }];
  return Array.from({ length: shown }, (_, i): Mark => {
    const x = columnX + 21 * ((i % 5) - (Math.min(shown, 5) - 1) / 2 + (i < 5 ? 0 : 0.5));
    const y = shown > 5 ? ROWS.things + (i < 5 ? -10 : 8) : ROWS.things;
    return { ...thing, at: [x, y], glyph: 'pizza', size: 36 };
  });
}

function drawParty(run: SceneRun, node: Party, words?: Words): Mark[] {
  const { x, align } = PARTIES[node];
  const bubble = { type: 'token', node, at: [x, 15], align, size: 15, tail: run.at(node) } as const;
  return [
    createMarks(run, node).text([0, 37], run.getName(node), { size: 15 }),
    ...(words && isRunning(run, node) ? [{ ...bubble, text: words[0], tone: words[1] }] : []),
    ...drawSecrets(run, node),
  ];
}

function drawPhone(run: SceneRun, order: OrderHistory | undefined): Mark[] {
  const mood = getCustomerMood(measureOrders(run.history).histories);
  const nora = createMarks(run, 'phone').person([0, 0], 'Nora', mood, 58);
  // Before she orders, the pizza stands for what she wants.
  if (!order)
    return [
      nora,
      ...drawParty(run, 'phone', ['Pizza, please', 'plain']),
      ...drawPizzas('phone', 1),
      ...drawBits(run, 'phone'),
    ];
  const { amount, status, request } = order;
  const [text, tone] =
    status === 'pending' ? [formatCount(amount, 'pizza'), 'plain' as const] : PHONE_WORDS[status];
  const words: Words = [text, run.mark(request, tone)];
  const digit = createDigit(run, 'Nora writes', isIdAttacked(run) ? order.orderNumber : amount);
  return [
    nora,
    ...drawParty(run, 'phone', status !== 'pending' || isWaiting(order) ? words : undefined),
    ...drawPizzas('phone', amount),
    ...drawBits(run, 'phone', digit),
  ];
}

/** Returns what an order is to the router: a stolen card, something that it can unlock or read, or a closed lock. */
function getLoot(run: SceneRun, hasCard: boolean): readonly [GlyphName, alt: string] {
  if (hasCard) return ['card', 'has read the order'];
  if (!run.params.encrypts) return ['document', 'orders aren’t encrypted'];
  return getSecrets(run, 'router').length > 0 ? ['key', ''] : ['lock', 'orders are encrypted'];
}

function drawRouter(run: SceneRun): Mark[] {
  const { history, mark, params } = run;
  const { glyph, person } = createMarks(run, 'router');
  const forwarding = getRecorded(history, 'order forwarded').at(-1)?.value;
  const cardReads = getRecorded(history, 'card read');
  const hasCard = cardReads.length > 0;
  const digit = forwarding && {
    byte: forwarding.forwarded,
    original: hasCard && params.encrypts ? forwarding.forwarded : forwarding.received,
    label: 'Router sends',
    tone: 'fault' as const,
  };
  const [loot, alt] = getLoot(run, hasCard);
  return [
    glyph([0, 5], 'router', 62),
    person([0, -13], 'Thief', 'calm', 46),
    glyph([0, -9], 'mask', 36),
    ...drawParty(run, 'router', hasCard ? ['Card stolen', mark(cardReads, 'plain')] : undefined),
    { type: 'glyph', node: 'router', at: [PARTIES.router.columnX, ROWS.things], glyph: loot, size: 40, alt },
    ...drawBits(run, 'router', digit),
  ];
}

function drawKitchen(run: SceneRun, order: OrderHistory | undefined, pizzas: number): Mark[] {
  const { history, mark, params } = run;
  const { surplus } = measureOrders(history);
  const amount = order?.entries.at(-1)?.value.amount;
  const isRejected =
    order && getRecorded(history, 'order discarded').some(({ value }) => isSameOrder(value, order));
  const tone = mark([...surplus, ...(order?.entries ?? [])], 'ok' as const);
  const [read, written] = isIdAttacked(run)
    ? [getEffects<LedgerEntry>(history, 'ledger').at(-1)?.value.orderNumber, order?.orderNumber]
    : [amount, order?.amount];
  let words: Words | undefined;
  if (isRejected && amount === undefined) words = [params.usesMac ? 'Wrong MAC' : 'Invalid order', 'plain'];
  else if (pizzas > 0) words = [formatCount(pizzas, 'pizza'), tone];
  const refusal: Mark = {
    type: 'glyph',
    at: [PARTIES.kitchen.columnX, ROWS.things],
    glyph: 'no-entry',
    tone: 'failed',
    size: 34,
  };
  return [
    createMarks(run, 'kitchen').person([0, 0], 'Sam', 'calm', 58),
    ...drawParty(run, 'kitchen', words),
    ...drawPizzas('kitchen', pizzas),
    ...(isRejected && pizzas === 0 ? [refusal] : []),
    ...(read === undefined
      ? drawBits(run, 'kitchen')
      : drawBits(run, 'kitchen', { ...createDigit(run, 'Sam reads', read, written), tone })),
  ];
}

/** Names the bit that the router attacks, and leads from it to the same bit of an order that Sam has misread. */
function drawFlip({ params }: SceneRun, order: OrderHistory | undefined): Mark[] {
  const bit = Number(params.flippedBit);
  if (params.attack !== 'flip' || bit === 0) return [];
  const [x, y] = [getBitX('router', bit), ROWS.bits + 24];
  const label: Mark = {
    type: 'text',
    at: [x + 6, y],
    align: 'end',
    text: `flips bit ${bit}`,
    size: 15,
    tone: 'fault',
  };
  if (!order?.entries.some(({ value }) => value.amount !== order.amount)) return [label];
  return [
    label,
    { type: 'arrow', at: [x + 12, y], to: [getBitX('kitchen', bit) - 5, y - 7], bend: 8, tone: 'fault' },
  ];
}

const placeParty = (x: number): NodePlace => ({ at: [x, 64], shape: 'none', size: [58, 58] });

export const attackScene: Scene = {
  size: [400, 231],
  maxBend: 16,
  place: () => ({
    phone: placeParty(PARTIES.phone.columnX),
    router: placeParty(PARTIES.router.columnX),
    kitchen: placeParty(PARTIES.kitchen.columnX),
  }),

  draw(run) {
    const { histories, fulfilled: pizzas } = measureOrders(run.history);
    const order = histories.at(-1);
    return [
      ...drawPhone(run, order),
      ...drawRouter(run),
      ...drawKitchen(run, order, pizzas),
      ...drawFlip(run, order),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    if (kind === 'hello' || kind === 'certificate') {
      const owner = Object.entries(KEY_OWNERS).find(
        ([node]) => getPublicKey(getPrivateKey(node)) === body.key,
      );
      return {
        // An envelope, because a drawn key stands for a secret one.
        text: owner && `${owner[1]} key`,
        size: 15,
        tone: owner?.[0] === 'router' ? 'fault' : undefined,
      };
    }
    if (kind !== 'order' || !('bytes' in body)) return { glyph: 'receipt', size: 32 };
    if (!body.isEncrypted) return { text: formatSecureOrder(body), tone: 'stored', look: 'solid', size: 15 };
    const secret = SECRETS.find(({ key }) => readPlaintext(body, key)?.includes(CARD_TEXT));
    return { glyph: 'lock', tone: secret?.tone, look: 'solid', size: 15 };
  },
};
