/** Draws one chart as SVG. Hidden from assistive technology, which gets a summary and a table instead. */

import { memo, useId } from 'react';
import { cx } from '#/ui';
import type { Frame } from '../timeline/tape/frame';
import styles from './Chart.module.css';
import { type ChartLayout, FONT_SIZE } from './chart-layout';
import { getMarkerPath, type LineStyle } from './line-styles';

export interface ChartPlotProps {
  layout: ChartLayout;
  frame: Frame;
  /** The x positions of triggers, in pixels. */
  marks?: readonly number[];
  /** Vertical grid lines and their time labels. */
  times?: readonly { readonly x: number; readonly text: string }[];
  /** Whether to draw the time labels below this chart. */
  hasTimeLabels?: boolean;
  /** The cursor's initial x position. Omit it for a static chart. */
  cursor?: number | null;
}

const TIME_LABELS_HEIGHT = 20;

export const ChartPlot = memo(function ChartPlot({
  layout,
  frame,
  marks = [],
  times = [],
  hasTimeLabels = false,
  cursor = null,
}: ChartPlotProps) {
  const id = useId();
  const height = layout.height + (hasTimeLabels ? TIME_LABELS_HEIGHT : 0);
  return (
    <svg
      className={styles.picture}
      aria-hidden="true"
      focusable="false"
      height={height}
      viewBox={`0 0 ${frame.width} ${height}`}
      preserveAspectRatio="xMinYMin slice"
      fontSize={FONT_SIZE}
      data-plot=""
    >
      <defs>
        <clipPath id={id}>
          <rect x={frame.left} y={0} width={frame.right - frame.left} height={layout.height} />
        </clipPath>
      </defs>
      <rect className={styles.background} width={frame.width} height={height} />
      <g className={styles.times}>
        {times.map(({ x, text }) => (
          <g key={x}>
            <path d={`M${x} ${layout.top}V${layout.base}`} />
            {hasTimeLabels && (
              <text x={x} y={layout.base + 18} textAnchor="middle">
                {text}
              </text>
            )}
          </g>
        ))}
      </g>
      <YAxis layout={layout} frame={frame} />
      <g className={styles.marks}>
        {marks.map((x) => (
          <path key={x} d={`M${x} 0V${layout.base}`} />
        ))}
      </g>
      <Lines layout={layout} clip={`url(#${id})`} />
      {cursor !== null && (
        <g className={styles.cursor} data-cursor="" transform={`translate(${cursor} 0)`}>
          <path d={`M0 0V${layout.base}`} />
        </g>
      )}
      <LineEnds layout={layout} />
    </svg>
  );
});

function Marker({ lineStyle, x, y }: { lineStyle: LineStyle; x: number; y: number }) {
  return (
    <path
      className={cx(
        styles.marker,
        styles[lineStyle.marker],
        lineStyle.isSecondary && styles.ring,
        styles[lineStyle.tone],
      )}
      d={getMarkerPath(lineStyle.marker)}
      transform={`translate(${x} ${y})`}
    />
  );
}

/** The y-axis labels and horizontal grid lines. */
export function YAxis({ layout, frame }: Pick<ChartPlotProps, 'layout' | 'frame'>) {
  return (
    <g className={styles.ticks}>
      {layout.ticks.map(({ y, text }) => (
        <g key={text}>
          <path
            d={`M${frame.left} ${y}H${frame.right}`}
            className={cx(y === layout.base && styles.baseline)}
          />
          <text x={frame.left - 6} y={y + 4.5} textAnchor="end">
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}

export function Lines({ layout, clip }: { layout: ChartLayout; clip: string }) {
  return (
    <g clipPath={clip}>
      {layout.lines.map(
        ({ id, area, lineStyle }) =>
          area && (
            <path key={id} className={cx(styles.area, styles[lineStyle.tone])} data-area={id} d={area} />
          ),
      )}
      {layout.lines.map(({ id: lineId, d, lineStyle }) => (
        <path
          key={lineId}
          className={cx(styles.line, lineStyle.isSecondary && styles.secondary, styles[lineStyle.tone])}
          data-line={lineId}
          d={d}
          strokeDasharray={lineStyle.dash}
        />
      ))}
    </g>
  );
}

/** The markers and labels at the ends of the lines. */
export function LineEnds({ layout }: { layout: ChartLayout }) {
  return (
    <>
      <g>
        {layout.lines.map(
          ({ id: lineId, lineStyle, end }) => end && <Marker key={lineId} lineStyle={lineStyle} {...end} />,
        )}
      </g>
      <g className={styles.labels}>
        {layout.labels.map(({ id: lineId, name, value, x, y }) => {
          const lineStyle = layout.lines.find((l) => l.id === lineId)?.lineStyle;
          return (
            <g key={lineId} data-label={lineId}>
              {lineStyle && <Marker lineStyle={lineStyle} x={x - 8} y={y - 4.5} />}
              <text x={x} y={y}>
                {name} <tspan className={styles.value}>{value}</tspan>
              </text>
            </g>
          );
        })}
      </g>
    </>
  );
}
