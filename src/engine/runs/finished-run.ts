/** Runs a scenario to its end, and retains the trace unless it is very long. */

import type { ProtocolModule } from '#/engine/contracts';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Entry, SimulationError } from '#/engine/sim';
import { type FullRun, simulateFullRun } from './full-run';

/** A `FullRun` whose trace can be read without a null check. */
export interface FinishedRun extends FullRun {
  /** Throws on access if `hasTrace` is false. */
  readonly trace: readonly Entry[];
  /** False if the trace was too long to retain. */
  readonly hasTrace: boolean;
}

/**
 * Limits memory, because a page holds several runs at once. The longest scenarios produce about four million
 * entries.
 */
const MAX_TRACE_ENTRIES = 100_000;

export const runToEnd = (
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
  commands: readonly TimedCommand[] = [],
): FinishedRun => toFinishedRun(simulateFullRun(scenario, module, variant, commands, MAX_TRACE_ENTRIES));

/** Wraps a run so that reading a discarded trace throws. */
export function toFinishedRun({ trace, ...run }: FullRun): FinishedRun {
  if (trace) return { ...run, trace, hasTrace: true };
  return {
    ...run,
    hasTrace: false,
    get trace(): never {
      throw new SimulationError(
        'The trace of this run was discarded because of its length. Only the final state and metrics are available.',
      );
    },
  };
}
