/** Runs a scenario with a user's faults, for the tests of specs. */

import { formatResult, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, getNodeLinks, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { type Json, nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';

export async function loadRunner(data: unknown) {
  const scenario = schema.parse(data) as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const at = (atMs: number, command: TimedCommand['command']) => [{ at: atMs * 1000, command }];
  const judge = (knobs: Variant['knobs'], ...commands: (readonly TimedCommand[])[]) =>
    getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands.flat()));
  return {
    judge,
    /** Returns the status and what the stage says: "ok: Alice got 60." */
    run(...inputs: Parameters<typeof judge>): string {
      const result = judge(...inputs);
      return `${result.status}: ${formatResult(result)}`;
    },
    fault: (node: string, fault: NodeFault, atMs: number) =>
      getFaultCommands(scenario, nodeId(node), fault, atMs * 1000),
    cut: (a: string, b: string, atMs: number) =>
      at(atMs, { verb: 'cut', links: getNodeLinks(scenario, nodeId(a), nodeId(b)) }),
    wipe: (node: string, atMs: number) => [
      ...at(atMs, { verb: 'crash', node: nodeId(node), disk: 'lost' }),
      ...at(atMs, { verb: 'restart', node: nodeId(node) }),
    ],
    invoke: (node: string, f: string, value: Json, atMs: number) =>
      at(atMs, { verb: 'invoke', node: nodeId(node), op: { f, value } }),
  };
}
