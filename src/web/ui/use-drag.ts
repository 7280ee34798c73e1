/** The life of a drag: it belongs to one pointer, ends when that pointer's capture is lost, and Escape cancels it. */

import { type PointerEvent as ReactPointerEvent, useEffect, useLayoutEffect, useRef } from 'react';

const MIN_SIDEWAYS_PX = 10;

export interface DragPointer {
  /** The element that captures the pointer. */
  readonly currentTarget: Element;
  readonly clientX: number;
  readonly clientY: number;
  /** CSS pixels since the press. */
  readonly dx: number;
  readonly dy: number;
  readonly isMouse: boolean;
}

interface DragHandlers<Press> {
  /** Whether the press has become a drag. Asked at the press and at each move, until it is true. */
  isDrag(pointer: DragPointer, press: Press): boolean;
  onMove(pointer: DragPointer, press: Press): void;
  /** Gets the pointer of the last move, also if the page has missed the release. */
  onRelease?(pointer: DragPointer, press: Press): void;
  /** Called on Escape, when the browser takes the pointer to scroll, and on unmounting. */
  onCancel(press: Press): void;
  /** Called if the press is released before it has become a drag. */
  onTap?(pointer: DragPointer, press: Press): void;
}

/** Tells a finger's horizontal drag from the start of a scroll, on an element with `touch-action: pan-y`. */
export const isSideways = ({ dx, dy }: Pick<DragPointer, 'dx' | 'dy'>): boolean =>
  Math.abs(dx) >= MIN_SIDEWAYS_PX && Math.abs(dx) > Math.abs(dy);

/** Follows a pressed pointer to its end. Returns a function that cancels its drag. */
function followPointer<Press>(
  down: ReactPointerEvent,
  press: Press,
  currentTarget: Element,
  handlers: { readonly current: DragHandlers<Press> },
): () => void {
  const { pointerId } = down;
  const controller = new AbortController();
  const options = { capture: true, passive: false, signal: controller.signal };
  /** Null until the press has become a drag. */
  let dragged: DragPointer | null = null;

  const toPointer = ({ clientX, clientY }: PointerEvent): DragPointer => ({
    currentTarget,
    clientX,
    clientY,
    dx: clientX - down.clientX,
    dy: clientY - down.clientY,
    isMouse: down.pointerType === 'mouse',
  });

  function move(event: PointerEvent): void {
    const pointer = toPointer(event);
    if (!dragged) {
      if (!handlers.current.isDrag(pointer, press)) return;
      // Not earlier, or a click would miss the element's children.
      currentTarget.setPointerCapture(pointerId);
    }
    dragged = pointer;
    handlers.current.onMove(pointer, press);
  }

  function release(): void {
    controller.abort();
    if (dragged) handlers.current.onRelease?.(dragged, press);
  }

  function cancel(): void {
    if (controller.signal.aborted) return;
    controller.abort();
    if (dragged) handlers.current.onCancel(press);
  }

  function listen(
    type: 'pointermove' | 'pointerup' | 'pointercancel' | 'lostpointercapture',
    listener: (event: PointerEvent) => void,
  ): void {
    addEventListener(type, (event) => event.pointerId === pointerId && listener(event), options);
  }

  function handlePointerDown(event: PointerEvent): void {
    const hasMissedRelease = event.isPrimary && event.pointerType === down.pointerType;
    if (hasMissedRelease) release();
    else event.stopPropagation();
  }

  function handleKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !dragged) return;
    event.preventDefault();
    event.stopPropagation();
    cancel();
  }

  listen('pointermove', (event) => (event.buttons === 0 ? release() : move(event)));
  listen('pointerup', (event) => {
    release();
    if (!dragged) handlers.current.onTap?.(toPointer(event), press);
  });
  listen('pointercancel', cancel);
  // A finger's capture also passes from the touched child to the element.
  listen('lostpointercapture', () => dragged && !currentTarget.hasPointerCapture(pointerId) && release());
  addEventListener('pointerdown', handlePointerDown, options);
  addEventListener('keydown', handleKeyDown, options);
  // A second finger would start a pinch, for which the browser cancels the first.
  addEventListener('touchmove', (event) => dragged && event.cancelable && event.preventDefault(), options);
  move(down.nativeEvent);
  return cancel;
}

/**
 * Returns the function to call on `pointerdown`. Its `press` is whatever the handlers need to know of that moment.
 * Its `element` captures the pointer, and must keep its place in the document.
 * A drag calls the handlers of the latest render, and ends with either `onRelease` or `onCancel`.
 */
export function useDrag<Press>(handlers: DragHandlers<Press>) {
  const latest = useRef(handlers);
  useLayoutEffect(() => {
    latest.current = handlers;
  });
  const cancel = useRef<() => void>(undefined);
  useEffect(() => () => cancel.current?.(), []);
  return (event: ReactPointerEvent, press: Press, element: Element = event.currentTarget): void => {
    if (event.button === 0 && event.isPrimary) cancel.current = followPointer(event, press, element, latest);
  };
}
