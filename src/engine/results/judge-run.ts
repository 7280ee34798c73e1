/** Evaluates single properties and facts of a scenario's spec, for checks, the fuzzer and the model checker. */

import type { ProtocolModule, Spec, SpecProperty } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatSuggestion, type Json, SimulationError } from '#/engine/sim';
import { createSnapshot, getSpec, type RunState } from './snapshot';

/** Values of a spec's facts, by name. */
type FactValues = Readonly<Record<string, Json>>;

export interface Judgement {
  /**
   * Returns the spec's sentence if the run violates a property, or null.
   * @throws {SimulationError} If the property is unknown, or a consistency checker can't decide it.
   */
  findViolation(property: string): string | null;
  /**
   * Returns some facts, with null for those that are undefined in this run.
   * @throws {SimulationError} If a fact is unknown.
   */
  getFacts(names: readonly string[]): FactValues;
}

export const getPropertyNames = ({ safety, liveness }: Spec): readonly string[] => [
  ...Object.keys(safety),
  ...Object.keys(liveness),
];

/** @throws {SimulationError} If the spec has no such property. */
export function getSpecProperty(spec: Spec, name: string): { property: SpecProperty; isSafety: boolean } {
  const isSafety = Object.hasOwn(spec.safety, name);
  const properties = isSafety ? spec.safety : spec.liveness;
  const property = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (!property)
    throw new SimulationError(
      `The scenario's spec has no property "${name}".${formatSuggestion(name, getPropertyNames(spec))}`,
    );
  return { property, isSafety };
}

/**
 * Measures a run with its scenario's spec, as `getResult` does, but evaluates only what is asked for, and tries no repair.
 * @param hasEnded False for a position before the end of the run.
 */
export function judgeRun(
  scenario: Scenario,
  module: ProtocolModule,
  { view, history, records }: Pick<RunState, 'view' | 'history' | 'records'>,
  hasEnded = true,
): Judgement {
  const spec = getSpec(scenario, module);
  const snapshot = createSnapshot(
    scenario,
    module,
    spec,
    { view, history, records, metrics: null },
    hasEnded,
  );
  const facts = spec.measure({
    ...snapshot,
    // A search must not count an undecided run as a pass.
    findInconsistency(model) {
      if (!module.checkConsistency) return snapshot.findInconsistency(model);
      const verdict = module.checkConsistency(model, snapshot.operations);
      if (!verdict || !('undecided' in verdict)) return verdict;
      throw new SimulationError(`It could not be decided whether the run is ${model}. ${verdict.undecided}`);
    },
  }) as Readonly<Record<string, Json | undefined>>;
  const getFact = (name: string): Json => {
    if (Object.hasOwn(facts, name)) return facts[name] ?? null;
    throw new SimulationError(
      `The scenario's spec has no fact "${name}".${formatSuggestion(name, Object.keys(facts))}`,
    );
  };
  return {
    findViolation(name) {
      const { property, isSafety } = getSpecProperty(spec, name);
      const violation = property.findViolation(facts, isSafety);
      return violation?.text ?? null;
    },
    getFacts: (names) => Object.fromEntries(names.map((name) => [name, getFact(name)])),
  };
}
