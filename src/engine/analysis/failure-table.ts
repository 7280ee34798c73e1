/** The failure table: what happens to a scenario when each of its nodes fails in each of four ways. */

import type { ProtocolModule } from '#/engine/contracts';
import { getResult, type Result } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, NODE_FAULTS, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Micros, NodeId } from '#/engine/sim';

interface FailureCell {
  readonly node: NodeId;
  readonly fault: NodeFault;
  readonly result: Result;
  /** True if the run without this fault has the same result. */
  readonly isUnchanged: boolean;
}

export interface FailureTable {
  /** The result without an extra fault. */
  readonly baseline: Result;
  /** Row by row. */
  readonly cells: readonly FailureCell[];
}

/**
 * Simulates the baseline and then one run per cell, and yields the table so far after each. The scenario's own
 * scripted faults happen in all of them.
 * @param at When each fault starts. Defaults to the scenario's suggested moment.
 * @throws {SimulationError} If the variant is invalid.
 */
export function* computeFailureTable(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
  at?: Micros,
): Generator<FailureTable> {
  const judge = (commands: readonly TimedCommand[]) =>
    getResult(scenario, module, simulateFullRun(scenario, module, variant, commands));
  const baseline = judge([]);
  const cells: FailureCell[] = [];
  yield { baseline, cells: [] };
  for (const { id: node } of scenario.nodes) {
    for (const fault of NODE_FAULTS) {
      const result = judge(getFaultCommands(scenario, node, fault, at));
      const isUnchanged = result.status === baseline.status && result.text === baseline.text;
      cells.push({ node, fault, result, isUnchanged });
      yield { baseline, cells: [...cells] };
    }
  }
}
