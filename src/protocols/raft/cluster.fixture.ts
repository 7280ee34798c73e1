/** A test cluster: servers S1 to S5 (or fewer) and clients alice and bob, with 10 to 15 ms of latency. */

import { getNodeState } from '#/engine/contracts/selectors';
import {
  type Command,
  type Entry,
  extractOperations,
  type Json,
  type LinkRef,
  nodeId,
  type OperationRecord,
  Simulation,
  type SimulationConfig,
  type View,
} from '#/engine/sim';
import { hasServingLeader } from './cluster-state';
import { formatCommitIndexes, formatLeaders, formatLogs } from './format-cluster.fixture';
import { raft } from './index';
import { invariants } from './invariants';
import type { ServerState } from './state';
import type { Leadership } from './types';

export const ms = (n: number) => n * 1000;

export type Call = readonly [atMs: number, client: string, f: string, value?: Json];
export type TimedCommand = readonly [atMs: number, command: Command];
export type Params = Readonly<Record<string, string | number | boolean>>;

export interface ClusterOptions {
  readonly serverCount?: number;
  readonly params?: Params;
  readonly calls?: readonly Call[];
  readonly commands?: readonly TimedCommand[];
  /** Additional script items, such as event-triggered commands. */
  readonly script?: SimulationConfig['script'];
  readonly durable?: SimulationConfig['durable'];
  readonly driftPpmByNode?: Readonly<Record<string, number>>;
  readonly seed?: number;
  readonly untilMs?: number;
}

export const getServerIds = (count: number): string[] => Array.from({ length: count }, (_, i) => `S${i + 1}`);

const latency = { profile: 'uniform', minUs: ms(10), maxUs: ms(15) } as const;

export function createConfig(options: ClusterOptions): SimulationConfig {
  const {
    serverCount = 5,
    params = {},
    calls = [],
    commands = [],
    durable,
    driftPpmByNode = {},
    seed = 1,
  } = options;
  const nodeIds = [...getServerIds(serverCount), 'alice', 'bob'].map(nodeId);
  return {
    seed,
    nodes: nodeIds.map((id, i) => ({
      id,
      role: i < serverCount ? 'server' : 'client',
      ...(driftPpmByNode[id] === undefined ? {} : { driftPpm: driftPpmByNode[id] }),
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
export function getPartitionLinks(
  group: readonly string[],
  serverCount = 5,
  clients: readonly string[] = [],
): LinkRef[] {
  const others = [...getServerIds(serverCount), ...clients].filter((id) => !group.includes(id));
  return group.flatMap((a) =>
    others.flatMap((b) => [
      { from: nodeId(a), to: nodeId(b) },
      { from: nodeId(b), to: nodeId(a) },
    ]),
  );
}

export const cut = (atMs: number, links: readonly LinkRef[]): TimedCommand => [atMs, { verb: 'cut', links }];
export const heal = (atMs: number, links: readonly LinkRef[]): TimedCommand => [
  atMs,
  { verb: 'heal', links },
];
export const crash = (atMs: number, node: string, overrides: object = {}): TimedCommand => [
  atMs,
  { verb: 'crash', node: nodeId(node), disk: 'kept', ...overrides },
];
export const restart = (atMs: number, node: string): TimedCommand => [
  atMs,
  { verb: 'restart', node: nodeId(node) },
];

/** Formats an operation's outcome, such as `ok value 1`. */
function formatOutcome({ outcome, observation }: OperationRecord): string {
  const value = observation?.value === undefined ? '' : ` ${JSON.stringify(observation.value)}`;
  return `${outcome} ${observation?.as ?? 'nothing'}${value}`;
}

export const getServerState = (view: View, id: string): ServerState =>
  getNodeState<ServerState>(view.nodes.find((n) => n.id === id)) as ServerState;

/** Returns the properties whose invariants a state breaks. */
export const findBrokenInvariants = (view: View): string[] =>
  Object.values(invariants).flatMap(({ property, holds }) => (holds(view) ? [] : [property]));

/** Like `findBrokenInvariants`, but also expects a leader, and an answer to every operation. */
export function findViolations(simulation: Simulation): string[] {
  const view = simulation.view();
  const isAnswered = extractOperations(simulation.trace).every(({ outcome }) => outcome === 'ok');
  return [
    ...findBrokenInvariants(view),
    ...(hasServingLeader(view) ? [] : ['a leader serves']),
    ...(isAnswered ? [] : ['every request is answered']),
  ];
}

/** Runs to the end. `results` lists the operations' outcomes in invocation order. */
export function runCluster(options: ClusterOptions) {
  const simulation = startCluster(options).run();
  const view = simulation.view();
  return {
    simulation,
    view,
    results: extractOperations(simulation.trace).map(formatOutcome),
    leaders: formatLeaders(view),
    logs: formatLogs(view),
    commits: formatCommitIndexes(view),
    violations: findViolations(simulation),
  };
}

/** Lists the elections won, in order, as "<server> <term>". */
export const getElections = (trace: readonly Entry[]): string[] =>
  trace.flatMap((e) =>
    e.type === 'persisted' && e.key === 'leaderships' ? [`${e.node} ${(e.value as Leadership).term}`] : [],
  );
