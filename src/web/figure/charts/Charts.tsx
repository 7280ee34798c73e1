/**
 * The drawer's load charts, on a shared time axis. They re-render when a metrics bucket completes; in
 * between, only the cursor moves. Loaded lazily.
 */

import { type MouseEvent, memo, useId, useMemo, useRef, useState } from 'react';
import { cx } from '#/web/ui';
import { usePainter } from '../cursor-hooks';
import { useRun } from '../run';
import { seekToX } from '../timeline/use-scrubbing';
import { createViewport, getAxisRange, getTicks, type Tick, type Viewport } from '../timeline/viewport';
import { useElementSize } from '../use-element-size';
import chartStyles from './Chart.module.css';
import { ChartPlot } from './ChartPlot';
import styles from './Charts.module.css';
import { ChartTable, formatChartSummary } from './ChartTable';
import { CHART_NAMES, CHARTS, type ChartName } from './chart-definitions';
import { layoutChart } from './chart-layout';
import { getInitialCharts } from './initial-charts';
import { type ChartData, getSeries } from './series';
import { TriggerList, TriggerMarkers } from './TriggerMarkers';
import { findTriggers, type Trigger } from './triggers';
import { useChartData } from './use-chart-data';

const LEFT_MARGIN = 52;
const DEFAULT_WIDTH = 640;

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

/** Renders nothing until the metrics have loaded. */
export function Charts() {
  const data = useChartData(useRun());
  return data && <LoadedCharts data={data} />;
}

function LoadedCharts({ data }: { data: ChartData }) {
  const run = useRun();
  const { scenario } = run;
  const [selected, setSelected] = useState<readonly ChartName[]>(() => getInitialCharts(scenario));
  const stackRef = useRef<HTMLDivElement>(null);
  const width = useElementSize(stackRef, 'clientWidth') || DEFAULT_WIDTH;
  const { end } = run.timeScale();
  const viewport = useMemo(() => createViewport(width, LEFT_MARGIN, getAxisRange(0, end)), [width, end]);
  const seekToClick = ({ target, clientX }: MouseEvent) => {
    const plot = (target as Element).closest('[data-plot]');
    if (plot) seekToX(run, viewport, clientX - plot.getBoundingClientRect().left);
  };
  const { at } = run.store.getState();
  const entries = run.pinnedEntries();
  const triggers = useMemo(() => findTriggers(entries, run), [entries, run]);
  const triggerXs = useTriggerPositions(triggers, viewport);
  const timeTicks = useMemo(() => getTicks(viewport), [viewport]);

  usePainter((now) => {
    const x = Math.min(viewport.right, Math.max(viewport.left, viewport.x(now)));
    for (const line of stackRef.current?.querySelectorAll('[data-cursor]') ?? []) {
      line.setAttribute('transform', `translate(${x} 0)`);
    }
  });

  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <div role="group" aria-label="Load so far" className={styles.charts} data-part="charts">
      {/* biome-ignore lint/a11y: a shortcut for pointers; the time slider serves the keyboard. */}
      <div ref={stackRef} className={styles.stack} onClick={seekToClick}>
        <TriggerMarkers triggers={triggers} viewport={viewport} />
        <TriggerList triggers={triggers} />
        {selected.map((name, i) => (
          <ChartSection
            key={name}
            name={name}
            data={data}
            viewport={viewport}
            triggerXs={triggerXs}
            timeTicks={timeTicks}
            hasTimeLabels={i === selected.length - 1}
            at={at}
          />
        ))}
      </div>
      <ChartPicker selected={selected} onChange={setSelected} />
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
  data: ChartData;
  viewport: Viewport;
  triggerXs: readonly number[];
  timeTicks: readonly Tick[];
  hasTimeLabels: boolean;
  /** The cursor's time when the chart renders. After that, `usePainter` moves the cursor. */
  at: number;
}

const ChartSection = memo(
  function ChartSection({
    name,
    data,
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
    const layout = layoutChart(getSeries(data, chart), chart, viewport);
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
        <p className="visually-hidden">{formatChartSummary(data, chart)}</p>
        {isTableOpen && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          <section id={id} className={chartStyles.table} tabIndex={0} aria-label={`${title}, as a table`}>
            <ChartTable data={data} chart={chart} />
          </section>
        )}
      </div>
    );
  },
  (a, b) =>
    a.name === b.name &&
    a.data === b.data &&
    a.viewport === b.viewport &&
    a.triggerXs === b.triggerXs &&
    a.hasTimeLabels === b.hasTimeLabels,
);
