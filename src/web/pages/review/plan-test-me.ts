import { DRILLS } from '#/course/drills/drills';
import { TEST_LEVEL } from '#/web/pages/course/case-results';
import { hasLesson, topics } from '#/web/pages/course/course-outline';
import { drawCaseId } from '#/web/pages/drill/draw-case-id';
import { getProgressStore } from '#/web/progress';
import { shuffle } from '#/web/question/shuffle';
import { loadPools } from './load-pools';
import { selectTestMe } from './select-questions';
import type { SessionPlan } from './use-session';

export const TEST_ME_LENGTH = 15;
const MAX_CASES = 3;

/** Loads some lessons and plans a test on them. Resolves to null if any can't be fetched. */
export async function planTestMe(slugs: readonly string[]): Promise<SessionPlan | null> {
  const { ready, store } = getProgressStore();
  const [{ pools, missingCount }] = await Promise.all([loadPools(slugs), ready]);
  if (missingCount > 0) return null;
  const seed = String(Math.random());
  const drills = DRILLS.filter(({ lessons }) => slugs.includes(lessons[0]));
  const cases = shuffle(drills, ({ id }) => id, seed)
    .slice(0, MAX_CASES)
    .map((drill) => ({ drill, caseId: drawCaseId(drill, TEST_LEVEL) }));
  const byTopic = topics.map((topic) => pools.filter(({ slug }) => hasLesson(topic, slug)));
  const questions = selectTestMe(byTopic, store.getState().progress, TEST_ME_LENGTH - cases.length, seed);
  return { mode: 'test-me', questions, cases };
}
