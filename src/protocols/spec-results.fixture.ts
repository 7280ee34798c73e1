/** Helpers for testing the specs of the consensus protocols. */

import { fuzzScenario } from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import { formatResult, getResult, type Result } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadScenario } from './scenarios.fixture';

export const crashAt = (atMs: number, ...nodes: string[]): TimedCommand[] =>
  nodes.map((node) => ({ at: atMs * 1000, command: { verb: 'crash', node: nodeId(node), disk: 'kept' } }));

export const restartAt = (atMs: number, ...nodes: string[]): TimedCommand[] =>
  nodes.map((node) => ({ at: atMs * 1000, command: { verb: 'restart', node: nodeId(node) } }));

/** Crashes the nodes, erases their disks and restarts them at once. */
export const wipeAt = (atMs: number, ...nodes: string[]): TimedCommand[] =>
  nodes.flatMap((node) => [
    { at: atMs * 1000, command: { verb: 'crash', node: nodeId(node), disk: 'lost' } },
    ...restartAt(atMs, node),
  ]);

/** Returns "status: Headline. Reason.". */
export function describeRun(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant,
  commands: readonly TimedCommand[],
): string {
  const result = getResult(scenario, module, simulateFullRun(scenario, module, variant, commands));
  return `${result.status}: ${formatResult(result)}`;
}

/**
 * Fuzzes a mutant in its own scenario, or else in `fallback`, and returns the result of the counterexample.
 * @throws If fuzzing finds none.
 */
export async function getCounterexampleResult(
  module: ProtocolModule,
  mutant: string,
  fallback: Scenario,
): Promise<Result> {
  const { scenario = fallback, variant = {} } =
    (await loadMutantScenario(module, mutant, loadScenario)) ?? {};
  const search = fuzzScenario(scenario, module, { mutant, variant, extraEvents: 0, schedules: 5000 });
  let next = search.next();
  while (!next.done) next = search.next();
  const { counterexample } = next.value;
  if (!counterexample) throw new Error(`Fuzzing did not catch ${mutant}.`);
  return getResult(
    scenario,
    module,
    simulateFullRun(scenario, module, counterexample.variant, counterexample.steps),
  );
}
