/**
 * A toy secure channel for orders that pass through an untrusted router. For each order, the app sends a
 * hello and the server replies with its certificate, which gives both a session key. The order is then one
 * line of text, optionally encrypted and authenticated. Its layout is fixed, so an attacker knows where the
 * amount is without reading it.
 */

import type { NodeId } from '#/engine/sim';
import type { OrdersParams } from './params';
import {
  applyKeystream,
  computeMac,
  getPrivateKey,
  getPublicKey,
  getSharedKey,
  sign,
  toBytes,
  toText,
  verifySignature,
} from './toy-cipher';
import {
  type Certificate,
  formatOrderId,
  type Hello,
  type LedgerEntry,
  type OrderId,
  type OrdersContext,
  type SecureOrder,
} from './types';

export const CARD_TEXT = 'card 4242';
/** Byte offsets of the amount and the order number, for single-digit order numbers. */
export const AMOUNT_OFFSET = 9;
export const ORDER_NUMBER_OFFSET = 6;

export const formatOrderText = (orderNumber: number, amount: number): string =>
  `order ${orderNumber}: ${amount} ${amount === 1 ? 'pizza' : 'pizzas'}, ${CARD_TEXT}`;

/**
 * Returns the amount and its noun as the bytes spell them, such as "9 pizza" after a flip. Null if they are
 * encrypted, or the amount is no longer a digit.
 */
export function readAmountText({ bytes, isEncrypted }: SecureOrder): string | null {
  const text = toText(bytes.slice(AMOUNT_OFFSET, -`, ${CARD_TEXT}`.length));
  return !isEncrypted && /^\d/.test(text) ? text : null;
}

export function encodeOrder(
  params: OrdersParams,
  { from, orderNumber }: OrderId,
  text: string,
  key: number,
): SecureOrder {
  const isEncrypted = params.encrypts;
  const bytes = isEncrypted ? applyKeystream(toBytes(text), key, orderNumber) : toBytes(text);
  return { from, orderNumber, bytes, isEncrypted, mac: params.usesMac ? computeMac(bytes, key) : null };
}

/** Returns the text, or null if it is encrypted and there is no key. */
export const readPlaintext = (message: SecureOrder, key: number | null): string | null => {
  if (!message.isEncrypted) return toText(message.bytes);
  return key === null ? null : toText(applyKeystream(message.bytes, key, message.orderNumber));
};

/** Returns null if authentication fails or the text cannot be parsed. */
export function decodeOrder(params: OrdersParams, message: SecureOrder, key: number): LedgerEntry | null {
  if (params.usesMac && message.mac !== computeMac(message.bytes, key)) return null;
  const match = /^order (\d+): ([1-9]\d*) pizzas?, card 4242$/.exec(readPlaintext(message, key) ?? '');
  return match && { from: message.from, orderNumber: Number(match[1]), amount: Number(match[2]) };
}

/** Flips bits in one byte. For example, the mask 8 turns "1" into "9". */
export const flipBits = (message: SecureOrder, offset: number, mask: number): SecureOrder => ({
  ...message,
  bytes: message.bytes.map((byte, i) => (i === offset ? byte ^ mask : byte)),
});

/** Session keys by order ID, such as "phone 1". */
export type SessionKeys = Record<string, number>;

export function sendHello(ctx: OrdersContext, to: NodeId, orderNumber: number): void {
  ctx.send(to, 'hello', { from: ctx.self, orderNumber, key: getPublicKey(getPrivateKey(ctx.self)) });
}

/** The server's side of the handshake. It does not authenticate the app's key. */
export function handleHello(
  ctx: OrdersContext,
  sessionKeys: SessionKeys,
  sender: NodeId,
  hello: Hello,
): void {
  const privateKey = getPrivateKey(ctx.self);
  sessionKeys[formatOrderId(hello)] = getSharedKey(privateKey, hello.key);
  const key = getPublicKey(privateKey);
  ctx.send(sender, 'certificate', {
    from: hello.from,
    orderNumber: hello.orderNumber,
    key,
    signature: sign(key),
  });
}

/**
 * The app's side of the handshake. Returns the session key, or null if certificate checking is on and the
 * signature does not match.
 */
export function acceptCertificate(ctx: OrdersContext, { key, signature }: Certificate): number | null {
  if (ctx.params.checksCertificate && !verifySignature(key, signature)) return null;
  return getSharedKey(getPrivateKey(ctx.self), key);
}
