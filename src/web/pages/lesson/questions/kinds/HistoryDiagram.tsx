/** Draws a question's history. It is hidden from assistive technology, which gets `HistoryTable` instead. */

import { type PointerEvent, useRef } from 'react';
import { type HistoryOperation, isOpen } from '#/engine/checkers';
import { formatOperation, type OperationMark } from '#/web/figure';
import {
  type Bar,
  estimateWidth,
  getBarCenter,
  HistoryBars,
  LANE_HEIGHT_WITH_NOTES,
} from '#/web/pictures/history/HistoryBars';
import { cx } from '#/web/ui';
import styles from './HistoryDiagram.module.css';

export interface HistoryDiagramProps {
  operations: readonly HistoryOperation[];
  /** Keyed by operation number, counting from 1. */
  marks?: Readonly<Record<number, OperationMark>> | undefined;
  /** Linearization points in the history's time, keyed by operation number. */
  points?: Readonly<Record<number, number>> | undefined;
  /** Called while a point is dragged. The time may lie outside its bar. */
  onDrag?: ((number: number, time: number) => void) | undefined;
  /** Omits the points in print, so that the reader can draw them. */
  hidesPointsInPrint?: boolean | undefined;
}

/** The time axis in pixels. It scrolls where it has less room than its labels need. */
const [MIN_WIDTH, MAX_WIDTH] = [200, 800];
/** In percent, so that a point at either end is whole. */
const MARGIN = 4;

export function HistoryDiagram({
  operations,
  marks = {},
  points = {},
  onDrag,
  hidesPointsInPrint = false,
}: HistoryDiagramProps) {
  const svg = useRef<SVGSVGElement>(null);
  const lanes = [...new Set(operations.map((op) => op.process))];
  const times = operations.flatMap(({ start, end }) => [start, end ?? start]);
  const start = Math.min(...times);
  // An open operation extends beyond all the others.
  const duration = Math.max(1e-9, Math.max(...times) - start) * (operations.some(isOpen) ? 8 / 7 : 1);
  const toPercent = (time: number) => MARGIN + ((time - start) / duration) * (100 - 2 * MARGIN);

  function drag({ clientX }: PointerEvent, number: number): void {
    const box = svg.current?.getBoundingClientRect();
    if (!box || box.width === 0) return;
    const percent = (100 * (clientX - box.left)) / box.width;
    onDrag?.(number, start + ((percent - MARGIN) / (100 - 2 * MARGIN)) * duration);
  }

  const bars = operations.map((op, i): Bar => {
    const number = i + 1;
    const mark = marks[number];
    const lane = lanes.indexOf(op.process);
    const [from, to] = [toPercent(op.start), toPercent(isOpen(op) ? start + duration : (op.end ?? op.start))];
    const isAbsent = op.outcome === 'failed' || mark?.look === 'absent';
    return {
      lane,
      from,
      to,
      label: `(${number}) ${formatOperation(op)}${isOpen(op) ? ' ?' : ''}`,
      note: mark?.label,
      tone: mark?.look === 'stale' || mark?.look === 'blamed' ? 'harm' : isAbsent ? 'plain' : 'stored',
      look: isAbsent ? 'absent' : isOpen(op) ? 'open' : undefined,
      group: { 'data-operation': number, 'data-look': mark?.look },
      overlay: onDrag && points[number] !== undefined && (
        <rect
          className={styles.drag}
          x={`${from}%`}
          y={lane * LANE_HEIGHT_WITH_NOTES}
          width={`${Math.max(3, to - from)}%`}
          height={LANE_HEIGHT_WITH_NOTES}
          onPointerDown={(event) => {
            if (event.button !== 0) return;
            event.currentTarget.setPointerCapture(event.pointerId);
            drag(event, number);
          }}
          onPointerMove={(event) => {
            if (event.currentTarget.hasPointerCapture(event.pointerId)) drag(event, number);
          }}
        />
      ),
    };
  });
  return (
    <div className={cx(styles.frame, hidesPointsInPrint && styles.blank)} aria-hidden="true">
      <HistoryBars lanes={lanes} bars={bars} hasNotes minWidth={measureWidth(bars)} svgRef={svg}>
        {Object.entries(points)
          .sort(([, a], [, b]) => a - b)
          .map(([number, time], rank) => {
            const x = `${toPercent(time)}%`;
            const y = getBarCenter(bars[Number(number) - 1]?.lane ?? 0, LANE_HEIGHT_WITH_NOTES);
            return (
              <g
                key={number}
                className={styles.point}
                data-point={number}
                data-movable={onDrag !== undefined}
              >
                <circle cx={x} cy={y} r="11" />
                <text x={x} y={y + 4.5}>
                  {rank + 1}.
                </text>
              </g>
            );
          })}
      </HistoryBars>
    </div>
  );
}

/** Returns the width in pixels at which no label reaches another one in its lane. */
function measureWidth(bars: readonly Bar[]): number {
  const getWidth = ({ label, note = '' }: Bar) => Math.max(estimateWidth(label), estimateWidth(note));
  const widths = bars.flatMap((a) =>
    bars
      .filter((b) => b.lane === a.lane && b.from > a.from)
      .map((b) => (100 * (getWidth(a) + getWidth(b))) / (b.from + b.to - a.from - a.to)),
  );
  return Math.ceil(Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, ...widths)));
}
