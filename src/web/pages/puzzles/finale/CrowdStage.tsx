/** Draws the crowd at one moment of its run: faces, charges, messages and, at the end, the headline. */

import { greatest, range } from 'd3-array';
import { memo, useMemo, useRef } from 'react';
import type { Mood, Point } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import { interpolate } from '#/web/drawing/geometry';
import { drawPerson } from '#/web/drawing/people';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { boxPath, drawGlyph, group, path, type Shape } from '#/web/drawing/shapes';
import { toneClass } from '#/web/drawing/tones';
import { drawToken } from '#/web/figure/stage/draw-marks';
import { useElementSize } from '#/web/figure/use-element-size';
import { Headline } from '#/web/puzzle/Headline';
import { cx } from '#/web/ui';
import styles from './CrowdStage.module.css';
import { formatCrowdHeadline } from './describe-crowd';
import {
  type CrowdRun,
  CUSTOMER_COUNT,
  type Customer,
  countCharges,
  countCustomers,
  type Flight,
  getCustomerMood,
  LATENCY_US,
  PRICE_DOLLARS,
} from './simulate-crowd';

/** The room for one customer, in the drawing's units. */
const [CELL_WIDTH, CELL_HEIGHT] = [50, 58];
/** The top of the stage is for the service, and then the headline. Must match `CrowdStage.module.css`. */
const BAND_SHARE = 0.2;
const LOSS_SHOWN_US = 150_000;
const CROSS = 'M-9-9 9 9M9-9-9 9';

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

type Highlight = 'harm' | 'waiting' | 'ok' | undefined;

function getHighlight({ isSpared }: Customer, charges: number, hasEnded: boolean): Highlight {
  if (charges > 1) return 'harm';
  if (!hasEnded) return undefined;
  if (charges === 0) return 'waiting';
  return isSpared ? 'ok' : undefined;
}

interface FaceProps {
  name: string;
  at: Point;
  mood: Mood;
  charges: number;
  highlight: Highlight;
}

const Face = memo(({ name, at, mood, charges, highlight }: FaceProps) => (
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
          <path className={styles.tag} d={boxPath([0, 21], 40, 18, 9)} />
          <text y={26.5}>{`$${PRICE_DOLLARS * charges}`}</text>
        </>
      )}
    </g>
  </g>
));

function drawFlight(
  { isReceipt, sentAt, lostAt }: Flight,
  seat: Point,
  service: Point,
  now: Micros,
): Shape[] {
  const goneAt = lostAt === undefined ? sentAt + LATENCY_US : lostAt + LOSS_SHOWN_US;
  if (now < sentAt || now >= goneAt) return [];
  const progress = (Math.min(now, lostAt ?? now) - sentAt) / LATENCY_US;
  const at = interpolate(isReceipt ? [service, seat] : [seat, service], progress);
  const message = drawGlyph(isReceipt ? 'receipt' : 'banknote', [0, 0], 36, '--blue');
  if (lostAt === undefined || now < lostAt) return [group(at, [message])];
  const cross = [path(CROSS, { stroke: '--well', width: 8 }), path(CROSS, { stroke: '--ink', width: 4 })];
  return [
    group(at, [message, ...cross], {
      scale: 1.3,
      opacity: Math.min(1, (2 * (goneAt - now)) / LOSS_SHOWN_US),
    }),
  ];
}

interface CrowdProps {
  run: CrowdRun;
  now: Micros;
}

function CrowdDrawing({ run, now, width, height }: CrowdProps & { width: number; height: number }) {
  const { viewBox, seats, service } = useMemo(() => layOutCrowd(width, height), [width, height]);
  const hasEnded = now >= run.endUs;
  const faces = run.customers.map((customer, i): FaceProps => {
    const charges = countCharges(customer, now);
    const highlight = getHighlight(customer, charges, hasEnded);
    return {
      name: customer.name,
      at: seats[i] as Point,
      mood: getCustomerMood(run, customer, now),
      charges,
      highlight,
    };
  });
  const isFocused = hasEnded && faces.some(({ highlight }) => highlight);
  const messages = run.customers.flatMap(({ flights }, i) =>
    flights.flatMap((flight) => drawFlight(flight, seats[i] as Point, service, now)),
  );
  const box = drawToken({
    text: 'Payments',
    glyph: 'card',
    tone: 'stored',
    size: 28,
    width: 220,
    height: 64,
  });
  return (
    <>
      <svg viewBox={viewBox} className={cx(isFocused && styles.focused)} aria-hidden="true">
        {faces.map((face) => (
          <Face key={face.name} {...face} />
        ))}
      </svg>
      {!hasEnded && (
        <svg viewBox={viewBox} className={styles.messages} aria-hidden="true">
          <SvgShapes shapes={messages} />
          <SvgShapes shapes={[group(service, box)]} />
        </svg>
      )}
    </>
  );
}

export function CrowdStage({ run, now }: CrowdProps) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useElementSize(ref, 'clientWidth');
  const height = useElementSize(ref, 'clientHeight');
  const { once, twice, uncharged } = countCustomers(run, now);
  return (
    <div className={styles.stage} data-part="crowd" data-own-headline>
      <div ref={ref} className={styles.drawing}>
        {width && height ? <CrowdDrawing run={run} now={now} width={width} height={height} /> : null}
        <div className={styles.band}>{now >= run.endUs && <Headline text={formatCrowdHeadline(run)} />}</div>
      </div>
      <ul className={styles.counts} aria-label="Customers">
        <li className={toneClass('ok')}>
          <b>{once}</b> charged once
        </li>
        <li className={toneClass(twice > 0 ? 'harm' : 'plain')}>
          <b>{twice}</b> charged twice
        </li>
        <li className={toneClass(uncharged > 0 ? 'waiting' : 'plain')}>
          <b>{uncharged}</b> not charged
        </li>
      </ul>
    </div>
  );
}
