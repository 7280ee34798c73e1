/** Lines over two axes, labelled in place. It is phrasing content, so it fits in a `<label>`. */

import type { ReactNode } from 'react';
import type { Tick } from '#/course/pictures/axis';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './Curve.module.css';
import { type Label, type Point, placeLabels } from './place-labels';

/** The narrowest plot of each layout, in pixels. */
const WIDTHS = { narrow: 262, wide: 570 };
const TICKS_HEIGHT = 28;
const TEXT_ANCHORS = ['end', 'middle', 'start'] as const;

export interface PlotLine {
  /** May be empty. */
  readonly name: string;
  /** `secondary` is a line shown for comparison. */
  readonly variant: 'primary' | 'secondary';
  /** In percent from the bottom left, from left to right. Null is a gap. */
  readonly points: readonly (Point | null)[];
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

/** Splits a line at its gaps. */
const getStretches = (points: readonly (Point | null)[]): readonly (readonly Point[])[] =>
  points
    .reduce<Point[][]>(
      (stretches, point) => {
        if (point) stretches.at(-1)?.push(point);
        else stretches.push([]);
        return stretches;
      },
      [[]],
    )
    .filter(({ length }) => length > 0);

const toPath = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;

export function Plot({ height, lines, xTicks, yTicks, mark, limit, labels = [], children }: Props) {
  const drawn = lines
    .map((line) => ({
      ...line,
      stretches: getStretches(line.points.map((point) => point && { x: point.x, y: toY(point.y, height) })),
    }))
    .toSorted((a, b) => Number(a.variant === 'primary') - Number(b.variant === 'primary'));
  const rules = [
    limit && {
      ...limit,
      tone: 'harm' as const,
      points: [0, 100].map((x) => ({ x, y: toY(limit.at, height) })),
    },
    mark && { ...mark, tone: 'plain' as const, points: [0, height].map((y) => ({ x: mark.at, y })) },
  ].flatMap((rule) => (rule ? [rule] : []));
  const allLabels: readonly Label[] = [
    ...rules.map(({ label, tone, points }) => ({
      text: label,
      className: cx(styles.ruleLabel, toneClass(tone)),
      anchors: points,
    })),
    ...drawn.map(({ name, variant, stretches }) => ({
      text: name,
      className: styles[variant],
      anchors: pickAnchors(stretches.flat()),
    })),
    ...labels,
  ].filter(({ text }) => text !== '');
  const obstacles = [...drawn.flatMap(({ stretches }) => stretches), ...rules.map(({ points }) => points)];
  return (
    <span className={styles.plot}>
      {/* biome-ignore lint/a11y/noSvgWithoutTitle: it only groups the hidden drawing and the handle. */}
      <svg width="100%" height={height + (xTicks.length > 0 ? TICKS_HEIGHT : 6)}>
        <svg aria-hidden="true">
          {yTicks.map(({ at, label }) => (
            <g key={at} transform={`translate(0 ${toY(at, height)})`}>
              <line className={at === 0 ? styles.axis : styles.grid} x2="100%" />
              <text className={styles.tick} x="-12" dy="4.5" textAnchor="end">
                {label}
              </text>
            </g>
          ))}
          {xTicks.map(({ at, label }) => (
            <text key={at} className={styles.tick} x={`${at}%`} y={height + 24} textAnchor="middle">
              {label}
            </text>
          ))}
          <svg viewBox={`0 0 100 ${height}`} height={height} preserveAspectRatio="none" aria-hidden="true">
            {rules.map(({ tone, points }) => (
              <path key={tone} className={cx(styles.rule, toneClass(tone))} d={toPath(points)} />
            ))}
            {drawn.map(({ name, variant, stretches }) => (
              <g key={name} className={styles[variant]}>
                {variant === 'primary' && (
                  <path
                    className={styles.area}
                    d={stretches.map((one) => `${toPath(one)}V${height}H${one[0]?.x}Z`).join('')}
                  />
                )}
                <path className={styles.line} data-line={variant} d={stretches.map(toPath).join('')} />
              </g>
            ))}
          </svg>
        </svg>
        {children}
        <svg className={styles.labels} aria-hidden="true">
          {(['narrow', 'wide'] as const).map((layout) => (
            <g key={layout} className={styles[layout]}>
              {placeLabels(allLabels, obstacles, WIDTHS[layout], height).map(({ label, x, y, dx, side }) => (
                <text
                  key={`${x} ${y} ${side}`}
                  className={cx(styles.label, label.className)}
                  x={`${x}%`}
                  y={y}
                  dx={dx}
                  dy="0.35em"
                  textAnchor={TEXT_ANCHORS[side + 1]}
                >
                  {label.text}
                </text>
              ))}
            </g>
          ))}
        </svg>
      </svg>
    </span>
  );
}

/** Returns up to twelve points of a line, from its end, where lines usually differ most. */
function pickAnchors(points: readonly Point[]): readonly Point[] {
  const stride = Math.ceil(points.length / 12);
  return points.toReversed().filter((_, i) => i % stride === 0);
}
