/** A run as lanes, with its messages, state bands, marks and notes. */

import {
  type LaneRun,
  NAME_WIDTH,
  type TimelineBand,
  type TimelineLayout,
  type TimelineMessage,
} from '#/course/pictures/timeline/drawing';
import { XTicks } from '#/web/drawing/charts';
import { Arrow, Lane } from '#/web/drawing/lanes';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { Icon } from '../primitives/Card';
import { NoteNumber } from '../primitives/Note';
import { Box, describeNotes, Notes, TICK_HEIGHT, Ticks, type ViewProps } from './annotations';
import {
  getClearance,
  getLaneGeometry,
  interpolate,
  type LaneGeometry,
  layOutArrows,
  MARK_RADIUS,
  type Point,
  toSegment,
} from './lane-geometry';
import styles from './TimelineFigure.module.css';

const toLine = (a: Point, b: Point) => ({ x1: `${a.x}%`, y1: a.y, x2: `${b.x}%`, y2: b.y });
const isPast = ({ isFuture }: { readonly isFuture: boolean }) => !isFuture;

export function Lanes({ layout, run, isNarrow }: ViewProps) {
  const geometry = getLaneGeometry(layout, isNarrow);
  const { getPoint, top, bottom } = geometry;
  const last = layout.lanes.length - 1;
  return (
    <svg
      className={styles.drawing}
      width="100%"
      height={geometry.height}
      role="img"
      aria-label={describeRun(layout, run, isNarrow)}
    >
      {layout.lanes.map(({ label, icon }, row) => {
        const start = getPoint(row, 0);
        const name = (
          <>
            <Icon name={icon} size={18} />
            {label}
          </>
        );
        return (
          <g key={label}>
            <Lane segment={toSegment(start, getPoint(row, 100))} unit="%" />
            {isNarrow ? (
              <Box x={start.x} y={20} width={140} height={44} className={styles.columnName}>
                {name}
              </Box>
            ) : (
              <foreignObject x={-NAME_WIDTH} y={start.y - 22} width={NAME_WIDTH - 4} height="44">
                <div className={styles.rowName}>{name}</div>
              </foreignObject>
            )}
          </g>
        );
      })}
      {isNarrow ? (
        layout.ticks.map(({ at, label }) => (
          <XTicks key={label} ticks={[{ x: -6, label, align: 'start' }]} y={getPoint(0, at).y} />
        ))
      ) : (
        <Ticks ticks={layout.ticks} y={bottom - TICK_HEIGHT} />
      )}
      {run.cursor !== null && (
        <line
          className={styles.cursor}
          {...toLine(getPoint(0, run.cursor, -18), getPoint(last, run.cursor, 18))}
        />
      )}
      {!isNarrow && (
        <Notes
          notes={run.notes}
          top={top}
          bottom={bottom}
          getTargetY={({ row, at }) => getPoint(row, at).y}
        />
      )}
      <LaneEvents run={run} geometry={geometry} isNarrow={isNarrow} />
      {isNarrow &&
        run.notes.filter(isPast).map(({ title, row, at, tone }, i) => {
          const { x, y } = placeNumber(run, geometry, row, at, last);
          return <NoteNumber key={title} number={i + 1} tone={tone} x={`${x}%`} y={y} />;
        })}
    </svg>
  );
}

/** A run's partitions, arrows, bands and marks, inside an `<svg>`. */
export function LaneEvents({
  run,
  geometry,
  isNarrow,
}: Omit<ViewProps, 'layout'> & { geometry: LaneGeometry }) {
  const arrows = layOutArrows(run, geometry).filter(isPast);
  const getKey = ({ sender, receiver, from }: TimelineMessage, i: number) =>
    `${sender} ${receiver} ${from} ${i}`;
  const { getPoint } = geometry;
  const getMidpoint = (row: number, at: number) => interpolate(getPoint(row, at), getPoint(row + 1, at), 0.5);
  return (
    <>
      {run.partitions.filter(isPast).map(({ row, from, until }) => (
        <line
          key={`${row} ${from}`}
          className={styles.partition}
          {...toLine(getMidpoint(row, from), getMidpoint(row, until))}
        />
      ))}
      {arrows.map((arrow, i) => (
        <Arrow
          key={getKey(arrow, i)}
          segment={toSegment(arrow.start, arrow.end)}
          unit="%"
          tone={arrow.tone}
          fate={arrow.fate}
        />
      ))}
      {run.bands.filter(isPast).map((band) => (
        <Band
          key={`${band.row} ${band.from} ${band.text}`}
          band={band}
          geometry={geometry}
          isNarrow={isNarrow}
        />
      ))}
      {run.marks.filter(isPast).map(({ row, at, icon, tone }) => (
        <Box
          key={`${row} ${at}`}
          {...getPoint(row, at)}
          width={2 * MARK_RADIUS}
          height={2 * MARK_RADIUS}
          className={cx(styles.mark, toneClass(tone))}
        >
          <Icon name={icon} size={18} />
        </Box>
      ))}
      {arrows.map(
        (arrow, i) =>
          arrow.label && (
            <Box
              key={getKey(arrow, i)}
              {...arrow.label}
              width={200}
              height={20}
              className={cx(styles.label, toneClass(arrow.tone))}
            >
              {arrow.text}
            </Box>
          ),
      )}
    </>
  );
}

/** Puts a note's number beside its event: outside the outer lanes if there is room, and otherwise after the event. */
function placeNumber(run: LaneRun, geometry: LaneGeometry, row: number, at: number, last: number): Point {
  const clearance = getClearance(run, geometry, row, at);
  const outwards = row < last / 2 ? -1 : 1;
  if (!Number.isInteger(row)) {
    const { x, y } = geometry.getPoint(row, at, -outwards * 22);
    return { x, y: y + 18 };
  }
  if (clearance <= MARK_RADIUS + 2) return geometry.getPoint(row, at, outwards * (clearance + 13));
  const { x, y } = geometry.getPoint(row, at, -outwards * (clearance + 13));
  return { x, y: y - 18 };
}

function Band({
  band,
  geometry,
  isNarrow,
}: {
  band: TimelineBand;
  geometry: LaneGeometry;
  isNarrow: boolean;
}) {
  const [start, end] = [geometry.getPoint(band.row, band.from), geometry.getPoint(band.row, band.until)];
  const size = geometry.bandThickness;
  const box = isNarrow
    ? {
        x: `${start.x}%`,
        y: start.y,
        width: size,
        height: end.y - start.y,
        transform: `translate(${-size / 2})`,
      }
    : { x: `${start.x}%`, y: start.y - size / 2, width: `${end.x - start.x}%`, height: size };
  return (
    <foreignObject {...box}>
      <div
        className={cx(styles.band, toneClass(band.tone))}
        data-solid={band.isSolid}
        data-tone={band.tone}
        data-upright={isNarrow && size < 40}
      >
        {band.text}
      </div>
    </foreignObject>
  );
}

/** Tells the run in time order, for screen readers. The narrow form lists its notes separately. */
export function describeRun(
  { lanes }: Pick<TimelineLayout, 'lanes'>,
  run: LaneRun,
  isNarrow: boolean,
): string {
  const getName = (row: number) => lanes[row]?.label;
  const events = [
    ...run.partitions.map((partition) => ({
      ...partition,
      text: `Partition between ${getName(partition.row)} and ${getName(partition.row + 1)}.`,
    })),
    ...run.bands.map((band) => ({ ...band, text: `${getName(band.row)}: ${band.text}.` })),
    ...run.messages.map((message) => ({
      ...message,
      text: `${getName(message.sender)} to ${getName(message.receiver)}: ${message.text}${message.fate === 'delivered' ? '' : `, ${message.fate}`}.`,
    })),
  ];
  return [
    `Timeline of ${lanes.map(({ label }) => label).join(', ')}.`,
    ...events
      .filter(isPast)
      .sort((a, b) => a.from - b.from)
      .map(({ text }) => text),
    ...(isNarrow ? [] : describeNotes(run.notes)),
  ].join(' ');
}
