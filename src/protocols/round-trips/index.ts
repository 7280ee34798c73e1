/** A menu that a phone loads from far away: what a round trip costs, and what it costs to make many. */

import { statesOf } from '../by-role';
import type { ProtocolModule } from '../module';
import { type Dishes, type PhoneState, phone, WAYS } from './phone';
import { server } from './server';
import { loaded } from './tell';

export const menu: ProtocolModule = {
  protocol: {
    name: 'menu',
    roles: { phone, server },
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule', 'crash', 'restart'],
    params: { dishes: 12, workUs: 5_000, way: 'one by one' },
  },
  observers: {
    /** "12 dishes, 12 requests". */
    menu: (view) =>
      statesOf<PhoneState>(view, 'phone')
        .map(({ dishes, requests }) => `${dishes.length} dishes, ${requests} requests`)
        .join('; '),
  },
  tellers: { loaded },
  token({ kind, body }) {
    const { from, count } = body as unknown as Dishes;
    const what = count === 1 ? `dish ${from}` : `${count} dishes`;
    return kind === 'request' ? `${what}?` : what;
  },
  properties: {
    'no dish comes twice': {
      words: 'The menu shows no dish twice.',
      holds: (view) =>
        statesOf<PhoneState>(view, 'phone').every(({ dishes }) => new Set(dishes).size === dishes.length),
    },
  },
  leavesOut: [
    'There is no connection to be set up, which costs further round trips.',
    'Signals take the shortest way, at 200,000 km per second. Real cables make detours.',
    'The phone never asks again: if a message is lost, the menu stays incomplete.',
  ],
  choices: { way: WAYS },
  least: { dishes: 1 },
};
