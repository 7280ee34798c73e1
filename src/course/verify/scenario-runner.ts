import { type ExploreScenarioOptions, exploreScenario } from '#/engine/analysis/explore';
import type { ProtocolModule } from '#/engine/contracts';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import { type FinishedRun, runToEnd } from '#/engine/runs/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Exploration } from '#/engine/search';
import { canonicalJson, SimulationError } from '#/engine/sim';
import type { Check } from '../schema/claim';

/** Runs and explores the variants of one scenario, and caches the results. */
export class ScenarioRunner {
  private readonly runs = new Map<string, FinishedRun>();
  private readonly explorations = new Map<string, Exploration>();

  constructor(
    readonly scenario: Scenario,
    readonly module: ProtocolModule,
  ) {}

  /**
   * Runs a variant to its end.
   * @throws {SimulationError} If the variant is invalid.
   */
  run(variant: Variant = {}): FinishedRun {
    return getOrCompute(this.runs, canonicalJson(variant), () =>
      runToEnd(this.scenario, this.module, variant),
    );
  }

  /** @param spec The name of the spec that judges the runs. Defaults to the scenario's. */
  explore(options: ExploreScenarioOptions = {}, spec = this.scenario.spec): Exploration {
    return getOrCompute(this.explorations, canonicalJson([options, spec ?? null]), () =>
      exploreScenario({ ...this.scenario, spec }, this.module, options),
    );
  }

  /** Tries checks on a run that they weren't written for. False too if they need a trace that was too long to keep. */
  isKnownToPass(checks: readonly Check[], variant: Variant): boolean {
    try {
      return this.getFailures(checks, variant).length === 0;
    } catch (error) {
      if (error instanceof SimulationError && !this.run(variant).hasTrace) return false;
      throw error;
    }
  }

  /** Returns a message for each check that fails in the variant's run. */
  getFailures(checks: readonly Check[], variant: Variant): readonly string[] {
    const run = this.run(variant);
    return checks.flatMap((check) => {
      const { holds, actual } = evaluateCheck(check, run, this.scenario, this.module);
      return holds ? [] : [`Expected: ${formatCheck(check)}. Actual: ${actual}.`];
    });
  }
}

function getOrCompute<T>(cache: Map<string, T>, key: string, compute: () => T): T {
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const value = compute();
  cache.set(key, value);
  return value;
}
