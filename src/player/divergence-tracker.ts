/**
 * Finds where two runs diverge. Entries are compared incrementally, each once, so a call only costs what is
 * new. Entries that were evicted before they could be compared are skipped.
 */

import { type Divergence, type Entry, findDivergenceFrom, firstEntryId, totalEntryCount } from '#/sim';
import type { PlayerState } from './store';

export interface ComparableRun {
  trace(): readonly Entry[];
  readonly store: { getState(): Pick<PlayerState, 'recordingId' | 'branch'> };
}

interface ComparisonProgress {
  readonly key: string;
  /** The ids of the first entries that have not been compared. */
  left: number;
  right: number;
  divergence: Divergence | null;
}

const getBranchKey = ({ store }: ComparableRun): string =>
  `${store.getState().recordingId}:${store.getState().branch}`;

export class DivergenceTracker {
  private readonly progressByRun = new WeakMap<object, ComparisonProgress>();

  /** Returns the first pair of entries that differ, up to the cursors of both runs. */
  find(left: ComparableRun, right: ComparableRun): Divergence | null {
    const key = `${getBranchKey(left)} ${getBranchKey(right)}`;
    let progress = this.progressByRun.get(right);
    if (progress?.key !== key) {
      progress = { key, left: 0, right: 0, divergence: null };
      this.progressByRun.set(right, progress);
    }
    const [a, b] = [left.trace(), right.trace()];
    if (!progress.divergence) return this.compare(progress, a, b);
    const isReached = progress.left < totalEntryCount(a) && progress.right < totalEntryCount(b);
    return isReached ? progress.divergence : null;
  }

  private compare(progress: ComparisonProgress, a: readonly Entry[], b: readonly Entry[]): Divergence | null {
    const [i, j] = [progress.left - firstEntryId(a), progress.right - firstEntryId(b)];
    if (i < 0 || j < 0 || i > a.length || j > b.length) return null;
    const result = findDivergenceFrom(a, b, i, j);
    progress.left = firstEntryId(a) + result.left;
    progress.right = firstEntryId(b) + result.right;
    progress.divergence = result.divergence;
    if (result.divergence) return result.divergence;
    // The runs share a cursor, so an entry that only one of them has is a divergence.
    const [left, right] = [a[result.left] ?? null, b[result.right] ?? null];
    return left || right ? { left, right } : null;
  }
}
