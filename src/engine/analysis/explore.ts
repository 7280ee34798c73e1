/** Model-checks a scenario within its bounds. */

import { modelNames } from '#/engine/checkers';
import type { ProtocolModule, Spec } from '#/engine/contracts';
import { formatFacts } from '#/engine/results/format-check';
import { getSpecProperty, type Judgement, judgeRun } from '#/engine/results/judge-run';
import { getSpec } from '#/engine/results/snapshot';
import { assertKnown, buildConfig } from '#/engine/scenario/build-config';
import type { Bounds, Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { type Exploration, type ExploreOptions, explore, type StatePredicate } from '#/engine/search';
import {
  type Choice,
  type HandlerStats,
  type HistoryEvent,
  type HistoryScope,
  type LinkRef,
  SimulationError,
  UntimedSimulation,
  type View,
} from '#/engine/sim';

/** An untimed simulation with a permanent partition: messages on cut links are dropped. */
export class PartitionedSimulation extends UntimedSimulation {
  /**
   * Cuts the links. Call it before the first choice.
   * @throws {SimulationError} If a link doesn't exist.
   */
  cutLinks(links: readonly LinkRef[]): this {
    const error = this.apply({ verb: 'cut', links });
    if (error !== null) throw new SimulationError(error);
    return this;
  }

  override take(choice: Choice): HandlerStats {
    const handlerStats = super.take(choice);
    const { core } = this;
    const remaining = core.state.queue.filter((p) => p.type !== 'arrive' || !this.isCut(p.from, p.to));
    core.state.counts.dropped += core.state.queue.length - remaining.length;
    core.state.queue = remaining;
    return handlerStats;
  }

  private isCut(from: number, to: number): boolean {
    return this.core.state.links[from * this.core.nodeCount + to]?.cut === true;
  }
}

export interface ExploreScenarioOptions {
  /** Overrides the scenario's bounds. */
  readonly bounds?: { readonly [K in keyof Bounds]?: Bounds[K] | undefined };
  /** Its parameters override those of the bounds. */
  readonly variant?: Variant;
  /** Names of invariants, which are checked in every state, and of spec properties, which judge whole runs. */
  readonly properties?: readonly string[];
  /** Names of the spec's facts by which finished runs are grouped into `outcomes`, keyed by `formatFacts`. */
  readonly outcomeFacts?: readonly string[];
  /** Stops at the first violation, which is a shortest one. */
  readonly stopAtViolation?: boolean;
}

/**
 * Explores all schedules of a scenario within its bounds.
 * @throws {SimulationError} If the scenario has no bounds, or a property or fact is unknown.
 */
export function exploreScenario(
  scenario: Scenario,
  module: ProtocolModule,
  options: ExploreScenarioOptions = {},
): Exploration {
  if (!scenario.explore) throw new SimulationError(`${scenario.name} sets no bounds for exploration.`);
  const bounds = { ...scenario.explore, ...options.bounds } as Bounds;
  const nodes = scenario.nodes.map(({ id }) => id as string);
  for (const name of bounds.mayCrash ?? []) assertKnown('node', name, nodes);
  const { variant = {} } = options;
  const params = { ...bounds.params, ...variant.params };
  const workload = variant.workload ?? bounds.workload;
  const simulation = new PartitionedSimulation(
    buildConfig(scenario, module, { ...variant, params, ...(workload ? { workload } : {}) }),
    module.protocol,
    {
      maxLost: bounds.maxLost,
      maxDuplicated: bounds.maxDuplicated,
      maxCrashes: bounds.maxCrashes,
      ...(bounds.mayCrash ? { mayCrash: bounds.mayCrash } : {}),
      ...(bounds.redelivers ? { redelivers: true } : {}),
    },
    { trace: null, history: [] },
  );
  if (bounds.cut) simulation.cutLinks(bounds.cut);
  const exploreOptions: ExploreOptions = {
    depth: bounds.depth,
    states: bounds.states,
    ...getChecks(scenario, module, options),
    ...(options.stopAtViolation ? { stopAtViolation: true } : {}),
  };
  return explore(simulation, exploreOptions);
}

/** Returns the part of a run's history that decides some spec properties. */
export function getHistoryScope(spec: Spec, properties: readonly string[]): HistoryScope {
  const needsEffects = properties.map(
    (name) =>
      !getSpecProperty(spec, name).property.ignoresEffects && !modelNames.some((model) => model === name),
  );
  if (needsEffects.length === 0) return 'none';
  return needsEffects.includes(true) ? 'all' : 'operations';
}

function getChecks(
  scenario: Scenario,
  module: ProtocolModule,
  { properties: names = [], outcomeFacts }: ExploreScenarioOptions,
): Pick<ExploreOptions, 'invariants' | 'terminalChecks' | 'classify' | 'history'> {
  const invariants = Object.entries(module.invariants ?? {}).filter(([name]) => names.includes(name));
  const properties = names.filter((name) => !invariants.some(([other]) => other === name));
  const scope = getHistoryScope(getSpec(scenario, module), properties);
  // All properties of a state share one measurement.
  let last: { history: readonly HistoryEvent[]; judgement: Judgement } | undefined;
  const judge = (view: View, history: readonly HistoryEvent[]): Judgement => {
    if (last?.history !== history)
      last = { history, judgement: judgeRun(scenario, module, { view, history }) };
    return last.judgement;
  };
  const toPredicate =
    (name: string): StatePredicate =>
    (view, history) =>
      judge(view, history).findViolation(name) === null;
  return {
    invariants: Object.fromEntries(invariants.map(([name, { holds }]) => [name, holds])),
    terminalChecks: Object.fromEntries(properties.map((name) => [name, toPredicate(name)])),
    history: outcomeFacts ? 'all' : scope,
    ...(outcomeFacts && {
      classify: (view, history) => formatFacts(judge(view, history).getFacts(outcomeFacts)),
    }),
  };
}

/** True if exploration failed because the protocol reads a clock, which untimed simulations don't have. */
export const isClockRequiredError = (error: unknown): boolean =>
  error instanceof SimulationError && /untimed simulation has no clocks/.test(error.message);
