/**
 * Pointer gestures on the timeline: drag a bar to move it, drag an end to resize it, or drag in a gap to
 * create one. On a touch screen, vertical drags scroll.
 */

import { type PointerEvent, type RefObject, useRef } from 'react';
import type { DraftOperation } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { insertOperation, moveOperation, resizeOperation } from '../editor/edits';
import { type AxisScale, BAR_HEIGHT, findLaneAt, type TimelineLayout, xToTime } from './timeline-layout';

type DragTarget = 'start' | 'end' | 'whole';

interface Drag {
  readonly pointerId: number;
  readonly target: DragTarget;
  readonly id: number;
  readonly op: DraftOperation;
  readonly x: number;
  readonly y: number;
  /** The bar's y coordinate when the drag began. */
  readonly barY: number;
}

/** A press that moves less than this many pixels only selects. */
const DRAG_THRESHOLD_PX = 4;
const CREATE_THRESHOLD_PX = 8;

export interface BarDragHandlers {
  onBarPointerDown(event: PointerEvent<HTMLElement>, op: DraftOperation, barY: number): void;
  onCanvasPointerDown(event: PointerEvent<HTMLElement>): void;
  onMove(event: PointerEvent<HTMLElement>): void;
  onUp(event: PointerEvent<HTMLElement>): void;
  onCancel(event: PointerEvent<HTMLElement>): void;
  /** Cancels the current drag. Returns whether there was one. */
  cancel(): boolean;
}

export function useBarDrag(
  editor: EditorStore,
  layout: TimelineLayout,
  view: AxisScale,
  step: number,
  canvas: RefObject<HTMLElement | null>,
): BarDragHandlers {
  const drag = useRef<Drag | null>(null);
  const hasMoved = useRef(false);
  /** A press in a gap, which creates an operation once it is dragged. */
  const gapPress = useRef<{ pointerId: number; x: number; y: number } | null>(null);

  const toCanvasPoint = ({ clientX, clientY }: { clientX: number; clientY: number }) => {
    const box = canvas.current?.getBoundingClientRect();
    return { x: clientX - (box?.left ?? 0), y: clientY - (box?.top ?? 0) };
  };
  const snap = (time: number) => Math.round(time / step) * step;

  /** Creates an operation where the pointer went down, and continues as a resize of its end. */
  function createOperation(event: PointerEvent): void {
    const press = gapPress.current;
    if (!press || Math.abs(event.clientX - press.x) < CREATE_THRESHOLD_PX) return;
    gapPress.current = null;
    const point = toCanvasPoint({ clientX: press.x, clientY: press.y });
    const lane = findLaneAt(layout.lanes, point.y);
    if (!lane || point.x < view.labelWidth) return;
    const at = snap(xToTime(view, point.x));
    const added = insertOperation(editor.store.getState().draft, lane.process, at, step);
    if (!added) return;
    editor.beginBatch();
    editor.edit(() => added.draft, added.id);
    const op = added.draft.operations.at(-1);
    if (!op) return;
    hasMoved.current = true;
    drag.current = {
      pointerId: event.pointerId,
      target: 'end',
      id: added.id,
      op,
      x: press.x,
      y: press.y,
      barY: lane.y,
    };
  }

  function endDrag(event: PointerEvent, shouldCommit: boolean): void {
    if (gapPress.current?.pointerId === event.pointerId) {
      gapPress.current = null;
      editor.select(null);
    }
    if (drag.current?.pointerId !== event.pointerId) return;
    if (hasMoved.current) shouldCommit ? editor.commitBatch() : editor.cancelBatch();
    drag.current = null;
    hasMoved.current = false;
  }

  return {
    onBarPointerDown(event, op, barY) {
      if (event.button !== 0 || drag.current) return;
      const grip = event.target instanceof HTMLElement ? event.target.dataset.grip : undefined;
      const target: DragTarget = grip === 'start' || grip === 'end' ? grip : 'whole';
      drag.current = {
        pointerId: event.pointerId,
        target,
        id: op.id,
        op,
        x: event.clientX,
        y: event.clientY,
        barY,
      };
      event.currentTarget.setPointerCapture(event.pointerId);
      editor.select(op.id);
    },
    onCanvasPointerDown(event) {
      // Touching a gap scrolls.
      if (event.button !== 0 || event.pointerType === 'touch' || drag.current) return;
      gapPress.current = { pointerId: event.pointerId, x: event.clientX, y: event.clientY };
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onMove(event) {
      if (gapPress.current?.pointerId === event.pointerId) createOperation(event);
      const activeDrag = drag.current;
      if (activeDrag?.pointerId !== event.pointerId) return;
      const [dx, dy] = [event.clientX - activeDrag.x, event.clientY - activeDrag.y];
      if (!hasMoved.current) {
        if (Math.abs(dx) < DRAG_THRESHOLD_PX && Math.abs(dy) < BAR_HEIGHT / 2) return;
        hasMoved.current = true;
        editor.beginBatch();
      }
      const delta = snap(dx / view.scale);
      const earliest = Math.min(view.from, activeDrag.op.start);
      const { id, op, target } = activeDrag;
      editor.edit((draft) => {
        if (target === 'start') return resizeOperation(draft, id, 'start', op.start + delta, step, earliest);
        if (target === 'end')
          return resizeOperation(draft, id, 'end', (op.end ?? op.start) + delta, step, earliest);
        const lane =
          Math.abs(dy) < BAR_HEIGHT ? null : findLaneAt(layout.lanes, activeDrag.barY + BAR_HEIGHT / 2 + dy);
        return moveOperation(draft, id, op.start + delta, lane?.process ?? op.process, step, earliest);
      });
    },
    onUp: (event) => endDrag(event, true),
    onCancel: (event) => endDrag(event, false),
    cancel() {
      const wasDragging = drag.current !== null && hasMoved.current;
      if (wasDragging) editor.cancelBatch();
      drag.current = null;
      hasMoved.current = false;
      return wasDragging;
    },
  };
}
