import type { ProtocolModule } from '#/engine/contracts';
import { type Judgement, judgeRun } from '#/engine/results/judge-run';
import { getSpec } from '#/engine/results/snapshot';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Simulation } from '#/engine/sim';

/**
 * Judges a simulation that has no scenario by its module's first spec. `violated` lists safety properties.
 * @throws If the simulation was created without a `history`.
 */
export function judgeSimulation(
  simulation: Simulation,
  module: ProtocolModule,
  hasEnded = true,
): Judgement & { readonly violated: readonly string[] } {
  const { config, history } = simulation.core;
  if (!history) throw new Error('The simulation keeps no history.');
  // Specs read only the names of the nodes and the time limit.
  const scenario = { nodes: config.nodes, stop: config.stop } as unknown as Scenario;
  const judgement = judgeRun(scenario, module, { view: simulation.view(), history }, hasEnded);
  return {
    ...judgement,
    get violated() {
      const names = Object.keys(getSpec(scenario, module).safety);
      return names.filter((name) => judgement.findViolation(name) !== null);
    },
  };
}
