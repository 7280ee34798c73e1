/**
 * Draws a space-time diagram, for pictures and questions. Time runs to the right, or downwards where it is narrow.
 * Both forms are rendered, and CSS shows one.
 */

import type { ReactNode } from 'react';
import type { Diagram } from '#/course/pictures/causality/diagram';
import type { Tone } from '#/course/pictures/computed-picture';
import { monoTextWidth, textWidth } from '#/engine/text-metrics';
import { Arrow, Lane } from '#/web/drawing/lanes';
import { getBoxBeside, placeLabels, toBox } from '#/web/drawing/place-labels';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { Token } from '../primitives/Card';
import { type Point, toSegment } from '../timeline/lane-geometry';
import styles from './Causality.module.css';

/** In pixels. `Causality.module.css` has the same height. */
const LANE_HEIGHT = 104;
/** Must match `Causality.module.css`. */
const FONT_SIZES = { wide: 14, narrow: 13, stamp: 13 };
const LINE_HEIGHT = 17;
/** Labels are placed for these widths, the least that each form gets. */
const [WIDE_WIDTH, NARROW_WIDTH] = [500, 326];
/** How far a cut stays straight on each side of a lane, in lanes. */
const CUT_FLAT = 0.22;
/** How far a label may reach into the panel's padding, left and right. */
const OVERHANG = 13;
/** How far a label may reach past the ends of upright lanes. `Causality.module.css` leaves that room. */
const END_OVERHANG = 22;
const BOX = { width: 240, height: 60 };

export interface Geometry {
  readonly isNarrow: boolean;
  readonly height: number;
  /** Returns x in percent, and y in pixels. Lane −0.5 is the edge of the drawing. */
  readonly getPoint: (lane: number, at: number) => Point;
}

interface Props {
  readonly lanes: readonly string[];
  readonly diagram: Diagram;
  /** The length of the time axis where it runs downwards, in pixels. */
  readonly length: number;
  /** The id of the event that has a handle on it. */
  readonly active?: string | undefined;
  readonly outcomeLabel?: string;
  /** Draws handles into each form. */
  readonly children?: (geometry: Geometry) => ReactNode;
}

export function SpaceTime(props: Props) {
  const { lanes, diagram, length, outcomeLabel } = props;
  const wide: Geometry = {
    isNarrow: false,
    height: lanes.length * LANE_HEIGHT,
    getPoint: (lane, at) => ({ x: at, y: (lane + 0.5) * LANE_HEIGHT }),
  };
  const narrow: Geometry = {
    isNarrow: true,
    height: length,
    getPoint: (lane, at) => ({ x: (100 * (lane + 0.5)) / lanes.length, y: (at * length) / 100 }),
  };
  return (
    <div className={styles.spaceTime} data-part="space-time">
      <div className={styles.layout}>
        <div className={styles.names} aria-hidden="true">
          {lanes.map((name) => (
            <p key={name}>{name}</p>
          ))}
        </div>
        <Form {...props} geometry={wide} />
        <Form {...props} geometry={narrow} />
        {diagram.outcomes && (
          <div className={styles.outcomes}>
            <p>{outcomeLabel}</p>
            <div>
              {diagram.outcomes.map((token, lane) => (
                <div key={lanes[lane]}>
                  {token && <span className="visually-hidden">{lanes[lane]}: </span>}
                  {token && <Token {...token} />}
                </div>
              ))}
            </div>
          </div>
        )}
      </div>
    </div>
  );
}

const toLine = (a: Point, b: Point) => ({ x1: `${a.x}%`, y1: a.y, x2: `${b.x}%`, y2: b.y });
const mix = (a: Point, b: Point, share: number) => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

function Form({ lanes, diagram, active, children, geometry }: Props & { readonly geometry: Geometry }) {
  const { getPoint, height, isNarrow } = geometry;
  const { events, messages, waits = [], past, future, cut } = diagram;
  const arrows = messages.map((message) => {
    const start = getPoint(message.sender, message.from);
    const end = getPoint(message.sender + (message.receiver - message.sender) * message.reach, message.until);
    const target = events.find(({ lane, at }) => lane === message.receiver && at === message.until);
    // The head stops at the edge of what it points at.
    const targetRadius = target?.id === active ? 13 : 7;
    const inset = !target || message.reach < 1 ? 0 : targetRadius;
    return { ...message, start, end, inset };
  });
  const getEdge = (positions: readonly number[]) =>
    [-0.5, ...lanes.keys(), lanes.length - 0.5].map((lane) =>
      getPoint(lane, positions[Math.max(0, Math.floor(lane))] ?? 0),
    );
  // A cut runs straight across each lane, which leaves room for an event just inside it.
  const cutEdge = (cut?.crossings ?? []).flatMap((at, lane) => [
    getPoint(lane === 0 ? -0.5 : lane - CUT_FLAT, at),
    getPoint(lane + (lane === lanes.length - 1 ? 0.5 : CUT_FLAT), at),
  ]);
  const toPoints = (points: readonly Point[]) => points.map(({ x, y }) => `${x},${y}`).join(' ');
  const getShade = (edge: readonly Point[] | undefined, side: number, tone: Tone) =>
    edge && (
      <polygon
        className={cx(styles.shade, toneClass(tone))}
        points={toPoints([getPoint(-0.5, side), ...edge, getPoint(lanes.length - 0.5, side)])}
      />
    );
  const texts: readonly Text[] = [
    ...events.map(({ id: key, lane, at, label, stamp, tone }) => ({
      ...getPoint(lane, at),
      key,
      lane,
      label,
      stamp,
      tone,
      gap: key === active ? 18 : 11,
    })),
    ...waits.map(({ text, lane, from, until }, i) => ({
      ...getPoint(lane, (from + until) / 2),
      key: `wait ${i}`,
      lane,
      label: text,
      stamp: '',
      tone: 'waiting' as const,
      gap: 11,
    })),
    ...arrows.map(({ text, start, end, tone, sender, receiver }, i) => ({
      // Halfway to the next lane, since the middle of a long arrow can be on a lane.
      ...mix(start, end, 0.5 / Math.abs(receiver - sender)),
      key: `message ${i}`,
      lane: sender,
      label: text,
      stamp: '',
      tone,
      gap: 6,
    })),
  ].filter(({ label, stamp }) => label || stamp);
  const laneLines = lanes.map((_, lane) => ({ start: getPoint(lane, 0), end: getPoint(lane, 100) }));
  const dots = events.map(({ lane, at }) => getPoint(lane, at));
  // A label must not cover a wait either, least of all its own.
  const waitMiddles = waits.map(({ lane, from, until }) => getPoint(lane, (from + until) / 2));
  const cutLines = cutEdge.slice(1).map((end, i) => ({ start: cutEdge[i] as Point, end }));
  const places = placeTexts(texts, [...arrows, ...cutLines], laneLines, [...dots, ...waitMiddles], geometry);
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: it holds sliders, and its callers describe it in text.
    <svg className={isNarrow ? styles.narrow : styles.wide} width="100%" height={height}>
      <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
        {getShade(past ? getEdge(past) : cut && cutEdge, 0, 'stored')}
        {getShade(future && getEdge(future), 100, 'ok')}
        {cut && <polyline className={styles.cut} points={toPoints(cutEdge)} />}
      </svg>
      {laneLines.map(({ start, end }, lane) => (
        <Lane key={lanes[lane]} segment={toSegment(start, end)} unit="%" />
      ))}
      {waits.map(({ lane, from, until }) => (
        <line
          key={`${lane} ${from}`}
          className={styles.wait}
          {...toLine(getPoint(lane, from), getPoint(lane, until))}
        />
      ))}
      {arrows.map(({ start, end, tone, reach, inset }, i) => (
        <Arrow
          // biome-ignore lint/suspicious/noArrayIndexKey: an arrow has no state.
          key={i}
          segment={toSegment(start, end)}
          unit="%"
          fate={reach === 1 ? 'delivered' : 'in flight'}
          tone={tone}
          inset={inset}
        />
      ))}
      {events.map(({ id: key, tone, isHollow }, i) => (
        <circle
          key={key}
          className={cx(styles.event, toneClass(tone))}
          data-hollow={isHollow}
          cx={`${dots[i]?.x}%`}
          cy={dots[i]?.y}
          r="6.5"
        />
      ))}
      {texts.map((text, i) => {
        const { side, offset } = places[i] as NonNullable<(typeof places)[number]>;
        return (
          <foreignObject
            key={text.key}
            className={styles.box}
            x={`${text.x}%`}
            y={text.y + offset[1] + ((side[1] - 1) * BOX.height) / 2}
            transform={`translate(${offset[0] + ((side[0] - 1) * BOX.width) / 2})`}
            {...BOX}
          >
            <p
              className={cx(styles.label, toneClass(text.tone))}
              data-x={side[0]}
              data-y={side[1]}
              data-active={text.key === active && text.tone === 'plain'}
              aria-hidden="true"
            >
              {text.label && <span>{text.label}</span>}
              {text.stamp && <code translate="no">{text.stamp}</code>}
            </p>
          </foreignObject>
        );
      })}
      {children?.(geometry)}
    </svg>
  );
}

interface Text extends Point {
  readonly key: string;
  readonly lane: number;
  readonly label: string;
  readonly stamp: string;
  readonly tone: Tone;
  readonly gap: number;
}

type Line = { readonly start: Point; readonly end: Point };

/** As [across the lanes, along them], best first. Positive is away from the middle lane. */
const SIDES = [
  [1, 0],
  [-1, 0],
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
  [0, -1],
  [0, 1],
] as const;

/** Returns the side of its point on which each text stands, and its offset from that point. */
function placeTexts(
  texts: readonly Text[],
  arrows: readonly Line[],
  lanes: readonly Line[],
  dots: readonly Point[],
  { isNarrow, height }: Geometry,
) {
  const width = isNarrow ? NARROW_WIDTH : WIDE_WIDTH;
  const toPixels = ({ x, y }: Point) => [(x * width) / 100, y] as const;
  const labels = texts.map(({ lane, label, stamp, gap, ...point }) => {
    const outwards = lane < (lanes.length - 1) / 2 ? -1 : 1;
    const labelWidth = textWidth(label, isNarrow ? FONT_SIZES.narrow : FONT_SIZES.wide, true);
    const size = [
      Math.max(labelWidth, monoTextWidth(stamp, FONT_SIZES.stamp)) + 4,
      LINE_HEIGHT * (label && stamp ? 2 : 1),
    ] as const;
    const places = SIDES.map(([across, along]) => {
      const side: [number, number] = isNarrow ? [across * outwards, along] : [along, across * outwards];
      return { ...getBoxBeside(toPixels(point), side, gap, size), side };
    });
    return { places };
  });
  const endOverhang = isNarrow ? END_OVERHANG : 0;
  return placeLabels(labels, {
    bounds: toBox([-OVERHANG, -endOverhang], [width + OVERHANG, height + endOverhang]),
    boxes: dots.map((dot) => ({ at: toPixels(dot), size: [10, 10] })),
    lines: [...arrows, ...lanes].map(({ start, end }) => [toPixels(start), toPixels(end)]),
  });
}
