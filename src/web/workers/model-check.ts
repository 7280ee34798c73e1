/** Model-checks a scenario within its bounds, and formats the result for the fuzz lab. */

import { exploreScenarioIncrementally, isClockRequiredError } from '#/engine/analysis/explore';
import { formatGoalResult, formatPath } from '#/engine/analysis/format-exploration';
import { getDefaultProperties } from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import { createFormatContext, type FormatContext } from '#/engine/presentation/labels';
import { getModelCheckName } from '#/engine/results/properties';
import type { Bounds, Scenario } from '#/engine/scenario/schema/scenario';
import type { Exploration } from '#/engine/search';
import { formatNumber } from '#/engine/text';
import { loadProtocol } from '#/protocols/load-protocol';

export interface ModelCheckRequest {
  readonly scenario: Scenario;
  /** The name of a deliberately broken version of the protocol. Omit it to check the correct one. */
  readonly mutant?: string;
  /**
   * Defaults to the properties that the mutant should violate or, without a mutant, to all guaranteed
   * properties.
   */
  readonly property?: string;
}

export interface ModelCheckResult {
  /** The properties that were checked. */
  readonly properties: readonly string[];
  readonly states: number;
  readonly depth: number;
  /** False if a bound cut the search short. */
  readonly isComplete: boolean;
  /** The first violated property and a shortest path to the violation. */
  readonly violation: { readonly property: string; readonly steps: readonly string[] } | null;
  readonly goals: readonly { readonly name: string; readonly text: string; readonly holds: boolean | null }[];
}

/** Keeps the search short enough to wait for in a browser. */
const MAX_STATES = 500_000;

/**
 * Returns the bounds and protocol parameters. A mutant may override both for the scenario that is known to
 * expose it.
 */
export function resolveModelCheckConfig(
  { mutants }: ProtocolModule,
  scenario: Scenario,
  mutant: string | undefined,
) {
  const mutation = mutant === undefined ? undefined : mutants?.[mutant];
  const overrides = mutation?.setup?.scenario === scenario.name ? mutation.setup : undefined;
  const params = mutant === undefined ? {} : { ...mutation?.params, ...overrides?.params, mutant };
  const bounds = (overrides?.bounds ?? {}) as Partial<Bounds>;
  const mergedBounds = { ...scenario.explore, ...bounds };
  return { bounds: { ...mergedBounds, params: { ...scenario.explore?.params, ...bounds.params } }, params };
}

/**
 * Explores every schedule within the scenario's bounds.
 * @param onProgress Receives the number of states visited so far.
 * @throws If the scenario has no bounds, the mutant or property is unknown, or the protocol reads a clock.
 */
export async function runModelCheck(
  { mutant, property, scenario }: ModelCheckRequest,
  onProgress: (states: number) => void = () => {},
): Promise<ModelCheckResult> {
  const module = await loadProtocol(scenario.protocol);
  const { bounds, params } = resolveModelCheckConfig(module, scenario, mutant);
  const properties = property === undefined ? getDefaultProperties(scenario, module, mutant) : [property];
  try {
    const search = exploreScenarioIncrementally(scenario, module, {
      bounds: { ...bounds, states: Math.min(bounds.states ?? MAX_STATES, MAX_STATES) },
      variant: { params },
      properties: properties.map((name) => getModelCheckName(module, name)),
      goals: Object.keys(module.goals ?? {}),
      stopAtViolation: true,
    });
    for (;;) {
      const next = search.next();
      if (next.done)
        return toModelCheckResult(next.value, module, properties, createFormatContext(scenario, module));
      onProgress(next.value.states);
    }
  } catch (error) {
    if (!isClockRequiredError(error)) throw error;
    throw new Error(
      'This protocol reads its clock, but model checking has no notion of time. Use fuzzing instead.',
    );
  }
}

function toModelCheckResult(
  exploration: Exploration,
  module: ProtocolModule,
  properties: readonly string[],
  context: FormatContext,
): ModelCheckResult {
  const [firstViolation] = properties.flatMap((property) => {
    const path = exploration.violations[getModelCheckName(module, property)]?.path;
    return path ? [{ property, steps: path.map((choice) => formatPath([choice], context)) }] : [];
  });
  return {
    properties,
    states: exploration.states,
    depth: exploration.depth,
    isComplete: exploration.complete,
    violation: firstViolation ?? null,
    goals: firstViolation
      ? []
      : Object.entries(exploration.goals).map(([name, goalResult]) => ({
          name,
          text: formatGoalResult(goalResult),
          holds: goalResult.holds,
        })),
  };
}

/** Describes the result, and says so if the search was incomplete. */
export function formatModelCheckResult(
  result: ModelCheckResult,
  getPropertyLabel: (property: string) => string,
): string {
  const { violation, isComplete, depth, properties, states } = result;
  if (violation) {
    return `“${getPropertyLabel(violation.property)}” is broken after ${violation.steps.length} steps; ${formatNumber(states)} states had been visited by then.`;
  }
  const labels = properties.map((name) => `“${getPropertyLabel(name)}”`).join(', ');
  const guarantee = labels === '' ? '' : ` In each of them it keeps ${labels}.`;
  return isComplete
    ? `These are all: ${formatNumber(states)} states, up to ${depth} steps deep.${guarantee}`
    : `A bound was met after ${formatNumber(states)} states.${guarantee} States beyond that were not searched.`;
}
