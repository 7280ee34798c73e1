import type { HTMLAttributes, KeyboardEvent } from 'react';
import { type DragPointer, isSideways, useDrag } from '#/web/ui';
import type { ControlState } from '../use-picture';

/** What a handle moves: a picture's control, or any state with the same shape. */
export type HandleControl = Pick<ControlState, 'label' | 'options' | 'index' | 'select'>;

/** Returns the index of the value that is closest to `target`. */
export const findNearest = (values: readonly number[], target: number): number =>
  values.reduce(
    (best, value, i) => (Math.abs(value - target) < Math.abs((values[best] ?? 0) - target) ? i : best),
    0,
  );

/**
 * Returns the props that make an element a slider for pointer, touch and keys. Give it `touch-action: pan-y`, so
 * that a vertical swipe scrolls the page, or `none` if it is vertical.
 * @param getIndex Returns the option under the pointer.
 * @param orientation The indices of a vertical handle grow downwards.
 */
export function useHandleProps(
  { label, options, index, select }: HandleControl,
  getIndex: (pointer: DragPointer) => number,
  orientation: 'horizontal' | 'vertical' = 'horizontal',
): HTMLAttributes<HTMLElement> {
  const startDrag = useDrag<() => void>({
    isDrag: (pointer) =>
      pointer.isMouse || orientation === 'vertical'
        ? Math.hypot(pointer.dx, pointer.dy) > 0
        : isSideways(pointer),
    onMove: (pointer) => select(getIndex(pointer)),
    onCancel: (restore) => restore(),
  });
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
    onPointerDown: (event) => startDrag(event, () => select(index)),
    onKeyDown(event) {
      const target = targets[event.key];
      if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      select(Math.max(0, Math.min(options.length - 1, target)));
    },
  };
}
