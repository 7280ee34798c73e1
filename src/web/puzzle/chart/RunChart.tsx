/** The timeline's chart of a run under load, in front of the previous try. */

import { memo, useEffect, useMemo, useState } from 'react';
import { type Bar, getChartData } from '#/course/puzzles/chart-data';
import { formatAxisTime } from '#/course/puzzles/fault-spans';
import type { Chart, Limit } from '#/course/schema/puzzle';
import type { HistoryEvent, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Player } from '#/web/player';
import { usePosition } from '#/web/stage/pacing/use-position';
import { usePlayer } from '#/web/stage/player-context';
import { cx } from '#/web/ui';
import { clientLazy } from '#/web/ui/client-lazy';
import styles from './chart.module.css';
import { getSeriesClass } from './get-series-class';

/** Few lessons have a chart, and it needs much of d3. Its size comes from the grid, so its arrival moves nothing. */
const lazyDrawing = clientLazy(async () => (await import('./ChartDrawing')).ChartDrawing);

interface RunChartProps {
  chart: Chart;
  limits?: readonly Limit[] | undefined;
  /** The virtual time at the right edge. */
  untilUs: Micros;
  /** The whole run's, unless that would give a try's result away. Without it, the chart grows as the run plays. */
  history: readonly HistoryEvent[] | undefined;
  /** True while a slider is held. Such a run doesn't become the previous try. */
  isPreview: boolean;
  /** Only tries of the same trial are compared. */
  trialIndex?: number;
}

interface FinishedTry {
  readonly player: Player;
  readonly bars: readonly Bar[];
  readonly previous: readonly Bar[];
}

/** Returns the bars of the last finished try before this one. */
function usePreviousBars(bars: readonly Bar[], { history, isPreview, trialIndex = 0 }: RunChartProps) {
  const hasEnded = history !== undefined;
  const player = usePlayer();
  const [lastTries] = useState(() => new Map<number, FinishedTry>());
  const last = lastTries.get(trialIndex);
  const isRepeated =
    last?.player === player || (hasEnded && JSON.stringify(last?.bars) === JSON.stringify(bars));
  const previous = (isRepeated ? last?.previous : last?.bars) ?? [];
  useEffect(() => {
    if (hasEnded && !isPreview) lastTries.set(trialIndex, { player, bars, previous });
  });
  return previous;
}

/** Returns the time on the chart's axis by which a limit must be met, if there is one. */
function findDeadlineSeconds(limits: readonly Limit[], startUs: number): number | undefined {
  for (const limit of limits) {
    if ('measure' in limit && limit.from > startUs) return (limit.from - startUs) / second;
    if ('isDeadline' in limit && limit.isDeadline) return limit.atMost;
  }
  return undefined;
}

/** Needs a `PlayerProvider`. */
export const RunChart = memo(function RunChart(props: RunChartProps) {
  const { chart, limits = [], untilUs, history } = props;
  const player = usePlayer();
  const position = usePosition();
  const { tryStartUs = 0 } = player.scenario;
  const source = history ?? position;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the history so far changes with the position.
  const data = useMemo(() => {
    const end = history && player.finishedRun();
    const metrics = chart.line && !chart.line.clients ? (end?.metrics ?? player.metrics()) : null;
    return getChartData(chart, history ?? player.history(), tryStartUs, end?.records, metrics);
  }, [chart, player, source]);
  const previous = usePreviousBars(data.bars, props);
  const hasBars = (series: number) => data.bars.some(({ counts }) => counts[series]);
  const ChartDrawing = lazyDrawing.useComponent();
  return (
    <div className={styles.chart} data-part="run-chart">
      <div className={styles.legend} aria-hidden="true">
        <b>
          {chart.title}
          {chart.stepUs !== second && (
            <span className={styles.step}>{` per ${formatAxisTime(chart.stepUs)}`}</span>
          )}
        </b>
        {chart.series.map(({ label }, i) => (
          <span
            key={label}
            className={cx(getSeriesClass(chart, i), !hasBars(i) && styles.unused)}
            data-shade={i}
          >
            {label}
          </span>
        ))}
        {chart.line?.capacity && <span className={styles.capacity}>capacity</span>}
        <span className={cx(styles.previous, previous.length === 0 && styles.unused)}>previous</span>
      </div>
      {ChartDrawing && (
        <ChartDrawing
          chart={chart}
          data={data}
          previous={previous}
          spanUs={untilUs - tryStartUs}
          nowUs={(history ? untilUs : player.store.getState().at) - tryStartUs}
          deadlineSeconds={findDeadlineSeconds(limits, tryStartUs)}
        />
      )}
    </div>
  );
});
