import { type ComponentProps, useEffect, useImperativeHandle, useRef } from 'react';
import { cx } from '../cx';
import { isSideways } from '../use-drag';
import styles from './Range.module.css';

interface RangeProps extends Omit<ComponentProps<'input'>, 'type'> {
  /** Keeps the browser's own track and thumb. */
  hasNativeLook?: boolean | undefined;
}

/**
 * A native range input with a thumb but no track; the caller draws the track. `--thumb` sets the thumb height.
 * A vertical swipe that starts on it only scrolls the page.
 */
export function Range({ className, hasNativeLook = false, ref, ...rest }: RangeProps) {
  const inputRef = useRef<HTMLInputElement>(null);
  useImperativeHandle(ref, () => inputRef.current as HTMLInputElement, []);
  useEffect(() => (inputRef.current ? ignoreScrollTouches(inputRef.current) : undefined), []);
  const look = hasNativeLook ? styles.native : styles.range;
  return <input {...rest} ref={inputRef} type="range" className={cx(look, className)} />;
}

/**
 * Holds back a touch's value until the touch turns out to be a tap or a horizontal drag. Chromium moves the
 * thumb as soon as a finger lands, whatever `touch-action` says.
 * @returns A function that removes the listeners.
 */
function ignoreScrollTouches(input: HTMLInputElement): () => void {
  const controller = new AbortController();
  const options = { capture: true, passive: true, signal: controller.signal };
  let origin = { x: 0, y: 0 };
  let touch: { startValue: string; heldValue?: string } | null = null;

  function holdBack(event: Event): void {
    if (!touch) return;
    event.stopImmediatePropagation();
    if (event.type !== 'input') return;
    touch.heldValue = input.value;
    input.value = touch.startValue;
  }

  function start(event: PointerEvent): void {
    origin = { x: event.clientX, y: event.clientY };
    touch = event.pointerType === 'mouse' ? null : { startValue: input.value };
  }

  function move(event: PointerEvent): void {
    if (isSideways({ dx: event.clientX - origin.x, dy: event.clientY - origin.y })) touch = null;
  }

  /** A scroll ends in `pointercancel` instead. */
  function applyTap(): void {
    const value = touch?.heldValue;
    touch = null;
    if (value === undefined) return;
    for (const type of ['input', 'change']) {
      // React ignores a value that was set through the element's own property.
      Reflect.set(HTMLInputElement.prototype, 'value', value, input);
      input.dispatchEvent(new Event(type, { bubbles: true }));
    }
    // Hold back the browser's own `change`, which would commit a second time.
    touch = { startValue: value };
  }

  /** Waits a task, because the browser may fire `change` as the finger lifts. */
  function end(): void {
    const endedTouch = touch;
    setTimeout(() => {
      if (touch === endedTouch) touch = null;
    });
  }

  input.addEventListener('input', holdBack, options);
  input.addEventListener('change', holdBack, options);
  input.addEventListener('pointerdown', start, options);
  input.addEventListener('pointermove', move, options);
  input.addEventListener('pointerup', applyTap, options);
  input.addEventListener('touchend', end, options);
  input.addEventListener('touchcancel', end, options);
  // Some browsers send no touch events for a pen.
  input.addEventListener('keydown', () => (touch = null), options);
  return () => controller.abort();
}
