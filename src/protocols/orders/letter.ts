/**
 * An order on its way through somebody else's network: one line of text, which can be hidden and sealed. Its letters
 * always stand in the same places, so whoever cannot read it still knows where the number of pizzas is.
 */

import type { Params } from '#/sim';
import type { Baked, OrderNumber } from './order';
import { bytesOf, hidden, sealOf, textOf } from './toy';

/** `n` numbers the line: each order has one of its own. */
export interface Letter extends OrderNumber {
  readonly bytes: readonly number[];
  readonly isHidden: boolean;
  readonly seal: number | null;
}

export const CARD = 'card 4242';
/** Where the number of pizzas stands, and where the order's number, as long as that has one digit. */
export const AMOUNT_AT = 9;
export const NUMBER_AT = 6;

export const orderText = (n: number, amount: number): string =>
  `order ${n}: ${amount} ${amount === 1 ? 'pizza' : 'pizzas'}, ${CARD}`;

export function sealed(params: Params, { from, n }: OrderNumber, text: string, key: number): Letter {
  const isHidden = params.encrypts === true;
  const bytes = isHidden ? hidden(bytesOf(text), key, n) : bytesOf(text);
  return { from, n, bytes, isHidden, seal: params.seals === true ? sealOf(bytes, key) : null };
}

/** What whoever has this key reads in it; without a key, only what is not hidden. */
export const textIn = (letter: Letter, key: number | null): string | null => {
  if (!letter.isHidden) return textOf(letter.bytes);
  return key === null ? null : textOf(hidden(letter.bytes, key, letter.n));
};

/** The order in it, as the kitchen takes it; null where the seal is broken or nobody can make sense of the text. */
export function opened(params: Params, letter: Letter, key: number): Baked | null {
  if (params.seals === true && letter.seal !== sealOf(letter.bytes, key)) return null;
  const parts = /^order (\d+): (\d+) pizzas?, card 4242$/.exec(textIn(letter, key) ?? '');
  return parts && { from: letter.from, n: Number(parts[1]), amount: Number(parts[2]) };
}

/** The same letter with one bit flipped in one place: "1" becomes "9". */
export const flipped = (letter: Letter, place: number, bit: number): Letter => ({
  ...letter,
  bytes: letter.bytes.map((byte, i) => (i === place ? byte ^ bit : byte)),
});
