/** Dispatches the events of a mouse or a finger. Points are in CSS pixels from the window's corner. */
import { act } from 'react';

export type ClientPoint = readonly [x: number, y: number];

const MOUSE: PointerEventInit = { pointerId: 1, pointerType: 'mouse', isPrimary: true };
export const FINGER: PointerEventInit = { pointerId: 2, pointerType: 'touch', isPrimary: true };

export function dispatchPointer(
  target: Element,
  type: string,
  [clientX, clientY]: ClientPoint,
  init: PointerEventInit = {},
): void {
  const options = { ...MOUSE, ...init, clientX, clientY, bubbles: true, cancelable: true };
  act(() => void target.dispatchEvent(new PointerEvent(type, options)));
}

/** Presses on an element. The press stays down until `release` or `cancel`. */
export function holdPointer(target: Element, from: ClientPoint, init: PointerEventInit = {}) {
  let at = from;
  dispatchPointer(target, 'pointerdown', at, { ...init, buttons: 1 });
  return {
    moveTo(point: ClientPoint): void {
      at = point;
      dispatchPointer(target, 'pointermove', at, { ...init, buttons: 1 });
    },
    /** A browser also clicks after a drag. */
    release(): void {
      dispatchPointer(target, 'pointerup', at, init);
      dispatchPointer(target, 'click', at, { ...init, detail: 1 });
    },
    /** As when the browser takes the pointer to scroll. */
    cancel: () => dispatchPointer(target, 'pointercancel', at, init),
  };
}

export const tap = (target: Element, at: ClientPoint, init?: PointerEventInit): void =>
  holdPointer(target, at, init).release();

export function drag(target: Element, from: ClientPoint, to: ClientPoint, init?: PointerEventInit): void {
  const pointer = holdPointer(target, from, init);
  pointer.moveTo(to);
  pointer.release();
}
