/** Lines over two axes, labelled in place. It is phrasing content, so it fits in a `<label>`. */

import { pairs } from 'd3-array';
import type { ReactNode } from 'react';
import type { Tick } from '#/course/axis';
import type { Point } from '#/engine/contracts';
import { textWidth } from '#/engine/text-metrics';
import { Series, XTicks, YAxis } from '#/web/drawing/charts';
import { HaloText } from '#/web/drawing/lanes';
import { type Box, getBoxBeside, getOverlap, placeLabels, toBox } from '#/web/drawing/place-labels';
import { polylinePath } from '#/web/drawing/shapes';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './Curve.module.css';

/** The narrowest plot of each layout, in pixels. */
const WIDTHS = { narrow: 262, wide: 570 };
/** Must match `Curve.module.css`. */
const FONT_SIZES = { label: 13.5, readout: 17 };
const TICKS_HEIGHT = 28;
const TEXT_ANCHORS = ['end', 'middle', 'start'] as const;

/** To the left or right, and above or below, best first. */
// biome-ignore format: a table.
const SIDES = [[-1, -1], [1, -1], [1, 1], [-1, 1], [0, -1], [-1, 0], [1, 0], [0, 1]] as const;
/** How far a label may reach past the right end of the plot, in pixels. */
const OVERHANG = 8;
const HANDLE_SIZE = 30;
/** In pixels. Closer lines look like one. */
const MIN_LINE_GAP = 8;

export interface Label {
  readonly text: string;
  readonly className: string | undefined;
  /** The points that it may stand beside, best first: x in percent, and y in pixels. */
  readonly anchors: readonly Point[];
  /** The handle's value. It is larger, and hides any label that it can't avoid. */
  readonly isReadout?: boolean;
}

export interface PlotLine {
  /** May be empty. */
  readonly name: string;
  /** `secondary` is a line shown for comparison. */
  readonly variant: 'primary' | 'secondary';
  /** In percent from the bottom left, from left to right. Null is a gap. */
  readonly points: readonly ({ readonly x: number; readonly y: number } | null)[];
}

interface Props {
  /** In pixels, without the ticks below. */
  readonly height: number;
  readonly lines: readonly PlotLine[];
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  /** A vertical and a horizontal line. */
  readonly mark?: Tick | null;
  readonly limit?: Tick | null;
  readonly labels?: readonly Label[];
  /** Drawn over the lines, with x in percent and y in pixels. */
  readonly children?: ReactNode;
}

export const toY = (percent: number, height: number): number => Math.round(height * (100 - percent)) / 100;

/** Returns the labels that fit, in a plot of this size. The others don't move when the readout does. */
function placeTexts(
  labels: readonly Label[],
  segments: readonly (readonly [Point, Point])[],
  width: number,
  height: number,
) {
  const toPixels = ([x, y]: Point): Point => [(x * width) / 100, y];
  const listPlaces = (label: Label) => {
    const { text, anchors, isReadout } = label;
    const size: Point = isReadout
      ? [textWidth(text, FONT_SIZES.readout, true), 20]
      : [textWidth(text, FONT_SIZES.label, true), 16];
    return anchors.flatMap((anchor) =>
      SIDES.map((side) => ({
        ...getBoxBeside(toPixels(anchor), side, isReadout ? 20 : 9, size),
        anchor,
        side,
        label,
      })),
    );
  };
  const obstacles = {
    bounds: toBox([0, -6], [width + OVERHANG, height]),
    lines: segments.map(([start, end]) => [toPixels(start), toPixels(end)] as const),
  };
  const fixed = labels
    .filter(({ isReadout }) => !isReadout)
    .map((label) => ({ places: listPlaces(label), omitOn: 'box' as const }));
  const placed = placeLabels(fixed, obstacles).filter((place) => place !== null);
  const readout = labels.find(({ isReadout }) => isReadout);
  if (!readout) return placed;
  const handle: Box = { at: toPixels(readout.anchors[0] as Point), size: [HANDLE_SIZE, HANDLE_SIZE] };
  const boxes = placed.filter((place) => getOverlap(place, handle) === 0);
  // It may hide another label, so it need not pass the right edge, where the panel would cut it off.
  const places = listPlaces(readout).filter(({ at, size }) => at[0] + size[0] / 2 <= width + OVERHANG);
  const [place] = placeLabels([{ places }], { ...obstacles, boxes });
  return place ? [...boxes.filter((other) => getOverlap(other, place) === 0), place] : boxes;
}

export function Plot({ height, lines, xTicks, yTicks, mark, limit, labels = [], children }: Props) {
  const drawn = lines
    .map((line) => ({
      ...line,
      points: line.points.map((point): Point | null => point && [point.x, toY(point.y, height)]),
    }))
    .toSorted((a, b) => Number(a.variant === 'primary') - Number(b.variant === 'primary'));
  const rules = [
    limit && {
      ...limit,
      tone: 'harm' as const,
      points: [0, 100].map((x): Point => [x, toY(limit.at, height)]),
    },
    mark && { ...mark, tone: 'plain' as const, points: [0, height].map((y): Point => [mark.at, y]) },
  ].flatMap((rule) => (rule ? [rule] : []));
  const allLabels: readonly Label[] = [
    ...rules.map(({ label, tone, points }) => ({
      text: label,
      className: cx(styles.ruleLabel, toneClass(tone)),
      anchors: points,
    })),
    ...drawn.map(({ name, variant, points }) => ({
      text: name,
      className: styles[variant],
      anchors: pickAnchors(
        points.filter((point) => point !== null),
        drawn.flatMap((other) => (other.name === name ? [] : other.points.filter((point) => point !== null))),
      ),
    })),
    ...labels,
  ].filter(({ text }) => text !== '');
  const segments = [...drawn, ...rules].flatMap(({ points }) =>
    pairs(points).flatMap(([start, end]) => (start && end ? [[start, end] as const] : [])),
  );
  return (
    <span className={styles.plot}>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: it only groups the hidden drawing and the handle. */}
      <svg width="100%" height={height + (xTicks.length > 0 ? TICKS_HEIGHT : 6)}>
        <svg aria-hidden="true">
          <YAxis ticks={yTicks.map(({ at, label }) => ({ y: toY(at, height), label }))} />
          <XTicks ticks={xTicks.map(({ at, label }) => ({ x: `${at}%`, label }))} y={height + 19} />
          <svg viewBox={`0 0 100 ${height}`} height={height} preserveAspectRatio="none" aria-hidden="true">
            {rules.map(({ tone, points }) => (
              <path key={tone} className={cx(styles.rule, toneClass(tone))} d={polylinePath(points)} />
            ))}
            {drawn.map(({ name, variant, points }) => (
              <g key={name} className={styles[variant]}>
                <Series points={points} name={variant} fillTo={variant === 'primary' ? height : null} />
              </g>
            ))}
          </svg>
        </svg>
        {children}
        <svg className={styles.labels} aria-hidden="true">
          {(['narrow', 'wide'] as const).map((layout) => (
            <g key={layout} className={styles[layout]}>
              {placeTexts(allLabels, segments, WIDTHS[layout], height).map(
                ({ label, anchor, at, offset, side }) => (
                  <HaloText
                    key={at.join()}
                    at={[anchor[0], at[1]]}
                    unit="%"
                    dx={offset[0]}
                    align={TEXT_ANCHORS[side[0] + 1] ?? 'middle'}
                    className={cx(styles.label, label.className)}
                  >
                    {label.text}
                  </HaloText>
                ),
              )}
            </g>
          ))}
        </svg>
      </svg>
    </span>
  );
}

/** Returns up to twelve points of a line, from its end. A label where lines meet could name either, so it avoids those. */
function pickAnchors(points: readonly Point[], others: readonly Point[]): readonly Point[] {
  const own = points.filter(
    ([x, y]) => !others.some((other) => other[0] === x && Math.abs(other[1] - y) < MIN_LINE_GAP),
  );
  const anchors = own.length > 0 ? own : points;
  const stride = Math.ceil(anchors.length / 12);
  return anchors.toReversed().filter((_, i) => i % stride === 0);
}
