/**
 * A learner's work on one coding exercise. The exercises are retired, so nothing edits it any more. It is still read,
 * merged and exported, so that no code is lost.
 */

export interface DraftVersion {
  /** Only one tab ever writes to an id, so merging never has to choose between two edits. */
  readonly id: string;
  /** Counts the writes to this id. It decides merges, so they don't depend on the clock. */
  readonly revision: number;
}

export interface Draft extends DraftVersion {
  readonly source: string;
  /** In epoch milliseconds. */
  readonly updatedAtMs: number;
  /** True if this code passed the test. */
  readonly hasPassed: boolean;
}

export interface ExerciseProgress {
  /** Oldest first, each with different code. */
  readonly drafts: readonly Draft[];
  /** Tombstones, which keep other tabs from bringing a removed draft back. A later revision overrides one. */
  readonly removed: readonly DraftVersion[];
  /** Number of hints shown. */
  readonly hints: number;
  readonly isSolved: boolean;
  /** True if our solution was opened before the exercise was solved. */
  readonly hasViewedSolution: boolean;
  /** True if it was opened afterwards. */
  readonly hasComparedSolution: boolean;
}

export const emptyExerciseProgress: ExerciseProgress = {
  drafts: [],
  removed: [],
  hints: 0,
  isSolved: false,
  hasViewedSolution: false,
  hasComparedSolution: false,
};

export const createDraftId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

export const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

const compareByAge = (a: Draft, b: Draft): number => a.updatedAtMs - b.updatedAtMs || compareText(a.id, b.id);

/** Keeps the latest revision of each draft, and identical drafts once. Commutative and idempotent. */
export function mergeExercises(first: ExerciseProgress, second: ExerciseProgress): ExerciseProgress {
  const removed = new Map<string, number>();
  const remove = ({ id, revision }: DraftVersion) =>
    removed.set(id, Math.max(revision, removed.get(id) ?? 0));
  for (const version of [...first.removed, ...second.removed]) remove(version);

  // Copies of one revision differ in time only if a future date was corrected. The earlier time wins.
  const versions = [...first.drafts, ...second.drafts].sort(
    (a, b) => a.revision - b.revision || b.updatedAtMs - a.updatedAtMs || compareText(a.source, b.source),
  );
  const latestById = new Map(versions.map((draft) => [draft.id, draft]));
  const latest = [...latestById.values()]
    .filter(({ id, revision }) => revision > (removed.get(id) ?? -1))
    .sort(compareByAge);

  const bySource = new Map<string, Draft[]>();
  for (const draft of latest) {
    if (!bySource.has(draft.source)) bySource.set(draft.source, []);
    bySource.get(draft.source)?.push(draft);
  }
  const drafts = [...bySource.values()].map((copies) => {
    const newest = copies.at(-1) as Draft;
    if (copies.length === 1) return newest;
    // Any copy's tab may edit it further, so the code moves to an id that no tab writes to.
    for (const copy of copies) remove(copy);
    const hasPassed = copies.some((copy) => copy.hasPassed);
    // Derived, so that tabs which merge the same copies agree on it.
    let id = `${newest.id}.${newest.revision}${hasPassed ? 'p' : ''}`;
    while (removed.has(id) || latestById.has(id)) id += '+';
    return { ...newest, id, revision: 0, hasPassed };
  });
  return {
    drafts: drafts.sort(compareByAge),
    removed: [...removed].map(([id, revision]) => ({ id, revision })).sort((a, b) => compareText(a.id, b.id)),
    hints: Math.max(first.hints, second.hints),
    isSolved: first.isSolved || second.isSolved,
    hasViewedSolution: first.hasViewedSolution || second.hasViewedSolution,
    hasComparedSolution: first.hasComparedSolution || second.hasComparedSolution,
  };
}
