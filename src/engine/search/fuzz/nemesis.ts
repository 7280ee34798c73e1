/**
 * Derives the configuration of the nemesis (Jepsen's term for the fault injector) from a fault-free baseline
 * run.
 */

import {
  DEFAULT_RULES,
  type Entry,
  type LinkRef,
  type LinkRules,
  type Micros,
  type NodeId,
  type OperationCall,
  type Protocol,
  Simulation,
  type SimulationConfig,
  type Verb,
} from '#/engine/sim';

/** The parameters from which fault schedules are generated. */
export interface NemesisConfig {
  readonly verbs: readonly Verb[];
  /** The nodes that are active in the baseline run. */
  readonly nodes: readonly NodeId[];
  /** The sender of each baseline message, so that busy nodes are picked more often. */
  readonly senders: readonly NodeId[];
  readonly mayCrash: readonly NodeId[];
  readonly links: readonly LinkRef[];
  /** The message kinds sent in the baseline run. */
  readonly messageKinds: readonly string[];
  /** The rules that degraded links are reset to. */
  readonly healthyRules: Partial<LinkRules>;
  /** The message kinds and timers that each node handles, as triggers for mid-handler crashes. */
  readonly triggers: readonly { readonly node: NodeId; readonly on: string }[];
  /** Extra client calls that may be injected. */
  readonly calls: readonly { readonly node: NodeId; readonly op: OperationCall }[];
  /** Baseline event times grouped by kind, so that rare kinds are sampled as often as common ones. */
  readonly eventTimes: readonly (readonly Micros[])[];
  /** The time by which all faults have ended. */
  readonly faultsEndAt: Micros;
  /**
   * The clock drift that the protocol claims to tolerate, in parts per million; 0 if it does not rely on
   * clocks.
   */
  readonly driftPpm: number;
  /** The maximum number of faults per schedule. A third of the schedules may have three times as many. */
  readonly maxFaults: number;
}

/** Faults end after this fraction of the run, leaving time for recovery. */
const FAULT_WINDOW_FRACTION = 0.7;

export interface NemesisOptions {
  /** The allowed faults. Defaults to the protocol's `assumes`. */
  readonly verbs?: readonly Verb[];
  readonly mayCrash?: readonly NodeId[];
  readonly calls?: NemesisConfig['calls'];
  /** See `NemesisConfig.maxFaults`. */
  readonly maxFaults: number;
  readonly driftPpm?: number;
  /** Links that the scenario cuts permanently, which must not be healed. */
  readonly permanentCuts?: readonly LinkRef[];
}

const getLinkDirections = (config: SimulationConfig): readonly LinkRef[] =>
  config.links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);

/** Uses the first link's latency as representative of all links. */
const getTypicalLatency = ({ links: [first] }: SimulationConfig) => ({
  latency: first?.rules?.latency ?? DEFAULT_RULES.latency,
});

const distinct = <T>(list: readonly T[]): readonly T[] => [
  ...new Map(list.map((item) => [JSON.stringify(item), item])).values(),
];

/** Returns the crash trigger of a delivery or a fired timer. */
function getTriggers(entry: Entry): NemesisConfig['triggers'] {
  if (entry.node === null) return [];
  if (entry.type === 'delivered') return [{ node: entry.node, on: entry.kind }];
  return entry.type === 'timer fired' ? [{ node: entry.node, on: entry.name }] : [];
}

/** Groups event times by entry type and message kind or timer name. */
function groupEventTimes(trace: readonly Entry[], until: Micros): NemesisConfig['eventTimes'] {
  const byKind = new Map<string, Micros[]>();
  for (const entry of trace) {
    if (entry.at > until) break;
    let name = '';
    if ('kind' in entry) name = entry.kind;
    else if ('name' in entry) name = entry.name;
    const kind = `${entry.type} ${name}`;
    const times = byKind.get(kind);
    if (times) times.push(entry.at);
    else byKind.set(kind, [entry.at]);
  }
  return [...byKind.values()];
}

/** Runs the baseline once, and returns the configuration and the baseline's event count. */
export function createNemesisConfig(
  config: SimulationConfig,
  protocol: Protocol,
  options: NemesisOptions,
): { readonly nemesis: NemesisConfig; readonly events: number } {
  const simulation = new Simulation(config, protocol).run();
  const until = config.stop?.atUs ?? simulation.now;
  const triggers = distinct(simulation.trace.flatMap(getTriggers));
  // Idle nodes are not targeted.
  const activeNodes = new Set(triggers.map(({ node }) => node));
  const nodes = config.nodes
    .map(({ id }) => id)
    .filter((id) => activeNodes.size === 0 || activeNodes.has(id));
  const { permanentCuts = [], mayCrash = nodes } = options;
  const cutKeys = new Set(permanentCuts.map(({ from, to }) => `${from} ${to}`));
  const joinsActiveNodes = ({ from, to }: LinkRef) =>
    activeNodes.size === 0 || (activeNodes.has(from) && activeNodes.has(to));
  const nemesis: NemesisConfig = {
    verbs: options.verbs ?? protocol.assumes,
    nodes,
    senders: simulation.trace.flatMap((entry) => (entry.type === 'sent' ? [entry.from] : [])).slice(0, 5_000),
    mayCrash,
    links: getLinkDirections(config).filter(
      (link) => joinsActiveNodes(link) && !cutKeys.has(`${link.from} ${link.to}`),
    ),
    messageKinds: distinct(simulation.trace.flatMap((entry) => (entry.type === 'sent' ? [entry.kind] : []))),
    healthyRules: { loss: 0, duplicate: 0, reorder: 0, ...getTypicalLatency(config) },
    triggers: triggers.filter(({ node }) => mayCrash.includes(node)),
    calls: options.calls ?? [],
    eventTimes: groupEventTimes(simulation.trace, until * FAULT_WINDOW_FRACTION),
    faultsEndAt: Math.floor(until * FAULT_WINDOW_FRACTION),
    maxFaults: options.maxFaults,
    driftPpm: options.driftPpm ?? 0,
  };
  return { nemesis, events: simulation.index };
}
