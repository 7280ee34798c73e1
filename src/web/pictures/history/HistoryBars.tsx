/** Draws a history: a lane for each client and a bar for each operation. Pictures, questions and the history checker share it. */

import type { ReactNode, SVGProps } from 'react';
import type { Tone } from '#/course/pictures/computed-picture';
import { textWidth } from '#/engine/text-metrics';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './History.module.css';

/** In pixels. `History.module.css` has the same heights. */
export const LANE_HEIGHT = 60;
export const LABEL_HEIGHT = 22;
export const BAR_HEIGHT = 28;
/** The time axis on a phone. */
export const MIN_AXIS_WIDTH = 250;

/** Returns a label's width in pixels on a phone, with its padding. */
export const measureLabel = (text: string): number => textWidth(text, 14, true) + 6;

/** Returns the vertical centre of a lane's bars. */
export const getBarCenter = (lane: number): number => lane * LANE_HEIGHT + LABEL_HEIGHT + BAR_HEIGHT / 2;

interface BarShapeProps extends Pick<SVGProps<SVGRectElement>, 'x' | 'y' | 'width' | 'height'> {
  readonly tone: Tone;
  /** `open` has no answer, and `absent` had no effect. */
  readonly look?: 'open' | 'absent' | undefined;
  /** True if the learner moves it or has marked it. */
  readonly isSelected?: boolean | undefined;
}

/** @sideTools */
export function BarShape({ tone, look, isSelected, ...box }: BarShapeProps) {
  return (
    <rect
      {...box}
      rx="7"
      className={cx(styles.bar, look && styles[look], isSelected && styles.selected, toneClass(tone))}
    />
  );
}

export interface Bar extends Pick<BarShapeProps, 'tone' | 'look' | 'isSelected'> {
  readonly lane: number;
  /** In percent of the time axis. */
  readonly from: number;
  readonly to: number;
  /** Above the bar. */
  readonly label: string;
  /** SVG elements on top of the bar. */
  readonly overlay?: ReactNode;
}

/** Centres a label on its bar, unless it would then leave the axis. */
function alignLabel(label: string, middle: number): 'start' | 'center' | 'end' {
  const half = (50 * measureLabel(label)) / MIN_AXIS_WIDTH;
  if (middle < half) return 'start';
  return middle + half > 100 ? 'end' : 'center';
}

interface Props {
  readonly lanes: readonly string[];
  readonly bars: readonly Bar[];
  /** Adds a row with this name under the lanes. */
  readonly footer?: string | undefined;
  /** SVG elements under the bars, and over them. */
  readonly underlay?: ReactNode;
  readonly children?: ReactNode;
}

export function HistoryBars({ lanes, bars, footer, underlay, children }: Props) {
  const names = footer ? [...lanes, footer] : lanes;
  return (
    <div className={styles.history} data-part="history">
      <div aria-hidden="true">
        {names.map((name) => (
          <p key={name} className={styles.name}>
            {name}
          </p>
        ))}
      </div>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: it holds sliders, and its callers describe it in text. */}
      <svg className={styles.axis} width="100%" height={names.length * LANE_HEIGHT}>
        {lanes.map((name, lane) => {
          const y = getBarCenter(lane);
          return <line key={name} className={styles.lane} x2="100%" y1={y} y2={y} />;
        })}
        {underlay}
        {bars.map(({ lane, from, to, label, overlay, ...shape }, i) => {
          const top = lane * LANE_HEIGHT;
          const span = { x: `${from}%`, width: `${to - from}%` };
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a bar keeps its index while it moves.
            <g key={i}>
              <BarShape {...shape} {...span} y={top + LABEL_HEIGHT} height={BAR_HEIGHT} />
              <foreignObject {...span} y={top} height={LABEL_HEIGHT}>
                <p
                  className={cx(styles.label, toneClass(shape.tone))}
                  data-align={alignLabel(label, (from + to) / 2)}
                  aria-hidden="true"
                >
                  <span>{label}</span>
                </p>
              </foreignObject>
              {overlay}
            </g>
          );
        })}
        {children}
      </svg>
    </div>
  );
}
