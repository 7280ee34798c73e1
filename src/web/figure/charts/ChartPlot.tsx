/** Draws one chart as SVG. Hidden from assistive technology, which gets a summary and a table instead. */

import { memo, useId } from 'react';
import { Series, XTicks, YAxis } from '#/web/drawing/charts';
import { cx } from '#/web/ui';
import type { Tick, Viewport } from '../timeline/viewport';
import styles from './Chart.module.css';
import { type ChartLayout, FONT_SIZE } from './chart-layout';
import { getMarkerPath, type LineStyle } from './line-styles';

export interface ChartPlotProps {
  layout: ChartLayout;
  viewport: Viewport;
  /** The x positions of the triggers (faults and parameter changes), in pixels. */
  triggerXs?: readonly number[];
  /** Vertical grid lines and their time labels. */
  timeTicks?: readonly Tick[];
  /** Whether to draw the time labels below this chart. */
  hasTimeLabels?: boolean;
  /** The cursor's initial x position. Omit it for a static chart. */
  cursorX?: number | null;
}

const TIME_LABELS_HEIGHT = 20;

export const ChartPlot = memo(function ChartPlot({
  layout,
  viewport,
  triggerXs = [],
  timeTicks = [],
  hasTimeLabels = false,
  cursorX = null,
}: ChartPlotProps) {
  const id = useId();
  const height = layout.height + (hasTimeLabels ? TIME_LABELS_HEIGHT : 0);
  return (
    <svg
      className={styles.svg}
      aria-hidden="true"
      focusable="false"
      height={height}
      viewBox={`0 0 ${viewport.width} ${height}`}
      preserveAspectRatio="xMinYMin slice"
      fontSize={FONT_SIZE}
      data-plot=""
    >
      <defs>
        <clipPath id={id}>
          <rect x={viewport.left} y={0} width={viewport.right - viewport.left} height={layout.height} />
        </clipPath>
      </defs>
      <rect className={styles.background} width={viewport.width} height={height} />
      <path
        className={styles.timeGrid}
        d={timeTicks.map(({ x }) => `M${x} ${layout.top}V${layout.bottom}`).join('')}
      />
      {hasTimeLabels && (
        <XTicks
          ticks={timeTicks.map(({ textX, text }) => ({ x: textX, label: text }))}
          y={layout.bottom + 13}
        />
      )}
      <YAxis ticks={layout.ticks} left={viewport.left} right={viewport.right} />
      <g className={styles.triggerLines}>
        {triggerXs.map((x) => (
          <path key={x} d={`M${x} 0V${layout.bottom}`} />
        ))}
      </g>
      {layout.lines.map(({ id: name, points, lineStyle }) => (
        <g key={name} className={styles[lineStyle.tone]} clipPath={`url(#${id})`}>
          <Series
            name={name}
            points={points}
            dash={lineStyle.dash}
            fillTo={layout.isFilled ? layout.bottom : null}
          />
        </g>
      ))}
      {cursorX !== null && (
        <g className={styles.cursor} data-cursor="" transform={`translate(${cursorX} 0)`}>
          <path d={`M0 0V${layout.bottom}`} />
        </g>
      )}
      <LineEnds layout={layout} />
    </svg>
  );
});

function Marker({ lineStyle, x, y }: { lineStyle: LineStyle; x: number; y: number }) {
  return (
    <path
      className={cx(styles.marker, styles[lineStyle.marker], styles[lineStyle.tone])}
      d={getMarkerPath(lineStyle.marker)}
      transform={`translate(${x} ${y})`}
    />
  );
}

/** The markers and labels at the ends of the lines. */
function LineEnds({ layout }: { layout: ChartLayout }) {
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
