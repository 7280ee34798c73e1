/** The failure table: what happens without a fault, and with each fault of each part. */

import { greatest } from 'd3-array';
import { explainRun, type Reason } from './explain/explain-run';
import { type Fact, getDemand } from './explain/facts';
import { type Fault, listFaults } from './fault';
import { createBaseline, type Measures, measureRun } from './run/measure';
import { type Baseline, type FaultRun, runFault } from './run/run-fault';
import { SpanPool } from './run/span-pool';
import { getTotalPerSecond, MAX_SIMULATED_PER_SECOND, type System } from './system';
import { FAILING_SHARE, FEW_FAILING_SHARE, judge, NOT_SIMULATED, type Verdict } from './verdict';

/** What one fault does. If it was run with several seeds, everything but `runs` is from the worst run. */
export interface Row {
  readonly fault: Fault | null;
  readonly seed: number;
  readonly verdict: Verdict;
  /** Null if the run was too large to simulate. */
  readonly measures: Measures | null;
  readonly reasons: readonly Reason[];
  /** Every run that was made, by seed. */
  readonly runs: readonly RunSummary[];
}

interface RunSummary {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly faultS: number;
  readonly runS: number;
}

const SEEDS = [1, 2, 3];
/** With fewer requests of a kind than this, rare failures may not show in one run. */
const MIN_COUNT = 100;
/** A run with this many requests takes seconds. If it shows harm, another seed couldn't make the row less red. */
const LARGE_RUN_COUNT = 20_000;

/** Whether an overload that can feed itself could have ended, or lasted, by luck. */
function isRecoveryUncertain(system: System, { measures, reasons }: Row): boolean {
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
function isNearThreshold({ shares, saturatedPart, fragility }: Measures, { tone }: Verdict): boolean {
  const isNear = (share: number, count: number, threshold: number) =>
    // Requests in a queue fail together, so this allows three standard errors of independent ones.
    share > 0 && Math.abs(share - threshold) < 3 * Math.sqrt((threshold * (1 - threshold)) / count);
  if (shares.some(({ failed }) => failed > 0.5)) return false;
  return (
    saturatedPart !== null ||
    fragility !== null ||
    tone === 'unknown' ||
    shares.some(
      ({ count, failed, slow }) =>
        (tone === 'fine' && count < MIN_COUNT) ||
        isNear(failed, count, FEW_FAILING_SHARE) ||
        isNear(failed, count, FAILING_SHARE) ||
        isNear(failed + slow, count, FAILING_SHARE),
    )
  );
}

/** Serves all runs of this module. They are made one after another, and a row keeps nothing of them but numbers. */
const pool = new SpanPool();

/** @param onRun Gets each run before the next one overwrites it. */
function computeRowWith(
  system: System,
  fault: Fault | null,
  baseline: Baseline | null,
  onRun?: (run: FaultRun, measures: Measures) => void,
): Row {
  const unknown: Row = { fault, seed: 1, verdict: NOT_SIMULATED, measures: null, reasons: [], runs: [] };
  if (getTotalPerSecond(system) > MAX_SIMULATED_PER_SECOND) return unknown;
  const runs: RunSummary[] = [];
  let worst = unknown;
  for (const seed of SEEDS) {
    const faultRun = runFault(system, fault, seed, baseline, { pool });
    if (!faultRun) return unknown;
    const measures = measureRun(faultRun, baseline);
    const verdict = judge(system, fault, measures);
    onRun?.(faultRun, measures);
    runs.push({ seed, verdict, faultS: measures.faultS, runS: measures.runS });
    if (greatest(runs, (run) => run.verdict.severity)?.seed === seed)
      worst = { fault, seed, verdict, measures, reasons: explainRun(faultRun, measures), runs };
    if (verdict.tone === 'harm' && faultRun.run.requests.length > LARGE_RUN_COUNT) break;
    if (runs.length === 1 && !isNearThreshold(measures, verdict) && !isRecoveryUncertain(system, worst))
      break;
  }
  return worst;
}

/** Computes the row without a fault, and the baseline that the other rows need. That is null if it can't be simulated. */
export function computeHealthy(system: System): { readonly row: Row; readonly baseline: Baseline | null } {
  let baseline: Baseline | null = null;
  const row = computeRowWith(system, null, null, (run, measures) => {
    const next = createBaseline(run, measures);
    if (!baseline || !next.isStable) baseline = next;
  });
  return { row, baseline: row.measures && baseline };
}

export function computeRow(system: System, fault: Fault, baseline: Baseline | null): Row {
  if (baseline) return computeRowWith(system, fault, baseline);
  return { fault, seed: 1, verdict: NOT_SIMULATED, measures: null, reasons: [], runs: [] };
}

/** Yields the row without a fault, and then one for each of `listFaults`. */
export function* computeTable(system: System): Generator<Row> {
  const { row, baseline } = computeHealthy(system);
  yield row;
  for (const fault of listFaults(system)) yield computeRow(system, fault, baseline);
}
