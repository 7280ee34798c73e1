/** The properties that a scenario's runs are checked against. */

import type { ProtocolModule } from '#/engine/contracts';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { getSpec } from './snapshot';

/** Returns the names of the scenario's `checks` that apply to a variant's initial parameters. */
export function getScenarioChecks(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): readonly string[] {
  return (scenario.checks ?? []).flatMap((check) => {
    if (typeof check === 'string') return [check];
    const { param, is } = check.only;
    const value = buildConfig(scenario, module, variant).params?.[param] ?? module.protocol.params[param];
    return value === is ? [check.property] : [];
  });
}

export interface ScenarioProperties {
  /** Properties that no run may violate under the protocol's fault assumptions. */
  readonly guaranteed: readonly string[];
  /** Properties that are checked and reported, but not guaranteed. */
  readonly informational: readonly string[];
}

type Params = Readonly<Record<string, Scalar>>;

/** True if the parameters select a mutant: a deliberately broken protocol, which guarantees nothing. */
const hasMutant = ({ mutant = 'none' }: Params): boolean => mutant !== 'none';

/** Returns the scenario's checks, and the properties that have an invariant, unless a check limits them. */
export function getGuaranteedProperties(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): readonly string[] {
  const isConditional = (name: string) =>
    scenario.checks?.some((check) => typeof check !== 'string' && check.property === name);
  const withInvariant = Object.values(module.invariants ?? {})
    .map(({ property }) => property)
    .filter((name) => !isConditional(name));
  return [...new Set([...getScenarioChecks(scenario, module, variant), ...withInvariant])];
}

/** Returns the guaranteed properties, plus linearizability if the spec has it. */
export function getScenarioProperties(
  scenario: Scenario,
  module: ProtocolModule,
  params: Params = {},
): ScenarioProperties {
  const guaranteed = getGuaranteedProperties(scenario, module, { params });
  const { safety } = getSpec(scenario, module);
  const consistencyProperties = Object.hasOwn(safety, 'linearizable') ? ['linearizable'] : [];
  const informational = consistencyProperties.filter((name) => !guaranteed.includes(name));
  return hasMutant(params)
    ? { guaranteed: [], informational: [...guaranteed, ...informational] }
    : { guaranteed, informational };
}

/** Returns what the model checker checks for a spec property: its invariant's name, or else its own. */
export const getModelCheckName = ({ invariants = {} }: ProtocolModule, property: string): string =>
  Object.keys(invariants).find((name) => invariants[name]?.property === property) ?? property;
