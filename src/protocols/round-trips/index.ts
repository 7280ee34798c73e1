/** A phone loads a menu from a distant server. Shows the cost of sequential round trips. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { menuLabels } from './labels';
import { type MenuMessages, type MenuParams, phone, REQUEST_STRATEGIES, server } from './roles';
import { menuScene, shortMenuScene } from './scene';
import { menuSpec } from './spec';

export const roundTrips: ProtocolModule = {
  protocol: defineProtocol<MenuMessages, MenuParams>({
    name: 'round-trips',
    roles: { phone, server },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: { dishes: 12, workUs: 5_000, strategy: 'sequential', batchSize: 1, hedgeUs: 0 },
  }),
  specs: { menu: menuSpec },
  labels: menuLabels,
  scenes: { menu: menuScene, 'short-menu': shortMenuScene },
  limitations: [
    'There is no connection to be set up, which costs further round trips.',
    'Signals take the shortest way, at 200,000 km per second. Real cables make detours.',
    'Without hedged requests, the phone never asks again: if a message is lost, the menu stays incomplete.',
    'A phone that crashes forgets the menu, and doesn’t open it again.',
  ],
  choices: { strategy: REQUEST_STRATEGIES },
  minimums: { dishes: 1, batchSize: 1 },
};
