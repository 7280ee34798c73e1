/** Table-driven tests of a spec: settings and faults in, status and sentence out. */

import { expect, it } from 'vitest';
import { formatStatus } from '#/engine/results/format-result';
import { formatResult, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { type Command, nodeId } from '#/engine/sim';
import { loadProtocol } from './load-protocol';

/** A time in milliseconds, with a fault of the failure table or a single command. */
type Fault =
  | readonly [atMs: number, fault: NodeFault | 'wipe', node: string]
  | readonly [atMs: number, command: object];

/** `expected` is the start of what the stage says, after its status: "violated: lost: Headline. Reason.". */
type SpecCase = readonly [title: string, knobs: Variant['knobs'], faults: readonly Fault[], expected: string];

/** Declares one test per case. `wipe` loses a node's disk and restarts the node at once. */
export async function testSpecCases(scenarioData: unknown, cases: readonly SpecCase[]): Promise<void> {
  const scenario = schema.parse(scenarioData);
  const module = await loadProtocol(scenario.protocol);
  const toCommands = ([atMs, fault, name = '']: Fault): readonly TimedCommand[] => {
    const at = atMs * 1000;
    if (typeof fault === 'object') return [{ at, command: fault as Command }];
    const node = nodeId(name);
    if (fault !== 'wipe') return getFaultCommands(scenario, node, fault, at);
    return [
      { at, command: { verb: 'crash', node, disk: 'lost' } },
      { at, command: { verb: 'restart', node } },
    ];
  };
  it.each(cases)(`${scenario.name}: %s`, (_title, knobs, faults, expected) => {
    const commands = faults.flatMap(toCommands).sort((a, b) => a.at - b.at);
    const run = simulateFullRun(scenario, module, { knobs }, commands);
    const result = getResult(scenario, module, run);
    expect(`${formatStatus(result)}: ${formatResult(result)}`.slice(0, expected.length)).toBe(expected);
  });
}
