/** The learner's designs and systems, as stored in their progress. Each is an opaque text, so progress needs no editor. */

import { compareText } from './exercise-progress';

export interface StoredDesign {
  /** Only one tab ever saves to an id, so merging never has to choose between two edits. */
  readonly id: string;
  /** Counts the saves to this id. It decides merges, so they don't depend on the clock. */
  readonly revision: number;
  /** Null once this revision is deleted or replaced, which keeps other tabs from bringing it back. */
  readonly source: string | null;
  /** In epoch milliseconds. */
  readonly updatedAtMs: number;
}

export type StoredDesigns = readonly StoredDesign[];

/** Keeps the latest revision of each id, oldest first. Commutative and idempotent. */
export function mergeDesigns(first: StoredDesigns, second: StoredDesigns): StoredDesigns {
  // Among copies of one revision, a deletion wins, and then the earlier time, which corrects a future date.
  const ranked = [...first, ...second].sort(
    (a, b) =>
      a.revision - b.revision || compareText(b.source ?? '', a.source ?? '') || b.updatedAtMs - a.updatedAtMs,
  );
  const latestById = new Map(ranked.map((design) => [design.id, design]));
  return [...latestById.values()].sort((a, b) => a.updatedAtMs - b.updatedAtMs || compareText(a.id, b.id));
}

/** Stores the next revision of an id. */
export function writeDesign(
  designs: StoredDesigns,
  { id, source, updatedAtMs }: Omit<StoredDesign, 'revision'>,
): StoredDesigns {
  const revision = (designs.find((design) => design.id === id)?.revision ?? 0) + 1;
  return mergeDesigns(designs, [{ id, revision, source, updatedAtMs }]);
}

/** Lists the designs whose text `others` doesn't have. */
export function listMissingDesigns(designs: StoredDesigns, others: StoredDesigns): StoredDesigns {
  const sources = new Set(others.map(({ source }) => source));
  return designs.filter(({ source }) => source !== null && !sources.has(source));
}
