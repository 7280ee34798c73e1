/** A client and a payment service: the smallest system in which a call's outcome can be unknown. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { client } from './client';
import { rpcLabels } from './labels';
import { chargeScene, compactChargeScene } from './scene';
import { server } from './server';
import { chargeSpec } from './spec';
import type { RpcDisk, RpcMessages, RpcParams } from './types';

export const rpc: ProtocolModule = {
  protocol: defineProtocol<RpcMessages, RpcParams, RpcDisk>({
    name: 'rpc',
    roles: { client, server },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: {
      timeoutUs: 200_000,
      retries: 0,
      backoff: 'fixed',
      backoffBaseUs: 0,
      backoffCapUs: 1_000_000,
      workUs: 0,
      account: 'open',
      receipts: 'work',
    },
  }),
  specs: { charged: chargeSpec },
  labels: rpcLabels,
  clientRole: 'client',
  scenes: { charge: chargeScene, 'compact-charge': compactChargeScene },
  limitations: [
    'There are no connections, no proxies and no buffers of an operating system: a message arrives or it does not.',
    'A write to the disk is done or not done, never half.',
    'There is one server, and nobody asks who is calling.',
    'A client that crashes forgets the calls it had begun.',
  ],
  choices: {
    account: ['open', 'empty', 'either'],
    backoff: BACKOFF_KINDS,
    receipts: ['work', 'fail', 'either'],
  },
};
