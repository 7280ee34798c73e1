/**
 * The SVG of the editor's timeline: lanes, operation bars and verdict annotations. It is hidden from screen
 * readers.
 */

import { textWidth } from '#/engine/text-metrics';
import { BarShape } from '#/web/pictures/history/HistoryBars';
import { cx } from '#/web/ui';
import { formatHistoryTime } from '../editor/format-operation';
import type { Annotations } from '../verdicts/annotations';
import styles from './TimelineEditor.module.css';
import {
  AXIS_HEIGHT,
  type AxisScale,
  BAR_HEIGHT,
  type Bar,
  FONT_SIZE,
  getTicks,
  isVisible,
  type TimelineLayout,
  timeToX,
  type Viewport,
} from './timeline-layout';

export interface OperationBarsProps {
  layout: TimelineLayout;
  view: AxisScale;
  viewport: Viewport;
  selected: number | null;
  annotations: Annotations;
  /** True if the verdict belongs to an earlier edit. */
  isStale: boolean;
}

/** A pending operation has no middle, so its order number stands this far from its start. */
const PENDING_BADGE_OFFSET = 28;
const BADGE_RADIUS = 9;

/** Places a label below each bar, and skips labels that would overlap the previous one. */
function layoutLabelsBelow(bars: readonly Bar[], getText: (bar: Bar) => string | null) {
  const occupiedUntil = new Map<number, number>();
  return bars.flatMap((bar) => {
    const text = getText(bar);
    if (text === null || (occupiedUntil.get(bar.y) ?? -1) > bar.x1) return [];
    occupiedUntil.set(bar.y, bar.x1 + textWidth(text, FONT_SIZE, true) + 6);
    return [{ key: bar.op.id, x: bar.x1, y: bar.y + BAR_HEIGHT + 14, text }];
  });
}

function getBarTone(bar: Bar, annotations: Annotations) {
  if (annotations.blamed.has(bar.op.id)) return 'harm';
  if (bar.op.outcome === 'failed') return 'plain';
  if (bar.isOpen) return 'waiting';
  return 'stored';
}

function getBarLook(bar: Bar) {
  if (bar.op.outcome === 'failed') return 'absent';
  if (bar.isOpen) return 'open';
  return undefined;
}

export function OperationBars({
  layout,
  view,
  viewport,
  selected,
  annotations,
  isStale,
}: OperationBarsProps) {
  const { lanes, width, height } = layout;
  const bars = layout.bars.filter((bar) => isVisible(bar, viewport));
  const points = layoutOrderBadges(bars, view, annotations);
  const left = Math.max(0, viewport.left);
  const right = Math.min(width, viewport.right);
  const labelsBelow = layoutLabelsBelow(bars, ({ op }) => {
    if (annotations.blamed.has(op.id)) return 'blamed';
    if (op.outcome === 'failed') return 'failed';
    return null;
  });
  return (
    <svg
      className={styles.svg}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
      focusable="false"
    >
      <g className={styles.ticks}>
        {getTicks(view, viewport, width).map((at) => (
          <g key={at}>
            <path d={`M${timeToX(view, at)} 0V${height - AXIS_HEIGHT}`} />
            <text x={timeToX(view, at)} y={height - 8}>
              {formatHistoryTime(at)}
            </text>
          </g>
        ))}
      </g>
      {lanes.map(({ process, y }) => (
        <path key={process} className={styles.lane} d={`M${Math.max(view.labelWidth, left)} ${y}H${right}`} />
      ))}
      <OrderLine
        layout={layout}
        view={view}
        viewport={viewport}
        annotations={annotations}
        isStale={isStale}
      />
      {bars.map((bar) => (
        <g key={bar.op.id} data-bar={bar.op.id} className={cx(styles.bar, isStale && styles.stale)}>
          <BarShape
            x={bar.x1}
            y={bar.y}
            width={bar.x2 - bar.x1}
            height={BAR_HEIGHT}
            tone={getBarTone(bar, annotations)}
            look={getBarLook(bar)}
            isSelected={bar.op.id === selected}
          />
          {bar.op.id === selected && (
            <path
              className={styles.grips}
              d={`M${bar.x1} ${bar.y + 6}v${BAR_HEIGHT - 12}${bar.isOpen ? '' : `M${bar.x2} ${bar.y + 6}v${BAR_HEIGHT - 12}`}`}
            />
          )}
          {bar.label && (
            <text x={bar.label.x} y={bar.label.place === 'inside' ? bar.y + 19 : bar.y - 8}>
              {bar.text}
            </text>
          )}
        </g>
      ))}
      <g className={styles.statusLabels}>
        {labelsBelow.map(({ key, x, y, text }) => (
          <text key={key} x={x} y={y} className={cx(text === 'blamed' && styles.blamedLabel)}>
            {text}
          </text>
        ))}
      </g>
      <g className={cx(styles.orderBadges, isStale && styles.stale)}>
        {points.map(({ id, rank, x, badgeX, y, isRealTime }) => (
          <g key={id} data-place={rank}>
            {/* A tick in two parts, to leave the bar's label readable. Omitted if the order is not a real-time order. */}
            {isRealTime && (
              <path d={`M${x} ${y - 5}v10M${x} ${y + BAR_HEIGHT - 5}v5L${badgeX} ${y + BAR_HEIGHT + 2}`} />
            )}
            <circle cx={badgeX} cy={y + BAR_HEIGHT + BADGE_RADIUS} r={BADGE_RADIUS} />
            <text x={badgeX} y={y + BAR_HEIGHT + BADGE_RADIUS + 4.5}>
              {rank}
            </text>
          </g>
        ))}
      </g>
    </svg>
  );
}

/** Positions each operation's order number: at its linearization point, or else in the middle of its bar. */
function layoutOrderBadges(bars: readonly Bar[], view: AxisScale, annotations: Annotations) {
  const occupiedUntil = new Map<number, number>();
  return bars
    .flatMap((bar) => {
      const entry = annotations.ranks.get(bar.op.id);
      if (!entry) return [];
      const middle = bar.isOpen ? bar.x1 + PENDING_BADGE_OFFSET : (bar.x1 + bar.x2) / 2;
      return [
        {
          id: bar.op.id,
          rank: entry.rank,
          x: entry.at === null ? middle : timeToX(view, entry.at),
          y: bar.y,
          isRealTime: entry.at !== null,
        },
      ];
    })
    .sort((a, b) => a.x - b.x)
    .map((point) => {
      const badgeX = Math.max(point.x, (occupiedUntil.get(point.y) ?? -1) + 2 * BADGE_RADIUS + 2);
      occupiedUntil.set(point.y, badgeX);
      return { ...point, badgeX };
    });
}

/** Longer orders would be unreadable as a line. */
const MAX_ORDER_LINE_POINTS = 80;

/** A line through the linearization points, if the order respects real time. */
function OrderLine({ layout, view, viewport, annotations, isStale }: Omit<OperationBarsProps, 'selected'>) {
  if (annotations.order.length > MAX_ORDER_LINE_POINTS) return null;
  const byId = new Map(layout.bars.map((bar) => [bar.op.id, bar]));
  const points = annotations.order.flatMap((id) => {
    const [bar, at] = [byId.get(id), annotations.ranks.get(id)?.at];
    return bar && at != null ? [{ x: timeToX(view, at), y: bar.y + BAR_HEIGHT / 2 }] : [];
  });
  const first = points[0];
  if (!first || first.x > viewport.right) return null;
  return (
    <path
      className={cx(styles.orderLine, isStale && styles.stale)}
      d={points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('')}
    />
  );
}
