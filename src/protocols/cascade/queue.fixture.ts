/** Compares a single tier, which is an M/M/c queue, with queueing theory. */

import { nodeId, Simulation, type SimulationConfig } from '#/sim';
import { CountingListener, requireState } from '../meter.fixture';
import { cascade } from './index';
import { createCascadeMeter } from './meter';
import type { TierState } from './tier';

export interface Queue {
  /** Mean time between arrivals, and mean service time. */
  readonly interarrivalUs: number;
  readonly workUs: number;
  readonly workers: number;
}

/**
 * Returns the mean queueing delay: Erlang's C formula divided by the spare capacity. For one worker this is ρ
 * / (μ − λ).
 */
export function getErlangWaitUs({ interarrivalUs, workUs, workers }: Queue): number {
  const offered = workUs / interarrivalUs;
  // Erlang B by its recurrence, and C from B.
  let blocked = 1;
  for (let n = 1; n <= workers; n++) blocked = (offered * blocked) / (n + offered * blocked);
  const load = offered / workers;
  const waitProbability = blocked / (1 - load * (1 - blocked));
  return waitProbability / (workers / workUs - 1 / interarrivalUs);
}

/** For a two-sided 99 % interval from 20 batch means: Student's t at 99.5 % with 19 degrees of freedom. */
const BATCHES = 20;
const T_19 = 2.861;

interface Interval {
  readonly mean: number;
  readonly halfWidth: number;
}

export const covers = ({ mean, halfWidth }: Interval, value: number): boolean =>
  Math.abs(value - mean) <= halfWidth;

export function getConfidenceInterval(means: readonly number[]): Interval {
  const n = means.length;
  const mean = means.reduce((sum, x) => sum + x, 0) / n;
  const variance = means.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / (n - 1);
  return { mean, halfWidth: T_19 * Math.sqrt(variance / n) };
}

const [users, tier] = [nodeId('users'), nodeId('one')];

/** Simulates `arrivals` requests. Returns the confidence interval of the mean wait, and the final state. */
export function simulateQueue(
  { interarrivalUs, workUs, workers }: Queue,
  arrivals: number,
  seed: number,
  workShape = 'exponential',
) {
  const config: SimulationConfig = {
    seed,
    nodes: [
      { id: users, role: 'client' },
      { id: tier, role: 'tier' },
    ],
    links: [{ between: [users, tier], rules: { latency: { profile: 'constant', us: 0 } } }],
    params: {
      ...{ callsPerSecond: 1_000_000 / interarrivalUs, databaseWorkUs: workUs, databaseWorkers: workers },
      ...{ workShape, room: 1_000_000, userTimeoutUs: 5_000_000 },
    },
  };
  const meter = createCascadeMeter(config);
  const listener = new CountingListener();
  const simulation = new Simulation(config, cascade.protocol, {
    trace: null,
    sink: (e) => meter.process(e, listener),
  });
  const counters = listener.getCounters(tier);
  const means: number[] = [];
  const size = Math.floor(arrivals / BATCHES);
  for (let batch = 1, waitedUs = 0; batch <= BATCHES; batch++) {
    while (counters.started < batch * size) simulation.next();
    means.push((counters.waitedUs - waitedUs) / size);
    waitedUs = counters.waitedUs;
  }
  const view = simulation.view();
  const state = requireState<TierState>(view.nodes[1]);
  return { interval: getConfidenceInterval(means), view, pool: state.pool, counters };
}
