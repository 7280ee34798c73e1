/**
 * A static chart of one measure with a fixed y-axis, so that several can be compared. It uses only phrasing
 * content, so it fits in a `<label>`. The caller must provide a table as a text alternative.
 */

import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Micros } from '#/sim';
import { axisTicks, createFrame } from '../timeline/tape/frame';
import styles from './Chart.module.css';
import { ChartPlot } from './ChartPlot';
import { layoutChart } from './chart-layout';
import { LINE_STYLES } from './line-styles';

export interface SmallLine {
  readonly name: string;
  /** `secondary` is a line shown for comparison. */
  readonly look: 'primary' | 'secondary';
  readonly points: readonly {
    readonly fromUs: Micros;
    readonly toUs: Micros;
    /** In axis units. */
    readonly value: number | null;
  }[];
}

export interface SmallChartProps {
  /** All lines must cover the same intervals. */
  lines: readonly SmallLine[];
  /** The top of the y-axis. */
  max: number;
  format: (value: number) => string;
  /** A time to highlight. */
  mark?: Micros | undefined;
}

const LEFT_MARGIN = 44;
const MIN_WIDTH = 220;
const STYLE_BY_LOOK = { primary: LINE_STYLES.good, secondary: LINE_STYLES.bad } as const;

export function SmallChart({ lines, max, format, mark }: SmallChartProps) {
  const containerRef = useRef<HTMLSpanElement>(null);
  const [width, setWidth] = useState(MIN_WIDTH);
  useLayoutEffect(() => {
    const element = containerRef.current;
    if (!element) return;
    const measure = () => setWidth(Math.max(MIN_WIDTH, Math.round(element.clientWidth)));
    measure();
    if (typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  const geometry = useMemo(() => {
    const times = lines[0]?.points ?? [];
    const from = times[0]?.fromUs ?? 0;
    const length = Math.max(1, (times.at(-1)?.toUs ?? 0) - from);
    const frame = createFrame(width, LEFT_MARGIN, { from, length });
    const series = lines.map(({ name, look, points }) => ({
      id: look,
      name,
      lineStyle: STYLE_BY_LOOK[look],
      values: points.map(({ value }) => value),
    }));
    const edges = times.length === 0 ? [] : [from, ...times.map(({ toUs }) => toUs)];
    const axis = { scale: 'linear', max: max > 0 ? max : 1, format } as const;
    return {
      frame,
      layout: layoutChart({ edges, series }, axis, frame),
      times: axisTicks(frame).map((tick) => ({ x: frame.x(tick.at), text: tick.text })),
    };
  }, [lines, max, format, width]);

  const { frame, layout, times } = geometry;
  const marks = useMemo(() => (mark === undefined ? [] : [frame.x(mark)]), [frame, mark]);
  return (
    <span ref={containerRef} className={styles.small}>
      <ChartPlot layout={layout} frame={frame} times={times} marks={marks} hasTimeLabels />
    </span>
  );
}
