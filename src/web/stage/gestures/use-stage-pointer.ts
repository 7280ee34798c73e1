/** Turns pointer events on the stage into hovers, clicks and drags. All points are in stage units. */

import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import type { Segment } from '#/web/drawing/geometry';
import { useDrag } from '#/web/ui';
import type { StageModel } from '../model/stage-model';
import { toStagePoint } from '../StageView';

/** In CSS pixels. A shorter movement is a click. */
const DRAG_THRESHOLD = 8;

interface Gestures<Target> {
  /** If false, a finger drags only sideways or from a `data-grip`, and otherwise scrolls the page. */
  readonly canTouchDrag: boolean;
  findTarget(point: Point): Target | null;
  onClick(target: Target, point: Point): void;
  /** Returns true to suppress the browser's menu. */
  onContextMenu(point: Point): boolean;
  /** Gets the line from the press to the pointer. */
  onDrag(line: Segment): void;
  /** Gets null if the drag was cancelled. */
  onDragEnd(line: Segment | null): void;
}

interface Press<Target> {
  readonly from: Point;
  /** Kept, because a message moves on before the button is released. */
  readonly target: Target | null;
  /** False for a finger that has to start sideways. */
  readonly isFree: boolean;
  hasDragged: boolean;
}

/** Returns the `handlers` for a `StageView`, and the point that a mouse hovers over, or null. */
export function useStagePointer<Target>(model: StageModel, gestures: Gestures<Target>) {
  const [hoverPoint, setHoverPoint] = useState<Point | null>(null);
  const press = useRef<Press<Target> | null>(null);
  const startDrag = useDrag<Press<Target>>({
    isDrag: ({ dx, dy }, { isFree }) =>
      Math.hypot(dx, dy) >= DRAG_THRESHOLD && (isFree || Math.abs(dx) > 2 * Math.abs(dy)),
    onMove(pointer, current) {
      current.hasDragged = true;
      setHoverPoint(null);
      gestures.onDrag([current.from, toStagePoint(pointer, model)]);
    },
    onRelease: (pointer, { from }) => gestures.onDragEnd([from, toStagePoint(pointer, model)]),
    onCancel: () => gestures.onDragEnd(null),
  });
  const handlers = {
    onPointerDown(event: PointerEvent): void {
      const from = toStagePoint(event, model);
      const isFree =
        event.pointerType === 'mouse' ||
        gestures.canTouchDrag ||
        (event.target as Element).matches('[data-grip]');
      press.current = { from, target: gestures.findTarget(from), isFree, hasDragged: false };
      startDrag(event, press.current);
    },
    onPointerMove(event: PointerEvent): void {
      if (event.pointerType !== 'mouse') setHoverPoint(null);
      else if (event.buttons === 0) setHoverPoint(toStagePoint(event, model));
    },
    onClick(event: MouseEvent): void {
      const { current } = press;
      press.current = null;
      // The keyboard's clicks belong to the overlay's buttons.
      if (event.detail === 0 || current?.hasDragged) return;
      const point = toStagePoint(event, model);
      const target = current?.target ?? gestures.findTarget(point);
      if (target === null) return;
      setHoverPoint(null);
      gestures.onClick(target, point);
    },
    onContextMenu(event: MouseEvent): void {
      if (!gestures.onContextMenu(toStagePoint(event, model))) return;
      event.preventDefault();
      setHoverPoint(null);
    },
    onPointerLeave: () => setHoverPoint(null),
  };
  return { handlers, hoverPoint };
}
