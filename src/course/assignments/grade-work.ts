/**
 * Grades the work in one file. A question or puzzle that has left the course can't be checked. If the file
 * records it as right, it counts towards both the score and the maximum, as unverified. Otherwise it counts towards
 * neither.
 */

import { formatCount } from '#/engine/text';
import { getQuestionState } from '../grading/question-state';
import { isSolvedBy, type LoadedPuzzle } from '../puzzles/solution';
import type { Question } from '../schema/quiz';
import type { Assignment } from './assignment';
import type { FirstAnswer, Submission } from './submission';

/** The part of an exercise's `TestResult` that a grade needs. */
type CodeVerdict =
  | { readonly verdict: 'passed' }
  | { readonly verdict: 'failed' | 'error' | 'unknown'; readonly sentence: string };

/** The course, as the browser or Node provides it. */
export interface Grader {
  readonly loadQuiz: (slug: string) => Promise<readonly Question[]>;
  /** Resolves to undefined if the course has no such puzzle. */
  readonly loadPuzzle: (id: string) => Promise<LoadedPuzzle | undefined>;
  /** Tests untrusted code within its budget. */
  readonly testCode: (slug: string, source: string) => Promise<CodeVerdict>;
}

/** The result of one item. */
interface Grade {
  readonly kind: 'question' | 'puzzle' | 'exercise';
  readonly isEarned: boolean;
  /** Names the item, if the course no longer has it. */
  readonly removedName?: string;
  /** By the heading of the column. */
  readonly cells: Readonly<Record<string, string | number>>;
  readonly warning?: string;
}

const formatFlag = (flag: boolean) => (flag ? 'yes' : 'no');

const gradeRemoved = (
  kind: Grade['kind'],
  removedName: string,
  isEarned: boolean,
  column?: string,
): Grade => ({
  kind,
  isEarned,
  removedName,
  cells: column ? { [column]: isEarned ? 'yes (unverified)' : 'not in the course' } : {},
});

/** Replays the responses. */
function gradeAnswer(question: Question, answer: FirstAnswer | undefined, column: string): Grade {
  if (!answer) return { kind: 'question', isEarned: false, cells: { [column]: 'not answered' } };
  const { attempts, isFirstAttemptCorrect } = getQuestionState(question, answer.options);
  const isEarned = isFirstAttemptCorrect === true;
  const right = answer.hints > 0 ? 'right with a hint' : 'right';
  const chosen = attempts.map(
    ({ prompt, response }) => prompt.options.find(({ id }) => id === response)?.text ?? response,
  );
  const cell = [isEarned ? right : 'wrong', ...chosen].join(' | ');
  return { kind: 'question', isEarned, cells: { [column]: cell } };
}

async function gradeLesson(slug: string, { lessons }: Submission, grader: Grader): Promise<Grade[]> {
  const { firstAnswers = [] } = lessons.find((work) => work.slug === slug) ?? {};
  const answers = new Map(firstAnswers.toReversed().map((answer) => [answer.question, answer]));
  const quiz = await grader.loadQuiz(slug);
  return [
    ...quiz.map((question, i) =>
      gradeAnswer(question, answers.get(question.id), `${slug}: question ${i + 1} (${question.name})`),
    ),
    // Removed, or moved to the reserve. These get no columns, or one file could add thousands to the table.
    ...[...answers.values()]
      .filter(({ question }) => !quiz.some(({ id }) => id === question))
      .map(({ question, isCorrect }) =>
        gradeRemoved('question', `question ${question} of ${slug}`, isCorrect),
      ),
  ];
}

async function gradePuzzle(id: string, { puzzles }: Submission, grader: Grader): Promise<Grade> {
  const { moves = null, hints = 0 } = puzzles.find((work) => work.slug === id) ?? {};
  const loaded = await grader.loadPuzzle(id);
  const name = `puzzle ${id}`;
  if (!loaded) return gradeRemoved('puzzle', name, moves !== null, `${name}: solved`);
  const isEarned = moves !== null && isSolvedBy(loaded, moves);
  return {
    kind: 'puzzle',
    isEarned,
    cells: { [`${name}: solved`]: formatFlag(isEarned), [`${name}: hints`]: hints },
    ...(moves &&
      !isEarned && { warning: `The moves for ${name} don’t solve it. The file or the puzzle has changed.` }),
  };
}

async function gradeExercise(slug: string, { exercises }: Submission, grader: Grader): Promise<Grade> {
  const work = exercises.find((exercise) => exercise.slug === slug);
  const result = work?.source ? await grader.testCode(slug, work.source) : null;
  return {
    kind: 'exercise',
    isEarned: result?.verdict === 'passed',
    cells: {
      [`${slug}: code`]: result?.verdict ?? 'not started',
      [`${slug}: reason`]: result && result.verdict !== 'passed' ? result.sentence : '',
      [`${slug}: hints`]: work?.hints ?? 0,
      [`${slug}: solution viewed before passing`]: formatFlag(work?.hasViewedSolution ?? false),
      [`${slug}: solution viewed after passing`]: formatFlag(work?.hasComparedSolution ?? false),
    },
  };
}

/** Returns a file's summary, its cells by the heading of their column, and what the teacher should check. */
export async function gradeWork(submission: Submission, assignment: Assignment, grader: Grader) {
  const grades: Grade[] = [];
  for (const slug of assignment.lessons) grades.push(...(await gradeLesson(slug, submission, grader)));
  for (const id of assignment.puzzles) grades.push(await gradePuzzle(id, submission, grader));
  for (const slug of assignment.exercises) grades.push(await gradeExercise(slug, submission, grader));

  const counted = grades.filter(({ isEarned, removedName }) => isEarned || !removedName);
  const unverified = counted.flatMap(({ removedName }) => removedName ?? []);
  function total(kind: Grade['kind'], label: string) {
    const items = counted.filter((grade) => grade.kind === kind);
    const score = items.filter(({ isEarned }) => isEarned).length;
    return {
      cells: { [label]: score, [`${kind}s`]: items.length },
      text: items.length > 0 && `${score} of ${items.length} ${label}`,
    };
  }
  const totals = [
    total('question', 'first answers right'),
    total('puzzle', 'puzzles solved'),
    total('exercise', 'exercises passed'),
  ];
  const viewedCount = submission.exercises.filter(
    ({ slug, hasViewedSolution }) => hasViewedSolution && assignment.exercises.includes(slug),
  ).length;
  const summary = [
    ...totals.map(({ text }) => text),
    viewedCount > 0 && `${formatCount(viewedCount, 'solution')} viewed before passing`,
  ];
  const warnings = grades.flatMap(({ warning }) => warning ?? []);
  if (unverified.length > 0)
    warnings.push(
      `No longer part of this work, so counted as the file says, unverified: ${unverified.join(', ')}.`,
    );
  const joinCells = (parts: readonly Pick<Grade, 'cells'>[]) =>
    Object.fromEntries(parts.flatMap(({ cells }) => Object.entries(cells)));
  return {
    summary: summary.filter(Boolean).join(', '),
    cells: {
      assignment: submission.assignment,
      score: counted.filter(({ isEarned }) => isEarned).length,
      'maximum score': counted.length,
      ...joinCells(totals),
      unverified: unverified.length,
      ...joinCells(grades),
    },
    warnings,
  };
}
