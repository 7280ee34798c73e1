/** A pizza shop: apps send numbered orders, and a kitchen bakes and confirms them. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS, type Protocol } from '#/engine/sim';
import { addressBook } from './address-book';
import { app } from './app';
import { orderLabels } from './labels';
import { DEFAULT_PARAMS, type OrdersParams, PARAM_CHOICES } from './params';
import { router } from './router';
import { alarmsScene } from './scenes/alarms-scene';
import { attackScene } from './scenes/attack-scene';
import { moveScene } from './scenes/move-scene';
import { pizzasScene } from './scenes/pizzas-scene';
import { renameScene } from './scenes/rename-scene';
import { server } from './server';
import { alarmsSpec, attackSpec, moveSpec, pizzasSpec, renameSpec } from './spec';
import { type OrdersDisk, type OrdersMessages, SERVER_ROLE } from './types';

export const ordersProtocol: Protocol<OrdersMessages, OrdersParams, OrdersDisk> = {
  name: 'orders',
  roles: { app, [SERVER_ROLE]: server, 'address book': addressBook, router },
  assumes: [...NETWORK_VERBS, 'crash', 'restart'],
  params: DEFAULT_PARAMS,
};

export const orders: ProtocolModule = {
  protocol: defineProtocol(ordersProtocol),
  specs: { pizzas: pizzasSpec, attack: attackSpec, moved: moveSpec, renamed: renameSpec, alarms: alarmsSpec },
  labels: orderLabels,
  scenes: {
    pizzas: pizzasScene,
    attack: attackScene,
    move: moveScene,
    rename: renameScene,
    alarms: alarmsScene,
  },
  limitations: [
    'Pizzas are baked at once, or one after another as fast as they come: the oven is never full.',
    'An app that crashes forgets its pending orders. Only its last message ID is on disk.',
    'The kitchen remembers message IDs for ever.',
    'The cipher is a toy, and confirmations travel in the open.',
  ],
  choices: PARAM_CHOICES,
  minimums: { intervalUs: 1_000 },
};
