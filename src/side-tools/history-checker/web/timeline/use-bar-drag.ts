/**
 * Pointer gestures on the timeline: drag a bar to move it, drag an end to resize it, or drag in a gap to
 * create one. On a touch screen, vertical drags scroll.
 */

import type { PointerEvent, RefObject } from 'react';
import { type DragPointer, useDrag } from '#/web/ui';
import type { DraftOperation } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import { insertOperation, moveOperation, resizeOperation } from '../editor/edits';
import { type AxisScale, BAR_HEIGHT, findLaneAt, type TimelineLayout, xToTime } from './timeline-layout';

type DragTarget = 'start' | 'end' | 'whole';

interface GrabbedBar {
  readonly target: DragTarget;
  readonly op: DraftOperation;
  /** The bar's y coordinate when the drag began. */
  readonly barY: number;
}

/** A press that moves less than this many pixels only selects. */
const DRAG_THRESHOLD_PX = 4;
const CREATE_THRESHOLD_PX = 8;

export interface BarDragHandlers {
  onBarPointerDown(event: PointerEvent<HTMLElement>, op: DraftOperation, barY: number): void;
  onCanvasPointerDown(event: PointerEvent<HTMLElement>): void;
}

export function useBarDrag(
  editor: EditorStore,
  layout: TimelineLayout,
  view: AxisScale,
  step: number,
  canvas: RefObject<HTMLElement | null>,
): BarDragHandlers {
  const snap = (time: number) => Math.round(time / step) * step;

  /** Creates an operation where the pointer went down, and grabs its end. Returns null if there is no room. */
  function createOperation({ clientX, clientY, dx, dy }: DragPointer): GrabbedBar | null {
    const { left = 0, top = 0 } = canvas.current?.getBoundingClientRect() ?? {};
    const x = clientX - dx - left;
    const lane = findLaneAt(layout.lanes, clientY - dy - top);
    if (!lane || x < view.labelWidth) return null;
    const added = insertOperation(editor.store.getState().draft, lane.process, snap(xToTime(view, x)), step);
    const op = added?.draft.operations.at(-1);
    if (!added || !op) return null;
    editor.edit(() => added.draft, added.id);
    return { target: 'end', op, barY: lane.y };
  }

  function moveBar({ dx, dy }: DragPointer, { op, target, barY }: GrabbedBar): void {
    const delta = snap(dx / view.scale);
    const earliest = Math.min(view.from, op.start);
    editor.edit((draft) => {
      if (target !== 'whole')
        return resizeOperation(draft, op.id, target, (op[target] ?? op.start) + delta, step, earliest);
      const lane = Math.abs(dy) < BAR_HEIGHT ? null : findLaneAt(layout.lanes, barY + BAR_HEIGHT / 2 + dy);
      return moveOperation(draft, op.id, op.start + delta, lane?.process ?? op.process, step, earliest);
    });
  }

  // A press in a gap has no bar until it is dragged.
  const startDrag = useDrag<{ bar: GrabbedBar | null }>({
    isDrag: ({ dx, dy }, { bar }) =>
      bar
        ? Math.abs(dx) >= DRAG_THRESHOLD_PX || Math.abs(dy) >= BAR_HEIGHT / 2
        : Math.abs(dx) >= CREATE_THRESHOLD_PX,
    onMove(pointer, press) {
      editor.beginBatch();
      press.bar ??= createOperation(pointer);
      if (press.bar) moveBar(pointer, press.bar);
    },
    onRelease: () => editor.commitBatch(),
    onCancel: () => editor.cancelBatch(),
    onTap(_, { bar }) {
      if (!bar) editor.select(null);
    },
  });

  return {
    onBarPointerDown(event, op, barY) {
      const grip = event.target instanceof HTMLElement ? event.target.dataset.grip : undefined;
      const target: DragTarget = grip === 'start' || grip === 'end' ? grip : 'whole';
      // The bar itself would lose the capture when it passes another, because the buttons are in time order.
      startDrag(event, { bar: { target, op, barY } }, canvas.current as HTMLElement);
      editor.select(op.id);
    },
    onCanvasPointerDown(event) {
      // Touching a gap scrolls.
      if (event.pointerType !== 'touch') startDrag(event, { bar: null });
    },
  };
}
