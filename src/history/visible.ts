/**
 * Characters that nobody sees and that change what is seen: they move a terminal's cursor, colour it, rename its window,
 * or turn the order of a sentence round. In what comes from others they are written out, `\u202e`, so that two names
 * that differ stay different.
 */

/** Control and format characters, without line ends, tabs and those that join or part the letters of a word. */
const HIDDEN = /(?![\n\t\u00ad\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

const writtenOut = (sign: string): string =>
  Array.from({ length: sign.length }, (_, i) => sign.charCodeAt(i))
    .map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`)
    .join('');

export const visible = (text: string): string => text.replace(HIDDEN, writtenOut);

/** The same for every text within plain data, lists and maps. */
export function allVisible<T>(value: T): T {
  if (typeof value === 'string') return visible(value) as T;
  if (Array.isArray(value)) return value.map(allVisible) as T;
  if (value instanceof Map) return new Map([...value].map((pair) => allVisible(pair))) as T;
  if (value === null || typeof value !== 'object' || Object.getPrototypeOf(value) !== Object.prototype) {
    return value;
  }
  return Object.fromEntries(Object.entries(value).map((pair) => allVisible(pair))) as T;
}

/** Whether a file may hold such characters, as they are or written out. */
export const mayHide = (text: string): boolean => text.search(HIDDEN) >= 0 || /\\[ubfr]/.test(text);
