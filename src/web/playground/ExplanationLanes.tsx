// biome-ignore-all lint/nursery/noInlineStyles: a playground is never prerendered.
/** Draws an explanation's messages with the timeline's lanes. */

import { max } from 'd3-array';
import { type CSSProperties, useMemo, useRef } from 'react';
import type { ExplainedLanes } from '#/course/playground/read-lanes';
import { textWidth } from '#/engine/text-metrics';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { describeLanes } from '#/web/timeline/describe-lanes';
import { drawText, FONT_SIZE, getX, layOutLanes, type Plot } from '#/web/timeline/draw-lanes';
import { formatValue, listRoundValues, type TimelineRange } from '#/web/timeline/timeline-range';
import { useElementSize } from '#/web/ui/use-element-size';
import styles from './Why.module.css';

/** In the timeline's units. */
const AXIS_HEIGHT = 16;
const RIGHT_MARGIN = 24;
const TICK_DISTANCE = 110;
/** Wider lanes are enlarged instead, as in a presentation. */
const MAX_WIDTH = 680;

interface ExplanationLanesProps {
  lanes: ExplainedLanes;
  /** A replay's time. What comes later isn't drawn. */
  cursorUs: number | undefined;
}

export function ExplanationLanes({
  lanes: { diagram, fromUs, toUs },
  cursorUs = Infinity,
}: ExplanationLanesProps) {
  const ref = useRef<HTMLDivElement>(null);
  const pixels = useElementSize(ref, 'clientWidth') ?? 0;
  const scale = Math.max(1, pixels / MAX_WIDTH);
  const width = pixels / scale;
  const height = (useElementSize(ref, 'clientHeight') ?? 0) / scale;
  const axis = useMemo(
    (): TimelineRange => ({ from: fromUs, to: Math.max(toUs, fromUs + 1000), unit: 'time' }),
    [fromUs, toUs],
  );
  const shapes = useMemo(() => {
    if (width === 0 || height === 0) return [];
    const left = (max(diagram.lanes, (name) => textWidth(name, FONT_SIZE, true)) ?? 0) + 16;
    const plot: Plot = { axis, left, right: width - RIGHT_MARGIN, height: height - AXIS_HEIGHT };
    const layout = layOutLanes(diagram, plot, axis.to);
    const ticks = listRoundValues(axis, Math.max(2, width / TICK_DISTANCE)).map((value) =>
      drawText(
        value === axis.from ? '0' : formatValue(axis, value),
        [getX(plot, value), height - AXIS_HEIGHT / 2],
        '--ink-2',
        false,
      ),
    );
    return [...layout.drawProgress(cursorUs, cursorUs), ...layout.drawEvents(cursorUs), ...ticks];
  }, [diagram, axis, width, height, cursorUs]);
  return (
    <div
      ref={ref}
      className={styles.lanes}
      style={{ '--lanes': diagram.lanes.length } as CSSProperties}
      data-part="why-lanes"
    >
      <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <SvgShapes shapes={shapes} />
      </svg>
      <ol className="visually-hidden" aria-label="Events">
        {describeLanes(diagram, axis, axis.to).map((text, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the items have no state, and may repeat.
          <li key={index}>{text}</li>
        ))}
      </ol>
    </div>
  );
}
