import type { HTMLAttributes, KeyboardEvent, PointerEvent } from 'react';
import { DragDetector } from '#/web/ui';
import type { ControlState } from '../use-picture';

/** What a handle moves: a picture's control, or any state with the same shape. */
export type HandleControl = Pick<ControlState, 'label' | 'options' | 'index' | 'select'>;

/** Returns the index of the value that is closest to `target`. */
export const findNearest = (values: readonly number[], target: number): number =>
  values.reduce(
    (best, value, i) => (Math.abs(value - target) < Math.abs((values[best] ?? 0) - target) ? i : best),
    0,
  );

/** Shared by all handles, because their props are recreated during a drag. */
const drag = new DragDetector();

/**
 * Returns the props that make an element a slider for pointer, touch and keys. Give it `touch-action: pan-y`, so
 * that a vertical swipe scrolls the page, or `none` if it is vertical.
 * @param getIndex Returns the option under the pointer.
 * @param orientation The indices of a vertical handle grow downwards.
 */
export function getHandleProps(
  { label, options, index, select }: HandleControl,
  getIndex: (event: PointerEvent<HTMLElement>) => number,
  orientation: 'horizontal' | 'vertical' = 'horizontal',
): HTMLAttributes<HTMLElement> {
  const up = orientation === 'vertical' ? -1 : 1;
  const targets: Readonly<Record<KeyboardEvent['key'], number>> = {
    ArrowLeft: index - 1,
    ArrowRight: index + 1,
    ArrowUp: index + up,
    ArrowDown: index - up,
    Home: 0,
    End: options.length - 1,
  };
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-orientation': orientation,
    'aria-valuemin': 0,
    'aria-valuemax': options.length - 1,
    'aria-valuenow': index,
    'aria-valuetext': options[index],
    onPointerDown(event) {
      drag.start(event);
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove(event) {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
      if (orientation === 'vertical' || drag.move(event)) select(getIndex(event));
    },
    onKeyDown(event) {
      const target = targets[event.key];
      if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      select(Math.max(0, Math.min(options.length - 1, target)));
    },
  };
}
