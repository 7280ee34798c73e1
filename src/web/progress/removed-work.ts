/** Finds what a learner made with features that the course no longer has. */

import { isSandboxKey } from '#/course/puzzles/sandbox-keys';
import type { Progress } from './progress';

/** Lists the stored texts of the designs that aren't deleted, the newest first. */
export const listSavedDesigns = ({ designs }: Progress): string[] => [
  ...new Set(designs.flatMap(({ source }) => source ?? []).reverse()),
];

/** Lists the plays of sandboxes that have any move, by their keys. */
export const listSavedAttacks = ({ puzzles }: Progress) =>
  Object.entries(puzzles).filter(
    ([key, { moves, best }]) => isSandboxKey(key) && (moves.length > 0 || best?.length),
  );

export const hasRemovedWork = (progress: Progress): boolean =>
  Object.values(progress.exercises).some(({ drafts }) => drafts.length > 0) ||
  listSavedDesigns(progress).length > 0 ||
  listSavedAttacks(progress).length > 0;
