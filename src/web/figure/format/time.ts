/** Formats virtual time. All inputs are in microseconds. */

import { formatTime, groupDigits } from '#/engine/text';

export { formatTime };

/** Like `formatTime`, for screen readers: "84 milliseconds". */
export function formatSpokenTime(us: number): string {
  return formatTime(us).replace(/ ms$/, ' milliseconds').replace(/ s$/, ' seconds').replace('−', 'minus ');
}

/** Formats a signed clock difference: "+12 ms", "−3 ms". */
export function formatSkew(us: number): string {
  return `${us > 0 ? '+' : ''}${formatTime(us)}`;
}

/** Returns how many decimals of a millisecond are worth showing at a playback pace. */
function getCursorDecimals(paceUs: number): number {
  if (paceUs >= 50_000) return 0;
  return paceUs >= 5_000 ? 1 : 2;
}

/** Formats the moving cursor's time with a fixed number of decimals, so that the text doesn't jitter. */
export function formatCursorTime(us: number, paceUs: number): string {
  const ms = us / 1000;
  if (ms >= 10_000) return `${groupDigits((ms / 1000).toFixed(paceUs >= 10_000_000 ? 0 : 2))} s`;
  return `${groupDigits(ms.toFixed(getCursorDecimals(paceUs)))} ms`;
}
