/** Completes a test protocol with the least that a figure needs. */

import type { ProtocolModule } from '#/engine/contracts';
import { defineLabels, type LabelTables } from '#/engine/contracts/labels';
import { defineSpec } from '#/engine/contracts/spec';
import type { JsonRecord, Protocol } from '#/engine/sim';

type Tables = LabelTables<JsonRecord, Record<never, never>>;

export const createMinimalModule = (
  protocol: Protocol,
  labels: Pick<Tables, 'messages' | 'operations' | 'timers'>,
): ProtocolModule => ({
  protocol,
  labels: defineLabels<JsonRecord>({ title: protocol.name, writes: {}, ...labels }),
  specs: {
    answered: defineSpec({
      requests: { noun: ['request', 'requests'] },
      measure: () => ({}),
      safety: {},
      liveness: {},
    }),
  },
  limitations: [],
  choices: {},
});
