import { useEffect, useState } from 'react';
import type { Result } from '#/engine/results/result';
import { getTryKey } from '#/web/player';
import { useRun } from '../run';

/** Returns the result that a drag has shown, while its try plays after the release. Otherwise null. */
export function useHeldResult(): Result | null {
  const run = useRun();
  const [result, setResult] = useState<Result | null>(null);
  useEffect(() => {
    const { tries, store } = run;
    if (!tries) return;
    let held: { readonly key: string; readonly result: Result } | null = null;
    return store.subscribe(({ isPreviewing, hasEnded, mode, revision }, previous) => {
      if (isPreviewing) held = hasEnded ? { key: getTryKey(tries.current), result: run.result() } : null;
      else if (mode !== 'playing') held = null;
      else if (revision !== previous.revision && held?.key !== getTryKey(tries.current)) held = null;
      setResult(held && !isPreviewing ? held.result : null);
    });
  }, [run]);
  return result;
}
