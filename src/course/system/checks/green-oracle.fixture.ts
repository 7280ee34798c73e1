/** Checks that a green row stays green in much longer runs with other seeds. It reads only their raw traces. */

import { max, range, sort, sum } from 'd3-array';
import { second } from '#/engine/units';
import { describeFault } from '../fault';
import { getUtilization } from '../loads';
import { FAULT_START_S } from '../protocol/timing';
import { hasWorkers, type Part, type System } from '../system';
import { computeTable, type FaultRow } from '../table';
import { createCopingSystem } from './random-system.fixture';
import { getStartUs, getWorkEndUs, type TracedRun, traceRun } from './trace-reader.fixture';

const TIMES_AS_LONG = 5;
const SEED_COUNT = 3;
const ROWS_PER_SYSTEM = 2;
/** The simulator ends a run at 1,000 s, so further seeds make up for a longer one. */
const MAX_FAULT_S = 900;
/** How rarely a true row may be called false. */
const SIGNIFICANCE = 0.001;

/** Returns the workers that a part's arrivals needed, as a share of those that it has (Little's law). */
function measureDemand({ messages }: TracedRun, { fault }: FaultRow, part: Part, seconds: number): number {
  const arrived = messages.filter(
    (job) => job.part === part.id && job.arrivedUs < Infinity && job.reply !== 'refusal',
  );
  if (!hasWorkers(part)) {
    const slowdown = fault?.type === 'slow' && fault.part === part.id ? fault.factor : 1;
    return part.capacity > 0 ? (arrived.length * slowdown) / seconds / part.capacity : 0;
  }
  const holdTimes = arrived
    .map((job) => (part.type === 'loop' ? getWorkEndUs(job) : job.doneUs) - getStartUs(job))
    .filter(Number.isFinite);
  const isOneDown = fault?.type === 'replica' && fault.part === part.id;
  const workers = part.workers * (part.type === 'database' ? 1 : part.replicas - Number(isOneDown));
  return ((arrived.length / seconds) * (sum(holdTimes) / (holdTimes.length || 1))) / second / workers;
}

/** Returns what longer runs show to be false in a green row. */
export function checkGreenRow(system: System, row: FaultRow): string[] {
  const wantedS = TIMES_AS_LONG * (row.measures?.faultS ?? 0);
  const endS = FAULT_START_S + Math.min(wantedS, MAX_FAULT_S);
  const seeds = range(101, 101 + SEED_COUNT * Math.ceil(wantedS / MAX_FAULT_S));
  const runs = seeds.map((seed) => traceRun(system, row.fault, seed, { endS }));
  const ended = runs.flatMap(({ requests }) => requests.filter(({ endedUs }) => endedUs < Infinity));
  const failedCount = ended.filter(({ status }) => status === 'failed').length;
  // If the row's requests fail as often as these, each failure has this chance to be among these.
  const share = ended.length / (ended.length + (row.tally?.endedCount ?? 0));
  const chance = range(failedCount).reduce((product) => product * share, 1);
  const overloaded = system.parts.filter(
    (part) => sum(runs, (run) => measureDemand(run, row, part, endS)) / runs.length >= 1,
  );
  return [
    ...(chance < SIGNIFICANCE ? [`${failedCount} of ${ended.length} requests fail in longer runs`] : []),
    ...overloaded.map(({ name }) => `${name} is over its capacity`),
  ];
}

/** Checks the green rows of a random system's table that have the busiest parts. */
export function checkGreenRows(seed: number): string[] {
  const system = createCopingSystem(seed);
  const green = sort(
    [...computeTable(system)].filter(({ verdict }) => verdict.tone === 'fine'),
    ({ loads }) => -(max(loads, getUtilization) ?? 0),
  ).slice(0, ROWS_PER_SYSTEM);
  return green.flatMap((row) =>
    checkGreenRow(system, row).map((problem) => `${describeFault(system, row.fault)}: ${problem}`),
  );
}
