/** Formats JSON in the style of the sandbox's console, in bounded length. */

import type { Json } from '#/engine/sim';
import type { ValueText } from './debug-trace';

const MAX_LENGTH = 160;
const MAX_ITEMS = 50;

export const shorten = (text: string, length = MAX_LENGTH): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

/** Formats a value on one line, such as `{ term: 2, leader: 'a' }`. */
export function formatValue(value: Json | undefined, length = MAX_LENGTH): string {
  if (typeof value === 'string')
    return shorten(`'${JSON.stringify(value.slice(0, length)).slice(1, -1).replaceAll('\\"', '"')}'`, length);
  if (typeof value !== 'object' || value === null) return String(value);
  const isList = Array.isArray(value);
  let text = '';
  for (const [key, item] of Object.entries(isList ? value.slice(0, length) : value)) {
    if (text.length >= length) break;
    const name = isList ? '' : `${/^[\w$]+$/.test(key) ? key : formatValue(key)}: `;
    text += `${text && ', '}${name}${formatValue(item, length - text.length)}`;
  }
  return shorten(isList ? `[${text}]` : text ? `{ ${text} }` : '{}', length);
}

/** Of a long collection it lists the end, where a log changes. */
export function describeValue(value: Json, hasItems: boolean): ValueText {
  const summary = formatValue(value);
  const keys = hasItems && typeof value === 'object' && value !== null ? Object.keys(value) : [];
  const items = keys
    .slice(-MAX_ITEMS)
    .map((key) => shorten(`${key}: ${formatValue((value as Record<string, Json>)[key])}`));
  if (keys.length > MAX_ITEMS) items.unshift(`… ${keys.length - MAX_ITEMS} more`);
  return items.length > 0 ? { summary, items } : { summary };
}
