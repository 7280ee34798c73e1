import { type ChangeEvent, useEffect, useEffectEvent, useRef, useState } from 'react';

const MOVING_KEYS = /^(Arrow|Page|Home$|End$)/;
/** A thumb that is let go where it was picked up fires no `change`. */
const RELEASE_EVENTS = ['mouseup', 'touchend', 'touchcancel', 'lostpointercapture'];

interface RangeDragOptions<Value> {
  /** Converts the input's number. */
  toValue(position: number): Value;
  onMove(value: Value): void;
  onRelease(value: Value): void;
  /** Called on Escape, in place of `onRelease`. */
  onCancel(): void;
}

/**
 * Makes one drag of all that a range input does while a pointer or a key holds it. A change without either, such as
 * a screen reader's, is released at once.
 * @returns The `inputProps` of a controlled input, and the value of the drag, or null.
 */
export function useRangeDrag<Value>({ toValue, onMove, onRelease, onCancel }: RangeDragOptions<Value>) {
  const ref = useRef<HTMLInputElement>(null);
  const [dragValue, setDragValue] = useState<Value | null>(null);
  /** The browser goes on with a cancelled drag until it is released. */
  const drag = useRef<{ value: Value } | 'cancelled' | null>(null);

  const release = useEffectEvent(() => {
    const ended = drag.current;
    drag.current = null;
    if (ended === null || ended === 'cancelled') return;
    setDragValue(null);
    onRelease(ended.value);
  });
  const cancelOnEscape = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Escape' || dragValue === null) return;
    event.preventDefault();
    event.stopPropagation();
    drag.current = 'cancelled';
    setDragValue(null);
    onCancel();
  });

  useEffect(() => {
    const input = ref.current as HTMLInputElement;
    const controller = new AbortController();
    const { signal } = controller;
    let isKeyHeld = false;
    function releaseKey(): void {
      if (!isKeyHeld) return;
      isKeyHeld = false;
      release();
    }
    input.addEventListener('keydown', ({ key }) => (isKeyHeld ||= MOVING_KEYS.test(key)), { signal });
    for (const type of ['keyup', 'blur']) input.addEventListener(type, releaseKey, { signal });
    // Unlike React's `onChange`, this fires when a pointer lets go, and at each repeat of a key.
    input.addEventListener('change', () => isKeyHeld || release(), { signal });
    for (const type of RELEASE_EVENTS) input.addEventListener(type, () => setTimeout(release), { signal });
    // Safari doesn't focus a pressed slider.
    addEventListener('keydown', cancelOnEscape, { signal, capture: true });
    return () => controller.abort();
  }, []);

  function onChange({ target }: ChangeEvent<HTMLInputElement>): void {
    if (drag.current === 'cancelled') return;
    const value = toValue(Number(target.value));
    drag.current = { value };
    setDragValue(value);
    onMove(value);
  }
  return { dragValue, inputProps: { ref, onChange } };
}
