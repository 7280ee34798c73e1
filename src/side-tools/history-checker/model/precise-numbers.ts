/**
 * Handles numbers and timestamps that a double cannot hold, such as nanosecond epochs. Parsers keep them as
 * strings, and times are converted to offsets from the earliest.
 */

import type { Json } from '#/engine/sim';

const NUMBER = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d{1,4}))?$/;
const ISO_DATE =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,12}))?(?:Z|([+-])(\d\d):?(\d\d))?$/;
/** Times with a larger decimal exponent are rejected. */
const MAX_EXPONENT = 30;

/** False for a number so large that a difference or a position on the timeline could overflow. */
export const isInTimeRange = (time: number): boolean => Math.abs(time) <= Number(`1e${MAX_EXPONENT}`);

/** The number sign × digits × 10^power, where `digits` has no leading or trailing zeros. */
interface Decimal {
  readonly sign: string;
  readonly digits: string;
  readonly power: number;
}

function parseDecimal(text: string): Decimal | null {
  const match = NUMBER.exec(text);
  if (!match) return null;
  const [, sign = '', integer = '', fraction = '', exponent = '0'] = match;
  const digits = `${integer}${fraction}`.replace(/^0+/, '');
  const trimmed = digits.replace(/0+$/, '');
  if (trimmed === '') return { sign: '', digits: '0', power: 0 };
  return {
    sign,
    digits: trimmed,
    power: Number(exponent) - fraction.length + digits.length - trimmed.length,
  };
}

/** Returns true if a numeric literal survives conversion to a double and back. */
export function isLosslessNumber(text: string): boolean {
  const [written, roundTripped] = [parseDecimal(text), parseDecimal(String(Number(text)))];
  if (!written || !roundTripped) return false;
  return (
    written.sign === roundTripped.sign &&
    written.digits === roundTripped.digits &&
    written.power === roundTripped.power
  );
}

/** Parses a number, a numeric string, or an ISO 8601 date (as milliseconds since the epoch). */
function parseTime(value: Json): Decimal | null {
  if (typeof value === 'number') return parseDecimal(String(value));
  if (typeof value !== 'string') return null;
  const match = ISO_DATE.exec(value);
  if (!match) return parseDecimal(value);
  const [year, month, day, hour, minute, second] = match.slice(1, 7).map(Number) as number[];
  const zoneMinutes = (Number(match[9] ?? 0) * 60 + Number(match[10] ?? 0)) * (match[8] === '-' ? -1 : 1);
  const ms = Date.UTC(
    year as number,
    (month as number) - 1,
    day,
    hour,
    (minute as number) - zoneMinutes,
    second,
  );
  return parseDecimal(`${ms / 1000}${match[7] === undefined ? '' : `.${match[7]}`}e3`);
}

export const isTime = (value: Json | undefined): boolean => value !== undefined && parseTime(value) !== null;

/** Returns 0 for a Unix time of the years 2001 to 2096 in seconds, 1 in milliseconds, and so on. Otherwise -1. */
function getEpochUnit(value: Json): number {
  const time = typeof value === 'number' ? null : parseTime(value);
  const size = time ? Number(`${time.digits}e${time.power}`) : Number(value);
  return [1, 1e3, 1e6, 1e9].findIndex((perSecond) => size >= 1e9 * perSecond && size < 4e9 * perSecond);
}

/**
 * Finds Unix times in different units, which would put one client decades before another.
 * @param values Null for a missing time.
 * @returns The index of the first time in a second unit, or -1.
 */
export function findOtherUnit(values: readonly Json[]): number {
  let firstUnit: number | undefined;
  let found = -1;
  for (const [index, value] of values.entries()) {
    if (value === null) continue;
    const unit = getEpochUnit(value);
    if (unit < 0) return -1;
    firstUnit ??= unit;
    if (unit !== firstUnit && found < 0) found = index;
  }
  return found;
}

export const OTHER_UNIT_REASON =
  'Its time is in another unit than the earlier ones, such as seconds beside milliseconds. Give all times in one unit.';

interface NormalizedTimes {
  /** The converted times, in input order; null for invalid ones. */
  readonly times: readonly (number | null)[];
  /** The earliest time, as written in the input, if `times` are offsets from it. Null if they are unchanged. */
  readonly baseTime: string | null;
}

/** Converts times to numbers, preserving their order. Numbers in range are unchanged, unless some time is not one. */
export function normalizeTimes(values: readonly Json[]): NormalizedTimes {
  if (values.every((time) => (typeof time === 'number' ? isInTimeRange(time) : typeof time !== 'string'))) {
    return { times: values.map((time) => (typeof time === 'number' ? time : null)), baseTime: null };
  }
  const decimals = values.map(parseTime);
  const minPower = decimals.reduce((min, time) => Math.min(min, time?.power ?? 0), 0);
  const scaled = decimals.map((time) => {
    if (!time || minPower < -MAX_EXPONENT || time.power > MAX_EXPONENT) return null;
    return BigInt(`${time.sign}${time.digits}${'0'.repeat(time.power - minPower)}`);
  });
  const sorted = scaled.filter((time) => time !== null);
  sorted.sort((x, y) => Number(x - y));
  const first = sorted[0] ?? 0n;
  const isSafeSpan = (sorted.at(-1) ?? 0n) - first <= BigInt(Number.MAX_SAFE_INTEGER);
  // If the span exceeds a safe integer, use ranks: only the order matters.
  const ranks = isSafeSpan ? null : new Map([...new Set(sorted)].map((time, rank) => [time, rank]));
  const toNumber = (time: bigint) => ranks?.get(time) ?? Number(time - first);
  return {
    times: scaled.map((time) => (time === null ? null : toNumber(time))),
    baseTime: String(values[scaled.indexOf(first)] ?? ''),
  };
}
