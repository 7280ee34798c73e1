/** Labels the triggers (faults and parameter changes) above the charts. A label that doesn't fit is omitted. */

import { memo } from 'react';
import { textWidth } from '#/web/drawing/text-metrics';
import { formatTime } from '../format/time';
import type { Viewport } from '../timeline/viewport';
import styles from './Charts.module.css';
import { FONT_SIZE } from './chart-layout';
import type { Trigger } from './triggers';

const ROW_HEIGHT = 18;
const MAX_ROWS = 2;

interface PlacedLabel {
  readonly trigger: Trigger;
  readonly x: number;
  readonly textX: number;
  readonly anchor: 'start' | 'end';
  readonly row: number;
}

/** Places labels in up to two rows. Later triggers take priority, because the cursor has just passed them. */
export function placeTriggerLabels(triggers: readonly Trigger[], viewport: Viewport): readonly PlacedLabel[] {
  const occupied: { row: number; from: number; to: number }[] = [];
  const labels: PlacedLabel[] = [];
  for (const trigger of [...triggers].reverse()) {
    const x = viewport.x(trigger.at);
    if (x < viewport.left || x > viewport.right) continue;
    const width = textWidth(trigger.label, FONT_SIZE) + 8;
    const [from, anchor] =
      x + width <= viewport.width ? [x, 'start' as const] : [Math.max(0, x - width), 'end' as const];
    const isFree = (row: number) =>
      occupied.every((other) => other.row !== row || from + width < other.from || other.to < from);
    const row = Array.from({ length: MAX_ROWS }, (_, i) => i).find(isFree);
    if (row === undefined) continue;
    occupied.push({ row, from, to: from + width });
    labels.push({ trigger, x, textX: anchor === 'start' ? x + 5 : Math.max(x - 5, width - 5), anchor, row });
  }
  return labels.reverse();
}

export const TriggerMarkers = memo(function TriggerMarkers({
  triggers,
  viewport,
}: {
  triggers: readonly Trigger[];
  viewport: Viewport;
}) {
  const labels = placeTriggerLabels(triggers, viewport);
  // A fixed height prevents layout shift when a trigger appears.
  const height = MAX_ROWS * ROW_HEIGHT;
  return (
    <svg
      className={styles.triggers}
      aria-hidden="true"
      focusable="false"
      height={height}
      viewBox={`0 0 ${viewport.width} ${height}`}
      preserveAspectRatio="xMinYMin slice"
      fontSize={FONT_SIZE}
      data-plot=""
    >
      {labels.map(({ trigger, x, textX, anchor, row }) => {
        const y = (MAX_ROWS - row) * ROW_HEIGHT;
        return (
          <g key={trigger.entry} data-trigger={trigger.entry}>
            <path d={`M${x} ${y - ROW_HEIGHT + 3}V${height}`} />
            <text x={textX} y={y - 5} textAnchor={anchor}>
              {trigger.label}
            </text>
          </g>
        );
      })}
    </svg>
  );
});

/** Lists the latest triggers for screen readers. */
export function TriggerList({ triggers }: { triggers: readonly Trigger[] }) {
  if (triggers.length === 0) return null;
  const latest = triggers.slice(-8);
  return (
    <p className="visually-hidden">
      Changes so far: {latest.map(({ label, at }) => `${label}, at ${formatTime(at)}`).join('; ')}.
    </p>
  );
}
