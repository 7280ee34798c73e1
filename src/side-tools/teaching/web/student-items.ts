/** A student's list of work. Its statuses come from grading their own file, so they see what the teacher will. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import type { Question } from '#/course/schema/quiz';
import { formatCount, formatList } from '#/engine/text';
import { getPuzzleProgress, type Progress } from '#/web/progress';
import { type AssignedLesson, findAssignedQuestions } from '../model/assigned-lesson';
import { type Assignment, findAssignedDrill, hasQuestions } from '../model/assignment';
import type { GradedItem } from '../model/grade-item';
import type { Submission } from '../model/submission';
import { DRILL_PARAMETER } from './AssignedCases';

export interface ItemStatus {
  readonly text: string;
  readonly isDone: boolean;
  readonly score: number;
  readonly maxScore: number;
}

export interface StudentItem {
  readonly path: string;
  readonly kind: string;
  readonly title: string;
  /** Rejects if the lesson or puzzle can't be downloaded. */
  readonly check: (submission: Submission, progress: Progress) => Promise<ItemStatus>;
}

/** The grader includes the simulator, which the list can be shown without. */
async function importGrader() {
  const [{ browserGrader }, graders] = await Promise.all([
    import('./browser-grader'),
    import('../model/grade-item'),
  ]);
  return { ...browserGrader, ...graders };
}

const toStatus = ({ grades }: GradedItem, text: string): ItemStatus => ({
  text,
  isDone: !grades.some(({ isOpen }) => isOpen),
  score: grades.filter(({ isEarned }) => isEarned).length,
  maxScore: grades.length,
});

const UNREADABLE_STATUS: ItemStatus = {
  text: 'The link doesn’t say which questions count. Ask your teacher for the whole link.',
  isDone: false,
  score: 0,
  maxScore: 0,
};

/** Says which questions count, by their numbers in today's quiz, unless the quiz is just as it was assigned. */
function describeQuestions(assigned: AssignedLesson, quiz: readonly Question[]): string[] {
  const { questions, removedCount } = findAssignedQuestions(assigned, quiz);
  const numbers = quiz.flatMap((question, i) => (questions.includes(question) ? String(i + 1) : []));
  const sentences: string[] = [];
  if (removedCount > 0)
    sentences.push(`The maximum leaves out ${formatCount(removedCount, 'retired question')}.`);
  if (numbers.length > 0 && numbers.length < quiz.length)
    sentences.push(
      numbers.length === 1
        ? `In the quiz, only question ${numbers[0]} counts.`
        : `In the quiz, only questions ${formatList(numbers)} count.`,
    );
  return sentences;
}

function describeAnswers({ grades, retired }: GradedItem, noun: string): string {
  const openCount = grades.filter(({ isOpen }) => isOpen).length;
  const left =
    openCount === 0 ? 'All answered' : `Left to do: ${openCount} of ${formatCount(grades.length, noun)}`;
  if (retired.length === 0) return left;
  return `${left}. You answered ${formatCount(retired.length, noun)} that the quiz no longer has, and that earns no points.`;
}

function describePuzzle({ grades, retired }: GradedItem, progress: Progress, id: string): string {
  if (grades.every(({ isEarned }) => isEarned)) return 'Solved';
  const { moves, hints, best, credit } = getPuzzleProgress(progress, id);
  if (best || retired.length > 0)
    return 'This puzzle has changed since you solved it. Solve it again to earn the point.';
  if (credit.mark === 'revisit') return 'You have seen a solution. Solve it yourself to earn the point.';
  return moves.length + hints > 0 ? 'Started, not solved yet' : 'Not started';
}

/**
 * Lists the work that the course has.
 * @param hash The fragment that `assignment` is from.
 */
export function listStudentItems(assignment: Assignment, hash: string): StudentItem[] {
  const lessonItems = assignment.lessons.flatMap((assigned): StudentItem | [] => {
    const lesson = lessons.find(({ slug }) => slug === assigned.slug);
    if (!lesson) return [];
    return {
      path: `/learn/${lesson.slug}/`,
      kind: 'Lesson',
      title: lesson.term,
      async check(submission) {
        if (!hasQuestions(assigned)) return UNREADABLE_STATUS;
        const { loadQuiz, gradeLesson } = await importGrader();
        const quiz = await loadQuiz(lesson.slug);
        const graded = gradeLesson(assigned, quiz, submission);
        const sentences = [...describeQuestions(assigned, quiz), describeAnswers(graded, 'question')];
        return toStatus(graded, sentences.join(' '));
      },
    };
  });
  const puzzleItems = assignment.puzzles
    .flatMap((id) => puzzles.find((puzzle) => puzzle.id === id) ?? [])
    .map(
      ({ id, title }): StudentItem => ({
        path: `/play/${id}/`,
        kind: 'Puzzle',
        title,
        async check(submission, progress) {
          const { loadPuzzle, gradePuzzle } = await importGrader();
          const loaded = await loadPuzzle(id);
          if (!loaded) throw new Error(`The puzzle ${id} is listed, but the grader lacks it.`);
          const graded = gradePuzzle(loaded, submission);
          return toStatus(graded, describePuzzle(graded, progress, id));
        },
      }),
    );
  const drillItems = (assignment.drills ?? []).flatMap((assigned): StudentItem | [] => {
    const drill = findAssignedDrill(assigned);
    if (!drill) return [];
    return {
      path: `/assignment/?${DRILL_PARAMETER}=${drill.id}${hash}`,
      kind: `Exercise, level ${assigned.level}`,
      title: drill.title,
      async check(submission) {
        const { gradeDrill } = await importGrader();
        const graded = gradeDrill(assigned, assignment, submission);
        return toStatus(graded, describeAnswers(graded, 'case'));
      },
    };
  });
  return [...lessonItems, ...puzzleItems, ...drillItems];
}
