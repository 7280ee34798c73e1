/** A test cluster: three replicas with alice at A, bob at B and carol at C. Every link takes 10 ms. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { getRoleNodes } from '#/engine/contracts/selectors';
import { withConsistencyChecker } from '#/engine/results/consistency-checker';
import type { View } from '#/engine/sim';
import {
  type Command,
  extractOperations,
  type Json,
  type LinkRef,
  nodeId,
  type OperationRecord,
  Simulation,
  type SimulationConfig,
} from '#/engine/sim';
import { judgeSimulation } from '../judge-simulation.fixture';
import { createCell } from './cell';
import { formatCell } from './describe';
import { getCells } from './stored-cells';

export const ms = (n: number) => n * 1000;

export const getTwoWayLinks = (a: string, b: string): LinkRef[] => [
  { from: nodeId(a), to: nodeId(b) },
  { from: nodeId(b), to: nodeId(a) },
];
/** The links that isolate A and alice. */
export const partitionLinks = [...getTwoWayLinks('A', 'B'), ...getTwoWayLinks('A', 'C')];

export type Call = readonly [atMs: number, client: string, f: string, value?: Json];
export type TimedCommand = readonly [atMs: number, command: Command];

export const isolateA = (atMs: number): TimedCommand => [atMs, { verb: 'cut', links: partitionLinks }];
export const heal = (atMs: number): TimedCommand => [atMs, { verb: 'heal', links: partitionLinks }];
export const crash = (atMs: number, node: string, overrides: object = {}): TimedCommand => [
  atMs,
  { verb: 'crash', node: nodeId(node), disk: 'kept', ...overrides },
];
export const restart = (atMs: number, node: string): TimedCommand => [
  atMs,
  { verb: 'restart', node: nodeId(node) },
];

const rules = { latency: { profile: 'constant', us: ms(10) } } as const;
const linkedPairs = [
  ['A', 'B'],
  ['A', 'C'],
  ['B', 'C'],
  ['alice', 'A'],
  ['bob', 'B'],
  ['carol', 'C'],
] as const;

export const createConfig = (
  params: Record<string, string | number | boolean>,
  calls: readonly Call[],
  commands: readonly TimedCommand[] = [],
): SimulationConfig => ({
  seed: 1,
  nodes: [
    ...['A', 'B', 'C'].map((id) => ({ id: nodeId(id), role: 'replica' })),
    ...['alice', 'bob', 'carol'].map((id) => ({ id: nodeId(id), role: 'client' })),
  ],
  links: linkedPairs.map(([a, b]) => ({ between: [nodeId(a), nodeId(b)], rules })),
  params,
  workload: calls.map(([atMs, client, f, value]) => ({
    at: ms(atMs),
    node: nodeId(client),
    op: { f, ...(value === undefined ? {} : { value }) },
  })),
  script: commands.map(([atMs, command]) => ({ at: ms(atMs), command })),
  stop: { atUs: ms(10_000) },
});

/** Formats an operation's outcome, such as `ok value 1`. */
export function formatOutcome({ outcome, observation }: OperationRecord): string {
  const value = observation?.value === undefined ? '' : ` ${JSON.stringify(observation.value)}`;
  return `${outcome} ${observation?.as ?? 'nothing'}${value}`;
}

/** Formats each replica's stored values: "A 2, B 2, C 0". */
function formatValues(view: View, { history }: ProtocolModule): string {
  const replicas = getRoleNodes(view, 'replica');
  const keys = [...new Set(replicas.flatMap((node) => Object.keys(getCells(node))))].sort();
  return replicas
    .map((node) => {
      const cells = (keys.length > 0 ? keys : ['']).map(
        (key) => getCells(node)[key] ?? createCell(history?.initial ?? null),
      );
      return `${node.id} ${cells.map((cell) => formatCell(cell)).join(' and ')}`;
    })
    .join(', ');
}

/** Runs the calls to completion. `results` lists their outcomes in invocation order. */
export function runCluster(
  module: ProtocolModule,
  params: Record<string, string | number | boolean>,
  calls: readonly Call[],
  commands: readonly TimedCommand[] = [],
) {
  const simulation = new Simulation(createConfig(params, calls, commands), module.protocol, {
    freeze: true,
    history: [],
  }).run();
  const operations = extractOperations(simulation.trace);
  const view = simulation.view();
  return {
    simulation,
    view,
    operations,
    results: operations.map(formatOutcome),
    values: formatValues(view, module),
    /** The spec's violated safety properties. */
    get violations() {
      return judgeSimulation(simulation, withConsistencyChecker(module)).violated;
    },
  };
}
