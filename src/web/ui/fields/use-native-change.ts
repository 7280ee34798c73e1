/**
 * Listens for the native `change` event, which fires once when a value is committed (release, Enter or blur).
 * React's `onChange` is the native `input` event, which fires on every movement.
 */
import { type RefObject, useEffect, useEffectEvent } from 'react';

export function useNativeChange(ref: RefObject<HTMLInputElement | null>, onCommit: (text: string) => void) {
  const commit = useEffectEvent(onCommit);
  useEffect(() => {
    const input = ref.current;
    if (!input) return;
    const controller = new AbortController();
    const { signal } = controller;
    let isDirty = false;
    const listener = () => {
      isDirty = false;
      commit(input.value);
    };
    input.addEventListener('change', listener, { signal });
    if (input.type === 'range') {
      // A slider that is let go where it was picked up fires no `change`.
      input.addEventListener('input', () => (isDirty = true), { signal });
      for (const type of ['mouseup', 'touchend', 'touchcancel'])
        input.addEventListener(type, () => setTimeout(() => isDirty && listener()), { signal });
    }
    return () => controller.abort();
  }, [ref]);
}
