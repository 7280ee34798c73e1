/** The names of a playground's goals in the progress, and when they tick the lesson's step. */

import { isRoundKey } from './sandbox-keys';

const GOAL_COUNT = 3;

/** Goals are saved among the puzzles' plays. No puzzle's id has a slash, so no score counts them. */
export const getGoalKey = (slug: string, goalId: string): string => `${slug}/playground ${goalId}`;

/** Without a slug, any lesson's goals match. */
export const isPlaygroundKey = (key: string, slug = key.split('/')[0] ?? ''): boolean =>
  key.startsWith(getGoalKey(slug, ''));

/**
 * True once all goals are met, or any round of the sandbox that the playground has replaced was won.
 * @param puzzleIds Those of the lesson. Rounds were saved under one of them.
 * @param wonKeys The keys of all plays that the learner has won.
 */
export const hasWonPlayground = (
  slug: string,
  puzzleIds: readonly string[],
  wonKeys: readonly string[],
): boolean =>
  wonKeys.filter((key) => isPlaygroundKey(key, slug)).length >= GOAL_COUNT ||
  wonKeys.some((key) => isRoundKey(key) && puzzleIds.includes(key.split('/')[0] ?? ''));
