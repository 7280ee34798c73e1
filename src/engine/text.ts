/** Formats numbers, lists and words for sentences in British English. */

import { second } from './units';

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Adds thousands separators: "1240.25" becomes "1,240.25". */
export const groupDigits = (digits: string): string => digits.replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',');

/** Formats a number as "12,345", without rounding it. */
export const formatNumber = (value: number): string => groupDigits(String(value));

/** Formats "1 order" or "2 orders". */
export const formatCount = (count: number, singular: string, plural = `${singular}s`): string =>
  `${formatNumber(count)} ${count === 1 ? singular : plural}`;

/** Formats "once", "twice" or "3 times". */
export const formatTimes = (count: number): string => ['once', 'twice'][count - 1] ?? `${count} times`;

/** Formats a fraction as "12.5 %", rounded to at most `decimals` places. */
export const formatPercent = (fraction: number, decimals = 0): string =>
  `${Number((fraction * 100).toFixed(decimals))} %`;

const MINUTE_US = 60 * second;
const HOUR_US = 60 * MINUTE_US;
const DAY_US = 24 * HOUR_US;
const YEAR_US = 365 * DAY_US;
/** Longer times are hard to read in seconds. */
const MAX_SECONDS_US = 5 * MINUTE_US;

/** Formats a duration in microseconds as "250 ms", "2.5 s", "12 min", "24 h", "3.5 days" or "2.7 years". */
export function formatDuration(us: number): string {
  const round = (unitUs: number) => Math.round(us / (unitUs / 10)) / 10;
  if (us < 999_500) return `${Math.round(us / 1000)} ms`;
  if (us < MAX_SECONDS_US) return `${round(second)} s`;
  if (us < 2 * HOUR_US) return `${round(MINUTE_US)} min`;
  if (us < 2 * DAY_US) return `${round(HOUR_US)} h`;
  return us < 2 * YEAR_US ? `${round(DAY_US)} days` : `${round(YEAR_US)} years`;
}

function formatDecimal(value: number, maxDecimals: number): string {
  return String(Number(value.toFixed(maxDecimals)));
}

/** Formats microseconds more precisely than `formatDuration`: "84.3 ms", "1,240 ms", "12.5 s", "2 d 3 h 5.6 s". */
export function formatTime(us: number): string {
  const ms = Math.abs(us) / 1000;
  const sign = us < 0 ? '−' : '';
  if (ms < 10) return `${sign}${formatDecimal(ms, 2)} ms`;
  if (ms < 1000) return `${sign}${formatDecimal(ms, 1)} ms`;
  if (ms < 10_000) return `${sign}${groupDigits(String(Math.round(ms)))} ms`;
  if (ms < HOUR_US / 1000) return `${sign}${groupDigits(formatDecimal(ms / 1000, 2))} s`;
  const centiseconds = Math.round(ms / 10);
  const count = (unitUs: number) => Math.floor(centiseconds / (unitUs / 10_000));
  const parts = [
    [count(DAY_US), 'd'],
    [count(HOUR_US) % 24, 'h'],
    [count(MINUTE_US) % 60, 'min'],
    [(centiseconds % 6_000) / 100, 's'],
  ] as const;
  return (
    sign + parts.flatMap(([value, unit]) => (value > 0 ? `${formatNumber(value)} ${unit}` : [])).join(' ')
  );
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth'];

/** Returns "first" to "ninth", then "10th" and so on. */
export function formatOrdinal(n: number): string {
  const suffix = Math.floor(n / 10) % 10 === 1 ? undefined : ['st', 'nd', 'rd'][(n % 10) - 1];
  return ORDINALS[n - 1] ?? `${n}${suffix ?? 'th'}`;
}

/** Formats JSON data for a sentence: a string without quotes, and null as "nothing". */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') return value;
  if (value === null || value === undefined) return 'nothing';
  return JSON.stringify(value);
}

/**
 * Formats "A", "A and B" or "A, B and C". An empty list gives "".
 * `Intl.ListFormat` would block the page while it loads its locale, for about 15 ms on a laptop.
 */
export function formatList(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  if (items.length < 2) return items[0] ?? '';
  return `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
}

/**
 * Formats "Server A" or "Servers A and B", because a bare "A" at the start of a sentence reads as the article.
 * Names that aren't letters, such as "Dublin", get no noun.
 */
export function formatNamed(noun: string, ...names: readonly string[]): string {
  const list = formatList(names);
  return /^[A-Z]$/.test(names[0] ?? '') ? `${noun}${names.length > 1 ? 's' : ''} ${list}` : list;
}

export const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
