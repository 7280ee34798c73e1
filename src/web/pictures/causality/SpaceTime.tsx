/**
 * Draws a space-time diagram, for pictures and questions. Time runs to the right, or downwards where it is narrow.
 * Both forms are rendered, and CSS shows one.
 */

import { type ReactNode, useId } from 'react';
import type { Diagram } from '#/course/pictures/causality/diagram';
import type { Tone } from '#/course/pictures/computed-picture';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { Token } from '../primitives/Card';
import styles from './Causality.module.css';
import { getOffset, type Label, type Point, placeLabels } from './place-labels';

/** In pixels. `Causality.module.css` has the same height. */
const LANE_HEIGHT = 104;
const LINE_HEIGHT = 17;
/** Labels are placed for these widths, the least that each form gets. */
const [WIDE_WIDTH, NARROW_WIDTH] = [500, 326];
/** How far a cut stays straight on each side of a lane, in lanes. */
const CUT_FLAT = 0.22;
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
  const id = useId();
  const { getPoint, height, isNarrow } = geometry;
  const { events, messages, waits = [], past, future, cut } = diagram;
  const arrows = messages.map((message) => {
    const start = getPoint(message.sender, message.from);
    const end = getPoint(message.sender + (message.receiver - message.sender) * message.reach, message.until);
    const target = events.find(({ lane, at }) => lane === message.receiver && at === message.until);
    // The head stops at the edge of what it points at.
    const inset = !target || message.reach < 1 ? 0 : target.id === active ? 13 : 7;
    return { ...message, start, end, head: `${id}${message.tone}${inset}`, inset };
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
      ...{ key, lane, label, stamp, tone, gap: key === active ? 18 : 11 },
    })),
    ...waits.map(({ text, lane, from, until }, i) => ({
      ...getPoint(lane, (from + until) / 2),
      ...{ key: `wait ${i}`, lane, label: text, stamp: '', tone: 'waiting' as const, gap: 11 },
    })),
    ...arrows.map(({ text, start, end, tone, sender, receiver }, i) => ({
      // Halfway to the next lane, since the middle of a long arrow can be on a lane.
      ...mix(start, end, 0.5 / Math.abs(receiver - sender)),
      ...{ key: `message ${i}`, lane: sender, label: text, stamp: '', tone, gap: 6 },
    })),
  ].filter(({ label, stamp }) => label || stamp);
  const laneLines = lanes.map((_, lane) => ({ start: getPoint(lane, 0), end: getPoint(lane, 100) }));
  const dots = events.map(({ lane, at }) => getPoint(lane, at));
  // A label must not cover a wait either, least of all its own.
  const waitMiddles = waits.map(({ lane, from, until }) => getPoint(lane, (from + until) / 2));
  const cutLines = cutEdge.slice(1).map((end, i) => ({ start: cutEdge[i] as Point, end }));
  const sides = findSides(texts, [...arrows, ...cutLines], laneLines, [...dots, ...waitMiddles], geometry);
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: it holds sliders, and its callers describe it in text.
    <svg className={isNarrow ? styles.narrow : styles.wide} width="100%" height={height}>
      <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
        {getShade(past ? getEdge(past) : cut && cutEdge, 0, 'stored')}
        {getShade(future && getEdge(future), 100, 'ok')}
        {cut && <polyline className={styles.cut} points={toPoints(cutEdge)} />}
      </svg>
      {[...new Map(arrows.map((arrow) => [arrow.head, arrow])).values()].map(({ head, tone, inset }) => (
        <marker
          key={head}
          id={head}
          className={toneClass(tone)}
          refX={inset}
          orient="auto"
          markerUnits="userSpaceOnUse"
        >
          <path className={styles.head} d="M0 0L-10.5 -4.6V4.6z" />
        </marker>
      ))}
      {laneLines.map(({ start, end }, lane) => (
        <line key={lanes[lane]} className={styles.lane} {...toLine(start, end)} />
      ))}
      {waits.map(({ lane, from, until }) => (
        <line
          key={`${lane} ${from}`}
          className={styles.wait}
          {...toLine(getPoint(lane, from), getPoint(lane, until))}
        />
      ))}
      {arrows.map(({ start, end, tone, reach, head }, i) => (
        <line
          // biome-ignore lint/suspicious/noArrayIndexKey: an arrow has no state.
          key={i}
          className={cx(styles.arrow, toneClass(tone))}
          data-arrives={reach === 1}
          {...toLine(start, end)}
          markerEnd={`url(#${head})`}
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
        const side = sides[i] as Point;
        const offset = getOffset(text, side);
        return (
          <foreignObject
            key={text.key}
            className={styles.box}
            x={`${text.x}%`}
            y={text.y + offset.y + ((side.y - 1) * BOX.height) / 2}
            transform={`translate(${offset.x + ((side.x - 1) * BOX.width) / 2})`}
            {...BOX}
          >
            <p
              className={cx(styles.label, toneClass(text.tone))}
              data-x={side.x}
              data-y={side.y}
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

function findSides(
  texts: readonly Text[],
  arrows: readonly Line[],
  lanes: readonly Line[],
  dots: readonly Point[],
  { isNarrow, height }: Geometry,
): readonly Point[] {
  const width = isNarrow ? NARROW_WIDTH : WIDE_WIDTH;
  const toPixels = ({ x, y }: Point) => ({ x: (x * width) / 100, y });
  const sample = (lines: readonly Line[], spacing: number) =>
    lines.flatMap((line) => {
      const [start, end] = [toPixels(line.start), toPixels(line.end)];
      const count = Math.ceil(Math.hypot(end.x - start.x, end.y - start.y) / spacing);
      return Array.from({ length: count }, (_, i) => mix(start, end, i / count));
    });
  const labels = texts.map(({ lane, label, stamp, gap, ...point }): Label => {
    const outwards = lane < (lanes.length - 1) / 2 ? -1 : 1;
    return {
      ...toPixels(point),
      gap,
      width: Math.max(label.length * (isNarrow ? 6.4 : 7), stamp.length * 7.9) + 4,
      height: LINE_HEIGHT * (label && stamp ? 2 : 1),
      sides: SIDES.map(([across, along]) =>
        isNarrow ? { x: across * outwards, y: along } : { x: along, y: across * outwards },
      ),
    };
  });
  const lines = [...sample(arrows, 6), ...sample(lanes, 8)];
  return placeLabels(labels, { lines, dots: dots.map(toPixels), width, height });
}
