/** Formats JSON in the style of the sandbox's console, in bounded length. */

import type { Json } from '#/engine/sim';
import type { ValueText } from './debug-trace';

const MAX_LENGTH = 160;
const MAX_ITEMS = 50;
const MAX_NESTED_FIELDS = 12;

export const shorten = (text: string, length = MAX_LENGTH): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

/** Formats a value on one line, such as `{ term: 2, leader: 'a' }`. */
export function formatLiteral(value: Json | undefined, length = MAX_LENGTH): string {
  if (typeof value === 'string')
    return shorten(`'${JSON.stringify(value.slice(0, length)).slice(1, -1).replaceAll('\\"', '"')}'`, length);
  if (typeof value !== 'object' || value === null) return String(value);
  const isList = Array.isArray(value);
  let text = '';
  for (const [key, item] of Object.entries(isList ? value.slice(0, length) : value)) {
    if (text.length >= length) break;
    const name = isList ? '' : `${/^[\w$]+$/.test(key) ? key : formatLiteral(key)}: `;
    text += `${text && ', '}${name}${formatLiteral(item, length - text.length)}`;
  }
  if (isList) return shorten(`[${text}]`, length);
  return shorten(text ? `{ ${text} }` : '{}', length);
}

/**
 * Of a long collection it lists the end, where a log changes.
 * @param levels How deep its items go. Only the fields of a small object get items of their own.
 */
export function describeValue(value: Json, levels: number): ValueText {
  const summary = formatLiteral(value);
  const keys = levels > 0 && typeof value === 'object' && value !== null ? Object.keys(value) : [];
  const childLevels = Array.isArray(value) || keys.length > MAX_NESTED_FIELDS ? 0 : levels - 1;
  const items = keys
    .slice(-MAX_ITEMS)
    .map(
      (key) =>
        [shorten(key), describeValue((value as Record<string, Json>)[key] as Json, childLevels)] as const,
    );
  if (keys.length > MAX_ITEMS) items.unshift(['…', { summary: `${keys.length - MAX_ITEMS} more` }]);
  return items.length > 0 ? { summary, items } : { summary };
}

/** Returns all that is known of a value, with one line per item. */
export const formatInFull = ({ summary, items }: ValueText): string =>
  items?.map(([key, item]) => `${key}: ${formatInFull(item)}`).join('\n') ?? summary;

export const countItems = ({ items = [] }: ValueText): number =>
  items.reduce((sum, [, item]) => sum + 1 + countItems(item), 0);
