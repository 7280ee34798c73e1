/**
 * Before an order goes through somebody else's network, its app and the kitchen agree on a key: the app says hello, and
 * the kitchen answers with its certificate. Each order has a line of its own.
 */

import type { Context, Message, NodeId } from '#/sim';
import { nameOf, type OrderNumber } from './order';
import { isSignedFor, publicOf, secretOf, sharedKey, signatureFor } from './toy';

/** Keys by whose order they are for: "phone 1". */
export type Lines = Record<string, number>;

export interface Hello extends OrderNumber {
  readonly key: number;
}

export interface Certificate extends Hello {
  readonly signature: number;
}

export function greet(ctx: Context, to: NodeId, n: number): void {
  ctx.send(to, 'hello', { from: ctx.self, n, key: publicOf(secretOf(ctx.self)) });
}

/** The kitchen's half: it takes the key that came with the hello for the app's. */
export function welcome(ctx: Context, lines: Lines, message: Message): void {
  const hello = message.body as unknown as Hello;
  const secret = secretOf(ctx.self);
  lines[nameOf(hello)] = sharedKey(secret, hello.key);
  const key = publicOf(secret);
  ctx.send(message.from, 'certificate', {
    from: hello.from,
    n: hello.n,
    key,
    signature: signatureFor(key),
  });
}

/** The app's half: the key of the line, or null if it looks at the certificate and the certificate is not for this key. */
export function trusted(ctx: Context, { key, signature }: Certificate): number | null {
  if (ctx.params.checksCertificate === true && !isSignedFor(key, signature)) return null;
  return sharedKey(secretOf(ctx.self), key);
}
