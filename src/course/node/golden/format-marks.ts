/** The notation of the golden files. */

import { createHash } from 'node:crypto';
import type { Mark, Token } from '#/engine/contracts/scene';

/** Hashes data, whatever the order of its keys and the last digits of its fractions. */
export function hash(data: unknown): string {
  const json = JSON.stringify(data, (_key, value) => {
    if (typeof value === 'number') return Math.round(value * 1_000);
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  return createHash('sha256').update(json).digest('hex').slice(0, 8);
}

/** Lists equal items once: "a ×2, b". */
export function formatList(items: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return [...counts].map(([item, count]) => (count > 1 ? `${item} ×${count}` : item)).join(', ');
}

export const formatToken = ({ glyph, text, tone, look }: Token): string =>
  [glyph, text && `“${text}”`, tone, look].filter(Boolean).join(' ') || 'blank';

function formatShape(mark: Mark): string {
  switch (mark.type) {
    case 'text':
    case 'token':
      return formatToken(mark);
    case 'glyph':
      return `${mark.count ?? 1} ${formatToken(mark)}`;
    case 'person':
      return `${mark.name} ${mark.mood}`;
    case 'dots':
      return `dots (${formatList(mark.items.map((item) => formatToken(item ?? {})))})`;
    case 'body':
    case 'arrow':
    case 'arc':
      return `${mark.type} ${mark.tone ?? 'plain'}`;
    case 'timer':
    case 'dial':
      return mark.type;
  }
}

export const formatMark = (mark: Mark): string =>
  mark.node ? `${mark.node}: ${formatShape(mark)}` : formatShape(mark);

/** Returns a line with the marks that only `after` has, and one with those that only `before` has. */
export function formatChanges(before: readonly string[], after: readonly string[]): string[] {
  const removed = [...before];
  const added: string[] = [];
  for (const item of after) {
    if (removed.includes(item)) removed.splice(removed.indexOf(item), 1);
    else added.push(item);
  }
  return [
    added.length > 0 && `  + ${formatList(added)}`,
    removed.length > 0 && `  - ${formatList(removed)}`,
  ].filter((line) => line !== false);
}
