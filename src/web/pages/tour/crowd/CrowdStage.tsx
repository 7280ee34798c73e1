/** Draws a crowd of customers, below the system that serves them or the headline of their result. */

import { greatest, range } from 'd3-array';
import { memo, useMemo, useRef } from 'react';
import type { Point } from '#/engine/contracts';
import { drawPerson } from '#/web/drawing/people';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { boxPath, type Shape } from '#/web/drawing/shapes';
import { toneClass } from '#/web/drawing/tones';
import { Headline, type HeadlineProps } from '#/web/puzzle/frame/Headline';
import { cx, useAnnouncement } from '#/web/ui';
import { useElementSize } from '#/web/ui/use-element-size';
import styles from './CrowdStage.module.css';
import { CUSTOMER_COUNT, type Face } from './crowd';

/** The room for one customer, in the drawing's units. */
const [CELL_WIDTH, CELL_HEIGHT] = [50, 58];
/** The top of the stage is for the service, and then the headline. Must match `CrowdStage.module.css`. */
const BAND_SHARE = 0.2;
/** The people of the puzzles, by their place in the crowd. */
const NAMES: Readonly<Record<number, string>> = { 37: 'Nora', 94: 'Bob' };

/** Arranges the crowd in the rows that give the largest faces in an area of this many pixels. */
function layOutCrowd(widthPx: number, heightPx: number) {
  const countRows = (columns: number) => Math.ceil(CUSTOMER_COUNT / columns);
  const getScale = (columns: number) =>
    Math.min(
      widthPx / (columns * CELL_WIDTH),
      ((1 - BAND_SHARE) * heightPx) / (countRows(columns) * CELL_HEIGHT),
    );
  const columns = greatest(range(1, CUSTOMER_COUNT), getScale) as number;
  const [width, height] = [widthPx / getScale(columns), heightPx / getScale(columns)];
  const rows = countRows(columns);
  // Rows differ by at most one customer, so that the last is no stub.
  const countBefore = (row: number) => Math.round((row * CUSTOMER_COUNT) / rows);
  const seats = range(rows).flatMap((row) => {
    const length = countBefore(row + 1) - countBefore(row);
    const y = height * (BAND_SHARE + ((1 - BAND_SHARE) * (row + 0.5)) / rows);
    return range(length).map((i): Point => [width / 2 + ((i - (length - 1) / 2) * width) / columns, y]);
  });
  const service: Point = [width / 2, 0.42 * BAND_SHARE * height];
  return { viewBox: `0 0 ${width} ${height}`, seats, service };
}

const Person = memo(({ name, at, mood, tag, highlight }: Face & { name: string; at: Point }) => (
  <g
    transform={`translate(${at.join(' ')})`}
    data-part="customer"
    data-mood={mood}
    data-highlight={highlight}
  >
    {/* The key restarts the animation. */}
    <g
      key={highlight}
      className={highlight ? cx(styles.highlighted, toneClass(highlight)) : styles.bystander}
    >
      {highlight && <path className={styles.card} d={boxPath([0, -1], 48, 54, 9)} />}
      <SvgShapes shapes={[drawPerson(name, mood, [0, highlight ? -3 : 0], 50)]} />
      {highlight && (
        <>
          <path className={styles.tag} d={boxPath([0, 21], 44, 18, 9)} />
          <text y={26.5}>{tag}</text>
        </>
      )}
    </g>
  </g>
));

interface Props {
  faces: readonly Face[];
  /** Draws over the crowd. `top` is the middle of the free band above it. */
  drawSystem?: (seats: readonly Point[], top: Point) => readonly Shape[];
  headline?: HeadlineProps;
  /** A count of zero isn't shown. */
  counts?: readonly { label: string; count: number; tone: NonNullable<Face['highlight']> }[];
}

function CrowdDrawing({
  faces,
  drawSystem,
  headline,
  width,
  height,
}: Props & { width: number; height: number }) {
  const { viewBox, seats, service } = useMemo(() => layOutCrowd(width, height), [width, height]);
  const isFocused = headline && faces.some(({ highlight }) => highlight === 'harm');
  const people = faces.map((face, i) => ({
    ...face,
    name: NAMES[i] ?? `Customer ${i + 1}`,
    at: seats[i] as Point,
  }));
  return (
    <>
      <svg viewBox={viewBox} className={cx(isFocused && styles.focused)} aria-hidden="true">
        {people.map((person) => (
          <Person key={person.name} {...person} />
        ))}
      </svg>
      {drawSystem && (
        <svg viewBox={viewBox} className={styles.messages} aria-hidden="true">
          <SvgShapes shapes={drawSystem(seats, service)} />
        </svg>
      )}
    </>
  );
}

export function CrowdStage(props: Props) {
  const { headline, counts = [] } = props;
  const ref = useRef<HTMLDivElement>(null);
  const headlineRef = useAnnouncement<HTMLDivElement>();
  const width = useElementSize(ref, 'clientWidth');
  const height = useElementSize(ref, 'clientHeight');
  return (
    <div className={styles.stage} data-part="crowd" data-own-headline>
      <div ref={ref} className={styles.drawing}>
        {width && height ? <CrowdDrawing {...props} width={width} height={height} /> : null}
        <div ref={headlineRef} className={styles.band}>
          {headline && <Headline {...headline} />}
        </div>
      </div>
      <ul className={styles.counts} aria-label="Customers">
        {counts
          .filter(({ count }) => count > 0)
          .map(({ label, count, tone }) => (
            <li key={label} className={toneClass(tone)}>
              <b>{count}</b> {label}
            </li>
          ))}
      </ul>
    </div>
  );
}
