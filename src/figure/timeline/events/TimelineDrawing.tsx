/** The part of the tape that changes only with the position: drawn by React, and left alone in between. */

import { memo } from 'react';
import { cx } from '#/ui';
import type { RelationOf } from './causal-relation';
import type { Drawing } from './drawing';
import styles from './EventTimeline.module.css';
import { ArrowMark, DenseArrows } from './MessageArrows';
import type { Overlay } from './overlay';
import { Bands, Calls, LaneRuns, Marks, Timers } from './Spans';
import { TrafficHistograms } from './TrafficHistograms';
import { LABEL_SIZE, truncateToWidth } from './text-width';
import type { Lanes, Viewport } from './viewport';

interface TimelineDrawingProps {
  drawing: Drawing;
  Over: Overlay['Marks'] | undefined;
  viewport: Viewport;
  lanes: Lanes;
  /** References to the clips of the plot and of what has been. */
  plot: string;
  elapsedClip: string;
  relationOf: RelationOf;
}

export const TimelineDrawing = memo(function TimelineDrawing({
  plot,
  lanes,
  Over,
  ...rest
}: TimelineDrawingProps) {
  const { drawing, viewport, elapsedClip, relationOf } = rest;
  return (
    <>
      <g className={styles.names}>
        {lanes.lanes.map(({ id, name, y }) => (
          <text key={id} x={4} y={y + 5} translate="no">
            {truncateToWidth(name, LABEL_SIZE, viewport.left - 8)}
          </text>
        ))}
      </g>
      <g className={styles.blank}>
        {lanes.lanes.map(({ id, y }) => (
          <path key={id} d={`M${viewport.left} ${y}H${viewport.right}`} />
        ))}
      </g>
      <g className={styles.ticks}>
        <path d={`M${viewport.left} ${lanes.axis}H${viewport.right}`} />
        {drawing.ticks.map(({ at, text }) => (
          <g key={at}>
            <path d={`M${viewport.x(at)} ${lanes.axis}v5`} />
            <text x={viewport.x(at)} y={lanes.axis + 18} textAnchor="middle">
              {text}
            </text>
          </g>
        ))}
      </g>
      <g clipPath={plot}>
        <Bands {...rest} />
        <LaneRuns {...rest} />
        {drawing.traffic && (
          <TrafficHistograms
            traffic={drawing.traffic}
            viewport={viewport}
            lanes={lanes}
            elapsedClip={elapsedClip}
          />
        )}
        {drawing.crowded ? (
          <DenseArrows arrows={drawing.arrows} />
        ) : (
          drawing.arrows.map((arrow) => (
            <ArrowMark
              key={arrow.entry}
              arrow={arrow}
              relation={relationOf(arrow.entry, arrow.endEntry)}
              edge={viewport.right}
              elapsedClip={elapsedClip}
            />
          ))
        )}
        <Timers {...rest} />
        <Calls {...rest} />
        {Over && <Over calls={drawing.calls} viewport={viewport} elapsedClip={elapsedClip} />}
        <Ends drawing={drawing} />
        <Marks {...rest} />
        {drawing.stamps?.plan.under(relationOf)}
      </g>
    </>
  );
});

/** The words of a drawing, above the cursor, so that their halo keeps them legible where it passes. */
export const TimelineLabels = memo(function TimelineLabels({
  drawing,
  relationOf,
}: Pick<TimelineDrawingProps, 'drawing' | 'relationOf'>) {
  return (
    <>
      {drawing.stamps?.plan.over(drawing.stamps.placed, relationOf)}
      <g className={styles.labels}>
        {drawing.labels.map(({ key, text, x, y, anchor, hue, entry, inside }) => {
          const relation = relationOf(entry);
          return (
            <text
              key={key}
              x={x}
              y={y}
              textAnchor={anchor}
              className={cx(styles[hue], inside && styles.inside, relation && styles[relation])}
            >
              {text}
            </text>
          );
        })}
      </g>
    </>
  );
});

/** A dot where each message leaves and where it arrives; one where several meet. */
function Ends({ drawing }: { drawing: Drawing }) {
  if (drawing.crowded) return null;
  const dots = new Map<string, readonly [number, number]>();
  for (const { points, status, thread } of drawing.arrows) {
    const ends = [thread ? undefined : points[0], status === 'delivered' ? points.at(-1) : undefined];
    for (const end of ends) if (end) dots.set(`${Math.round(end[0])} ${Math.round(end[1])}`, end);
  }
  return (
    <g className={styles.dots}>
      {[...dots].map(([key, [x, y]]) => (
        <circle key={key} cx={x} cy={y} r={3.5} />
      ))}
    </g>
  );
}
