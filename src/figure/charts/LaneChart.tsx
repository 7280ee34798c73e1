/**
 * A chart that replaces the lanes on a figure's time axis. Fault intervals are shaded and labelled. After a
 * knob change, the previous run stays as a dashed line.
 */

import { useMemo, useRef } from 'react';
import type { Command, Micros } from '#/sim';
import { type Run, useRun, useRunState } from '../run';
import { textWidth } from '../timeline/events/text-width';
import { useTimeAxis } from '../timeline/lanes/AxisPicture';
import styles from './Chart.module.css';
import { LineEnds, Lines, YAxis } from './ChartPlot';
import { CHARTS, type ChartName } from './chart-definitions';
import { type ChartLayout, FONT_SIZE, layoutChart } from './chart-layout';
import { getInitialCharts } from './initial-charts';
import { type ChartData, getSeries } from './series';
import { findTriggers, type Trigger } from './triggers';
import { useChartData } from './use-chart-data';

/** The time from a command that starts a fault to the command that ends it. */
interface FaultInterval extends Trigger {
  /** Null if the fault is still active. */
  readonly to: Micros | null;
}

const ENDING_VERBS: Readonly<Record<Command['verb'], Command['verb'] | null>> = {
  drop: null,
  hold: null,
  release: null,
  duplicate: null,
  delay: null,
  cut: 'heal',
  heal: null,
  rule: 'rule',
  crash: 'restart',
  disarm: null,
  restart: null,
  pause: 'resume',
  resume: null,
  slow: 'slow',
  clock: null,
  set: 'set',
  invoke: null,
};

/** Returns the parameter, node or links that a command affects. Only a command on the same target ends a fault. */
function getCommandTarget(command: Command): string {
  if ('param' in command) return command.param;
  if ('node' in command) return String(command.node);
  return 'links' in command ? JSON.stringify(command.links) : '';
}

function findFaultIntervals(triggers: readonly Trigger[]): readonly FaultInterval[] {
  const endingTriggers = new Set<Trigger>();
  return triggers.flatMap((trigger, i): FaultInterval[] => {
    const endingVerb = ENDING_VERBS[trigger.command.verb];
    if (endingVerb === null || endingTriggers.has(trigger)) return [];
    const target = getCommandTarget(trigger.command);
    const end = triggers
      .slice(i + 1)
      .find(({ command }) => command.verb === endingVerb && getCommandTarget(command) === target);
    if (end) endingTriggers.add(end);
    return [{ ...trigger, to: end?.at ?? null }];
  });
}

/** Assigns each interval's label to the first row that is free when the interval starts. */
function assignLabelRows(intervals: readonly Pick<FaultInterval, 'at' | 'to'>[]): readonly number[] {
  const occupiedUntil: number[] = [];
  return intervals.map(({ at, to }) => {
    const freeRow = occupiedUntil.findIndex((until) => until <= at);
    const row = freeRow < 0 ? occupiedUntil.length : freeRow;
    occupiedUntil[row] = to ?? Number.POSITIVE_INFINITY;
    return row;
  });
}

const TITLE_HEIGHT = 18;

/** Returns the data of the run before the last knob change, or null if there was none. */
function usePreviousData(run: Run, data: ChartData | null): ChartData | null {
  const recordingId = useRunState((s) => s.recordingId);
  const hasKnobChanged = useRunState((s) => s.previousResult !== null);
  const cache = useRef<{ recordingId: number; data: ChartData | null; previous: ChartData | null }>({
    recordingId,
    data: null,
    previous: null,
  });
  if (cache.current.recordingId !== recordingId) {
    cache.current = { recordingId, data: null, previous: cache.current.data ?? cache.current.previous };
  }
  if (data && data.bucketCount >= (cache.current.data?.bucketCount ?? 0)) cache.current.data = data;
  return hasKnobChanged && run.isMetered ? cache.current.previous : null;
}

export interface LaneChartProps {
  /** Defaults to the scenario's first chart. */
  name?: ChartName | undefined;
  /** A second run to draw in the same chart, and the names of both runs. */
  comparison?: { readonly run: Run; readonly names: readonly [string, string] } | undefined;
}

export function LaneChart({ name, comparison }: LaneChartProps) {
  const run = useRun();
  const data = useChartData(run);
  const previous = usePreviousData(run, data);
  const comparisonData = useChartData(comparison?.run ?? run);
  return (
    <LaneChartPlot
      name={name}
      data={data}
      secondary={comparison ? comparisonData : previous}
      names={comparison?.names}
    />
  );
}

interface LaneChartPlotProps extends Pick<LaneChartProps, 'name'> {
  data: ChartData | null;
  /** Drawn dashed. Unless `names` is set, it is labelled as the run before a knob change. */
  secondary?: ChartData | null;
  names?: readonly [string, string] | undefined;
}

/** Draws the chart from data that has already loaded. */
export function LaneChartPlot({
  name,
  data,
  secondary = null,
  names: [primaryName, secondaryName] = ['now', 'before'],
}: LaneChartPlotProps) {
  const run = useRun();
  const { scenario } = run;
  const { viewport, top, bottom, elapsedClip } = useTimeAxis();
  const chart = CHARTS[name ?? (getInitialCharts(scenario)[0] as ChartName)];
  const entries = run.pinnedEntries();
  const intervals = useMemo(() => findFaultIntervals(findTriggers(entries, scenario)), [entries, scenario]);
  const labelRows = useMemo(() => assignLabelRows(intervals), [intervals]);
  const layout = useMemo((): ChartLayout | null => {
    if (!data) return null;
    const runs = [
      { data, name: secondary ? primaryName : null },
      ...(secondary ? [{ data: secondary, name: secondaryName }] : []),
    ];
    return layoutChart(getSeries(runs, chart), chart, viewport, bottom - top - TITLE_HEIGHT);
  }, [data, secondary, primaryName, secondaryName, chart, viewport, top, bottom]);
  return (
    <g fontSize={FONT_SIZE} data-chart={chart.id}>
      <text className={styles.heading} x={0} y={top + 10}>
        {chart.title}, {chart.unit}
      </text>
      {layout && (
        <g transform={`translate(0 ${top + TITLE_HEIGHT})`}>
          <YAxis layout={layout} viewport={viewport} />
          {intervals.map(({ entry, at, to, label }, i) => {
            const x1 = Math.max(viewport.left, viewport.x(at));
            const x2 = to === null ? viewport.right : Math.min(viewport.right, viewport.x(to));
            if (x2 <= x1) return null;
            return (
              <g key={entry} className={styles.faultInterval} data-fault-interval={entry}>
                <rect
                  x={x1}
                  y={layout.top}
                  width={x2 - x1}
                  height={layout.bottom - layout.top}
                  clipPath={elapsedClip}
                />
                <path d={`M${x1} ${layout.top}V${layout.bottom}`} />
                {textWidth(label, FONT_SIZE) < x2 - x1 - 8 && (
                  <text x={x1 + 6} y={layout.top + 14 + 16 * (labelRows[i] ?? 0)}>
                    {label}
                  </text>
                )}
              </g>
            );
          })}
          <Lines layout={layout} clipPath={elapsedClip} />
          <LineEnds layout={layout} />
        </g>
      )}
    </g>
  );
}
