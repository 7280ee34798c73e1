/** The failure table: what happens to a scenario when each of its nodes fails in each of four ways. */

import type { ProtocolModule } from '#/engine/contracts';
import { type JudgedCommands, judgeWithRepair } from '#/engine/results/judge-with-repair';
import { getFaultCommands, NODE_FAULTS, type NodeFault } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Micros, NodeId } from '#/engine/sim';

interface FailureCell extends JudgedCommands {
  readonly node: NodeId;
  readonly fault: NodeFault;
  /** True if the run without this fault has the same result. */
  readonly isUnchanged: boolean;
}

interface FailureTable {
  /** The run without an extra fault. */
  readonly baseline: JudgedCommands;
  /** Row by row. */
  readonly cells: readonly FailureCell[];
}

/** Simulates and judges one cell of the table. */
export const judgeFailure = (
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant,
  node: NodeId,
  fault: NodeFault,
  at?: Micros,
): JudgedCommands => judgeWithRepair(scenario, module, variant, getFaultCommands(scenario, node, fault, at));

/**
 * Simulates the baseline and then one run per cell. The scenario's own scripted faults happen in all of them.
 * Where harm shows only once the faults end, the cell has the repaired run.
 * @param at When each fault starts. Defaults to the scenario's suggested moment.
 * @throws {SimulationError} If the variant is invalid.
 */
export function computeFailureTable(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
  at?: Micros,
): FailureTable {
  const baseline = judgeWithRepair(scenario, module, variant, []);
  const cells: FailureCell[] = [];
  for (const { id: node } of scenario.nodes) {
    for (const fault of NODE_FAULTS) {
      const judged = judgeFailure(scenario, module, variant, node, fault, at);
      const isUnchanged =
        judged.isRepaired === baseline.isRepaired &&
        judged.result.status === baseline.result.status &&
        judged.result.text === baseline.result.text;
      cells.push({ ...judged, node, fault, isUnchanged });
    }
  }
  return { baseline, cells };
}
