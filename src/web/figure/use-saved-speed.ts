import { useEffect } from 'react';
import { createSafeStorage } from '#/web/ui/safe-storage';
import type { Run } from './run';

/** Holds the speed's factor, which stays valid if the list of speeds changes. */
const STORAGE_KEY = 'faultline.speed';
const storage = createSafeStorage(() => window.localStorage);

/** Applies the last chosen playback speed to a run after hydration, and saves each new choice. */
export function useSavedSpeed(run: Run): void {
  useEffect(() => {
    const savedFactor = Number(storage.read(STORAGE_KEY));
    const savedSpeed = run.speeds.findIndex(({ factor }) => factor === savedFactor);
    if (savedSpeed >= 0) run.setSpeed(savedSpeed);
    return run.store.subscribe(({ speed }, previous) => {
      if (speed !== previous.speed) storage.write(STORAGE_KEY, String(run.speeds[speed]?.factor));
    });
  }, [run]);
}
