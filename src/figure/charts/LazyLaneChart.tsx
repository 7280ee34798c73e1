import { clientLazy } from '../client-lazy';
import type { LaneChartProps } from './LaneChart';

const lazyLaneChart = clientLazy<LaneChartProps>(() => import('./LaneChart').then((m) => m.LaneChart));

/** Loads `LaneChart` on first render. The surrounding time axis reserves its space meanwhile. */
export function LazyLaneChart(props: LaneChartProps) {
  const LaneChart = lazyLaneChart.useComponent();
  return LaneChart && <LaneChart {...props} />;
}
