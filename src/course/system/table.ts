/** The failure table: what happens without a fault, with twice the traffic, and with each fault of each part. */

import { max } from 'd3-array';
import { explainRun, explainShock, type Reason } from './explain/explain-run';
import { type Fact, getDemand } from './explain/facts';
import { type Fault, listFaults } from './fault';
import { listSlowdowns } from './list-slowdowns';
import { computeLoads, getUtilization, isOverloaded, type PartLoad } from './loads';
import { addShock, judgeUnsimulated, qualifyVerdict } from './qualify-verdict';
import { createBaseline, type Measures, measureRun } from './run/measure';
import { type Baseline, type FaultRun, runFault } from './run/run-fault';
import { runShock } from './run/run-shock';
import { SpanPool } from './run/span-pool';
import { addTallies, isEnough, type Tally } from './run/tally';
import type { Recovery } from './run/watch-recovery';
import { FAILING_SHARE, FEW_FAILING_SHARE } from './symptoms';
import { isSimulated, type System } from './system';
import { BASE_SEVERITY, judge, type RunVerdict, type Verdict } from './verdict';

/** What one fault does. If it was run with several seeds, `seed`, `measures` and `reasons` are from the worst run. */
export interface FaultRow {
  readonly fault: Fault | null;
  readonly seed: number;
  readonly verdict: Verdict;
  readonly loads: readonly PartLoad[];
  /** Null if the run was too large to simulate. */
  readonly measures: Measures | null;
  /** Of all seeds together. Null like `measures`. */
  readonly tally: Tally | null;
  /** How the system came back from a shock. Null if it didn't look fine enough to get one. */
  readonly shock: Recovery | null;
  readonly reasons: readonly Reason[];
  /** Every run that was made for the row, also with other slowdowns. */
  readonly runs: readonly RunSummary[];
}

/** A run whose fault lasts for `faultS` seconds, or one that gets a shock at the second `shockS`, and no repair. */
type RunSummary = { readonly fault: Fault | null; readonly seed: number; readonly runS: number } & (
  | { readonly verdict: RunVerdict; readonly faultS: number }
  | { readonly shockS: number }
);

const SEEDS = [1, 2, 3];
/** A run with this many requests takes seconds. If it shows harm, another seed couldn't make the row less red. */
const LARGE_RUN_COUNT = 20_000;
/** A part that is this busy builds long queues by chance, which one run can miss. */
const BUSY_SHARE = 0.85;

/** Whether an overload that can feed itself could have ended, or lasted, by luck. */
function isRecoveryUncertain(system: System, { measures, reasons }: FaultRow): boolean {
  const recovery = measures?.recovery;
  const canAmplify =
    system.users.retries > 0 ||
    system.calls.some(({ retries }) => retries > 0) ||
    system.parts.some(({ type }) => type === 'cache');
  if (!recovery || recovery.type === 'unknown') return false;
  if (recovery.type !== 'stuck') return canAmplify && recovery.seconds > 5;
  const isFarOverloaded = (fact: Fact) => (getDemand(fact) ?? 0) > 1.25;
  return !reasons.some(({ phase, facts }) => phase === 'afterwards' && facts.some(isFarOverloaded));
}

/** Whether chance could have decided how users fared during the fault. */
function isNearThreshold(
  { shares, saturatedPart }: Measures,
  { tone }: Verdict,
  loads: FaultRow['loads'],
): boolean {
  const isNear = (share: number, count: number, threshold: number) =>
    // Requests in a queue fail together, so this allows three standard errors of independent ones.
    share > 0 && Math.abs(share - threshold) < 3 * Math.sqrt((threshold * (1 - threshold)) / count);
  if (shares.some(({ failed }) => failed > 0.5)) return false;
  const isBusy = loads.some((load) => getUtilization(load) >= BUSY_SHARE) && !loads.some(isOverloaded);
  return (
    saturatedPart !== null ||
    (tone === 'fine' && isBusy) ||
    shares.some(
      ({ count, failed, slow }) =>
        isNear(failed, count, FEW_FAILING_SHARE) ||
        isNear(failed, count, FAILING_SHARE) ||
        isNear(failed + slow, count, FAILING_SHARE),
    )
  );
}

/** Serves all runs of this module. They are made one after another, and a row keeps nothing of them but numbers. */
const pool = new SpanPool();

function createUnsimulatedRow(system: System, fault: Fault | null): FaultRow {
  const loads = computeLoads(system, fault);
  const verdict = judgeUnsimulated(system, loads);
  return { fault, seed: 1, verdict, loads, measures: null, tally: null, shock: null, reasons: [], runs: [] };
}

type RunListener = (run: FaultRun, measures: Measures) => void;

/**
 * Makes one run, and returns only its numbers and reasons. A generator keeps its variables while it waits, so with this
 * inside `simulateSeeds`, a whole simulation would stay alive for the last seed and for each slowdown.
 * @param worst The row so far. The run is explained only if it is worse, and then replaces it.
 * @returns Null if the run is too large.
 */
function simulateSeed(
  system: System,
  seed: number,
  baseline: Baseline | null,
  worst: FaultRow,
  onRun: RunListener | undefined,
) {
  const faultRun = runFault(system, worst.fault, seed, baseline, { pool });
  if (!faultRun) return null;
  const measures = measureRun(faultRun, baseline);
  const verdict = judge(system, worst.fault, measures);
  onRun?.(faultRun, measures);
  const isWorse = !worst.measures || verdict.severity > worst.verdict.severity;
  return {
    measures,
    verdict,
    isLarge: faultRun.run.requests.length > LARGE_RUN_COUNT,
    worst: isWorse ? { ...worst, seed, verdict, measures, reasons: explainRun(faultRun, measures) } : worst,
  };
}

/**
 * Yields a row without its shock after each seed that it needs. The last one is final.
 * @param baseline Null for the row without a fault, and for all others if that couldn't be simulated.
 * @param onRun Gets each run before the next one overwrites it.
 */
function* simulateSeeds(
  system: System,
  fault: Fault | null,
  baseline: Baseline | null,
  onRun?: RunListener,
): Generator<FaultRow> {
  let worst = createUnsimulatedRow(system, fault);
  if (fault ? !baseline : !isSimulated(system)) return yield worst;
  const { loads } = worst;
  const failsAnyway = baseline?.hasFailures ?? false;
  const runs: RunSummary[] = [];
  let tally: Tally | null = null;
  let isUncertain = false;
  for (const seed of SEEDS) {
    const result = simulateSeed(system, seed, baseline, worst, onRun);
    if (!result) {
      // What an earlier seed has shown stays true, unless it was green.
      if (!tally || worst.verdict.tone === 'fine') yield createUnsimulatedRow(system, fault);
      return;
    }
    const { measures, verdict, isLarge } = result;
    worst = result.worst;
    tally = tally ? addTallies(tally, measures.tally) : measures.tally;
    runs.push({ fault, seed, verdict, faultS: measures.faultS, runS: measures.runS });
    const qualified = qualifyVerdict(system, fault, worst.verdict, { loads, tally, failsAnyway });
    yield { ...worst, verdict: qualified, tally, runs: [...runs] };
    if (verdict.tone === 'harm' && isLarge) return;
    if (runs.length === 1)
      isUncertain = isNearThreshold(measures, verdict, loads) || isRecoveryUncertain(system, worst);
    if (!isUncertain && (isEnough(tally) || worst.verdict.severity >= BASE_SEVERITY.warning)) return;
  }
}

const getFinalRow = (rows: Iterable<FaultRow>) => [...rows].at(-1) as FaultRow;

/** Whether a row shows so little harm that a reader could take the system to be safe. */
const looksFine = ({ verdict, measures, loads }: FaultRow): boolean =>
  verdict.tone !== 'harm' &&
  measures?.trend === null &&
  measures.backlogs.length === 0 &&
  measures.shares.every(({ failed }) => failed < FAILING_SHARE) &&
  !loads.some(isOverloaded);

/** Gives a row that looks fine its shock. */
function testStability(system: System, row: FaultRow): FaultRow {
  const { fault, seed, measures } = row;
  if (!measures || !looksFine(row)) return row;
  const { run, recovery } = runShock(system, fault, seed, measures, pool);
  const isLasting = recovery.type === 'stuck' || recovery.type === 'recovering';
  return {
    ...row,
    verdict: addShock(row.verdict, recovery),
    shock: recovery,
    reasons: [...row.reasons, ...(isLasting ? explainShock(run) : [])],
    runs: [...row.runs, { fault, seed, shockS: measures.settledS, runS: run.nowS }],
  };
}

/** Computes the row without a fault, and the baseline that the other rows need. That is null if it can't be simulated. */
export function computeHealthy(system: System): {
  readonly row: FaultRow;
  readonly baseline: Baseline | null;
} {
  const baselines: Baseline[] = [];
  const row = getFinalRow(
    simulateSeeds(system, null, null, (run, measures) => baselines.push(createBaseline(run, measures))),
  );
  const [first] = baselines;
  const baseline = first && {
    ...first,
    isStable: baselines.every(({ isStable }) => isStable) && !row.loads.some(isOverloaded),
    hasFailures: baselines.some(({ hasFailures }) => hasFailures),
  };
  return { row: testStability(system, row), baseline: (row.measures && baseline) ?? null };
}

/** Computes the row of exactly this fault. */
export const computeRow = (system: System, fault: Fault, baseline: Baseline | null): FaultRow =>
  testStability(system, getFinalRow(simulateSeeds(system, fault, baseline)));

/** Severities that differ by less count as equally bad. */
export const SEVERITY_MARGIN = 0.15;

/** Whether nearly all requests of every kind fail, so that a greater slowdown has nothing left to harm. */
const isTotalOutage = ({ measures }: FaultRow) =>
  measures?.shares.every(({ failed }) => failed > 0.9) ?? false;

/** Returns the first of the rows that are as bad as any. */
function findWorstRow(rows: readonly FaultRow[]): FaultRow {
  const severity = max(rows, ({ verdict }) => verdict.severity) as number;
  return rows.find(({ verdict }) => verdict.severity > severity - SEVERITY_MARGIN) as FaultRow;
}

/** Computes the row of a part's worst slowdown. Of several that are as bad, that is the mildest. */
function computeWorstSlowdown(system: System, part: string, baseline: Baseline | null): FaultRow {
  const candidates: { readonly first: FaultRow; readonly later: Iterable<FaultRow> }[] = [];
  for (const factor of listSlowdowns(system, part)) {
    const later = simulateSeeds(system, { type: 'slow', part, factor }, baseline);
    const first = later.next().value as FaultRow;
    candidates.push({ first, later });
    if (isTotalOutage(first)) break;
  }
  const leader = findWorstRow(candidates.map(({ first }) => first));
  // Further seeds and a shock matter only for the leader, unless they could uncover worse harm in the others.
  const rows = candidates.map(({ first, later }) =>
    first === leader || (leader.verdict.tone !== 'harm' && looksFine(first))
      ? testStability(system, getFinalRow([first, ...later]))
      : first,
  );
  return { ...findWorstRow(rows), runs: rows.flatMap(({ runs }) => runs) };
}

/** Computes the table's row for one of `listFaults`. */
export const computeTableRow = (system: System, fault: Fault, baseline: Baseline | null): FaultRow =>
  fault.type === 'slow'
    ? computeWorstSlowdown(system, fault.part, baseline)
    : computeRow(system, fault, baseline);

/** Yields the row without a fault, and then one for each of `listFaults`. */
export function* computeTable(system: System): Generator<FaultRow> {
  const { row, baseline } = computeHealthy(system);
  yield row;
  for (const fault of listFaults(system)) yield computeTableRow(system, fault, baseline);
}
