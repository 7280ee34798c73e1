/** Draws one design's meters over a slider's values. It has no `style` attribute, because print prerenders it. */

import { scaleLinear } from 'd3-scale';
import type { Slider } from '#/engine/running/running-system';
import { Series } from '#/web/drawing/charts';
import { attachUnits } from '#/web/ui';
import styles from './CurveChart.module.css';

/** A colour and a dash pattern. `earlier` is the curve from before a follow-up. The last two are for lines whose look is taken. */
export type SeriesLook =
  | 'right'
  | 'wrong'
  | 'error'
  | 'unknown'
  | 'unsynced'
  | 'plain'
  | 'ruined'
  | 'earlier'
  | 'second'
  | 'third';

export interface CurveSeries {
  readonly look: SeriesLook;
  /** The slider's value, and the meter's. */
  readonly points: readonly (readonly [number, number | null])[];
}

interface CurveChartProps {
  series: readonly CurveSeries[];
  slider: Slider;
  /** The top of the chart, which all designs share. */
  top: number;
  /** Where the marker stands. Null on paper. */
  value: number | null;
}

/** The broken lines. */
const UNFILLED: readonly SeriesLook[] = ['unknown', 'unsynced', 'ruined', 'earlier', 'second', 'third'];

export const SeriesMark = ({ look }: { look: SeriesLook }) => (
  <svg className={styles.mark} data-look={look} aria-hidden="true">
    <line x1={1} x2={15} y1={4} y2={4} />
  </svg>
);

export function CurveChart({ series, slider: { label, min, max, format }, top, value }: CurveChartProps) {
  const x = scaleLinear([min, max], [0, 100]);
  const y = scaleLinear([0, top], [100, 0]);
  return (
    <div className={styles.chart} data-part="curve" aria-hidden="true">
      <span className={styles.top}>{top}</span>
      <span className={styles.bottom}>0</span>
      <div className={styles.plot}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {series.map(({ look, points }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the lines have no state, and may share a look.
            <g key={index} data-look={look}>
              <Series
                points={points.map(([at, reading]) => (reading === null ? null : [x(at), y(reading)]))}
                fillTo={UNFILLED.includes(look) ? null : 100}
              />
            </g>
          ))}
        </svg>
        {value !== null && (
          <svg aria-hidden="true" data-part="marker">
            <line className={styles.marker} x1={`${x(value)}%`} x2={`${x(value)}%`} y1={0} y2="100%" />
            {series.map(({ look, points }, index) => {
              const reading = points.find(([at]) => at === value)?.[1];
              return (
                typeof reading === 'number' && (
                  // biome-ignore lint/suspicious/noArrayIndexKey: as above.
                  <circle key={index} data-look={look} cx={`${x(value)}%`} cy={`${y(reading)}%`} r={4} />
                )
              );
            })}
          </svg>
        )}
      </div>
      <div className={styles.ends}>
        <span>{attachUnits(format(min))}</span>
        <span className={styles.name}>{label}</span>
        <span>{attachUnits(format(max))}</span>
      </div>
    </div>
  );
}
