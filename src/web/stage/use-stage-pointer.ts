/** Turns pointer events on the stage into hovers, clicks and drags. All points are in stage units. */

import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';
import type { Point } from '#/engine/contracts';
import { getDistance, type Segment, subtract } from '#/web/drawing/geometry';
import { toStagePoint } from './StageView';
import type { StageModel } from './stage-model';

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
  canDrag: boolean;
  hasDragged: boolean;
}

/**
 * @param scale CSS pixels per stage unit.
 * @returns The `handlers` for a `StageView`, and the point that a mouse hovers over, or null.
 */
export function useStagePointer<Target>(model: StageModel, scale: number, gestures: Gestures<Target>) {
  const [hoverPoint, setHoverPoint] = useState<Point | null>(null);
  const press = useRef<Press<Target> | null>(null);
  const handlers = {
    onPointerDown(event: PointerEvent): void {
      if (event.button !== 0 || !event.isPrimary) return;
      const from = toStagePoint(event, model);
      const isFree =
        event.pointerType === 'mouse' ||
        gestures.canTouchDrag ||
        (event.target as Element).matches('[data-grip]');
      press.current = { from, target: gestures.findTarget(from), isFree, canDrag: true, hasDragged: false };
    },
    onPointerMove(event: PointerEvent): void {
      const point = toStagePoint(event, model);
      const { current } = press;
      if (!current?.canDrag || event.buttons === 0)
        return setHoverPoint(event.pointerType === 'mouse' ? point : null);
      if (!current.hasDragged && getDistance(point, current.from) * scale < DRAG_THRESHOLD) return;
      const [dx, dy] = subtract(point, current.from);
      current.canDrag = current.hasDragged || current.isFree || Math.abs(dx) > 2 * Math.abs(dy);
      if (!current.canDrag) return;
      if (!current.hasDragged) event.currentTarget.setPointerCapture(event.pointerId);
      current.hasDragged = true;
      setHoverPoint(null);
      gestures.onDrag([current.from, point]);
    },
    onPointerUp(event: PointerEvent): void {
      const { current } = press;
      if (!current?.hasDragged || !current.canDrag) return;
      current.canDrag = false;
      gestures.onDragEnd([current.from, toStagePoint(event, model)]);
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
    onPointerCancel(): void {
      press.current = null;
      gestures.onDragEnd(null);
    },
  };
  return { handlers, hoverPoint };
}
