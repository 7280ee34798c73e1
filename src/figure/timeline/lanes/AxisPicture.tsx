/**
 * What a time axis draws: the pictures on it, its line with what has been, the ticks, and the head that goes over them.
 * SVG without a sheet of its own, so that a figure and a still picture draw the same.
 */

import { createContext, type ReactNode, useContext, useId, useMemo, useRef } from 'react';
import type { TimeScale } from '#/player';
import type { Micros } from '#/sim';
import { cx } from '#/ui';
import { useCursorSelector } from '../../cursor-hooks';
import { useRun, useRunState } from '../../run';
import { type Axis, axisOf, eventPlaces, pageOf, TORN, ticksOf } from './axis';
import styles from './TimeAxis.module.css';
import { tenths, useFrames } from './use-frames';

/** Where time is folded, a zigzag tears the picture from top to bottom; where there are many, it tears the axis alone. */
const TOOTH = 6;

function zigzag(x: number, top: number, bottom: number): string {
  let d = `M${x - TOOTH / 2} ${top}`;
  for (let [y, side] = [top, 1]; y < bottom; y += TOOTH, side = -side) d += `l${side * TOOTH} ${TOOTH}`;
  return d;
}

/** `line`: where the time axis is. */
function Folds({ viewport, line }: { viewport: Axis; line: number }) {
  const [top, bottom] = [viewport.tears.length > 0 ? 0 : line - 8, line + 8];
  return viewport.folds.map(({ x1, x2 }) => {
    const width = Math.min(2 * TORN, x2 - x1);
    const x = Math.round((x1 + x2) / 2);
    return (
      <g key={x} className={styles.fold} data-fold="">
        <title>Nothing happens here, so this time is skipped.</title>
        <rect x={x - width / 2} y={top} width={width} height={bottom - top} />
        <path d={zigzag(x, top, bottom)} />
      </g>
    );
  });
}

export interface TimeAxis {
  /** Where moments stand. The same object as long as they stand there. */
  readonly viewport: Axis;
  /** From where to where a picture may reach. */
  readonly top: number;
  readonly bottom: number;
  /** The clip that ends at the head, as a reference: what has been. */
  readonly elapsedClip: string;
}

const Context = createContext<TimeAxis | null>(null);

export function useTimeAxis(): TimeAxis {
  const axis = useContext(Context);
  if (!axis) throw new Error('This picture has no time: put it on a TimeAxis.');
  return axis;
}

/** What the axis and its words take below a picture. */
const FOOT = 35;
const AIR = 18;
/** Half a handle stands over the edge. */
const EDGE = 7;

/** Where the moments of a time scale stand in a picture of some width, with room for names at the left. */
export function useAxisViewport(timeScale: TimeScale, width: number, left: number, zoom = 1): Axis {
  const page = useCursorSelector((run) => pageOf(timeScale, run.now(), zoom).fromMs);
  return useMemo(() => {
    const whole = pageOf(timeScale, 0, zoom);
    return axisOf(timeScale, { width, left, right: width - EDGE }, { ...whole, fromMs: page });
  }, [timeScale, width, left, zoom, page]);
}

export interface AxisPictureProps {
  timeScale: TimeScale;
  viewport: Axis;
  /** In pixels, with the axis. */
  height: number;
  /** Virtual times of a story's steps; null for one that this run never comes to. */
  marks?: readonly (Micros | null)[] | undefined;
  /** What stands on the axis. */
  children: ReactNode;
  /** Words that a fold in time must not tear. */
  over?: ReactNode;
}

export function AxisPicture({ timeScale, viewport, height, marks, children, over }: AxisPictureProps) {
  const id = useId();
  const line = height - FOOT;
  const elapsedClip = `url(#${id}past)`;
  const axis = useMemo(
    (): TimeAxis => ({ viewport, top: 4, bottom: line - AIR, elapsedClip }),
    [viewport, line, elapsedClip],
  );
  const clip = useRef<SVGRectElement>(null);
  const now = useRef<SVGPathElement>(null);
  const head = useRef<SVGGElement>(null);
  const at = useRunState((s) => s.at);
  const xOf = (t: Micros) => Math.min(viewport.right, Math.max(viewport.left, viewport.x(t)));
  useFrames((t, write) => {
    const x = xOf(t);
    write(clip.current, 'width', tenths(x + EDGE));
    for (const part of [now, head]) write(part.current, 'transform', `translate(${tenths(x)} 0)`);
  });
  const place = `translate(${tenths(xOf(at))} 0)`;
  return (
    <>
      <defs>
        <clipPath id={`${id}past`}>
          <rect ref={clip} x={-EDGE} y={-4} width={tenths(xOf(at) + EDGE)} height={height + 8} />
        </clipPath>
      </defs>
      <rect className={styles.background} width={viewport.width} height={height} />
      {/* Under the picture, whose words stay legible where it passes them. */}
      <path ref={now} className={styles.now} d={`M0 0V${line}`} transform={place} data-now="" />
      <Context.Provider value={axis}>{children}</Context.Provider>
      <Folds viewport={viewport} line={line} />
      <Context.Provider value={axis}>{over}</Context.Provider>
      <rect
        className={styles.grip}
        x={viewport.left - EDGE}
        y={line - 16}
        width={viewport.right - viewport.left + 2 * EDGE}
        height={FOOT + 16}
        data-grip=""
      />
      <g className={styles.axis}>
        <path className={styles.whole} d={`M${viewport.left} ${line}H${viewport.right}`} />
        <path
          className={styles.gone}
          clipPath={elapsedClip}
          d={`M${viewport.left} ${line}H${viewport.right}`}
        />
        {!marks && <Events viewport={viewport} line={line} />}
        {marks?.map((mark, i) =>
          mark === null || viewport.x(mark) < viewport.left || viewport.x(mark) > viewport.right ? null : (
            <path
              // biome-ignore lint/suspicious/noArrayIndexKey: a step has no other name, and two may be at one moment.
              key={i}
              className={cx(styles.mark, mark <= at && styles.passed)}
              data-mark={mark <= at ? 'passed' : 'ahead'}
              d={`M${tenths(viewport.x(mark))} ${line - 7}l7 7l-7 7l-7 -7z`}
            />
          ),
        )}
        <Ticks timeScale={timeScale} viewport={viewport} y={height - 7} />
      </g>
      <g ref={head} className={styles.head} transform={place}>
        <rect className={styles.ring} x={-11} y={line - 16} width={22} height={32} rx={7} />
        <rect className={styles.handle} x={-8} y={line - 13} width={16} height={26} rx={4} />
        <path className={styles.grooves} d={`M-2.5 ${line - 5}v10m5 -10v10`} />
      </g>
    </>
  );
}

function Ticks({ timeScale, viewport, y }: { timeScale: TimeScale; viewport: Axis; y: number }) {
  const ticks = useMemo(() => ticksOf(timeScale, viewport), [timeScale, viewport]);
  return ticks.map(({ at, x, text }) => (
    <text key={at} x={tenths(x)} y={y} textAnchor="middle">
      {text}
    </text>
  ));
}

/** More would be a pattern, and no moments. */
const MOST_EVENTS = 40;

/** A short stroke for each event that has been. */
function Events({ viewport, line }: { viewport: Axis; line: number }) {
  const run = useRun();
  const index = useRunState((s) => s.index);
  const branch = useRunState((s) => s.branch);
  const times = run.branches[branch]?.times;
  if (!times) return null;
  const places = eventPlaces(times, Math.min(times.length, index + 1), viewport);
  if (run.isMetered || places.length > MOST_EVENTS) return null;
  return <path className={styles.events} d={places.map((x) => `M${x} ${line - 6}v12`).join('')} />;
}
