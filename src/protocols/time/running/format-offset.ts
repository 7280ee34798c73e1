import { formatMs } from '#/engine/running/network-sliders';

/** Formats the value of a slider that makes a clock slow or fast. */
export function formatOffset(offsetMs: number): string {
  if (offsetMs === 0) return 'correct';
  return `${formatMs(Math.abs(offsetMs))} ${offsetMs < 0 ? 'slow' : 'fast'}`;
}
