/**
 * Listens for the native `change` event, which fires once when a value is committed (Enter or blur).
 * React's `onChange` is the native `input` event, which fires on every keystroke.
 */
import { type RefObject, useEffect, useEffectEvent } from 'react';

export function useNativeChange(ref: RefObject<HTMLInputElement | null>, onCommit: (text: string) => void) {
  const commit = useEffectEvent(onCommit);
  useEffect(() => {
    const input = ref.current;
    if (!input) return;
    const listener = () => commit(input.value);
    input.addEventListener('change', listener);
    return () => input.removeEventListener('change', listener);
  }, [ref]);
}
