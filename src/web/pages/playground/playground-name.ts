/** A playground's name in an address: its lesson's slug, as in `raft`, with a larger size, as in `raft-5`. */

import { hasPlayground } from './load-playground';

/** The size is null for the lesson's own. */
export function parsePlaygroundName(name: string): { slug: string; size: number | null } {
  const [, slug, size] = /^(.+)-(\d+)$/.exec(name) ?? [];
  return slug && !hasPlayground(name) ? { slug, size: Number(size) } : { slug: name, size: null };
}

export const formatPlaygroundName = (slug: string, size: number | null): string =>
  size === null ? slug : `${slug}-${size}`;
