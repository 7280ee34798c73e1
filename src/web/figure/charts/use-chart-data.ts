import { useEffect, useMemo, useState } from 'react';
import { type Run, useStateOfRun } from '../run';
import type { ComputeMeasure } from './chart-definitions';
import { type ChartData, getChartData } from './series';

/** Returns null until the metrics code has loaded. */
function useComputeMeasure(run: Run): ComputeMeasure | null {
  const [computeMeasure, setComputeMeasure] = useState<ComputeMeasure | null>(null);
  useEffect(() => {
    let isActive = true;
    run.loadMetrics().then(
      (loaded) => isActive && setComputeMeasure(() => loaded.computeMeasure),
      () => {},
    );
    return () => {
      isActive = false;
    };
  }, [run]);
  return computeMeasure;
}

/**
 * Returns a run's chart data at the cursor, or null while loading. Stable until the cursor enters another
 * bucket.
 */
export function useChartData(run: Run): ChartData | null {
  const { scenario } = run;
  const computeMeasure = useComputeMeasure(run);
  useStateOfRun(run, (s) => s.hasMetrics);
  const metrics = run.metrics();
  const bucketWidthUs = metrics?.widthUs ?? 1;
  const bucketKey = useStateOfRun(run, (s) => `${s.revision} ${Math.floor(s.at / bucketWidthUs)}`);
  // biome-ignore lint/correctness/useExhaustiveDependencies: completed buckets never change.
  return useMemo(
    () =>
      metrics && computeMeasure
        ? getChartData(metrics, run.store.getState().at, scenario, computeMeasure)
        : null,
    [bucketKey, scenario, computeMeasure, metrics === null],
  );
}
