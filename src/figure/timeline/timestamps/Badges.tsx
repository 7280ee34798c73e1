/** Stamps as drawn: a badge with a number or two, or a strip of slots in which the changed ones are underlined. */

import type { RunTimestamps } from '#/player';
import type { Scenario } from '#/scenario/schema/scenario';
import type { TimestampKind, VectorTimestamp } from '#/sim';
import type { Box, LabelPosition, PlacedLabel } from '../events/place-labels';
import type { Viewport } from '../events/viewport';
import { slotsOf, slotTexts } from './format-timestamp';
import type { Moment } from './moments';
import styles from './Stamps.module.css';

const STAMP_HEIGHT = 18;
/** One digit of the monospaced face. */
const DIGIT = 7.9;

export const monoWidth = (text: string): number => text.length * DIGIT;

/** The widths of the slots of a strip. */
export const slotWidths = (texts: readonly string[]): readonly number[] =>
  texts.map((text) => Math.max(15, monoWidth(text) + 6));

/** The upper edges, away from the lane. Near it there may be timers above, and disks below. */
const NEAR = [8, -26] as const;
const ROWS = [...NEAR, 20, 30, -38, -48] as const;

const GAP = 2;

/** `width` is that of the whole stamp; what is written stands in its middle. Never over the names of the lanes. */
export function stampSpots(
  { x, lane, matters }: Moment,
  viewport: Viewport,
  text: string,
  width: number,
): LabelPosition[] {
  const least = Math.max(0, viewport.left - 4 - (x - width / 2));
  return (matters ? ROWS : NEAR).flatMap((row) =>
    [0, width / 2 - 3, 3 - width / 2].map((wanted): LabelPosition => {
      const shift = Math.max(least, wanted);
      const box: Box = {
        x: x + shift - width / 2 - GAP,
        y: lane.y + row - GAP / 2,
        width: width + 2 * GAP,
        height: STAMP_HEIGHT + GAP,
      };
      return { text, x: x + shift, y: lane.y + row + STAMP_HEIGHT - 5, anchor: 'middle', box };
    }),
  );
}

export interface Clock {
  readonly kind: TimestampKind;
  readonly stamping: RunTimestamps;
  readonly scenario: Scenario;
}

export interface DrawnProps {
  moment: Moment;
  placed: PlacedLabel;
  className: string | undefined;
}

/** From the moment to a stamp that stands a row away. */
function Leader({ moment, top }: { moment: Moment; top: number }) {
  const below = top - moment.lane.y;
  if (below > 0 && below < 12) return null;
  const end = below > 0 ? top : top + STAMP_HEIGHT;
  return <path className={styles.leader} d={`M${moment.x} ${moment.lane.y + (below > 0 ? 5 : -5)}V${end}`} />;
}

export function Badge({ moment, placed, className }: DrawnProps) {
  const { text, x, y } = placed;
  const width = monoWidth(text) + 9;
  const top = y - STAMP_HEIGHT + 5;
  return (
    <g className={className} data-entry={moment.entry} data-timestamp={text}>
      <Leader moment={moment} top={top} />
      <rect x={x - width / 2} y={top} width={width} height={STAMP_HEIGHT} rx={STAMP_HEIGHT / 2} />
      <text x={x} y={y} textAnchor="middle">
        {text}
      </text>
    </g>
  );
}

export function Strip({ moment, placed, className, clock }: DrawnProps & { clock: Clock }) {
  const counts = moment.last as VectorTimestamp;
  const slots = slotsOf(counts, clock.scenario);
  const texts = slotTexts(counts, slots);
  const widths = slotWidths(texts);
  const total = widths.reduce((sum, one) => sum + one, 0);
  const changed = new Set(clock.stamping.findChangedSlots((moment.before ?? {}) as VectorTimestamp, counts));
  const top = placed.y - STAMP_HEIGHT + 5;
  let x = placed.x - total / 2;
  const cells = slots.map((id, i) => {
    const width = widths[i] ?? 0;
    const from = x;
    x += width;
    return { id, text: texts[i], from, width, isNew: changed.has(id) };
  });
  return (
    <g className={className} data-entry={moment.entry} data-timestamp={texts.join(' ')}>
      <Leader moment={moment} top={top} />
      <rect x={placed.x - total / 2} y={top} width={total} height={STAMP_HEIGHT} />
      {cells.map(({ id, text, from, width, isNew }, i) => (
        <g key={id} className={isNew ? styles.isNew : undefined}>
          {i > 0 && <path className={styles.wall} d={`M${from} ${top}v${STAMP_HEIGHT}`} />}
          <text x={from + width / 2} y={placed.y - 1} textAnchor="middle">
            {text}
          </text>
          {isNew && (
            <path className={styles.changed} d={`M${from + 2} ${top + STAMP_HEIGHT - 2}h${width - 4}`} />
          )}
        </g>
      ))}
    </g>
  );
}
