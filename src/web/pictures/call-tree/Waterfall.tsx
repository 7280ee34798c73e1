/** Spans over time, in rows of lanes. */

import type { CallTreePicture, WaterfallDrawing } from '#/course/pictures/call-tree/call-tree';
import { textWidth } from '#/engine/text-metrics';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { Reserve } from '../primitives/Reserve';
import styles from './CallTree.module.css';

type Parts = CallTreePicture['shared']['parts'];
type WaterfallRow = WaterfallDrawing['rows'][number];

/** In pixels. Lanes shrink to fit the height, and lose their text below `text`. */
const HEIGHT = 240;
const PITCHES = { min: 8, text: 16, max: 34 };
const MOMENT_HEIGHT = 19;
/** Must match `CallTree.module.css`. */
const FONT_SIZES = { moment: 14, span: 13 };
/** The narrowest axis of each layout, in pixels. */
const WIDTHS = { narrow: 300, wide: 510 };

const countLanes = ({ rows }: WaterfallDrawing): number => rows.reduce((sum, { lanes }) => sum + lanes, 0);

/** Returns the height of each lane that isn't thin. */
function getPitch(drawing: WaterfallDrawing): number {
  const thinLanes = countLanes({ ...drawing, rows: drawing.rows.filter(({ isThin }) => isThin) });
  const pitch = Math.floor((HEIGHT - thinLanes * PITCHES.min) / (countLanes(drawing) - thinLanes));
  return Math.max(PITCHES.min, Math.min(PITCHES.max, pitch));
}

/** Labels stand in one line where there is room. Otherwise they form stairs, so that no leader crosses one. */
function placeMoment(moments: WaterfallDrawing['moments'], index: number) {
  const getEnd = ({ at, text }: (typeof moments)[number]) =>
    at + getTextWidth(text, FONT_SIZES.moment, WIDTHS.narrow);
  if (moments.every((moment, i) => getEnd(moment) <= (moments[i + 1]?.at ?? 100)))
    return { tier: 0, isLeft: false };
  const isLeft = moments.some((moment) => getEnd(moment) > 100);
  if (isLeft && moments.some(({ at, text }) => at < getTextWidth(text, FONT_SIZES.moment, WIDTHS.narrow)))
    return { tier: index, isLeft: Number(moments[index]?.at) > 50 };
  return { tier: isLeft ? moments.length - 1 - index : index, isLeft };
}

/** In percent of the axis, with padding. */
const getTextWidth = (text: string, fontSize: number, axisWidth: number): number =>
  (100 * (textWidth(text, fontSize, true) + 10)) / axisWidth;

interface Props {
  readonly drawing: WaterfallDrawing;
  /** The drawings of all frames, which share one size. */
  readonly all: readonly WaterfallDrawing[];
  readonly parts: Parts;
}

function getTickAnchor(at: number) {
  if (at < 3) return 'start';
  if (at > 97) return 'end';
  return 'middle';
}

export function Waterfall({ drawing, all, parts }: Props) {
  const tallest = all.reduce((a, b) => (countLanes(b) > countLanes(a) ? b : a));
  const tiers = Math.max(
    0,
    ...all.flatMap(({ moments }) => moments.map((_, i) => placeMoment(moments, i).tier + 1)),
  );
  const isLabelledAbove = all.every(({ rows }) => rows.length === 1);
  const getRows = ({ rows, ticks, moments }: WaterfallDrawing, hasSpans: boolean) =>
    rows.map((row, index) => {
      const pitch = row.isThin ? PITCHES.min : getPitch(tallest);
      const top = index === 0 ? tiers * MOMENT_HEIGHT : 0;
      const height = top + row.lanes * pitch + 8;
      return (
        <div key={row.label} className={cx(styles.row, isLabelledAbove && styles.stacked)}>
          <p className={styles.rowLabel}>
            <b>{row.label}</b> <span>{row.detail}</span>
          </p>
          <svg width="100%" height={height} aria-hidden="true">
            {ticks.map(({ at }) => (
              <line key={at} className={styles.grid} x1={`${at}%`} x2={`${at}%`} y1={top} y2={height} />
            ))}
            {moments.map(({ at, text, tone }, i) => {
              const { tier, isLeft } = placeMoment(moments, i);
              const tierY = MOMENT_HEIGHT * tier;
              return (
                <g key={text} className={toneClass(tone)}>
                  <line className={styles.moment} x1={`${at}%`} x2={`${at}%`} y1={top && tierY} y2={height} />
                  {index === 0 && (
                    <text
                      className={styles.note}
                      x={`${at}%`}
                      y={tierY + 12}
                      dx={isLeft ? -7 : 7}
                      textAnchor={isLeft ? 'end' : 'start'}
                    >
                      {text}
                    </text>
                  )}
                </g>
              );
            })}
            {hasSpans && <Spans row={row} parts={parts} pitch={pitch} top={top + 4} />}
          </svg>
        </div>
      );
    });
  const getAxis = ({ ticks }: WaterfallDrawing) => (
    <div className={cx(styles.row, isLabelledAbove && styles.stacked)}>
      <svg className={styles.axis} width="100%" height="22" aria-hidden="true">
        <line x2="100%" />
        {ticks.map(({ at, label }) => (
          <text key={at} x={`${at}%`} y="18" textAnchor={getTickAnchor(at)}>
            {label}
          </text>
        ))}
      </svg>
    </div>
  );
  return (
    <>
      <Reserve alternatives={[getRows(tallest, false)]}>{getRows(drawing, true)}</Reserve>
      {getAxis(drawing)}
      <ul className={styles.legend}>
        {Object.entries(parts).map(
          ([name, { label, tone, look = 'solid' }]) =>
            label && (
              <li key={name}>
                <svg width="24" height="14" aria-hidden="true">
                  <rect
                    className={cx(styles.part, toneClass(tone))}
                    data-look={look}
                    width="24"
                    height="14"
                    rx="3"
                  />
                </svg>
                {label}
              </li>
            ),
        )}
      </ul>
    </>
  );
}

function Spans({ row, parts, pitch, top }: { row: WaterfallRow; parts: Parts; pitch: number; top: number }) {
  const height = Math.round(0.74 * pitch);
  const getY = (lane: number) => top + lane * pitch + (pitch - height) / 2;
  return (
    <>
      {!row.isWaterfall &&
        Array.from({ length: row.lanes }, (_, lane) => getY(lane)).map((y) => (
          <rect key={y} className={styles.lane} y={y} width="100%" height={height} rx="3" />
        ))}
      {row.spans.flatMap((span, i) =>
        span.parts.map(({ part, from, until }) => (
          <rect
            // biome-ignore lint/suspicious/noArrayIndexKey: spans have no identity.
            key={`${i} ${part} ${from}`}
            className={cx(styles.part, toneClass(parts[part]?.tone))}
            data-look={parts[part]?.look ?? 'solid'}
            x={`${from}%`}
            y={getY(span.lane)}
            width={`${Math.max(0.3, until - from)}%`}
            height={height}
            rx="3"
          />
        )),
      )}
      {pitch >= PITCHES.text &&
        (['narrow', 'wide'] as const).map((layout) => (
          <g key={layout} className={styles[layout]}>
            {row.spans.map((span) => {
              const place = placeText(span, row.isWaterfall, WIDTHS[layout]);
              if (!place) return null;
              const { part, ...position } = place;
              const style = part === null ? undefined : parts[part];
              return (
                <text
                  key={`${span.lane} ${place.x}`}
                  {...position}
                  className={cx(styles.spanText, toneClass(style?.tone))}
                  data-look={style && (style.look ?? 'solid')}
                  y={getY(span.lane) + height / 2 + 4.5}
                >
                  {span.text}
                </text>
              );
            })}
          </g>
        ))}
    </>
  );
}

/** Puts a span's text after it, in its longest part or before it. Returns null if there is no room. */
function placeText({ text, parts }: WaterfallRow['spans'][number], isWaterfall: boolean, axisWidth: number) {
  const [first, last] = [parts[0], parts.at(-1)];
  if (!text || !first || !last) return null;
  const needed = getTextWidth(text, FONT_SIZES.span, axisWidth);
  if (isWaterfall && last.until + needed <= 100)
    return { part: null, x: `${last.until}%`, dx: 7, textAnchor: 'start' as const };
  const { part, from, until } = parts.reduce((a, b) => (b.until - b.from > a.until - a.from ? b : a));
  if (until - from >= needed) return { part, x: `${(from + until) / 2}%`, textAnchor: 'middle' as const };
  return isWaterfall && first.from >= needed
    ? { part: null, x: `${first.from}%`, dx: -7, textAnchor: 'end' as const }
    : null;
}
