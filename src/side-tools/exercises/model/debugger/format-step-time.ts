import type { Micros } from '#/engine/sim';

/** Formats a time as "250 ms", "5.23 s" or "1 h 9 min 0.031 s". It keeps the milliseconds, which decide races. */
export function formatStepTime(us: Micros): string {
  const ms = Math.round(us / 1000);
  if (ms < 1000) return `${ms} ms`;
  const parts = [
    [Math.floor(ms / 3_600_000), 'h'],
    [Math.floor(ms / 60_000) % 60, 'min'],
    [(ms % 60_000) / 1000, 's'],
  ] as const;
  return parts.flatMap(([count, unit]) => (count > 0 ? `${count} ${unit}` : [])).join(' ');
}
