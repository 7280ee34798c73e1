/**
 * Numbers and times with all their digits. What a clock of nanoseconds says has more of them than a number here can
 * hold, so readers keep such numbers as texts, and times are counted from the first of them.
 */

import type { Json } from '#/sim';

const NUMBER = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d{1,4}))?$/;
const MOMENT =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,12}))?(?:Z|([+-])(\d\d):?(\d\d))?$/;
/** No clock has a finer or a longer scale. */
const MOST_PLACES = 30;

/** A number as digits without zeros at their ends, and the power of ten of the last of them. */
interface Decimal {
  readonly sign: string;
  readonly digits: string;
  readonly power: number;
}

function decimalOf(text: string): Decimal | null {
  const hit = NUMBER.exec(text);
  if (!hit) return null;
  const [, sign = '', whole = '', part = '', exponent = '0'] = hit;
  const digits = `${whole}${part}`.replace(/^0+/, '');
  const short = digits.replace(/0+$/, '');
  if (short === '') return { sign: '', digits: '0', power: 0 };
  return { sign, digits: short, power: Number(exponent) - part.length + digits.length - short.length };
}

/** Whether a number, as it is written, is still the same when it is kept as one. */
export function keepsItsDigits(text: string): boolean {
  const [written, kept] = [decimalOf(text), decimalOf(String(Number(text)))];
  if (!written || !kept) return false;
  return written.sign === kept.sign && written.digits === kept.digits && written.power === kept.power;
}

/** A time as a decimal: a number, a text that is one, or a date, which is counted in milliseconds. */
function timeOf(value: Json): Decimal | null {
  if (typeof value === 'number') return decimalOf(String(value));
  if (typeof value !== 'string') return null;
  const hit = MOMENT.exec(value);
  if (!hit) return decimalOf(value);
  const [year, month, day, hour, minute, second] = hit.slice(1, 7).map(Number) as number[];
  const ahead = (Number(hit[9] ?? 0) * 60 + Number(hit[10] ?? 0)) * (hit[8] === '-' ? -1 : 1);
  const ms = Date.UTC(year as number, (month as number) - 1, day, hour, (minute as number) - ahead, second);
  return decimalOf(`${ms / 1000}${hit[7] === undefined ? '' : `.${hit[7]}`}e3`);
}

export const isTime = (value: Json | undefined): boolean => value !== undefined && timeOf(value) !== null;

export interface TimeLine {
  /** Of each time given, in their order; null for what is no time. */
  readonly times: readonly (number | null)[];
  /** What they are counted from, as it is written; null where they are as they were. */
  readonly from: string | null;
}

/** Times as numbers in the same order. Where all are numbers that lost nothing, they stay as they are. */
export function timeLine(given: readonly Json[]): TimeLine {
  if (given.every((time) => typeof time !== 'string')) {
    return { times: given.map((time) => (typeof time === 'number' ? time : null)), from: null };
  }
  const decimals = given.map(timeOf);
  const fine = decimals.reduce((least, time) => Math.min(least, time?.power ?? 0), 0);
  const scaled = decimals.map((time) => {
    if (!time || fine < -MOST_PLACES || time.power > MOST_PLACES) return null;
    return BigInt(`${time.sign}${time.digits}${'0'.repeat(time.power - fine)}`);
  });
  const known = scaled.filter((time) => time !== null);
  known.sort((x, y) => (x < y ? -1 : x > y ? 1 : 0));
  const first = known[0] ?? 0n;
  const isShort = (known.at(-1) ?? 0n) - first <= BigInt(Number.MAX_SAFE_INTEGER);
  // Only the order counts, and for a longer time than that it is all that is kept.
  const places = isShort ? null : new Map([...new Set(known)].map((time, place) => [time, place]));
  const numberOf = (time: bigint) => places?.get(time) ?? Number(time - first);
  return {
    times: scaled.map((time) => (time === null ? null : numberOf(time))),
    from: String(given[scaled.indexOf(first)] ?? ''),
  };
}
