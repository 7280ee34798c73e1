/** Reads and saves a student's answers to their assigned cases. */

import { type CaseId, formatCaseCode } from '#/course/drills/case-code';
import { generateCase } from '#/course/drills/generators';
import { getSkillState, gradeFirstAttempt } from '#/course/grading/skill-grader';
import { getProgressStore, type Progress } from '#/web/progress';
import { getCaseProgress } from '#/web/progress/drill-progress';
import type { SavedResponses } from '#/web/question/question-panel-props';
import { listAssignedCases } from '../model/assigned-cases';
import { type AssignedDrill, type Assignment, findAssignedDrill } from '../model/assignment';

/** Apart from the student's practice, which would otherwise offer a graded case as its own. */
const getProgressKey = ({ id }: AssignedDrill) => `${id}/assigned`;

export interface AssignedCase {
  readonly caseId: CaseId;
  readonly saved: SavedResponses;
  /** The responses up to the first miss, or all of them if there was none. */
  readonly firstResponses: readonly string[];
  /** True once it is solved or missed. */
  readonly isAnswered: boolean;
}

/** Returns a student's cases with their work. It is empty if this release can't generate them. */
export function listAssignedWork(
  progress: Progress,
  assigned: AssignedDrill,
  assignment: Assignment,
  student: string,
): AssignedCase[] {
  const drill = findAssignedDrill(assigned);
  if (!drill) return [];
  return listAssignedCases(assigned, assignment, student).map((caseId) => {
    const saved = getCaseProgress(progress.drills[getProgressKey(assigned)], formatCaseCode(caseId));
    if (saved.responses.length === 0) return { caseId, saved, firstResponses: [], isAnswered: false };
    const state = getSkillState(generateCase(drill.id, caseId), saved.responses);
    const missIndex = state.answers.findIndex(({ isCorrect }) => !isCorrect);
    const first = missIndex < 0 ? state.answers : state.answers.slice(0, missIndex + 1);
    return {
      caseId,
      saved,
      firstResponses: first.map(({ id }) => id),
      isAnswered: gradeFirstAttempt(state) !== null,
    };
  });
}

/** Returns true if any of the cases that an assignment gives this name has a response. */
export const hasAnsweredCases = (progress: Progress, assignment: Assignment, student: string): boolean =>
  (assignment.drills ?? []).some((assigned) =>
    listAssignedWork(progress, assigned, assignment, student).some(({ saved }) => saved.responses.length > 0),
  );

export function saveAssignedWork(assigned: AssignedDrill, caseId: CaseId, saved: SavedResponses): void {
  const work = { ...saved, code: formatCaseCode(caseId), level: caseId.level };
  getProgressStore().saveDrill(getProgressKey(assigned), work, false);
}
