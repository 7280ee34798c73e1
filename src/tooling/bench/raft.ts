// Compares five-node Raft in the simulator to a minimal Raft in its own event loop.

import { raft } from '#/protocols/raft';
import { nodeId, Simulation, type SimulationConfig } from '#/sim';
import { runBaselineRaft } from './baseline-raft';
import { median, type Row, ratio, timeInterleaved } from './measure';

const SECONDS = 60;
const ROUNDS = 15;
const EVERY_MS = 100;
const GOAL = 0.5;

const names = ['S1', 'S2', 'S3', 'S4', 'S5', 'alice'].map(nodeId);

/** Builds a cluster with one client that writes every `everyMs` (0 for never). */
function config(everyMs: number): SimulationConfig {
  const rules = { latency: { profile: 'uniform', minUs: 10_000, maxUs: 15_000 } } as const;
  const calls = everyMs === 0 ? 0 : Math.floor((SECONDS * 1000) / everyMs);
  return {
    seed: 1,
    nodes: names.map((id) => ({ id, role: id === 'alice' ? 'client' : 'server' })),
    links: names.flatMap((a, i) => names.slice(i + 1).map((b) => ({ between: [a, b] as const, rules }))),
    params: { electionMinUs: 100_000, electionMaxUs: 200_000, heartbeatUs: 50_000 },
    workload: Array.from({ length: calls }, (_, i) => ({
      at: (i + 1) * everyMs * 1000,
      node: nodeId('alice'),
      op: { f: 'write', value: i },
    })),
    stop: { atUs: SECONDS * 1_000_000 },
  };
}

const formatSpeed = (times: readonly number[]): string =>
  `${Math.round((SECONDS * 1000) / median(times))} simulated seconds a second`;

export function run(): Row[] {
  const [idle, light, busy] = [config(0), config(1000), config(EVERY_MS)];
  const simulate = (simulationConfig: SimulationConfig) =>
    new Simulation(simulationConfig, raft.protocol).run();
  // Keep instances alive, as a real page does. V8 discards the hidden classes of collected objects.
  const keepAlive = [simulate(light), runBaselineRaft(SECONDS, EVERY_MS)];
  const times = timeInterleaved(
    {
      bareIdle: () => runBaselineRaft(SECONDS, 0).trace.length,
      idle: () => simulate(idle).trace.length,
      bareBusy: () => runBaselineRaft(SECONDS, EVERY_MS).committed,
      busy: () => simulate(busy).trace.length,
    },
    ROUNDS,
  );
  const row = (label: string, bare: readonly number[], simulated: readonly number[]): Row[] => {
    const speedRatio = ratio(bare, simulated);
    return [
      { label: `minimal loop, ${label}`, measured: formatSpeed(bare) },
      { label: `Raft in the simulator, ${label}`, measured: formatSpeed(simulated) },
      {
        label: `against the loop, ${label}`,
        measured: `${speedRatio.toFixed(2)} of its speed`,
        goal: `at least ${GOAL}`,
        isMet: speedRatio >= GOAL && keepAlive.length > 0,
      },
    ];
  };
  return [
    ...row('idle', times.bareIdle, times.idle),
    ...row('10 requests per second', times.bareBusy, times.busy),
  ];
}
