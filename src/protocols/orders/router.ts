/**
 * A router that somebody controls who wants free pizzas and a card number. It passes everything on, and does to orders
 * what its parameter `attack` says. It has no key but its own, and no secret of anybody else's.
 */

import type { Context, Message, NodeId, Role } from '#/sim';
import { AMOUNT_AT, CARD, flipped, type Letter, NUMBER_AT, sealed, textIn } from './letter';
import type { Certificate, Hello, Lines } from './line';
import { nameOf } from './order';
import type { Choice } from './params';
import { publicOf, secretOf, sharedKey } from './toy';

export interface RouterState {
  /** Where it poses as the kitchen to the app, and as the app to the kitchen, it has a key with each. */
  withApp: Lines;
  withKitchen: Lines;
  looked: boolean;
  /** The last order that it looked at; null where it could not read it. */
  read: string | null;
  knowsCard: boolean;
}

type Attack = Exclude<Choice<'attack'>, 'each in turn'>;

function attackOn(ctx: Context, n: number): Attack {
  const attack = ctx.params.attack as Choice<'attack'>;
  if (attack !== 'each in turn') return attack;
  return (['read', 'flip', 'pose'] as const)[(n - 1) % 3] as Attack;
}

const kitchenOf = (ctx: Context): NodeId => ctx.nodes('kitchen')[0] as NodeId;

function onHello(ctx: Context, state: RouterState, hello: Hello): void {
  if (attackOn(ctx, hello.n) !== 'pose') return ctx.send(kitchenOf(ctx), 'hello', { ...hello });
  const secret = secretOf(ctx.self);
  state.withApp[nameOf(hello)] = sharedKey(secret, hello.key);
  ctx.send(kitchenOf(ctx), 'hello', { ...hello, key: publicOf(secret) });
}

/** Whoever poses has the kitchen's signature, and no key that it fits. */
function onCertificate(ctx: Context, state: RouterState, certificate: Certificate): void {
  const to = certificate.from as NodeId;
  if (attackOn(ctx, certificate.n) !== 'pose') return ctx.send(to, 'certificate', { ...certificate });
  const secret = secretOf(ctx.self);
  state.withKitchen[nameOf(certificate)] = sharedKey(secret, certificate.key);
  ctx.send(to, 'certificate', { ...certificate, key: publicOf(secret) });
}

function onOrder(ctx: Context, state: RouterState, letter: Letter): void {
  const pass = (changed: Letter): void => ctx.send(kitchenOf(ctx), 'order', { ...changed });
  const attack = attackOn(ctx, letter.n);
  if (attack === 'none') return pass(letter);
  const line = nameOf(letter);
  const text = textIn(letter, state.withApp[line] ?? null);
  state.looked = true;
  state.read = text;
  state.knowsCard ||= text?.includes(CARD) === true;
  switch (attack) {
    case 'read':
      return pass(letter);
    case 'flip':
      return pass(flipped(letter, AMOUNT_AT, 8));
    case 'copy':
      pass(letter);
      return pass(letter);
    case 'copy with another number':
      pass(letter);
      return pass(flipped(letter, NUMBER_AT, 1));
    case 'pose': {
      const key = state.withKitchen[line];
      if (text === null || key === undefined) return;
      return pass(sealed(ctx.params, letter, text.replace(': 1 pizza', ': 9 pizza'), key));
    }
  }
}

export const router: Role = {
  init: (): RouterState => ({ withApp: {}, withKitchen: {}, looked: false, read: null, knowsCard: false }),
  onMessage(ctx, state: RouterState, message: Message) {
    const body = message.body as never;
    if (message.kind === 'hello') onHello(ctx, state, body);
    else if (message.kind === 'certificate') onCertificate(ctx, state, body);
    else if (message.kind === 'order') onOrder(ctx, state, body);
    else ctx.send((message.body as { from: NodeId }).from, message.kind, message.body);
  },
  describe: ({ looked, read, knowsCard }: RouterState) => ({
    words: knowsCard ? 'has the card number' : looked ? 'sees only noise' : 'passes it on',
    facts: [{ name: 'read', value: read ?? 'nothing' }],
  }),
};
