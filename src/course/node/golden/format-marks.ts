/** The notation of the golden files. */

import type { Mark, Token } from '#/engine/contracts/scene';
import type { Json } from '#/engine/sim';
import { DIGEST_START, formatDigest, hashInt, hashString, hashValue } from '#/engine/sim/trace/digest';

/** Spreads each bit over the word, as MurmurHash3 does, so that a sum of hashes doesn't cancel out. */
function avalanche(word: number): number {
  const mixed = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}

function hashData(digest: number, value: unknown): number {
  if (typeof value === 'number') return avalanche(hashValue(digest, Math.round(value * 1_000)));
  if (typeof value !== 'object' || value === null) return hashValue(digest, value as Json);
  if (Array.isArray(value)) return value.reduce(hashData, hashInt(digest, value.length));
  let sum = 0;
  for (const key of Object.keys(value)) {
    const field = (value as Record<string, unknown>)[key];
    if (field !== undefined) sum += avalanche(hashData(hashString(DIGEST_START, key), field));
  }
  return avalanche(hashInt(digest, sum));
}

/** Hashes data, whatever the order of its keys and the last digits of its fractions. */
export const hash = (data: unknown): string => formatDigest(hashData(DIGEST_START, data));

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
