/**
 * Builds small scenarios in which fuzzing finds short, readable counterexamples. They have few servers,
 * mostly connected only to their neighbours, no heartbeats and no client retries. All of this is within
 * Raft's fault model.
 */

import { safetyProperties } from './checks';
import { createLinks, partitionLinks } from './scenario-builders';

interface SmallScenarioOptions {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly seed: number;
  readonly servers: readonly string[];
  readonly clients?: readonly string[];
  /** The connected pairs. All other links are cut from the start. */
  readonly connections: readonly (readonly [string, string])[];
  /** Defaults to 10 to 15 ms. */
  readonly latency?: object;
  /** Rule overrides for some directed links. */
  readonly rules?: { readonly between: readonly (readonly [string, string])[]; readonly rules: object };
  readonly params?: Readonly<Record<string, string | number>>;
  readonly durable?: Readonly<Record<string, unknown>>;
  readonly workload?: readonly object[];
  readonly script?: readonly object[];
  /** Defaults to 1.5 s. */
  readonly stopUs?: number;
  /** Model-checking bounds. `maxTerm` is the last term with an election. */
  readonly explore: Readonly<Record<string, unknown>> & { readonly maxTerm: number };
}

/** Creates a client call for a scenario's workload. `f` names the operation, such as `read`. */
export const createCall = (atMs: number, node: string, f: string, value?: unknown) => ({
  at: atMs * 1000,
  node,
  op: { f, ...(value === undefined ? {} : { value }) },
});

const NO_PERIODIC_TIMERS = { heartbeatUs: 0, retryUs: 0, timeoutUs: 0 };

/** Connects each node to the next. */
export const connectNeighbours = (...ids: string[]): readonly (readonly [string, string])[] =>
  ids.slice(1).map((id, i) => [ids[i] as string, id]);

export function createSmallScenario(options: SmallScenarioOptions) {
  const {
    clients = [],
    durable = {},
    explore,
    connections,
    params = {},
    servers,
    stopUs = 1_500_000,
  } = options;
  const overrides = options.rules ?? { between: [], rules: {} };
  const links = createLinks(servers, clients).map((baseLink) => {
    const link = options.latency
      ? { ...baseLink, rules: { ...baseLink.rules, latency: options.latency } }
      : baseLink;
    return overrides.between.some((pair) => pair.join() === link.between.join())
      ? { ...link, rules: { ...link.rules, ...overrides.rules }, back: { duplicate: 0, ...link.rules } }
      : link;
  });
  const cutLinks = links
    .map(({ between }) => between as [string, string])
    .filter(([a, b]) => !connections.some((pair) => pair.includes(a) && pair.includes(b)))
    .flatMap(([a, b]) => partitionLinks([a], [b]));
  const { maxTerm, ...bounds } = explore;
  return {
    protocol: 'raft',
    checks: safetyProperties,
    scene: 'cluster',
    playbackUsPerSecond: 16_000,
    name: options.name,
    title: options.title,
    summary: options.summary,
    seed: options.seed,
    nodes: [
      ...servers.map((id) => ({ id, role: 'server' })),
      ...clients.map((id) => ({ id, role: 'client' })),
    ],
    links,
    params: { ...NO_PERIODIC_TIMERS, ...params },
    durable,
    workload: options.workload ?? [],
    script: [
      ...(cutLinks.length > 0 ? [{ at: 0, command: { verb: 'cut', links: cutLinks } }] : []),
      ...(options.script ?? []),
    ],
    stop: { atUs: stopUs },
    knobs: [],
    actions: [],
    explore: {
      depth: 60,
      states: 500_000,
      ...(cutLinks.length > 0 && { cut: cutLinks }),
      ...bounds,
      params: { electionMinUs: 150_000, electionMaxUs: 150_000, timeoutUs: 0, maxTerm },
    },
  };
}
