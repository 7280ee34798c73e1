/** Runs a scenario with faults, for the tests of the ordering and clock specs. */

import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getNodeLinks, type TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { type Command, nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';

export type Fault = (scenario: Scenario) => readonly TimedCommand[];

export const apply =
  (atMs: number, command: Command): Fault =>
  () => [{ at: atMs * 1000, command }];

export const crash = (node: string, atMs: number, disk: 'kept' | 'lost' = 'kept') =>
  apply(atMs, { verb: 'crash', node: nodeId(node), disk });

export const restart = (node: string, atMs: number) => apply(atMs, { verb: 'restart', node: nodeId(node) });

export const invoke = (node: string, atMs: number, f: string, value: string) =>
  apply(atMs, { verb: 'invoke', node: nodeId(node), op: { f, value } });

export const cut =
  (a: string, b: string, atMs = 0): Fault =>
  (scenario) => [
    { at: atMs * 1000, command: { verb: 'cut', links: getNodeLinks(scenario, nodeId(a), nodeId(b)) } },
  ];

/** Returns the run's result, with `line` as "status: sentence". */
export async function runWithFaults(authored: object, knobs: Variant['knobs'], faults: readonly Fault[]) {
  const scenario = schema.parse({ name: 'test', title: 'Test', summary: 'A test.', ...authored }) as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const steps = faults.flatMap((fault) => fault(scenario));
  const run = simulateFullRun(scenario, module, { knobs }, steps);
  const result = getResult(scenario, module, run);
  return { ...result, line: `${result.status}: ${result.text}` };
}
