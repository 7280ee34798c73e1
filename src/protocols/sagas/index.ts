/**
 * A saga: a sequence of transactions at different services, each with a compensation that undoes it. Follows
 * Garcia-Molina and Salem, "Sagas" (SIGMOD 1987), with the services on a network. Save-points and forward
 * recovery are not modelled.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { type CoordinatorDisk, coordinator } from './coordinator';
import { sagaLabels } from './labels';
import { MUTANTS } from './mutants';
import { SAFEGUARDS, type SagaMessages, type SagaParams } from './params';
import { tripScene } from './scene';
import { type ServiceDisk, service } from './service';
import { tripSpec } from './spec';

export const sagas: ProtocolModule = {
  protocol: defineProtocol<SagaMessages, SagaParams, CoordinatorDisk & ServiceDisk>({
    name: 'sagas',
    roles: { coordinator, service },
    // A crash may interrupt a handler, but the disk survives.
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: {
      ...SAFEGUARDS,
      timeoutUs: 1_000_000,
      retryIntervalUs: 500_000,
      lastServiceRejects: false,
      mutant: 'none',
    },
  }),
  labels: sagaLabels,
  scenes: { trip: tripScene },
  specs: { trip: tripSpec },
  limitations: [
    'After a failure it always goes back. It could also go on, and ask another hotel.',
    'Every cancellation works in the end, and costs nothing.',
    'An answer that comes after the timeout is ignored.',
  ],
  choices: { mutant: ['none', ...Object.keys(MUTANTS)] },
  mutants: MUTANTS,
};
