/**
 * The SVG content of a timeline. The whole run is drawn once. A translucent mask, which moves with the playhead,
 * fades the part after the cursor, so a frame of playback changes one attribute.
 */

import { useId, useMemo, useRef } from 'react';
import type { Micros } from '#/engine/sim';
import { XTicks } from '#/web/drawing/charts';
import { usePainter } from '../cursor-hooks';
import { useRun, useRunState } from '../run';
import { findHarmMarks } from './harm-marks';
import { HarmPoints, LaneLabels, LaneMarks } from './Lanes';
import { layoutLaneLabels } from './lane-labels';
import { layoutLanes, measureNameColumn } from './lane-layout';
import styles from './Timeline.module.css';
import { useTimestamps } from './timestamps';
import type { RunContent } from './use-run-content';
import {
  createViewport,
  findAxisBreak,
  getAxisRange,
  getClampedX,
  getTicks,
  type Viewport,
} from './viewport';

/** The height of the scrubber and its tick labels. */
export const AXIS_HEIGHT = 36;
/** From the top of the axis to the scrubber's track. */
const TRACK_OFFSET = 11;
/** Leaves room for the zoom button. */
const MIN_LEFT_MARGIN = 52;

/** Returns the viewport that shows all of a run's content. */
export function createFullViewport({ run, model, window }: RunContent, width: number): Viewport {
  const left = Math.max(MIN_LEFT_MARGIN, measureNameColumn(run.scenario));
  if (window) return createViewport(width, left, window);
  const { end } = run.timeScale();
  const { opening } = run.scenario;
  const { trace, operations, spans } = model;
  const first = trace.find(({ type }) => type === 'sent' || type === 'invoked');
  const range = getAxisRange(
    Math.min(first?.at ?? 0, opening && 'atUs' in opening ? opening.atUs : end),
    end,
  );
  // What follows the last call, crash or election is mostly retries and catching up.
  const eventTimes =
    operations.length === 0
      ? [end]
      : [...operations.map((operation) => operation.end?.at ?? end), ...spans.map(({ start }) => start.at)];
  return createViewport(width, left, { ...range, breakAt: findAxisBreak(range, Math.max(...eventTimes)) });
}

interface TimelineDrawingProps {
  content: RunContent;
  viewport: Viewport;
  height: number;
}

export function TimelineDrawing({ content, viewport, height }: TimelineDrawingProps) {
  const { run, model, harmed, window } = content;
  const clipId = useId();
  const timestamps = useTimestamps();
  const axisTop = height - AXIS_HEIGHT;
  const trackY = axisTop + TRACK_OFFSET;

  const { layout, harm, labels } = useMemo(() => {
    const pane = { viewport, top: 0, bottom: axisTop };
    // Where operations act on a shared object, their intervals decide which results are allowed.
    const layout = layoutLanes(run, model, pane, run.hasOperationHistory && !run.labels.lanes.call);
    const harm = findHarmMarks(harmed, model, layout, viewport);
    return { layout, harm, labels: layoutLaneLabels({ run, model, layout, pane, harm, timestamps }) };
  }, [run, model, harmed, viewport, axisTop, timestamps]);

  const { left, right } = viewport;
  const ticks = getTicks(viewport);
  return (
    <g className={styles.drawing}>
      <clipPath id={clipId}>
        <rect x={left - 4} width={right - left + 9} height={height} />
      </clipPath>
      {viewport.breakAt !== undefined && (
        <rect
          className={styles.compressed}
          x={viewport.x(viewport.breakAt)}
          width={right - viewport.x(viewport.breakAt)}
          height={axisTop}
        />
      )}
      <LaneMarks run={run} layout={layout} viewport={viewport} harm={harm} clipPath={`url(#${clipId})`} />
      <path className={styles.track} d={`M${left} ${trackY}H${right}`} />
      {viewport.breakAt !== undefined && (
        <path
          className={styles.axisBreak}
          d={`M${viewport.x(viewport.breakAt) - 5} ${trackY + 7}l5-14m0 14l5-14`}
        />
      )}
      <path className={styles.tick} d={ticks.map(({ x }) => `M${x} ${trackY + 4}v4`).join('')} />
      <XTicks ticks={ticks.map(({ textX, text }) => ({ x: textX, label: text }))} y={height - 8} />
      <Playhead viewport={viewport} trackY={trackY} hidesFuture={window !== null} />
      <g className={styles.labels}>
        <LaneLabels run={run} labels={labels} />
        <HarmPoints run={run} points={harm.points} />
      </g>
    </g>
  );
}

interface PlayheadProps {
  viewport: Viewport;
  trackY: number;
  /** A window has no future yet, so this hides the ends of messages in flight and of open periods. */
  hidesFuture: boolean;
}

function Playhead({ viewport, trackY, hidesFuture }: PlayheadProps) {
  const run = useRun();
  const ref = useRef<SVGGElement>(null);
  const hasEnded = useRunState((s) => s.hasEnded);
  const getTransform = (at: Micros) => `translate(${getClampedX(viewport, at)} 0)`;
  usePainter((at) => {
    const transform = getTransform(at);
    if (ref.current?.getAttribute('transform') !== transform)
      ref.current?.setAttribute('transform', transform);
  });
  return (
    <g
      ref={ref}
      className={styles.playhead}
      data-playhead=""
      transform={getTransform(run.store.getState().at)}
    >
      {/* At the end of the run, only the rest of the track is faded, so that the last marks stay whole. */}
      <path
        className={styles.mask}
        d={`M0 ${hasEnded ? trackY - 4 : 0}h${viewport.width}V${trackY + 4}H0z`}
      />
      {hidesFuture && <path className={styles.future} d={`M0 0h${viewport.width}V${trackY - 6}H0z`} />}
      <path className={styles.now} data-now="" d={`M0 0V${trackY}`} />
      <circle className={styles.focusRing} cy={trackY} r={11} />
      <circle className={styles.handle} cy={trackY} r={9.5} />
    </g>
  );
}
