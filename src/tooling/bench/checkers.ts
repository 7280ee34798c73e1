// Compares the linearizability checker with memoized Wing & Gong (porcupine's algorithm) on generated
// histories shaped like porcupine's etcd recordings: a compare-and-set register, five clients and about 86
// operations. Also measures the latency of a full verdict.
import { checkHistory, type History } from '#/checkers';
import { BudgetTracker } from '../../checkers/budget-tracker';
import { findLinearization } from '../../checkers/linearizable/find-linearization';
import { wingGong } from '../../checkers/linearizable/wing-gong.fixture';
import { getSequentialObject } from '../../checkers/object-specs';
import { etcdLikeHistory } from '../../checkers/random-histories.fixture';
import { benchmarkHardHistories } from './checkers-hard';
import { benchmarkLostWrites } from './checkers-lost-writes';
import { median, quantile, type Row } from './measure';

const HISTORIES = 102;
const ROUNDS = 7;
const GOAL = 2.2;
/** The baseline is stopped after this many steps and counted as finished, since some histories take it minutes. */
const MAX_BASELINE_STEPS = 300_000;
const MAX_VERDICT_MS = 50;

const object = getSequentialObject('cas-register');
const formatMs = (time: number): string => `${time.toFixed(time < 1 ? 3 : 1)} ms`;
const sum = (times: readonly number[]): number => times.reduce((total, time) => total + time, 0);

function timed(work: () => unknown): number {
  const startMs = performance.now();
  const result = work();
  const elapsedMs = performance.now() - startMs;
  if (result === null) throw new Error('The check returned no result.');
  return elapsedMs;
}

interface Measured {
  readonly baseline: number;
  readonly ours: number;
}

/** Times both checkers alternately, and returns the medians. A slow baseline run is not repeated. */
function compare(history: History): Measured {
  const baseline: number[] = [];
  const ours: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const elapsedMs = baseline[0] ?? 0;
    if (elapsedMs < 100)
      baseline.push(timed(() => wingGong(history, object, MAX_BASELINE_STEPS) ?? 'stopped'));
    ours.push(
      timed(
        () =>
          findLinearization(
            history,
            object,
            new BudgetTracker({ budget: { steps: 5_000_000, bytes: 2 ** 27 } }),
          ).status,
      ),
    );
  }
  return { baseline: median(baseline), ours: median(ours) };
}

export function run(): Row[] {
  const histories = Array.from({ length: HISTORIES }, (_, seed) => etcdLikeHistory(seed));
  for (const history of histories.slice(0, 20)) compare(history);
  const measured = histories.map(compare);
  const slow = [...measured].sort((x, y) => y.ours - x.ours).slice(0, Math.ceil(HISTORIES / 10));
  const slowRatio = sum(slow.map(({ baseline }) => baseline)) / sum(slow.map(({ ours }) => ours));
  const slowestForBaseline = [...measured]
    .sort((x, y) => y.baseline - x.baseline)
    .slice(0, Math.ceil(HISTORIES / 10));
  const speedups = measured.map(({ baseline, ours }) => baseline / ours);
  const long = Array.from({ length: 20 }, (_, seed) => etcdLikeHistory(seed, 200));
  const timeVerdict = (history: History) =>
    timed(() => checkHistory(history, 'cas-register', 'linearizable').verdict);
  // Report the first, cold call separately.
  const cold = timeVerdict(long.at(-1) as History);
  const verdicts = long.map((history) =>
    median([timeVerdict(history), timeVerdict(history), timeVerdict(history)]),
  );
  return [
    {
      label: `${HISTORIES} histories, Wing & Gong (stopped after ${MAX_BASELINE_STEPS / 1000} thousand steps)`,
      measured: formatMs(sum(measured.map(({ baseline }) => baseline))),
    },
    { label: `${HISTORIES} histories, ours`, measured: formatMs(sum(measured.map(({ ours }) => ours))) },
    { label: 'how much faster, the median history', measured: `${median(speedups).toFixed(2)} times` },
    {
      label: 'how much faster, the tenth that is slowest for ours',
      measured: `${slowRatio.toFixed(1)} times`,
      goal: `at least ${GOAL}`,
      isMet: slowRatio >= GOAL,
    },
    {
      label: 'how much faster, the tenth that is slowest for Wing & Gong',
      measured: `${(sum(slowestForBaseline.map(({ baseline }) => baseline)) / sum(slowestForBaseline.map(({ ours }) => ours))).toFixed(0)} times`,
    },
    {
      label: '200 operations, with an explanation: median, p90',
      measured: `${formatMs(median(verdicts))}, ${formatMs(quantile(verdicts, 0.9))}; the very first ${formatMs(cold)}`,
      goal: `under ${MAX_VERDICT_MS} ms`,
      isMet: quantile(verdicts, 0.9) < MAX_VERDICT_MS,
    },
    ...benchmarkLostWrites(),
    ...benchmarkHardHistories(),
  ];
}
