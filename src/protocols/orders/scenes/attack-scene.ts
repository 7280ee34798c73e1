/** An attack on an order: who holds which secret key, and a digit as Nora writes it and as Sam reads it. */

import type { Mark, NodePlace, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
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
const KEYS_Y = 121;
const PROTECTIONS = { encrypts: 'encryption', usesMac: 'MAC', checksCertificate: 'certificate' };
const KEY_OWNERS = { phone: 'Nora’s', router: 'router’s', kitchen: 'Sam’s' };

const getSecret = (a: string, b: string) => getSharedKey(getPrivateKey(a), getPublicKey(getPrivateKey(b)));

/** The secret key of each pair. An order has the colour of the key that encrypts it. */
const SECRETS = [
  { key: getSecret('phone', 'kitchen'), letter: 'A', tone: 'stored' },
  { key: getSecret('phone', 'router'), letter: 'B', tone: 'waiting' },
  { key: getSecret('router', 'kitchen'), letter: 'C', tone: 'plain' },
] as const;

type Words = readonly [text: string, tone: SceneTone];

const PHONE_WORDS: Readonly<Record<Exclude<OrderStatus, 'pending'>, Words>> = {
  confirmed: ['Confirmed', 'ok'],
  'confirmed-late': ['Confirmed late', 'waiting'],
  'timed-out': ['No reply', 'waiting'],
  'wrong-address': ['Refused', 'waiting'],
  'invalid-certificate': ['Not Sam’s key', 'waiting'],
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

/** Each party's speech bubble and keys, and its row of bits. The rows are aligned, so that a bit can be followed. */
const PARTIES = {
  phone: { x: 2, align: 'start', keysX: 46, rowY: 155, emptyLabel: 'Nora writes' },
  router: { x: 190, align: 'middle', keysX: 190, rowY: 178, emptyLabel: 'Router sends' },
  kitchen: { x: 378, align: 'end', keysX: 334, rowY: 201, emptyLabel: 'Sam reads' },
} as const;

function drawPortrait(run: SceneRun, node: string): Mark {
  const { glyph, person } = createMarks(run, node);
  const [offset, size] = [[0, -10], 36] as const;
  if (node === 'router') return glyph(offset, 'router', 34, { tone: 'stored' });
  if (node === 'kitchen') return person(offset, 'Sam', 'calm', size);
  const mood = getCustomerMood(measureOrders(run.history).histories);
  return person(offset, 'Nora', mood, size);
}

function drawSecrets(run: SceneRun, node: keyof typeof PARTIES): Mark[] {
  const state = getNodeState<Partial<Pick<AppState, 'sessionKeys'> & RouterState>>(findNode(run, node));
  const keys = [state?.sessionKeys, state?.appKeys, state?.serverKeys].flatMap((byOrder) =>
    Object.values(byOrder ?? {}),
  );
  const secrets = SECRETS.filter(({ key }) => keys.includes(key));
  const label = { type: 'text', node, size: 14 } as const;
  if (secrets.length === 0 && node === 'router')
    return [{ ...label, at: [PARTIES.router.keysX, KEYS_Y], text: 'no secret key', isLight: true }];
  return secrets.flatMap(({ letter, tone }, i): Mark[] => {
    const x = PARTIES[node].keysX + 90 * (i - (secrets.length - 1) / 2);
    return [
      { type: 'glyph', node, at: [x - 31, KEYS_Y], glyph: 'key', size: 20, alt: '' },
      { ...label, at: [x + 11, KEYS_Y], text: `secret ${letter}`, tone },
    ];
  });
}

const getBitX = (bitFromLeft: number) => 126 + 18 * bitFromLeft;

/** Draws the bits as plain text, because boxes look like buttons. An impostor flips none, so it gets only words. */
function drawRow({ params }: SceneRun, node: keyof typeof PARTIES, digit?: Digit): Mark[] {
  const { rowY, emptyLabel } = PARTIES[node];
  const style = { type: 'text', node, size: 15, isLight: true } as const;
  if (params.attack === 'impersonate') return digit ? [{ ...style, at: [190, rowY], text: digit.label }] : [];
  const bits = [7, 6, 5, 4, 3, 2, 1, 0].map((shift): Mark => {
    const text = digit ? String((digit.byte >> shift) & 1) : '·';
    const bit = { ...style, at: [getBitX(8 - shift), rowY], text, size: 17, alt: '' } as const;
    const isChanged = digit && ((digit.byte ^ digit.original) >> shift) & 1;
    return isChanged ? { ...bit, tone: digit.tone, size: 21, isLight: false } : bit;
  });
  return [...bits, { ...style, at: [127, rowY], text: digit?.label ?? emptyLabel, size: 14, align: 'end' }];
}

/** Names the column that the router attacks. Only a slider can choose none. */
function drawChosenBit({ params }: SceneRun): Mark {
  const bit = Number(params.flippedBit);
  const text = bit > 0 ? `bit ${bit}` : 'Use the slider to flip a bit';
  return { type: 'text', at: [bit > 0 ? getBitX(bit) : 200, 225], text, size: 14, tone: 'waiting' };
}

function drawParty(run: SceneRun, node: keyof typeof PARTIES, words?: Words, digit?: Digit): Mark[] {
  const { x, align } = PARTIES[node];
  const bubble = { type: 'token', node, at: [x, 16], align, size: 15, tail: run.at(node) } as const;
  return [
    drawPortrait(run, node),
    createMarks(run, node).text([0, 15], run.getName(node), { size: 14 }),
    ...(words && isRunning(run, node) ? [{ ...bubble, text: words[0], tone: words[1] }] : []),
    ...drawRow(run, node, digit),
  ];
}

function drawPhone(run: SceneRun, order: OrderHistory | undefined): Mark[] {
  if (!order) return drawParty(run, 'phone');
  const { amount, status, request } = order;
  const [text, tone] =
    status === 'pending' ? [formatCount(amount, 'pizza'), 'plain' as const] : PHONE_WORDS[status];
  const words: Words = [text, run.mark(request, tone)];
  const digit = createDigit(run, 'Nora writes', isIdAttacked(run) ? order.orderNumber : amount);
  return drawParty(run, 'phone', status !== 'pending' || isWaiting(order) ? words : undefined, digit);
}

function drawRouter(run: SceneRun, order: OrderHistory | undefined): Mark[] {
  const { history, mark, params } = run;
  const forwarding = getRecorded(history, 'order forwarded').at(-1)?.value;
  const cardReads = getRecorded(history, 'card read');
  const hasCard = cardReads.length > 0;
  const isEncryptedAgain = hasCard && params.encrypts;
  const label = params.encrypts ? 'Encrypted' : 'Not encrypted';
  const digit = forwarding && {
    byte: forwarding.forwarded,
    original: isEncryptedAgain ? forwarding.forwarded : forwarding.received,
    label: isEncryptedAgain ? 'Router rewrites it' : label,
    tone: mark(order?.entries, 'waiting' as const),
  };
  return drawParty(run, 'router', hasCard ? ['Card stolen', mark(cardReads, 'plain')] : undefined, digit);
}

function drawKitchen(run: SceneRun, order: OrderHistory | undefined, pizzas: number): Mark[] {
  const { history, mark, params } = run;
  const { glyph } = createMarks(run, 'kitchen');
  const { surplus } = measureOrders(history);
  const amount = order?.entries.at(-1)?.value.amount;
  const isRejected =
    order && getRecorded(history, 'order discarded').some(({ value }) => isSameOrder(value, order));
  const tone = mark([...surplus, ...(order?.entries ?? [])], 'ok' as const);
  const [read, written] = isIdAttacked(run)
    ? [getEffects<LedgerEntry>(history, 'ledger').at(-1)?.value.orderNumber, order?.orderNumber]
    : [amount, order?.amount];
  const digit = read === undefined ? undefined : { ...createDigit(run, 'Sam reads', read, written), tone };
  let words: Words | undefined;
  if (isRejected && amount === undefined) words = [params.usesMac ? 'Wrong MAC' : 'Invalid order', 'waiting'];
  else if (pizzas > 0) words = [formatCount(pizzas, 'pizza'), tone];
  return [
    ...drawParty(run, 'kitchen', words, digit),
    ...Array.from({ length: Math.min(MAX_PIZZAS, pizzas) }, (_, i) =>
      glyph([25 * (i % 3) - 27, 134 - 26 * Math.floor(i / 3)], 'pizza', 25),
    ),
  ];
}

function drawProtections({ params }: SceneRun): Mark {
  const names = Object.entries(PROTECTIONS).flatMap(([param, name]) => (params[param] ? name : []));
  return { type: 'text', at: [190, KEYS_Y], text: `Protection: ${names.join(', ') || 'none'}`, size: 15 };
}

export const attackScene: Scene = {
  size: [380, 236],
  maxBend: 16,
  place() {
    const party = (x: number): NodePlace => ({ at: [x, 72], shape: 'circle', size: [66, 66] });
    return { phone: party(36), router: party(190), kitchen: party(344) };
  },

  draw(run) {
    const { histories, fulfilled: pizzas } = measureOrders(run.history);
    const order = histories.at(-1);
    return [
      ...drawPhone(run, order),
      ...drawRouter(run, order),
      ...drawKitchen(run, order, pizzas),
      ...(run.params.attack === 'flip' ? [drawChosenBit(run)] : []),
      ...(order
        ? (['phone', 'router', 'kitchen'] as const).flatMap((node) => drawSecrets(run, node))
        : [drawProtections(run)]),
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
        tone: owner?.[0] === 'router' ? 'waiting' : undefined,
      };
    }
    if (kind !== 'order' || !('bytes' in body)) return { glyph: 'receipt', size: 32 };
    if (!body.isEncrypted) return { text: formatSecureOrder(body), tone: 'stored', look: 'solid', size: 15 };
    const secret = SECRETS.find(({ key }) => readPlaintext(body, key)?.includes(CARD_TEXT));
    return { glyph: 'lock', tone: secret?.tone, look: 'solid', size: 15 };
  },
};
