/** Formats virtual time. All inputs are in microseconds. */

import { formatTime } from '#/engine/text';

export { formatTime };

/** Like `formatTime`, for screen readers: "84 milliseconds". */
export function formatSpokenTime(us: number): string {
  return formatTime(us).replace(/ ms$/, ' milliseconds').replace(/ s$/, ' seconds').replace('−', 'minus ');
}

/** Formats a signed clock difference: "+12 ms", "−3 ms". */
export function formatSkew(us: number): string {
  return `${us > 0 ? '+' : ''}${formatTime(us)}`;
}
