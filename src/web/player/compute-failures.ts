/** Computes a failure table in the background. */

import type { FailureTable } from '#/engine/analysis/failure-table';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { createSimulationClient } from '#/web/workers/clients';

export interface FailureTableOptions {
  /** Called with the table so far, after each cell. */
  readonly onProgress: (table: FailureTable) => void;
  readonly signal: AbortSignal;
}

const client = createSimulationClient();

/** Rejects if the variant is invalid, or the job is cancelled or takes more than five minutes. */
export const computeFailures = (scenario: Scenario, variant: Variant, options: FailureTableOptions) =>
  client.run(
    'computeFailures',
    { scenario, variant },
    {
      ...options,
      timeoutMs: 300_000,
      fallback: async () => (await import('#/web/workers/simulation-jobs')).computeFailures,
    },
  );
