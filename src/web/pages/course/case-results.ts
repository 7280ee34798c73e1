/** Where a learner stands in the generated cases of the final test. */

import type { Level } from '#/course/drills/case-code';
import { DRILLS, type DrillId, type ListedDrill } from '#/course/drills/drills';
import { DRILL_SLUG, findTestAnswer, listTestAnswers } from '#/web/pages/review/practice-answers';
import type { Progress } from '#/web/progress';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { getTestContents } from './test-contents';

const TESTED_DRILLS: readonly DrillId[] = ['linearizable-order', 'lamport-stamps'];
export const TEST_LEVEL: Level = 2;

export interface CaseResult {
  readonly drill: ListedDrill;
  /** Undefined until a case has been answered. */
  readonly test: { readonly result: FirstAttemptResult; readonly isRetake: boolean } | undefined;
}

/** Lists the drills that this learner's test has. It has none if its questions were all answered before it had cases. */
export function listCaseResults(progress: Progress): CaseResult[] {
  const tookFirstVersion = getTestContents(progress).lessons.every(({ slug }) =>
    listTestAnswers(progress, slug).some(({ testVersion = 1 }) => testVersion === 1),
  );
  const answers = listTestAnswers(progress, DRILL_SLUG);
  return DRILLS.filter(({ id }) => TESTED_DRILLS.includes(id))
    .map((drill) => ({ drill, test: findTestAnswer(answers.filter(({ cardId }) => cardId === drill.id)) }))
    .filter(({ test }) => test || !tookFirstVersion);
}
