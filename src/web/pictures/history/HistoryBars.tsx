/** Draws a history: a lane for each client and a bar for each operation. Pictures, questions and the lab share it. */

import type { ReactNode, Ref, SVGProps } from 'react';
import type { Tone } from '#/course/pictures/computed-picture';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './History.module.css';

/** In pixels. `History.module.css` has the same heights. */
export const LANE_HEIGHT = 60;
export const LANE_HEIGHT_WITH_NOTES = 76;
export const LABEL_HEIGHT = 22;
export const BAR_HEIGHT = 28;
/** The time axis on a phone. */
export const MIN_AXIS_WIDTH = 250;

/** Estimates a label's width in pixels. */
export const estimateWidth = (text: string): number => 7.2 * text.length + 6;

/** Returns the vertical centre of a lane's bars. */
export const getBarCenter = (lane: number, laneHeight = LANE_HEIGHT): number =>
  lane * laneHeight + LABEL_HEIGHT + BAR_HEIGHT / 2;

interface BarShapeProps extends Pick<SVGProps<SVGRectElement>, 'x' | 'y' | 'width' | 'height'> {
  readonly tone: Tone;
  /** `open` has no answer, and `absent` had no effect. */
  readonly look?: 'open' | 'absent' | undefined;
  /** True if the learner moves it or has marked it. */
  readonly isSelected?: boolean | undefined;
}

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
  /** Above the bar, and below it. */
  readonly label: string;
  readonly note?: string | undefined;
  /** Attributes of the bar's group, and elements on top of it. */
  readonly group?: Readonly<Record<`data-${string}`, string | number | undefined>>;
  readonly overlay?: ReactNode;
}

interface Props {
  readonly lanes: readonly string[];
  readonly bars: readonly Bar[];
  /** Leaves room under the bars. */
  readonly hasNotes?: boolean;
  /** Adds a row with this name under the lanes. */
  readonly footer?: string | undefined;
  /** The least width of the time axis, in pixels. */
  readonly minWidth?: number;
  readonly svgRef?: Ref<SVGSVGElement>;
  /** SVG elements under the bars, and over them. */
  readonly underlay?: ReactNode;
  readonly children?: ReactNode;
}

export function HistoryBars({
  lanes,
  bars,
  hasNotes = false,
  footer,
  minWidth,
  svgRef,
  underlay,
  children,
}: Props) {
  const laneHeight = hasNotes ? LANE_HEIGHT_WITH_NOTES : LANE_HEIGHT;
  const names = footer ? [...lanes, footer] : lanes;
  return (
    <div className={styles.history} data-notes={hasNotes} data-part="history">
      <div aria-hidden="true">
        {names.map((name) => (
          <p key={name} className={styles.name}>
            {name}
          </p>
        ))}
      </div>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: it holds sliders, and its callers describe it in text. */}
      <svg ref={svgRef} className={styles.axis} width={minWidth ?? '100%'} height={names.length * laneHeight}>
        {lanes.map((name, lane) => {
          const y = getBarCenter(lane, laneHeight);
          return <line key={name} className={styles.lane} x2="100%" y1={y} y2={y} />;
        })}
        {underlay}
        {bars.map(({ lane, from, to, label, note, group, overlay, ...shape }, i) => {
          const top = lane * laneHeight;
          const span = { x: `${from}%`, width: `${to - from}%` };
          const getText = (text: string, y: number) => {
            const half = (50 * estimateWidth(text)) / (minWidth ?? MIN_AXIS_WIDTH);
            const middle = (from + to) / 2;
            const align = middle < half ? 'start' : middle + half > 100 ? 'end' : 'center';
            return (
              <foreignObject {...span} y={y} height={LABEL_HEIGHT}>
                <p className={cx(styles.label, toneClass(shape.tone))} data-align={align} aria-hidden="true">
                  <span>{text}</span>
                </p>
              </foreignObject>
            );
          };
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a bar keeps its index while it moves.
            <g key={i} {...group}>
              <BarShape {...shape} {...span} y={top + LABEL_HEIGHT} height={BAR_HEIGHT} />
              {getText(label, top)}
              {note && getText(note, top + LABEL_HEIGHT + BAR_HEIGHT)}
              {overlay}
            </g>
          );
        })}
        {children}
      </svg>
    </div>
  );
}
