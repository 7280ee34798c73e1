/** The speed of all playback, which the learner sets in a frame's menu. This browser remembers it. */

import { create } from 'zustand';
import type { MenuEntry } from '#/web/ui';
import { createSafeStorage } from '#/web/ui/safe-storage';

const SPEEDS = { 'Very slow': 0.25, Slow: 0.5, Normal: 1, Fast: 2, 'Very fast': 5 };
const KEY = 'faultline.speed';
const storage = createSafeStorage(() => window.localStorage);

/** Returns a factor, which is 1 for a scenario's own speed. */
export const useSpeed = create<number>(
  () => Object.values(SPEEDS).find((factor) => String(factor) === storage.read(KEY)) ?? 1,
);

/** Returns the speeds under their heading. */
export function useSpeedMenu(): readonly MenuEntry[] {
  const speed = useSpeed();
  return [
    { heading: 'Speed' },
    ...Object.entries(SPEEDS).map(([label, factor]) => ({
      id: label,
      label,
      aside: `${factor}×`,
      checked: factor === speed,
      onSelect(): void {
        storage.write(KEY, String(factor));
        useSpeed.setState(factor);
      },
    })),
  ];
}
