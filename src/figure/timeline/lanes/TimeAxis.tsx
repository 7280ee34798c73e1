/**
 * The one time axis of a figure, which is also how time is moved: pictures stand on it, the head goes over them, and a
 * native range does for keys and for whoever does not see it what a pointer does anywhere on the picture.
 */

import { type ReactNode, Suspense, useRef } from 'react';
import type { Micros } from '#/sim';
import { cx, Range } from '#/ui';
import { timeSpoken } from '../../format/time';
import type { EarlyHeights } from '../../network/EarlyPictures';
import { type Film, useCounted, useRun, useRunState } from '../../run';
import { useMeasured } from '../../use-measured';
import { AxisPicture, useAxisFrame } from './AxisPicture';
import { EarlyAxes } from './EarlyAxes';
import styles from './TimeAxis.module.css';
import { timeKey } from './time-key';
import { useScrubbing } from './use-scrubbing';

/** The width that a server assumes: that of a figure beside its text. */
const SERVER_WIDTH = 636;
const NARROWEST = 240;

export interface TimeAxisProps {
  /** In pixels, with the axis. */
  height: number;
  /** The same for the time until scripts have measured, where the window decides. */
  early?: EarlyHeights | undefined;
  /** Room for names at the left. */
  left: number | ((width: number) => number);
  /** Virtual times of a story's steps; null for one that this run never comes to. */
  marks?: readonly (Micros | null)[] | undefined;
  /** How it is watched, where that is not as the run by itself: runs side by side share a film. */
  film?: Film | undefined;
  /** How many times closer than the whole run. */
  zoom?: number | undefined;
  className?: string | undefined;
  /** What stands on the axis, in SVG. */
  children: ReactNode;
  /** Words that a fold in time must not tear. */
  over?: ReactNode;
}

export function TimeAxis({
  height,
  early,
  left,
  marks,
  film: shared,
  zoom = 1,
  className,
  children,
  over,
}: TimeAxisProps) {
  const run = useRun();
  const own = useRunState(() => run.film());
  const film = shared ?? own;
  const box = useRef<HTMLDivElement>(null);
  const measured = useMeasured(box, 'clientWidth', NARROWEST);
  const width = measured || SERVER_WIDTH;
  const leftOf = (room: number) => (typeof left === 'number' ? left : left(room));
  const frame = useAxisFrame(film, width, leftOf(width), zoom);
  const svg = useRef<SVGSVGElement>(null);
  const range = useRef<HTMLInputElement>(null);
  const at = useRunState((s) => s.at);
  const hands = useScrubbing(svg, range, frame, film);

  const drawn = { film, marks, children, over };
  return (
    <div ref={box} className={cx(styles.box, measured === null && styles.early, className)} data-part="lanes">
      <TimeRange ref={range} film={film} at={at} />
      <svg
        ref={svg}
        className={styles.sheet}
        aria-hidden="true"
        focusable="false"
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        preserveAspectRatio="none"
        {...hands}
      >
        <AxisPicture {...drawn} frame={frame} height={height} />
      </svg>
      {measured === null && (
        // Until a browser would come to draw them, it has measured, and they are gone.
        <Suspense>
          {import.meta.env.SSR && <EarlyAxes {...drawn} {...{ width, height, early, leftOf }} />}
        </Suspense>
      )}
    </div>
  );
}

interface TimeRangeProps {
  ref: { current: HTMLInputElement | null };
  film: Film;
  at: Micros;
}

/** Its value is set when a moment has passed, not with every frame: only whoever does not see the head asks for it. */
function TimeRange({ ref, film, at }: TimeRangeProps) {
  const run = useRun();
  const counted = useCounted();
  const says = useRunState(() => run.result(counted)?.says ?? null);
  const value = Math.round(Math.min(film.lengthMs, film.msAt(at)));
  return (
    <Range
      ref={ref}
      className={styles.range}
      min={0}
      max={Math.round(film.lengthMs)}
      step={1}
      value={value}
      aria-label="Time"
      aria-valuetext={says === null ? timeSpoken(at) : `${timeSpoken(at)}. ${says}`}
      onKeyDown={(event) => timeKey(event, run)}
      onChange={(event) => run.seek(Math.round(film.timeAt(Number(event.target.value))))}
    />
  );
}
