/**
 * Escapes control and format characters in untrusted text. They could inject terminal escape sequences or
 * reverse the text direction. Escaping them (`\u202e`) instead of removing them keeps distinct names
 * distinct.
 */

/** Excludes newline, tab, soft hyphen and the zero-width joiners. */
const INVISIBLE = /(?![\n\t\u00ad\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

const toUnicodeEscape = (char: string): string =>
  Array.from({ length: char.length }, (_, i) => char.charCodeAt(i))
    .map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`)
    .join('');

export const escapeInvisible = (text: string): string => text.replace(INVISIBLE, toUnicodeEscape);

/** Applies `escapeInvisible` to every string and key in nested objects, arrays and Maps. */
export function escapeInvisibleDeep<T>(value: T): T {
  if (typeof value === 'string') return escapeInvisible(value) as T;
  if (Array.isArray(value)) return value.map(escapeInvisibleDeep) as T;
  if (value instanceof Map) return new Map([...value].map((pair) => escapeInvisibleDeep(pair))) as T;
  if (value === null || typeof value !== 'object' || Object.getPrototypeOf(value) !== Object.prototype) {
    return value;
  }
  return Object.fromEntries(Object.entries(value).map((pair) => escapeInvisibleDeep(pair))) as T;
}

/** Returns true if the text contains invisible characters, or escape sequences that may decode to them. @sideTools */
export const mayContainInvisible = (text: string): boolean =>
  text.search(INVISIBLE) >= 0 || /\\[ubfr]/.test(text);
