/** A run as charts over one time axis, with shaded periods and notes. */

import { NAME_WIDTH, type TimelineNote, type TimelineSeries } from '#/course/pictures/timeline/drawing';
import { Series, YAxis } from '#/web/drawing/charts';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { NoteNumber } from '../primitives/Note';
import { Box, describeNotes, Notes, TICK_HEIGHT, TIER_HEIGHT, Ticks, type ViewProps } from './annotations';
import styles from './TimelineFigure.module.css';

/** In pixels: the strip with the labels of shaded periods, and the line above each chart. */
const BAND_HEIGHT = 24;
const HEADING_HEIGHT = 24;

export function Charts({ layout, run, isNarrow }: ViewProps) {
  const { charts, tiers, ticks } = layout;
  const hasLegend = run.series.some((series) => series.some(({ label }) => label));
  const headingHeight = isNarrow && hasLegend ? 2 * HEADING_HEIGHT - 4 : HEADING_HEIGHT;
  const chartHeight = ([150, 88][charts.length - 1] ?? 60) * (isNarrow ? 0.9 : 1);
  const top = isNarrow ? 0 : tiers.above * TIER_HEIGHT;
  const getTop = (row: number) => top + row * (chartHeight + headingHeight + 8) + headingHeight;
  const baseline = getTop(charts.length - 1) + chartHeight;
  const bottom = baseline + TICK_HEIGHT + BAND_HEIGHT;
  const getY = ({ row, at }: TimelineNote) => {
    const values = run.series[row]?.[0]?.values ?? [];
    const value = values[Math.min(values.length - 1, Math.floor((at / 100) * values.length))] ?? 0;
    return Math.round(getTop(row) + chartHeight * (1 - value / (charts[row]?.max ?? 1)));
  };
  const bands = run.bands.filter(({ isFuture }) => !isFuture);
  const label = [
    `Charts over time: ${charts.map(({ title }) => title).join(', ')}.`,
    ...bands.map(({ text }) => `Shaded: ${text}.`),
    ...(isNarrow ? [] : describeNotes(run.notes)),
  ].join(' ');
  return (
    <svg
      className={styles.drawing}
      width="100%"
      height={bottom + (isNarrow ? 0 : tiers.below * TIER_HEIGHT)}
      role="img"
      aria-label={label}
    >
      {bands.map(({ from, until, tone, text }) => (
        <rect
          key={`${from} ${text}`}
          className={cx(styles.shade, toneClass(tone))}
          x={`${from}%`}
          width={`${until - from}%`}
          y={getTop(0)}
          height={baseline - getTop(0)}
        />
      ))}
      {charts.map(({ title, max, maxLabel }, row) => {
        const y = getTop(row);
        const series = run.series[row] ?? [];
        const legend = series.map(
          ({ label: name, tone }) =>
            name && (
              <span key={name} className={cx(styles.legend, toneClass(tone))}>
                {name}
              </span>
            ),
        );
        return (
          <g key={title}>
            <YAxis ticks={[{ y: y + chartHeight }, { y }]} />
            <svg
              y={y}
              height={chartHeight}
              viewBox={`0 0 100 ${max}`}
              preserveAspectRatio="none"
              aria-hidden="true"
            >
              {series.map(({ label: name, values, tone }) => (
                <g key={name} className={toneClass(tone)}>
                  <Series
                    points={toPoints(values, max, run.cursor)}
                    fillTo={series.length === 1 ? max : null}
                  />
                </g>
              ))}
            </svg>
            {isNarrow ? (
              <foreignObject y={y - headingHeight} width="100%" height={headingHeight}>
                <div className={styles.chartHeading}>
                  <b>{title}</b>
                  <small>{maxLabel}</small>
                  <div>{legend}</div>
                </div>
              </foreignObject>
            ) : (
              <foreignObject x={-NAME_WIDTH} y={y - 9} width={NAME_WIDTH - 8} height={chartHeight + 18}>
                <div className={styles.chartName}>
                  <small>{maxLabel}</small>
                  <div>
                    <b>{title}</b>
                    {legend}
                  </div>
                  <small>0</small>
                </div>
              </foreignObject>
            )}
          </g>
        );
      })}
      {run.cursor !== null && (
        <line
          className={styles.cursor}
          x1={`${run.cursor}%`}
          x2={`${run.cursor}%`}
          y1={getTop(0)}
          y2={baseline}
        />
      )}
      {!isNarrow && <Notes notes={run.notes} top={top + 12} bottom={bottom} getTargetY={getY} />}
      <Ticks ticks={ticks} y={baseline} />
      {bands.map(({ from, until, tone, text }) => (
        <Box
          key={`${from} ${text}`}
          x={(from + until) / 2}
          y={bottom - BAND_HEIGHT / 2 - 1}
          width={240}
          height={20}
          className={cx(styles.shadeLabel, toneClass(tone))}
        >
          {text}
        </Box>
      ))}
      {run.notes
        .filter(({ isFuture }) => !isFuture)
        .map((note, i) =>
          isNarrow ? (
            <NoteNumber
              key={note.title}
              number={i + 1}
              tone={note.tone}
              x={`${note.at}%`}
              y={Math.min(getTop(note.row) + chartHeight - 14, Math.max(getTop(note.row) + 12, getY(note)))}
            />
          ) : (
            <circle
              key={note.title}
              className={cx(styles.point, toneClass(note.tone))}
              cx={`${note.at}%`}
              cy={getY(note)}
              r="4.5"
            />
          ),
        )}
    </svg>
  );
}

/** Places each value in the middle of its step, up to the cursor. */
const toPoints = (values: TimelineSeries['values'], max: number, cursor: number | null) =>
  values.map((value, i) => {
    const x = (100 * (i + 0.5)) / values.length;
    return value === null || x > (cursor ?? 100) ? null : ([x, max - value] as const);
  });
