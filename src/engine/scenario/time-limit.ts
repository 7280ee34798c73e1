/** How a user's commands extend a run. The player, share links and full runs all use this. */

import type { ProtocolModule } from '#/engine/contracts';
import { MAX_TIME_US, type Micros, type RunInput, type SimulationConfig } from '#/engine/sim';
import { buildConfig } from './build-config';
import type { TimedCommand } from './faults';
import type { Scenario, Variant } from './schema/scenario';

/** Returns how long a system has to recover after a repair. */
export const getRecoveryPeriod = ({ stop, gracePeriodUs }: Scenario): Micros =>
  gracePeriodUs ?? Math.ceil(stop.atUs / 2);

/** Returns how long a run goes on at least after a user's command, to show its consequences. */
const getGracePeriod = (scenario: Scenario): Micros =>
  scenario.runLength === 'fixed' ? 0 : getRecoveryPeriod(scenario);

/**
 * Returns the time limit of a run: the scenario's, or the end of the last command's grace period if that is
 * later.
 * @param inputs The user's commands, in order.
 */
export function getTimeLimit(scenario: Scenario, inputs: readonly (RunInput | TimedCommand)[]): Micros {
  const last = inputs.at(-1);
  const graceUs = getGracePeriod(scenario);
  if (!last || !('at' in last) || graceUs === 0) return scenario.stop.atUs;
  return Math.min(MAX_TIME_US, Math.max(scenario.stop.atUs, last.at + graceUs));
}

/** Returns the scenario with another time limit, which no command extends. Without one, it returns the scenario. */
export const withTimeLimit = (scenario: Scenario, atUs: Micros | undefined): Scenario =>
  atUs === undefined ? scenario : { ...scenario, runLength: 'fixed', stop: { ...scenario.stop, atUs } };

/**
 * Like `buildConfig`, for a run that takes a user's commands. Its limit follows `getTimeLimit` as they are
 * applied. An `unlimited` scenario has none.
 */
export function buildInteractiveConfig(
  scenario: Scenario,
  module: ProtocolModule,
  variant?: Variant,
): SimulationConfig {
  const config = buildConfig(scenario, module, variant);
  const stop = scenario.runLength === 'unlimited' ? {} : config.stop;
  return {
    ...config,
    stop: { ...stop, graceUs: getGracePeriod(scenario) },
  };
}
