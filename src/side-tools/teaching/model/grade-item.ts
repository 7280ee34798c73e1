/**
 * Grades the work on one lesson, puzzle or drill, for the teacher's table and for the student's page. Only a replay
 * earns a point, and the assignment alone decides which points there are.
 */

import { type CaseId, formatCaseCode } from '#/course/drills/case-code';
import type { DrillId } from '#/course/drills/drills';
import { generateCase } from '#/course/drills/generators';
import { getQuestionState } from '#/course/grading/question-state';
import { getSkillState, gradeFirstAttempt } from '#/course/grading/skill-grader';
import { isSolvedBy, type LoadedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import { formatCount } from '#/engine/text';
import { listAssignedCases } from './assigned-cases';
import { type AssignedLesson, findAssignedQuestions } from './assigned-lesson';
import { type AssignedDrill, type Assignment, findAssignedDrill } from './assignment';
import type { DrillWork, FirstAnswer, Submission } from './submission';

/** A question, puzzle or case, which is worth one point. */
export interface Grade {
  readonly kind: 'question' | 'puzzle' | 'case';
  /** Starts the headings of its columns. */
  readonly name: string;
  readonly isEarned: boolean;
  /** True if the student can still earn it. */
  readonly isOpen: boolean;
  /** True if it was earned at the first attempt: without a question's hint, or Show me. */
  readonly isUnaided: boolean;
  /** By the heading of the column. */
  readonly cells: Readonly<Record<string, string | number>>;
}

export interface GradedItem {
  readonly grades: readonly Grade[];
  /** Names the file's work that can't be replayed, such as "puzzle fast-menu". */
  readonly retired: readonly string[];
  /** Sentences on what the teacher should check. */
  readonly warnings: readonly string[];
}

const RETIRED_NOTE = ' | has work on a retired version';

const formatRight = (hints: number) => (hints > 0 ? 'right with a hint' : 'right');

function gradeQuestion(question: Question, answers: readonly FirstAnswer[], name: string): Grade {
  const answer = answers.find((other) => other.question === question.id);
  if (!answer) {
    const hasRetired = answers.some((other) => question.replaces?.includes(other.question));
    const cells = { [name]: `not answered${hasRetired ? RETIRED_NOTE : ''}` };
    return { kind: 'question', name, isEarned: false, isOpen: true, isUnaided: false, cells };
  }
  const { attempts, isFirstAttemptCorrect } = getQuestionState(question, answer.options);
  // A replay skips a response that isn't on offer. That response was still the first attempt.
  const isWhole = attempts.every(({ response }, i) => response === answer.options[i]);
  const isEarned = isWhole && isFirstAttemptCorrect === true;
  const chosen = isWhole
    ? attempts.map(
        ({ prompt, response }) => prompt.options.find(({ id }) => id === response)?.text ?? response,
      )
    : answer.options;
  return {
    kind: 'question',
    name,
    isEarned,
    isOpen: false,
    isUnaided: isEarned && answer.hints === 0,
    cells: { [name]: [isEarned ? formatRight(answer.hints) : 'wrong', ...chosen].join(' | ') },
  };
}

/** Gives one grade for each assigned question that the quiz still has. Other answers earn nothing. */
export function gradeLesson(
  assigned: AssignedLesson,
  quiz: readonly Question[],
  { lessons }: Submission,
): GradedItem {
  const { slug } = assigned;
  const { firstAnswers = [] } = lessons.find((work) => work.slug === slug) ?? {};
  const { questions, removedCount } = findAssignedQuestions(assigned, quiz);
  return {
    grades: questions.map((question, i) =>
      gradeQuestion(question, firstAnswers, `${slug}: question ${i + 1} (${question.name})`),
    ),
    retired: firstAnswers
      .filter(({ question }) => !quiz.some(({ id }) => id === question))
      .map(({ question }) => `question ${question} of ${slug}`),
    warnings:
      removedCount > 0
        ? [
            `Left out of the maximum: ${formatCount(removedCount, 'question')} that the quiz of ${slug} has retired or replaced.`,
          ]
        : [],
  };
}

/** Gives one grade. A win of a version that the puzzle replaces earns nothing. */
export function gradePuzzle(loaded: LoadedPuzzle, { puzzles }: Submission): GradedItem {
  const { puzzle } = loaded;
  const play = puzzles.find(({ slug }) => slug === puzzle.id);
  const { moves = null, hints = 0 } = play ?? {};
  const isEarned = moves !== null && isSolvedBy(loaded, moves);
  const retired = puzzles
    .filter((other) => other.moves && puzzle.replaces?.includes(other.slug))
    .map(({ slug }) => `puzzle ${slug}`);
  const name = `puzzle ${puzzle.id}`;
  const unsolved = `no${retired.length > 0 ? RETIRED_NOTE : ''}`;
  // A dilemma ends by ruling out every design, tried or not.
  const countsDesigns = puzzle.kind === 'brief' || (puzzle.kind === 'defend' && !puzzle.isDilemma);
  const cells = {
    [`${name}: solved`]: isEarned ? 'yes' : unsolved,
    [`${name}: hints`]: hints,
    ...(countsDesigns && { [`${name}: designs tried`]: play?.designsTried ?? moves?.length ?? '' }),
  };
  const isUnaided = isEarned && (play?.isUnaided ?? hints === 0);
  return {
    grades: [{ kind: 'puzzle', name, isEarned, isOpen: !isEarned, isUnaided, cells }],
    retired,
    warnings:
      moves && !isEarned ? [`The moves for ${name} don’t solve it. The file or the puzzle has changed.`] : [],
  };
}

/** Replays the first attempt at one of the student's own cases. Its cell ends with the code that opens the case. */
function gradeCase(
  drill: DrillId,
  caseId: CaseId,
  work: DrillWork['cases'][number] | undefined,
  name: string,
): GradedItem {
  const { responses = [], hints = 0 } = work ?? {};
  const state = getSkillState(generateCase(drill, caseId), responses);
  const isAltered = state.answers.length < responses.length;
  const isCorrect = isAltered ? null : gradeFirstAttempt(state);
  const open = responses.length > 0 && !isAltered ? 'not finished' : 'not answered';
  const answered = isCorrect ? formatRight(hints) : 'wrong';
  const grade: Grade = {
    kind: 'case',
    name,
    isEarned: isCorrect === true,
    isOpen: isCorrect === null,
    isUnaided: isCorrect === true && hints === 0,
    cells: { [name]: `${isCorrect === null ? open : answered} | case ${formatCaseCode(caseId)}` },
  };
  return {
    grades: [grade],
    retired: [],
    warnings: isAltered
      ? [`Not counted: the answers to ${name} don’t fit that case. The file has been changed.`]
      : [],
  };
}

/** Says why some of a file's cases don't count, if they aren't those that the link gives this student. */
function describeForeignCases(
  assigned: AssignedDrill,
  caseIds: readonly CaseId[],
  work: DrillWork,
): string[] {
  const { id, version, level } = assigned;
  if (work.version !== version || work.level !== level)
    return [
      `Not counted: exercise ${id}. The file has level ${work.level} of version ${work.version}, but your link asks for level ${level} of version ${version}. Check that the student got this link.`,
    ];
  const foreignCount =
    work.cases.length - caseIds.filter(({ seed }) => work.cases.some((other) => other.seed === seed)).length;
  if (foreignCount === 0) return [];
  return [
    `Not counted: ${formatCount(foreignCount, 'case')} of exercise ${id} that your link doesn’t give to this name. The student got another assignment’s link, or the file has been changed.`,
  ];
}

/** @throws If this release lacks the drill, or that version of it. */
export function gradeDrill(
  assigned: AssignedDrill,
  assignment: Assignment,
  submission: Submission,
): GradedItem {
  const drill = findAssignedDrill(assigned);
  if (!drill) throw new Error(`This version of Faultline can’t grade the exercise ${assigned.id}.`);
  const caseIds = listAssignedCases(assigned, assignment, submission.student);
  const work = submission.drills?.find(({ slug }) => slug === drill.id);
  const cases = work?.version === assigned.version && work.level === assigned.level ? work.cases : [];
  const graded = caseIds.map((caseId, i) =>
    gradeCase(
      drill.id,
      caseId,
      cases.find(({ seed }) => seed === caseId.seed),
      `exercise ${drill.id}: case ${i + 1}`,
    ),
  );
  return {
    grades: graded.flatMap(({ grades }) => grades),
    retired: [],
    warnings: [
      ...graded.flatMap(({ warnings }) => warnings),
      ...(work ? describeForeignCases(assigned, caseIds, work) : []),
    ],
  };
}
