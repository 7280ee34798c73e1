/**
 * What a time axis draws: the pictures on it, its line with what has been, the ticks, and the head that goes over them.
 * SVG without a sheet of its own, so that a figure and a still picture draw the same.
 */

import { createContext, type ReactNode, useContext, useId, useMemo, useRef } from 'react';
import type { Micros } from '#/sim';
import { cx } from '#/ui';
import { type Film, useRun, useRunState } from '../../run';
import { usePainted } from '../tape/use-painted';
import { type Axis, axisOf, pageOf } from './axis';
import { eventPlaces, ticksOf } from './axis-ticks';
import { Folds } from './Folds';
import { tenths, useFrames } from './painting';
import styles from './TimeAxis.module.css';

export interface TimeAxis {
  /** Where moments stand. The same object as long as they stand there. */
  readonly frame: Axis;
  /** From where to where a picture may reach. */
  readonly top: number;
  readonly bottom: number;
  /** The clip that ends at the head, as a reference: what has been. */
  readonly past: string;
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

/** Where the moments of a film stand in a picture of some width, with room for names at the left. */
export function useAxisFrame(film: Film, width: number, left: number, zoom = 1): Axis {
  const page = usePainted((run) => pageOf(film, run.now(), zoom).fromMs);
  return useMemo(() => {
    const whole = pageOf(film, 0, zoom);
    return axisOf(film, { width, left, right: width - EDGE }, { ...whole, fromMs: page });
  }, [film, width, left, zoom, page]);
}

export interface AxisPictureProps {
  film: Film;
  frame: Axis;
  /** In pixels, with the axis. */
  height: number;
  /** Virtual times of a story's steps; null for one that this run never comes to. */
  marks?: readonly (Micros | null)[] | undefined;
  /** What stands on the axis. */
  children: ReactNode;
  /** Words that a fold in time must not tear. */
  over?: ReactNode;
}

export function AxisPicture({ film, frame, height, marks, children, over }: AxisPictureProps) {
  const id = useId();
  const line = height - FOOT;
  const past = `url(#${id}past)`;
  const axis = useMemo((): TimeAxis => ({ frame, top: 4, bottom: line - AIR, past }), [frame, line, past]);
  const clip = useRef<SVGRectElement>(null);
  const now = useRef<SVGPathElement>(null);
  const head = useRef<SVGGElement>(null);
  const at = useRunState((s) => s.at);
  const xOf = (t: Micros) => Math.min(frame.right, Math.max(frame.left, frame.x(t)));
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
      <rect className={styles.ground} width={frame.width} height={height} />
      {/* Under the picture, whose words stay legible where it passes them. */}
      <path ref={now} className={styles.now} d={`M0 0V${line}`} transform={place} data-now="" />
      <Context.Provider value={axis}>{children}</Context.Provider>
      <Folds frame={frame} line={line} />
      <Context.Provider value={axis}>{over}</Context.Provider>
      <rect
        className={styles.grip}
        x={frame.left - EDGE}
        y={line - 16}
        width={frame.right - frame.left + 2 * EDGE}
        height={FOOT + 16}
        data-grip=""
      />
      <g className={styles.axis}>
        <path className={styles.whole} d={`M${frame.left} ${line}H${frame.right}`} />
        <path className={styles.gone} clipPath={past} d={`M${frame.left} ${line}H${frame.right}`} />
        {!marks && <Events frame={frame} line={line} />}
        {marks?.map((mark, i) =>
          mark === null || frame.x(mark) < frame.left || frame.x(mark) > frame.right ? null : (
            <path
              // biome-ignore lint/suspicious/noArrayIndexKey: a step has no other name, and two may be at one moment.
              key={i}
              className={cx(styles.mark, mark <= at && styles.passed)}
              data-mark={mark <= at ? 'passed' : 'ahead'}
              d={`M${tenths(frame.x(mark))} ${line - 7}l7 7l-7 7l-7 -7z`}
            />
          ),
        )}
        <Ticks film={film} frame={frame} y={height - 7} />
      </g>
      <g ref={head} className={styles.head} transform={place}>
        <rect className={styles.ring} x={-11} y={line - 16} width={22} height={32} rx={7} />
        <rect className={styles.handle} x={-8} y={line - 13} width={16} height={26} rx={4} />
        <path className={styles.grooves} d={`M-2.5 ${line - 5}v10m5 -10v10`} />
      </g>
    </>
  );
}

function Ticks({ film, frame, y }: { film: Film; frame: Axis; y: number }) {
  const ticks = useMemo(() => ticksOf(film, frame), [film, frame]);
  return ticks.map(({ at, x, text }) => (
    <text key={at} x={tenths(x)} y={y} textAnchor="middle">
      {text}
    </text>
  ));
}

/** More would be a pattern, and no moments. */
const MOST_EVENTS = 40;

/** A short stroke for each event that has been. */
function Events({ frame, line }: { frame: Axis; line: number }) {
  const run = useRun();
  const index = useRunState((s) => s.index);
  const branch = useRunState((s) => s.branch);
  const times = run.branches[branch]?.times;
  if (!times) return null;
  const places = eventPlaces(times, Math.min(times.length, index + 1), frame);
  if (run.metered || places.length > MOST_EVENTS) return null;
  return <path className={styles.events} d={places.map((x) => `M${x} ${line - 6}v12`).join('')} />;
}
