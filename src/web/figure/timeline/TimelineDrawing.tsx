/**
 * The SVG content of a timeline. The whole run is drawn once. A translucent mask, which moves with the playhead,
 * fades the part after the cursor, so a frame of playback changes one attribute.
 */

import { Fragment, useId, useMemo, useRef } from 'react';
import type { Micros } from '#/engine/sim';
import { wrapText } from '#/web/drawing/text-metrics';
import { cx } from '#/web/ui';
import { usePainter } from '../cursor-hooks';
import { formatTime } from '../format/time';
import { useRun, useRunState } from '../run';
import { ChartLabels, ChartMarks } from './Chart';
import { CAPTION_HEIGHT, getChartMax, layoutTimeChart } from './chart-layout';
import { findHarmMarks } from './harm-marks';
import { Label } from './Label';
import { HarmPoints, LaneLabels, LaneMarks } from './Lanes';
import { layoutLaneLabels } from './lane-labels';
import { layoutLanes, measureNameColumn } from './lane-layout';
import type { Overlay } from './overlay';
import { placeLabels } from './place-labels';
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
/** The row above each run of a comparison. */
const HEADING_HEIGHT = 20;
/** Leaves room for the zoom button and a chart's tick labels. */
const MIN_LEFT_MARGIN = 52;

/** Returns the viewport that shows all of the given runs. */
export function createFullViewport(contents: readonly RunContent[], width: number): Viewport {
  const end = Math.max(...contents.map(({ run }) => run.timeScale().end));
  const starts = contents.map(({ run: { scenario }, model, chart }) => {
    const first = model.trace.find(({ type }) => type === 'sent' || type === 'invoked');
    const opening = scenario.opening && 'atUs' in scenario.opening ? scenario.opening.atUs : end;
    return chart ? 0 : Math.min(first?.at ?? 0, opening);
  });
  const margins = contents.map(({ run, chart }) => (chart ? 0 : measureNameColumn(run.scenario)));
  const window = contents[0]?.run.isEndless ? contents[0].run.timeScale() : null;
  const range = window ? { from: window.start, to: window.end } : getAxisRange(Math.min(...starts), end);
  // What follows the last call, crash or election is mostly retries and catching up.
  const eventTimes = contents.flatMap(({ model: { operations, spans }, chart }) =>
    chart || window || operations.length === 0
      ? [end]
      : [...operations.map((operation) => operation.end?.at ?? end), ...spans.map(({ start }) => start.at)],
  );
  const breakAt = findAxisBreak(range, Math.max(...eventTimes));
  return createViewport(width, Math.max(MIN_LEFT_MARGIN, ...margins), { ...range, breakAt });
}

export interface TimelineDrawingProps {
  /** The runs to draw, from top to bottom. With none, only the axis is drawn. */
  contents: readonly RunContent[];
  viewport: Viewport;
  height: number;
  /** A heading for each run. */
  names?: readonly string[] | undefined;
  divergenceUs?: Micros | null | undefined;
  markerTimes?: readonly (Micros | null)[] | undefined;
  violationAt?: Micros | undefined;
  overlay?: Overlay | undefined;
  hidesFuture?: boolean | undefined;
}

/** Must be inside the `RunProvider` of the run that drives the cursor. */
export function TimelineDrawing({
  contents,
  viewport,
  height,
  names,
  divergenceUs = null,
  markerTimes = [],
  violationAt,
  overlay,
  hidesFuture = false,
}: TimelineDrawingProps) {
  const clipId = useId();
  const timestamps = useTimestamps();
  const axisTop = height - AXIS_HEIGHT;
  const trackY = axisTop + TRACK_OFFSET;
  const headingHeight = names ? HEADING_HEIGHT : 0;
  const paneHeight = axisTop / Math.max(1, contents.length);

  const panes = useMemo(() => {
    const clipPath = `url(#${clipId})`;
    const maxValue = Math.max(...contents.map(({ chart }) => (chart ? getChartMax(chart) : 0)));
    return contents.map(({ run, model, chart, harmed }, i) => {
      const top = Math.round(i * paneHeight);
      const pane = { viewport, top: top + headingHeight, bottom: Math.round((i + 1) * paneHeight) };
      if (chart) {
        const layout = layoutTimeChart(chart, pane, maxValue);
        return {
          top,
          marks: <ChartMarks {...{ chart, layout, viewport, clipPath }} />,
          labels: <ChartLabels chart={chart} layout={layout} />,
        };
      }
      // Where operations act on a shared object, their intervals decide which results are allowed.
      const hasTallBars = overlay !== undefined || (run.loadChecker !== null && !run.labels.lanes.call);
      const layout = layoutLanes(run, model, pane, hasTallBars);
      const harm = findHarmMarks(harmed, model, layout, viewport);
      const labels = layoutLaneLabels({ run, model, layout, pane, harm, overlay, timestamps });
      return {
        top,
        marks: <LaneMarks {...{ run, layout, viewport, overlay, harm, clipPath }} repairs={model.repairs} />,
        labels: (
          <>
            <LaneLabels run={run} labels={labels} />
            <HarmPoints run={run} points={harm.points} />
          </>
        ),
      };
    });
  }, [contents, viewport, paneHeight, headingHeight, overlay, timestamps, clipId]);

  const isVisible = (at: Micros | null | undefined): at is Micros =>
    typeof at === 'number' && at >= viewport.from && at <= viewport.to;
  const { left, right } = viewport;
  const labels = (
    <g className={styles.labels}>
      {panes.map((pane) => (
        <Fragment key={pane.top}>{pane.labels}</Fragment>
      ))}
    </g>
  );
  return (
    <g className={cx(styles.drawing, hidesFuture && styles.narrated)}>
      <clipPath id={clipId}>
        <rect x={left - 4} width={right - left + 9} height={height} />
      </clipPath>
      {viewport.breakAt !== undefined && contents.length > 0 && (
        <rect
          className={styles.compressed}
          x={viewport.x(viewport.breakAt)}
          width={right - viewport.x(viewport.breakAt)}
          height={axisTop}
        />
      )}
      {isVisible(divergenceUs) && (
        <rect
          className={styles.commonPrefix}
          x={left}
          width={viewport.x(divergenceUs) - left}
          height={axisTop}
        />
      )}
      {panes.map(({ top, marks }) => (
        <Fragment key={top}>{marks}</Fragment>
      ))}
      {hidesFuture && labels}
      <path className={styles.track} d={`M${left} ${trackY}H${right}`} />
      {viewport.breakAt !== undefined && (
        <path
          className={styles.axisBreak}
          d={`M${viewport.x(viewport.breakAt) - 5} ${trackY + 7}l5-14m0 14l5-14`}
        />
      )}
      <g className={styles.ticks}>
        {getTicks(viewport).map(({ x, text, textX }) => (
          <g key={text}>
            <path className={styles.tick} d={`M${x} ${trackY + 4}v4`} />
            <Label className={styles.tickLabel} text={text} x={textX} y={height - 8} anchor="middle" />
          </g>
        ))}
      </g>
      <Playhead {...{ viewport, trackY, hidesFuture }} />
      {[...new Set(markerTimes.filter(isVisible).map(viewport.x))].map((x) => (
        <circle key={x} className={styles.marker} data-marker="" cx={x} cy={trackY} r={4} />
      ))}
      {isVisible(violationAt) && (
        <g className={styles.vermilion} data-violation="">
          <path className={cx(styles.arrow, styles.dashed)} d={`M${viewport.x(violationAt)} 0V${trackY}`} />
          <path className={styles.dot} d={`M${viewport.x(violationAt) - 6} 0h12l-6 9z`} />
        </g>
      )}
      {names && (
        <Headings
          {...{ names, viewport }}
          tops={panes.map(({ top }) => top)}
          divergenceUs={isVisible(divergenceUs) ? divergenceUs : null}
          height={trackY}
        />
      )}
      {!hidesFuture && labels}
    </g>
  );
}

function Playhead({
  viewport,
  trackY,
  hidesFuture,
}: {
  viewport: Viewport;
  trackY: number;
  hidesFuture: boolean;
}) {
  const run = useRun();
  const ref = useRef<SVGGElement>(null);
  const hasEnded = useRunState((s) => s.hasEnded);
  const futureBottom = trackY - 6;
  // A scrubber without lanes has nothing to hide, and its track must stay.
  const futureTop = hidesFuture ? Math.min(CAPTION_HEIGHT - 2, futureBottom) : 0;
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
        d={`M0 ${hasEnded ? trackY - 4 : futureTop}h${viewport.width}V${trackY + 4}H0z`}
      />
      {/* An endless run has no future yet: this hides the ends of messages in flight and of open periods. */}
      {(run.isEndless || (hidesFuture && !hasEnded)) && (
        <path className={styles.future} d={`M0 ${futureTop}h${viewport.width}V${futureBottom}H0z`} />
      )}
      <path className={styles.now} data-now="" d={`M0 ${futureTop}V${trackY}`} />
      <circle className={styles.focusRing} cy={trackY} r={11} />
      <circle className={styles.handle} cy={trackY} r={9.5} />
    </g>
  );
}

interface HeadingsProps {
  names: readonly string[];
  tops: readonly number[];
  viewport: Viewport;
  divergenceUs: Micros | null;
  height: number;
}

/** Names the runs of a comparison, and marks the time at which they diverge. */
function Headings({ names, tops, viewport, divergenceUs, height }: HeadingsProps) {
  const ys = tops.map((top) => top + HEADING_HEIGHT / 2 + 1);
  const headings = ys.map((y, i) => {
    const [text = ''] = wrapText(names[i] ?? '', viewport.width * 0.9, 1, 13);
    return { priority: 1, tone: 'ink' as const, positions: [{ text, x: 2, y, anchor: 'start' as const }] };
  });
  const x = viewport.x(divergenceUs ?? 0);
  const text = `the same until ${formatTime(divergenceUs ?? 0)}`;
  const positions = ys.flatMap((y) => [
    { text, x: x - 6, y, anchor: 'end' as const },
    { text, x: x + 6, y, anchor: 'start' as const },
    { text, x: viewport.right, y, anchor: 'end' as const },
  ]);
  const divergence = divergenceUs === null ? [] : [{ priority: 0, tone: 'plum' as const, positions }];
  const labels = placeLabels([...headings, ...divergence], { x: 0, y: 0, width: viewport.width, height });
  return (
    <>
      {divergenceUs !== null && (
        <path className={styles.divergence} data-divergence="" d={`M${x} 0V${height}`} />
      )}
      {labels.map(({ priority, ...label }) => (
        <Label key={`${label.x} ${label.y}`} {...label} />
      ))}
    </>
  );
}
