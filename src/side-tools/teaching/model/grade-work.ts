/** Grades all the work in one file against an assignment, and makes its row of the table. */

import { listIds } from '#/course/grading/successors';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import type { Assignment } from './assignment';
import { type Grade, type GradedItem, gradeDrill, gradeLesson, gradePuzzle } from './grade-item';
import type { Submission } from './submission';

/** The course, as the browser or Node provides it. */
export interface Grader {
  readonly loadQuiz: (slug: string) => Promise<readonly Question[]>;
  /** Loads the puzzle that has this id or has replaced it. Resolves to undefined if there is none. */
  readonly loadPuzzle: (id: string) => Promise<LoadedPuzzle | undefined>;
}

/** Sorts a link's puzzles into those that the course still has, and the ids of the others. */
async function loadPuzzles(ids: readonly string[], grader: Grader) {
  const puzzles: LoadedPuzzle[] = [];
  const removedIds: string[] = [];
  /** Those that a file for this link can have: a file lists every version of each puzzle. */
  const relatedIds = [...ids];
  for (const id of ids) {
    const loaded = await grader.loadPuzzle(id);
    if (loaded?.puzzle.id === id) puzzles.push(loaded);
    else removedIds.push(id);
    if (loaded) relatedIds.push(...listIds(loaded.puzzle));
  }
  return { puzzles, removedIds, relatedIds };
}

/** Returns a sentence that lists the names, or none if there are no names. */
const listNames = (start: string, names: readonly string[]): string[] =>
  names.length > 0 ? [`${start}: ${[...new Set(names)].join(', ')}.`] : [];

/** Says so if a file was made from another link. Without ids, only its title and its list of work can show that. */
function describeOtherAssignment(
  submission: Submission,
  { id, title, lessons, drills = [] }: Assignment,
  puzzleIds: readonly string[],
): string[] {
  if (submission.assignment !== title) return [`Made for “${submission.assignment}”, not for “${title}”.`];
  if (submission.assignmentId !== id) return [`Made for another assignment that is also called “${title}”.`];
  const listUnassigned = (noun: string, work: readonly { slug: string }[], assigned: readonly string[]) =>
    work.filter(({ slug }) => !assigned.includes(slug)).map(({ slug }) => `${noun} ${slug}`);
  const lessonSlugs = lessons.map(({ slug }) => slug);
  const drillIds = drills.map((drill) => drill.id);
  return listNames('Made for another assignment, which also has', [
    ...listUnassigned('lesson', submission.lessons, lessonSlugs),
    ...listUnassigned('puzzle', submission.puzzles, puzzleIds),
    ...listUnassigned('exercise', submission.drills ?? [], drillIds),
  ]);
}

/** Says which of the assigned work a file lacks. */
function describeMissingWork(
  submission: Submission,
  { drills = [] }: Assignment,
  lessons: ReadonlyMap<string, GradedItem>,
  puzzles: readonly LoadedPuzzle[],
): string[] {
  const missing: string[] = [];
  const untouched: string[] = [];
  for (const [slug, { grades, retired }] of lessons) {
    if (!submission.lessons.some((work) => work.slug === slug)) missing.push(`lesson ${slug}`);
    else if (retired.length === 0 && grades.every(({ isOpen }) => isOpen)) untouched.push(`lesson ${slug}`);
  }
  // A file holds only wins, so it can't tell an unsolved puzzle from an untouched one.
  for (const { puzzle } of puzzles) {
    const ids = listIds(puzzle);
    if (!submission.puzzles.some(({ slug }) => ids.includes(slug))) missing.push(`puzzle ${puzzle.id}`);
  }
  for (const { id } of drills) {
    const work = submission.drills?.find(({ slug }) => slug === id);
    if (!work) missing.push(`exercise ${id}`);
    else if (work.cases.every(({ responses }) => responses.length === 0)) untouched.push(`exercise ${id}`);
  }
  return [
    ...listNames('Missing from the file, and counted as not done', missing),
    ...listNames('No work on', untouched),
  ];
}

const countEarned = (grades: readonly Grade[]): number => grades.filter(({ isEarned }) => isEarned).length;

function sumUp(grades: readonly Grade[], kind: Grade['kind'], label: string) {
  const ofKind = grades.filter((grade) => grade.kind === kind);
  const score = countEarned(ofKind);
  return {
    cells: { [label]: score, [`${kind}s`]: ofKind.length },
    text: ofKind.length > 0 ? `${score} of ${ofKind.length} ${label}` : '',
  };
}

const joinCells = (parts: readonly Pick<Grade, 'cells'>[]) =>
  Object.fromEntries(parts.flatMap(({ cells }) => Object.entries(cells)));

/** Returns a file's summary, its cells by the heading of their column, and what the teacher should check. */
export async function gradeWork(submission: Submission, assignment: Assignment, grader: Grader) {
  const { lessons, drills = [], retiredExercises = [] } = assignment;
  const { puzzles, removedIds, relatedIds } = await loadPuzzles(assignment.puzzles, grader);
  const gradedLessons = new Map<string, GradedItem>();
  for (const lesson of lessons)
    gradedLessons.set(lesson.slug, gradeLesson(lesson, await grader.loadQuiz(lesson.slug), submission));
  const items = [...gradedLessons.values()];
  for (const loaded of puzzles) items.push(gradePuzzle(loaded, submission));
  for (const drill of drills) items.push(gradeDrill(drill, assignment, submission));

  const grades = items.flatMap((item) => item.grades);
  const totals = [
    sumUp(grades, 'question', 'first answers right'),
    sumUp(grades, 'puzzle', 'puzzles solved'),
  ];
  if (drills.length > 0) totals.push(sumUp(grades, 'case', 'cases right'));
  const retired = [
    ...items.flatMap((item) => item.retired),
    ...submission.puzzles
      .filter(({ slug, moves }) => moves && removedIds.includes(slug))
      .map(({ slug }) => `puzzle ${slug}`),
  ];
  const exercises = [...retiredExercises, ...submission.exercises.map(({ slug }) => slug)];
  return {
    summary: totals.flatMap(({ text }) => text || []).join(', ') || 'nothing to grade',
    cells: {
      assignment: submission.assignment,
      score: countEarned(grades),
      'maximum score': grades.length,
      ...joinCells(totals),
      ...joinCells(grades),
      unaided: grades.filter(({ isUnaided }) => isUnaided).length,
      ...Object.fromEntries(
        grades.map(({ name, isUnaided }) => [`${name}: unaided`, isUnaided ? 'yes' : 'no']),
      ),
    },
    warnings: [
      ...describeOtherAssignment(submission, assignment, relatedIds),
      ...describeMissingWork(submission, assignment, gradedLessons, puzzles),
      ...items.flatMap((item) => item.warnings),
      ...listNames('No points for retired work, because it can’t be replayed', retired),
      ...listNames('Left out of the maximum, because the course no longer has these puzzles', removedIds),
      ...listNames('Not counted, because the coding exercises are retired', exercises),
    ],
  };
}
