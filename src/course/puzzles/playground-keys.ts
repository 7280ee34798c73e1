/** The names of a playground's steps in the progress, and when they tick the lesson's playground. */

import { isRoundKey } from './sandbox-keys';

const STEP_COUNT = 3;

/** Steps are saved among the puzzles' plays. No puzzle's id has a slash, so no score counts them. */
export const getStepKey = (slug: string, stepId: string): string => `${slug}/playground ${stepId}`;

/** Without a slug, any lesson's steps match. */
export const isPlaygroundKey = (key: string, slug = key.split('/')[0] ?? ''): boolean =>
  key.startsWith(getStepKey(slug, ''));

/**
 * True once three steps are done, whether today's or an earlier release's, or any round of the sandbox that the playground has replaced was won.
 * @param puzzleIds Those of the lesson. Rounds were saved under one of them.
 * @param wonKeys The keys of all plays that the learner has won.
 */
export const hasWonPlayground = (
  slug: string,
  puzzleIds: readonly string[],
  wonKeys: readonly string[],
): boolean =>
  wonKeys.filter((key) => isPlaygroundKey(key, slug)).length >= STEP_COUNT ||
  wonKeys.some((key) => isRoundKey(key) && puzzleIds.includes(key.split('/')[0] ?? ''));
