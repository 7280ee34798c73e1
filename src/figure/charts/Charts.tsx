/**
 * The drawer's load charts, on a shared time axis. They re-render when a bucket completes; between buckets
 * only the cursor moves. Loaded lazily.
 */

import { memo, type PointerEvent, type ReactNode, useId, useMemo, useRef, useState } from 'react';
import type { Micros } from '#/sim';
import { cx } from '#/ui';
import { usePainter } from '../cursor-hooks';
import { useRun } from '../run';
import { axisTicks, type Frame } from '../timeline/tape/frame';
import { useTimeAxis } from '../timeline/tape/TimeWindowProvider';
import chartStyles from './Chart.module.css';
import { ChartPlot } from './ChartPlot';
import styles from './Charts.module.css';
import { ChartTable, formatChartSummary } from './ChartTable';
import { CHART_NAMES, CHARTS, type ChartName } from './chart-definitions';
import { layoutChart } from './chart-layout';
import { getInitialCharts } from './initial-charts';
import { type ChartRun, getSeries } from './series';
import { TriggerList, TriggerMarkers } from './TriggerMarkers';
import { findTriggers, type Trigger } from './triggers';
import { useChartData } from './use-chart-data';

/** Returns pointer handlers that seek on a click and scrub on a drag, as on the timeline. */
function useScrub() {
  const run = useRun();
  const { frame, hold } = useTimeAxis();
  const dragRef = useRef<{ pointerId: number; startUs: Micros; plot: Element; hasMoved: boolean } | null>(
    null,
  );

  function seekToPointer(event: PointerEvent, isDragging: boolean): void {
    const rect = dragRef.current?.plot.getBoundingClientRect();
    if (!rect || rect.width === 0) return;
    const at = frame.timeAt(((event.clientX - rect.left) * frame.width) / rect.width);
    run.seek(Math.max(0, Math.round(at)), isDragging);
  }

  function endDrag(event: PointerEvent, isCancelled: boolean): void {
    const activeDrag = dragRef.current;
    if (activeDrag?.pointerId !== event.pointerId) return;
    if (isCancelled) run.seek(activeDrag.startUs);
    else if (!activeDrag.hasMoved) seekToPointer(event, false);
    dragRef.current = null;
    hold(false);
    run.endSeek();
  }

  return {
    onPointerDown(event: PointerEvent) {
      const plot = event.target instanceof Element ? event.target.closest('[data-plot]') : null;
      if (event.button !== 0 || !plot) return;
      dragRef.current = { pointerId: event.pointerId, startUs: Math.round(run.now()), plot, hasMoved: false };
      event.currentTarget.setPointerCapture(event.pointerId);
      hold(true);
    },
    onPointerMove(event: PointerEvent) {
      if (dragRef.current?.pointerId !== event.pointerId) return;
      dragRef.current.hasMoved = true;
      seekToPointer(event, true);
    },
    onPointerUp: (event: PointerEvent) => endDrag(event, false),
    onPointerCancel: (event: PointerEvent) => endDrag(event, true),
  };
}

interface ChartPickerProps {
  selected: readonly ChartName[];
  onChange: (selected: readonly ChartName[]) => void;
}

/** Toggle buttons for the visible charts. The last visible chart cannot be turned off. */
function ChartPicker({ selected, onChange }: ChartPickerProps) {
  return (
    <fieldset className={styles.picker}>
      <legend className="visually-hidden">Visible charts</legend>
      {CHART_NAMES.map((name) => {
        const isSelected = selected.includes(name);
        const isLast = isSelected && selected.length === 1;
        return (
          <button
            key={name}
            type="button"
            className={cx(styles.option, isSelected && styles.selected)}
            aria-pressed={isSelected}
            aria-disabled={isLast || undefined}
            data-pick={name}
            onClick={() => {
              if (isLast) return;
              const next = isSelected ? selected.filter((n) => n !== name) : [...selected, name];
              onChange(CHART_NAMES.filter((n) => next.includes(n)));
            }}
          >
            {CHARTS[name].title}
          </button>
        );
      })}
    </fieldset>
  );
}

/**
 * Returns a frame whose identity changes only with the visible range. The axis creates a new one on every
 * event.
 */
function useStableFrame(): Frame {
  const { frame } = useTimeAxis();
  const { width, left, from, length } = frame;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the other fields derive from these.
  return useMemo(() => frame, [width, left, from, length]);
}

export interface ChartsProps {
  /** Rendered until the metrics have loaded. */
  placeholder: ReactNode;
}

export function Charts({ placeholder }: ChartsProps) {
  const run = useRun();
  const { scenario } = run;
  const frame = useStableFrame();
  const data = useChartData(run);
  const runs = useMemo(() => data && [{ data, name: null }], [data]);
  const [selected, setSelected] = useState<readonly ChartName[]>(() => getInitialCharts(scenario));
  const stackRef = useRef<HTMLDivElement>(null);
  const scrubHandlers = useScrub();
  const { at } = run.store.getState();
  const entries = run.pinnedEntries();
  const triggers = useMemo(() => findTriggers(entries, scenario), [entries, scenario]);
  const marks = useTriggerPositions(triggers, frame);
  const times = useMemo(
    () => axisTicks(frame).map((tick) => ({ x: frame.x(tick.at), text: tick.text })),
    [frame],
  );

  usePainter((now) => {
    const x = Math.min(frame.right, Math.max(frame.left, frame.x(now)));
    for (const line of stackRef.current?.querySelectorAll('[data-cursor]') ?? []) {
      line.setAttribute('transform', `translate(${x} 0)`);
    }
  });

  if (!runs) return placeholder;
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <div role="group" aria-label="Load so far" className={styles.charts} data-part="charts">
      <ChartPicker selected={selected} onChange={setSelected} />
      <div ref={stackRef} className={styles.stack} {...scrubHandlers}>
        <TriggerMarkers triggers={triggers} frame={frame} />
        <TriggerList triggers={triggers} />
        {selected.map((name, i) => (
          <ChartSection
            key={name}
            name={name}
            runs={runs}
            frame={frame}
            marks={marks}
            times={times}
            hasTimeLabels={i === selected.length - 1}
            at={at}
          />
        ))}
      </div>
    </div>
  );
}

/** Returns the x positions of the visible triggers, as a stable array. */
function useTriggerPositions(triggers: readonly Trigger[], frame: Frame): readonly number[] {
  const positions = triggers.map(({ at }) => frame.x(at)).filter((x) => x >= frame.left && x <= frame.right);
  const key = [...new Set(positions)].join(' ');
  return useMemo(() => (key === '' ? [] : key.split(' ').map(Number)), [key]);
}

interface ChartSectionProps {
  name: ChartName;
  runs: readonly ChartRun[];
  frame: Frame;
  marks: readonly number[];
  times: readonly { readonly x: number; readonly text: string }[];
  hasTimeLabels: boolean;
  /** The cursor's time at render. The painter moves the cursor afterwards. */
  at: number;
}

const ChartSection = memo(
  function ChartSection({ name, runs, frame, marks, times, hasTimeLabels, at }: ChartSectionProps) {
    const [isTableOpen, setTableOpen] = useState(false);
    const id = useId();
    const chart = CHARTS[name];
    const { title, unit } = chart;
    const layout = layoutChart(getSeries(runs, chart), chart, frame);
    const cursor = Math.min(frame.right, Math.max(frame.left, frame.x(at)));
    return (
      // biome-ignore lint/a11y/useSemanticElements: avoids one landmark per chart.
      <div role="group" aria-label={title} className={chartStyles.chart} data-chart={name}>
        <div className={chartStyles.header}>
          <p className={chartStyles.caption}>
            <span className={chartStyles.title}>{title}</span> <span>{unit}</span>
          </p>
          <button
            type="button"
            className={chartStyles.tableToggle}
            aria-expanded={isTableOpen}
            aria-controls={isTableOpen ? id : undefined}
            onClick={() => setTableOpen(!isTableOpen)}
          >
            <span className="visually-hidden">{title} </span>as a table
          </button>
        </div>
        <ChartPlot
          layout={layout}
          frame={frame}
          marks={marks}
          times={times}
          hasTimeLabels={hasTimeLabels}
          cursor={cursor}
        />
        <p className="visually-hidden">{runs.map((run) => formatChartSummary(run, chart)).join(' ')}</p>
        {isTableOpen && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          <section id={id} className={chartStyles.table} tabIndex={0} aria-label={`${title}, as a table`}>
            <ChartTable runs={runs} chart={chart} />
          </section>
        )}
      </div>
    );
  },
  (a, b) =>
    a.name === b.name &&
    a.runs === b.runs &&
    a.frame === b.frame &&
    a.marks === b.marks &&
    a.hasTimeLabels === b.hasTimeLabels,
);
