/** The place of the charts, which a page does not bring with it: as high as they will be, so that nothing moves. */

import { later } from '../later';
import { useRun } from '../run';
import type { ChartsProps } from './Charts';
import { placeHeight } from './first';
import type { LaneChartProps } from './LaneChart';

const charts = later<ChartsProps>(() => import('./Charts').then((m) => m.Charts));

export const fetchCharts = charts.fetch;

export function LaterCharts() {
  const run = useRun();
  const Charts = charts.useIt();
  const place = <svg aria-hidden="true" width="1" height={placeHeight(run.scenario)} />;
  return Charts ? <Charts place={place} /> : place;
}

const laneChart = later<LaneChartProps>(() => import('./LaneChart').then((m) => m.LaneChart));

export const fetchLaneChart = laneChart.fetch;

/** One chart in place of a figure's lanes, whose axis keeps its room until it is there. */
export function LaterLaneChart(props: LaneChartProps) {
  const LaneChart = laneChart.useIt();
  return LaneChart && <LaneChart {...props} />;
}
