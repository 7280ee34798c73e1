/** The `unique-ids` protocol: checkouts generate order IDs without coordination, and a database stores the orders. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { database } from './database';
import { idLabels } from './labels';
import { namedOrdersScene, ordersScene } from './scene';
import { ordersSpec } from './spec';
import { till } from './till';
import { ID_SCHEMES, type IdDisk, type IdMessages, type IdParams } from './types';

export const uniqueIds: ProtocolModule = {
  protocol: defineProtocol<IdMessages, IdParams, IdDisk>({
    name: 'unique-ids',
    roles: { till, database },
    // No clock faults: Snowflake tolerates a restart or a clock that goes back, but not both.
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: {
      orders: 40,
      scheme: 'timestamp',
      randomBits: 122,
      sharesMachineId: false,
      hasUniqueConstraint: false,
    },
    configKeys: ['arrivals'],
  }),
  specs: { orders: ordersSpec },
  labels: idLabels,
  scenes: { orders: ordersScene, 'named orders': namedOrdersScene },
  limitations: [
    'A checkout sends each order once, and doesn’t retry.',
    'Customers leave if their checkout is down.',
    'Clocks start at 0, and only the first six digits of a random ID are shown.',
  ],
  choices: { scheme: ID_SCHEMES },
  minimums: { orders: 1, randomBits: 1 },
};
