import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/** True while the page is being printed. The change renders before the browser lays out its pages. */
export function useIsPrinting(): boolean {
  const [isPrinting, setIsPrinting] = useState(false);
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    addEventListener('beforeprint', () => flushSync(() => setIsPrinting(true)), { signal });
    addEventListener('afterprint', () => setIsPrinting(false), { signal });
    return () => listeners.abort();
  }, []);
  return isPrinting;
}
