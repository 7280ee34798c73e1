/** A pizza shop: apps send numbered orders, a kitchen bakes and confirms. Each option is a file of its own. */

import type { Json } from '#/sim';
import type { ProtocolModule } from '../module';
import { addressBook } from './address';
import { app } from './app';
import { fieldOf } from './field';
import { kitchen } from './kitchen';
import { AMOUNT_AT, type Letter, textIn } from './letter';
import { nameOf } from './order';
import { choices, params } from './params';
import { router } from './router';
import { alarms, falseAlarmsIn, noticesWithin } from './tell/alarms';
import { moved } from './tell/moved';
import { pizzas } from './tell/pizzas';
import { renamed } from './tell/renamed';
import { robbery } from './tell/robbery';
import { bakedFor, bakedIn, ordersIn, totalsOf } from './totals';

/** An order says what it orders, as far as anybody on the way can read it. */
function token({ kind, body }: { readonly kind: string; readonly body: Json }): string | null {
  const { n, place, bytes, amount } = (body ?? {}) as {
    n?: number;
    place?: string;
    amount?: number;
  } & Partial<Letter>;
  if (kind === 'here') return place ?? null;
  if (kind === 'confirmation') return `ok ${n}`;
  if (kind !== 'order') return null;
  if (bytes === undefined) return fieldOf(body) ?? (amount === 1 ? `order ${n}` : `order ${n}: ${amount}`);
  const text = textIn(body as unknown as Letter, null);
  if (text !== null) return /\d+ pizzas?/.exec(text)?.[0] ?? 'noise';
  // So short that it fits on a link, and with the byte that a flipped bit changes.
  return bytes
    .slice(AMOUNT_AT, AMOUNT_AT + 2)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join(' ');
}

export const orders: ProtocolModule = {
  protocol: {
    name: 'orders',
    roles: { app, kitchen, 'address book': addressBook, router },
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule', 'crash', 'restart'],
    params,
  },
  observers: {
    /** "20 orders, 29 pizzas, 0 without". */
    tally(view) {
      const { orders: placed, pizzas: baked, none } = totalsOf(view);
      return `${placed} orders, ${baked} pizzas, ${none} without`;
    },
  },
  tellers: { pizzas, robbery, moved, renamed, alarms },
  token,
  properties: {
    'a confirmation means a pizza': {
      words: 'Every customer with a confirmation gets a pizza.',
      holds(view) {
        const isBaked = bakedFor(view);
        return ordersIn(view).every((order) => order.saw !== 'confirmation' || isBaked(order));
      },
    },
    'no order is baked twice': {
      words: 'No order is baked twice.',
      holds(view) {
        const baked = bakedIn(view).map(nameOf);
        return new Set(baked).size === baked.length;
      },
      lasting: true,
    },
    'nobody gets what was not ordered': {
      words: 'Nobody gets pizzas that were not ordered.',
      holds: (view) => totalsOf(view).extra === 0,
    },
    'every pizza has an address': {
      words: 'Every pizza has an address.',
      holds: (view) => bakedIn(view).every(({ to }) => to !== null),
      lasting: true,
    },
    'no false alarm': {
      words: 'No app reports a failure if the pizza was baked.',
      holds: (view) => falseAlarmsIn(view) === 0,
    },
    'a crash is noticed within 50 ms': {
      words: 'The first app notices within 50 ms of ordering that the kitchen is down.',
      holds: (view) => noticesWithin(view, 50_000),
    },
  },
  leavesOut: [
    'Pizzas are baked at once, or one after another as fast as they come: the oven is never full.',
    'An app that crashes forgets its orders, and starts counting again at 1.',
    'The kitchen remembers order numbers for ever.',
    'The cipher is a toy, and confirmations travel in the open.',
  ],
  choices,
  least: { everyUs: 1_000 },
};
