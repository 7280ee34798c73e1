import { puzzles } from 'virtual:lesson-puzzle-index';
import { listTriedDesigns } from '#/course/cards/briefs/saved-designs';
import { findCurrent, listIds } from '#/course/grading/successors';
import {
  getLessonProgress,
  getName,
  getPuzzleProgress,
  listEarlierNames,
  type Progress,
} from '#/web/progress';
import type { Assignment } from '../model/assignment';
import { normalizeName } from '../model/normalize-name';
import { MAX_NAME_LENGTH, SUBMISSION_FORMAT, type Submission } from '../model/submission';
import { listAssignedWork } from './assigned-work';

/** Lists the names that were entered in this browser, oldest first, without other spellings of `student`. */
export function listOtherNames(progress: Progress, student: string): string[] {
  const names = [...listEarlierNames(progress), getName(progress)].filter((name) => name !== '');
  const bySpelling = new Map(names.map((name) => [normalizeName(name), name.slice(0, MAX_NAME_LENGTH)]));
  bySpelling.delete(normalizeName(student));
  return [...bySpelling.values()];
}

/**
 * Collects a student's work on an assignment's lessons, puzzles and drills, and nothing else from their progress. It
 * has all first answers of a lesson, because only the grader knows which questions the link's codes stand for.
 */
export function createSubmission(
  assignment: Assignment,
  identity: Pick<Submission, 'student' | 'studentId'>,
  progress: Progress,
): Submission {
  const puzzleIds = new Set(assignment.puzzles.flatMap((id) => listIds(findCurrent(puzzles, id) ?? { id })));
  return {
    format: SUBMISSION_FORMAT,
    ...identity,
    earlierNames: listOtherNames(progress, identity.student),
    createdAt: new Date().toISOString(),
    assignment: assignment.title,
    assignmentId: assignment.id,
    lessons: assignment.lessons.map(({ slug }) => {
      const lesson = getLessonProgress(progress, slug);
      const firstAnswers = Object.entries(lesson.firstAnswers).map(([question, first]) => {
        return {
          question,
          options: [...first.answer.responses],
          isCorrect: first.isCorrect,
          hints: first.hints,
        };
      });
      return { slug, firstAnswers };
    }),
    puzzles: Array.from(puzzleIds, (slug) => {
      const { best, moves, firstAttempt } = getPuzzleProgress(progress, slug);
      const hasDesigns = puzzles.some(
        ({ id, kind }) => id === slug && (kind === 'defend' || kind === 'brief'),
      );
      const designsTried = hasDesigns ? listTriedDesigns(best ?? moves).length : undefined;
      return { slug, moves: best && [...best], ...firstAttempt, designsTried };
    }),
    drills: assignment.drills?.map((assigned) => ({
      slug: assigned.id,
      version: assigned.version,
      level: assigned.level,
      cases: listAssignedWork(progress, assigned, assignment, identity.student).map(
        ({ caseId, saved, firstResponses }) => ({
          seed: caseId.seed,
          responses: [...firstResponses],
          hints: saved.hints,
        }),
      ),
    })),
    exercises: [],
  };
}

/** Returns a name such as `ann-lee-week-3.json`, in the student's own alphabet. */
export const getFileName = ({ student, studentId = '', assignment }: Submission): string =>
  `${(`${student} ${studentId} ${assignment}`.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['work']).join('-').slice(0, 80)}.json`;
