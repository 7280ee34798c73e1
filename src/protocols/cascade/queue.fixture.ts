/** Helpers for comparing a single tier, which is an M/M/c queue, with queueing theory. */

import { nodeId, Simulation, type SimulationConfig } from '#/engine/sim';
import { second } from '#/engine/units';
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
  const offeredLoad = workUs / interarrivalUs;
  // Compute Erlang B (the blocking probability) by its recurrence, then derive Erlang C (the probability of
  // waiting) from it.
  let blockingProbability = 1;
  for (let n = 1; n <= workers; n++)
    blockingProbability = (offeredLoad * blockingProbability) / (n + offeredLoad * blockingProbability);
  const utilization = offeredLoad / workers;
  const waitProbability = blockingProbability / (1 - utilization * (1 - blockingProbability));
  return waitProbability / (workers / workUs - 1 / interarrivalUs);
}

/** For a two-sided 99 % interval from 20 batch means: Student's t at 99.5 % with 19 degrees of freedom. */
const BATCHES = 20;
const STUDENT_T_QUANTILE = 2.861;

interface ConfidenceInterval {
  readonly mean: number;
  readonly halfWidth: number;
}

export const containsValue = ({ mean, halfWidth }: ConfidenceInterval, value: number): boolean =>
  Math.abs(value - mean) <= halfWidth;

export function getConfidenceInterval(means: readonly number[]): ConfidenceInterval {
  const count = means.length;
  const mean = means.reduce((sum, x) => sum + x, 0) / count;
  const variance = means.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / (count - 1);
  return { mean, halfWidth: STUDENT_T_QUANTILE * Math.sqrt(variance / count) };
}

const [users, tier] = [nodeId('users'), nodeId('one')];

/** Simulates `arrivals` requests. Returns the confidence interval of the mean wait, and the final state. */
export function simulateQueue(
  { interarrivalUs, workUs, workers }: Queue,
  arrivalCount: number,
  seed: number,
  workDistribution = 'exponential',
) {
  const config: SimulationConfig = {
    seed,
    nodes: [
      { id: users, role: 'client' },
      { id: tier, role: 'tier' },
    ],
    links: [{ between: [users, tier], rules: { latency: { profile: 'constant', us: 0 } } }],
    params: {
      callsPerSecond: second / interarrivalUs,
      databaseWorkUs: workUs,
      databaseWorkers: workers,
      workDistribution,
      queueCapacity: 1_000_000,
      userTimeoutUs: 5_000_000,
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
  const batchSize = Math.floor(arrivalCount / BATCHES);
  for (let batch = 1, waitedUs = 0; batch <= BATCHES; batch++) {
    while (counters.started < batch * batchSize) simulation.next();
    means.push((counters.waitedUs - waitedUs) / batchSize);
    waitedUs = counters.waitedUs;
  }
  const view = simulation.view();
  const state = requireState<TierState>(view.nodes[1]);
  return { interval: getConfidenceInterval(means), view, pool: state.pool, counters };
}
