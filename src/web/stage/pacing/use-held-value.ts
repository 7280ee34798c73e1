import { useEffect, useRef, useState } from 'react';

/**
 * Returns the latest value, but while `isHolding` shows each one for at least `holdMs`. Values that come and go
 * meanwhile are skipped.
 * @param key Equal for values that read the same.
 */
export function useHeldValue<T>(value: T, key: string, isHolding: boolean, holdMs: number): T {
  const [held, setHeld] = useState<{ value: T } | null>(null);
  const lastKey = useRef(key);
  useEffect(() => {
    if (!isHolding) {
      lastKey.current = key;
      setHeld(null);
    } else if (held === null && key !== lastKey.current) {
      lastKey.current = key;
      setHeld({ value });
    }
  }, [value, key, isHolding, held]);
  useEffect(() => {
    if (held === null) return;
    const timer = setTimeout(() => setHeld(null), holdMs);
    return () => clearTimeout(timer);
  }, [held, holdMs]);
  return isHolding && held ? held.value : value;
}
