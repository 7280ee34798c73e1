// A worker thread that fuzzes five-server Raft with its share of the schedules.
import { parentPort, workerData } from 'node:worker_threads';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import fiveServers from '#/protocols/raft/scenarios/raft-5';

export interface FuzzShard {
  readonly seed: number;
  readonly schedules: number;
}

export interface ShardResult {
  readonly passedSchedules: number;
  readonly events: number;
  readonly violatedProperty: string | null;
  readonly undecidedCount: number;
}

const { schedules, seed } = workerData as FuzzShard;
// Twelve writes and twelve reads, so that the checker has a history to work on.
const workload = Array.from({ length: 12 }, (_, i) => [
  { at: 500_000 * (i + 1), node: i % 2 === 0 ? 'alice' : 'bob', op: { f: 'write', value: i + 1 } },
  { at: 500_000 * (i + 1) + 200_000, node: i % 2 === 0 ? 'bob' : 'alice', op: { f: 'read' } },
]).flat();
const scenario = schema.parse({ ...fiveServers, workload });
const fuzzer = fuzzScenario(scenario, await loadProtocol('raft'), { schedules, seed });
let next = fuzzer.next();
while (!next.done) next = fuzzer.next();
const { events, counterexample, schedules: survived, undecided } = next.value;
const outcome: ShardResult = {
  passedSchedules: survived,
  events,
  violatedProperty: counterexample?.property ?? null,
  undecidedCount: undecided.length,
};
parentPort?.postMessage(outcome);
