/** A test cluster: servers S1 to S5 (or fewer) and clients alice and bob, with 10 to 15 ms of latency. */

import {
  type Command,
  extractOperations,
  type Json,
  type LinkRef,
  nodeId,
  type OperationRecord,
  Simulation,
  type SimulationConfig,
  type View,
} from '#/sim';
import { stateOf } from '../selectors';
import { raft } from './index';
import type { ServerState } from './state';

export const ms = (n: number) => n * 1000;

export type Call = readonly [at: number, client: string, f: string, value?: Json];
export type TimedCommand = readonly [at: number, command: Command];
export type Params = Readonly<Record<string, string | number | boolean>>;

export interface ClusterOptions {
  readonly servers?: number;
  readonly params?: Params;
  readonly calls?: readonly Call[];
  readonly commands?: readonly TimedCommand[];
  /** Additional script items, such as event-triggered commands. */
  readonly script?: SimulationConfig['script'];
  readonly durable?: SimulationConfig['durable'];
  readonly drift?: Readonly<Record<string, number>>;
  readonly seed?: number;
  readonly untilMs?: number;
}

export const getServerIds = (n: number): string[] => Array.from({ length: n }, (_, i) => `S${i + 1}`);

const latency = { profile: 'uniform', minUs: ms(10), maxUs: ms(15) } as const;

export function createConfig(options: ClusterOptions): SimulationConfig {
  const { servers = 5, params = {}, calls = [], commands = [], durable, drift = {}, seed = 1 } = options;
  const nodeIds = [...getServerIds(servers), 'alice', 'bob'].map(nodeId);
  return {
    seed,
    nodes: nodeIds.map((id, i) => ({
      id,
      role: i < servers ? 'server' : 'client',
      ...(drift[id] === undefined ? {} : { driftPpm: drift[id] }),
    })),
    links: nodeIds.flatMap((a, i) =>
      nodeIds.slice(i + 1).map((b) => ({ between: [a, b] as const, rules: { latency } })),
    ),
    params,
    ...(durable && { durable }),
    workload: calls.map(([at, client, f, value]) => ({
      at: ms(at),
      node: nodeId(client),
      op: { f, ...(value === undefined ? {} : { value }) },
    })),
    script: [...commands.map(([at, command]) => ({ at: ms(at), command })), ...(options.script ?? [])],
    stop: { atUs: ms(options.untilMs ?? 3000) },
  };
}

export const startCluster = (options: ClusterOptions): Simulation =>
  new Simulation(createConfig(options), raft.protocol, { freeze: true });

/** Returns the directed links between `group` and all other nodes. */
export function partitionLinks(
  group: readonly string[],
  servers = 5,
  clients: readonly string[] = [],
): LinkRef[] {
  const others = [...getServerIds(servers), ...clients].filter((id) => !group.includes(id));
  return group.flatMap((a) =>
    others.flatMap((b) => [
      { from: nodeId(a), to: nodeId(b) },
      { from: nodeId(b), to: nodeId(a) },
    ]),
  );
}

export const cut = (at: number, links: readonly LinkRef[]): TimedCommand => [at, { verb: 'cut', links }];
export const heal = (at: number, links: readonly LinkRef[]): TimedCommand => [at, { verb: 'mend', links }];
export const crash = (at: number, node: string, overrides: object = {}): TimedCommand => [
  at,
  { verb: 'crash', node: nodeId(node), disk: 'kept', ...overrides },
];
export const restart = (at: number, node: string): TimedCommand => [
  at,
  { verb: 'restart', node: nodeId(node) },
];

/** Formats an operation's outcome, such as `ok value 1`. */
function formatOutcome({ outcome, seen }: OperationRecord): string {
  const value = seen?.value === undefined ? '' : ` ${JSON.stringify(seen.value)}`;
  return `${outcome} ${seen?.as ?? 'nothing'}${value}`;
}

export const getServerState = (view: View, id: string): ServerState =>
  stateOf<ServerState>(view.nodes.find((n) => n.id === id)) as ServerState;

/** Returns the names of the violated properties. */
export function findViolations(simulation: Simulation): string[] {
  const view = simulation.view();
  const operations = extractOperations(simulation.trace);
  return Object.keys(raft.properties).filter((p) => !raft.properties[p]?.holds(view, operations));
}

/** Runs to the end. `results` lists the operations' outcomes in invocation order. */
export function runCluster(options: ClusterOptions) {
  const simulation = startCluster(options).run();
  const view = simulation.view();
  return {
    simulation,
    view,
    results: extractOperations(simulation.trace).map(formatOutcome),
    leaders: raft.observers.leaders?.(view),
    logs: raft.observers.logs?.(view),
    commits: raft.observers.commits?.(view),
    violations: findViolations(simulation),
  };
}
