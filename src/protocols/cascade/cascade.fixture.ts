import { getNodeState } from '#/engine/contracts/selectors';
import { type Command, nodeId, Simulation, type SimulationConfig } from '#/engine/sim';
import { findBrokenLaws } from './accounting.fixture';
import { createChainConfig, NODE_IDS } from './chain.fixture';
import type { ClientState } from './client';
import { cascade } from './index';
import type { TierState } from './tier';

export const [web, orders, stock, database] = NODE_IDS.slice(1).map(String) as [
  string,
  string,
  string,
  string,
];
export const ms = (milliseconds: number): number => milliseconds * 1000;
/** Work takes exactly 2 ms per tier and 6 ms at the database, so an uncontended call takes 16 ms. */
const deterministicParams = {
  callsPerSecond: 0,
  workDistribution: 'constant',
  retries: 0,
  backoff: 'fixed',
  backoffBaseUs: ms(10),
};
export const cutDatabaseReplies: Command = {
  verb: 'cut',
  links: [{ from: nodeId(database), to: nodeId(stock) }],
};

interface RunOptions {
  readonly params?: NonNullable<SimulationConfig['params']>;
  /** The times of the users' calls, in milliseconds. Each call comes from a separate client. */
  readonly callTimesMs?: readonly number[];
  readonly script?: readonly (readonly [number, Command])[];
  readonly untilMs?: number;
  readonly seed?: number;
}

export function runChain({
  params = {},
  callTimesMs = [],
  script = [],
  untilMs = 5_000,
  seed = 1,
}: RunOptions) {
  const chain = createChainConfig({
    params: { ...deterministicParams, ...params },
    script: script.map(([at, command]) => [ms(at), command] as const),
    seed,
    untilUs: ms(untilMs),
  });
  const callers = callTimesMs.map((_, i) => nodeId(`user ${i}`));
  const config: SimulationConfig = {
    ...chain,
    nodes: [...chain.nodes, ...callers.map((id) => ({ id, role: 'client' }))],
    links: [
      ...chain.links,
      ...callers.map((id) => ({
        between: [id, nodeId(web)] as const,
        rules: { latency: { profile: 'constant', us: 500 } as const },
      })),
    ],
    workload: callTimesMs.map((at, i) => ({
      at: ms(at),
      node: callers[i] as (typeof callers)[0],
      op: { f: 'call' },
    })),
  };
  const simulation = new Simulation(config, cascade.protocol, { freeze: true }).run();
  const view = simulation.view();
  const state = (id: string) => getNodeState(view.nodes.find((milliseconds) => milliseconds.id === id));
  return {
    view,
    trace: simulation.trace,
    tier: (id: string) => state(id) as TierState,
    users: state(String(NODE_IDS[0])) as ClientState,
    completions: simulation.trace.flatMap((e) =>
      e.type === 'completed'
        ? [`${e.at / 1000} ${e.observation.as === 'value' ? 'answered' : e.outcome}`]
        : [],
    ),
    violated: findBrokenLaws(view),
  };
}
