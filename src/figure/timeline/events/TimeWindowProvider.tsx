/**
 * The time axis that the tape and the truth lanes share: how wide the page is, what stretch of time is in sight,
 * and where the window stands. It follows the cursor page by page and zooms only when asked.
 */

import { createContext, type ReactNode, useContext, useMemo, useRef, useState } from 'react';
import type { Micros } from '#/sim';
import { useCursorSelector, useDisplayCursor, useIsomorphicLayoutEffect } from '../../cursor-hooks';
import { useRun } from '../../run';
import styles from './EventTimeline.module.css';
import { TraceReader } from './trace-reader';
import {
  createViewport,
  getDefaultWindowLength,
  getLeftMargin,
  type Lanes,
  layoutLanes,
  pageStart,
  type Viewport,
} from './viewport';

export interface TimeAxis {
  readonly viewport: Viewport;
  readonly lanes: Lanes;
  readonly reader: TraceReader;
  /** Keeps the page from turning while something on it is being dragged. */
  setScrollLocked(held: boolean): void;
  readonly zoom: {
    closer(): void;
    wider(): void;
    whole(): void;
    readonly canCloser: boolean;
    readonly canWider: boolean;
    readonly isWhole: boolean;
  };
}

const Axis = createContext<TimeAxis | null>(null);

export function useTimeAxis(): TimeAxis {
  const axis = useContext(Axis);
  if (!axis) throw new Error('This view has no time axis: wrap it in a TimeWindowProvider.');
  return axis;
}

/** The width that a server assumes. */
const SERVER_WIDTH = 640;
/** A phone, less what surrounds a panel that scrolls. Below it the picture is scaled. */
const NARROWEST = 240;
const CLOSEST: Micros = 2_000;

export interface TimeWindowProviderProps {
  /** Lanes closer together. */
  dense?: boolean | undefined;
  /** With room for the stamps of a clock. */
  hasTimestamps?: boolean | undefined;
  className?: string | undefined;
  children: ReactNode;
}

export function TimeWindowProvider({
  dense = false,
  hasTimestamps = false,
  className,
  children,
}: TimeWindowProviderProps) {
  const run = useRun();
  const { scenario } = run;
  const box = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(SERVER_WIDTH);
  const [steps, setSteps] = useState<number | 'whole'>(0);
  const held = useRef<Micros | null>(null);
  const [reader] = useState(() => new TraceReader());

  useIsomorphicLayoutEffect(() => {
    const element = box.current;
    if (!element || typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(([seen]) => {
      const now = Math.round(seen?.contentRect.width ?? 0);
      if (now > 0) setWidth(Math.max(NARROWEST, now));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  const left = getLeftMargin(scenario);
  const usual = getDefaultWindowLength(scenario, width, left);
  const span = useCursorSelector((r) => r.timeSpan());
  // A little more than the run, so that its last moment does not stick to the edge.
  const whole = Math.round(Math.max(span, usual / 4) * 1.04);
  const length = steps === 'whole' ? whole : Math.max(CLOSEST, Math.round(usual * 2 ** steps));
  const fits = steps === 'whole' || length >= scenario.stop.atUs;
  const cursor = useDisplayCursor();
  const from = useCursorSelector(() => held.current ?? pageStart(cursor(), length, fits));

  const axis = useMemo((): TimeAxis => {
    const step = (by: number) => setSteps((s) => (s === 'whole' ? Math.log2(length / usual) : s) + by);
    const lanes = layoutLanes(scenario, dense, hasTimestamps);
    return {
      viewport: createViewport(width, left, { from, length }),
      lanes,
      reader,
      setScrollLocked: (hold) => {
        held.current = hold ? from : null;
      },
      zoom: {
        closer: () => step(-1),
        wider: () => step(1),
        whole: () => setSteps((s) => (s === 'whole' ? 0 : 'whole')),
        canCloser: length > CLOSEST * 2,
        canWider: length < whole * 1.5,
        isWhole: steps === 'whole',
      },
    };
  }, [scenario, dense, hasTimestamps, width, left, from, length, reader, usual, whole, steps]);

  return (
    <div ref={box} className={className ?? styles.axis}>
      <Axis.Provider value={axis}>{children}</Axis.Provider>
    </div>
  );
}
