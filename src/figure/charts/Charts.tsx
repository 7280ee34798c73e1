/**
 * The drawer's load charts, on a shared time axis. They re-render when a metrics bucket completes; in
 * between, only the cursor moves. Loaded lazily.
 */

import { memo, type PointerEvent, type ReactNode, useId, useMemo, useRef, useState } from 'react';
import type { Micros } from '#/sim';
import { cx } from '#/ui';
import { usePainter } from '../cursor-hooks';
import { useRun } from '../run';
import { useTimeAxis } from '../timeline/events/TimeWindowProvider';
import { getAxisTicks, type Viewport } from '../timeline/events/viewport';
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
  const { viewport, setScrollLocked } = useTimeAxis();
  const dragRef = useRef<{ pointerId: number; startUs: Micros; plot: Element; hasMoved: boolean } | null>(
    null,
  );

  function seekToPointer(event: PointerEvent, isDragging: boolean): void {
    const rect = dragRef.current?.plot.getBoundingClientRect();
    if (!rect || rect.width === 0) return;
    const at = viewport.timeAt(((event.clientX - rect.left) * viewport.width) / rect.width);
    run.seek(Math.max(0, Math.round(at)), isDragging);
  }

  function endDrag(event: PointerEvent, isCancelled: boolean): void {
    const activeDrag = dragRef.current;
    if (activeDrag?.pointerId !== event.pointerId) return;
    if (isCancelled) run.seek(activeDrag.startUs);
    else if (!activeDrag.hasMoved) seekToPointer(event, false);
    dragRef.current = null;
    setScrollLocked(false);
    run.endSeek();
  }

  return {
    onPointerDown(event: PointerEvent) {
      const plot = event.target instanceof Element ? event.target.closest('[data-plot]') : null;
      if (event.button !== 0 || !plot) return;
      dragRef.current = { pointerId: event.pointerId, startUs: Math.round(run.now()), plot, hasMoved: false };
      event.currentTarget.setPointerCapture(event.pointerId);
      setScrollLocked(true);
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
            data-chart-toggle={name}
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
 * Returns a viewport whose identity changes only with the visible range. The time axis creates a new one on
 * every event.
 */
function useStableViewport(): Viewport {
  const { viewport } = useTimeAxis();
  const { width, left, from, length } = viewport;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the other fields derive from these.
  return useMemo(() => viewport, [width, left, from, length]);
}

export interface ChartsProps {
  /** Rendered until the metrics have loaded. */
  placeholder: ReactNode;
}

export function Charts({ placeholder }: ChartsProps) {
  const run = useRun();
  const { scenario } = run;
  const viewport = useStableViewport();
  const data = useChartData(run);
  const runs = useMemo(() => data && [{ data, name: null }], [data]);
  const [selected, setSelected] = useState<readonly ChartName[]>(() => getInitialCharts(scenario));
  const stackRef = useRef<HTMLDivElement>(null);
  const scrubHandlers = useScrub();
  const { at } = run.store.getState();
  const entries = run.pinnedEntries();
  const triggers = useMemo(() => findTriggers(entries, scenario), [entries, scenario]);
  const triggerXs = useTriggerPositions(triggers, viewport);
  const timeTicks = useMemo(
    () => getAxisTicks(viewport).map((tick) => ({ x: viewport.x(tick.at), text: tick.text })),
    [viewport],
  );

  usePainter((now) => {
    const x = Math.min(viewport.right, Math.max(viewport.left, viewport.x(now)));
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
        <TriggerMarkers triggers={triggers} viewport={viewport} />
        <TriggerList triggers={triggers} />
        {selected.map((name, i) => (
          <ChartSection
            key={name}
            name={name}
            runs={runs}
            viewport={viewport}
            triggerXs={triggerXs}
            timeTicks={timeTicks}
            hasTimeLabels={i === selected.length - 1}
            at={at}
          />
        ))}
      </div>
    </div>
  );
}

/** Returns the x positions of the visible triggers, as a stable array. */
function useTriggerPositions(triggers: readonly Trigger[], viewport: Viewport): readonly number[] {
  const positions = triggers
    .map(({ at }) => viewport.x(at))
    .filter((x) => x >= viewport.left && x <= viewport.right);
  const key = [...new Set(positions)].join(' ');
  return useMemo(() => (key === '' ? [] : key.split(' ').map(Number)), [key]);
}

interface ChartSectionProps {
  name: ChartName;
  runs: readonly ChartRun[];
  viewport: Viewport;
  triggerXs: readonly number[];
  timeTicks: readonly { readonly x: number; readonly text: string }[];
  hasTimeLabels: boolean;
  /** The cursor's time when the chart renders. After that, `usePainter` moves the cursor. */
  at: number;
}

const ChartSection = memo(
  function ChartSection({
    name,
    runs,
    viewport,
    triggerXs,
    timeTicks,
    hasTimeLabels,
    at,
  }: ChartSectionProps) {
    const [isTableOpen, setTableOpen] = useState(false);
    const id = useId();
    const chart = CHARTS[name];
    const { title, unit } = chart;
    const layout = layoutChart(getSeries(runs, chart), chart, viewport);
    const cursorX = Math.min(viewport.right, Math.max(viewport.left, viewport.x(at)));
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
          viewport={viewport}
          triggerXs={triggerXs}
          timeTicks={timeTicks}
          hasTimeLabels={hasTimeLabels}
          cursorX={cursorX}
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
    a.viewport === b.viewport &&
    a.triggerXs === b.triggerXs &&
    a.hasTimeLabels === b.hasTimeLabels,
);
