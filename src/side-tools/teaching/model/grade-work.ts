/**
 * Grades the work in one file. A question or puzzle that has left the course can't be replayed. If the file's answer
 * or moves fit what is left of it, it counts towards both the score and the maximum, as unverified. Otherwise it
 * counts towards the maximum only if it has a successor.
 */

import { type CaseId, formatCaseCode } from '#/course/drills/case-code';
import type { DrillId } from '#/course/drills/drills';
import { generateCase } from '#/course/drills/generators';
import { getQuestionState } from '#/course/grading/question-state';
import { getSkillState, gradeFirstAttempt } from '#/course/grading/skill-grader';
import { listIds } from '#/course/grading/successors';
import { isSolvedBy, type LoadedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import { formatCount } from '#/engine/text';
import { listAssignedCases } from './assigned-cases';
import { type AssignedDrill, type Assignment, findAssignedDrill } from './assignment';
import { couldHaveWon } from './could-have-won';
import { RETIRED_KEYS } from './retired-work';
import type { DrillWork, FirstAnswer, Submission } from './submission';

/** The course, as the browser or Node provides it. */
export interface Grader {
  readonly loadQuiz: (slug: string) => Promise<readonly Question[]>;
  /** Loads the puzzle that has this id or has replaced it. Resolves to undefined if there is none. */
  readonly loadPuzzle: (id: string) => Promise<LoadedPuzzle | undefined>;
}

/** The result of one item. */
interface Grade {
  readonly kind: 'question' | 'puzzle' | 'case';
  readonly isEarned: boolean;
  /** True if it was earned at the first attempt: without a question's hint, or Show me. */
  readonly isUnaided?: boolean;
  /** Starts the heading of the column that says so. */
  readonly name?: string;
  /** Names the item, if it was earned in a version that has left the course. */
  readonly unverifiedName?: string | undefined;
  /** True if it has left the course without a successor. */
  readonly isRemoved?: boolean;
  /** By the heading of the column. */
  readonly cells: Readonly<Record<string, string | number>>;
  readonly warning?: string | undefined;
}

const formatFlag = (flag: boolean) => (flag ? 'yes' : 'no');

const getRetiredKey = (slug: string, question: string) => RETIRED_KEYS[`${slug}/${question}`];

function gradeRetiredAnswer(slug: string, { question, options, isCorrect, hints }: FirstAnswer): Grade {
  const name = `question ${question} of ${slug}`;
  const matchesKey = getRetiredKey(slug, question)?.every((response, i) => options[i] === response) ?? false;
  const isEarned = isCorrect && matchesKey;
  return {
    kind: 'question',
    isEarned,
    isUnaided: isEarned && hints === 0,
    unverifiedName: isEarned ? name : undefined,
    cells: {},
    warning:
      isCorrect && !matchesKey
        ? `The answer to ${name} is marked as right, but isn’t. The file has been changed.`
        : undefined,
  };
}

function gradeAnswer(slug: string, question: Question, answer: FirstAnswer | undefined, name: string): Grade {
  if (!answer) return { kind: 'question', name, isEarned: false, cells: { [name]: 'not answered' } };
  const right = answer.hints > 0 ? 'right with a hint' : 'right';
  if (answer.question !== question.id) {
    const grade = gradeRetiredAnswer(slug, answer);
    const cell = `${grade.isEarned ? right : 'wrong'} | an earlier version of this question`;
    return { ...grade, name, cells: { [name]: cell } };
  }
  const { attempts, isFirstAttemptCorrect } = getQuestionState(question, answer.options);
  const isEarned = isFirstAttemptCorrect === true;
  const chosen = attempts.map(
    ({ prompt, response }) => prompt.options.find(({ id }) => id === response)?.text ?? response,
  );
  const cell = [isEarned ? right : 'wrong', ...chosen].join(' | ');
  return {
    kind: 'question',
    name,
    isEarned,
    isUnaided: isEarned && answer.hints === 0,
    cells: { [name]: cell },
  };
}

async function gradeLesson(slug: string, { lessons }: Submission, grader: Grader): Promise<Grade[]> {
  const { firstAnswers = [] } = lessons.find((work) => work.slug === slug) ?? {};
  const ungraded = new Map(firstAnswers.toReversed().map((answer) => [answer.question, answer]));
  const grades: Grade[] = [];
  for (const [i, question] of (await grader.loadQuiz(slug)).entries()) {
    // If a student has answered a retired question and its successor, the retired one was the first attempt.
    const id = listIds(question).find((other) => ungraded.has(other)) ?? question.id;
    grades.push(
      gradeAnswer(slug, question, ungraded.get(id), `${slug}: question ${i + 1} (${question.name})`),
    );
    ungraded.delete(id);
    ungraded.delete(question.id);
  }
  // Removed, or moved to the reserve. These get no columns, because they differ from file to file.
  const removed = [...ungraded.values()].filter(({ question }) => getRetiredKey(slug, question));
  for (const answer of removed) grades.push({ ...gradeRetiredAnswer(slug, answer), isRemoved: true });
  const inventedCount = ungraded.size - removed.length;
  if (inventedCount > 0) {
    const warning = `Not counted: ${formatCount(inventedCount, 'question')} that the quiz of ${slug} never had. The file has been changed, or is from a newer version.`;
    grades.push({ kind: 'question', isEarned: false, isRemoved: true, cells: {}, warning });
  }
  return grades;
}

async function gradePuzzle(id: string, { puzzles }: Submission, grader: Grader): Promise<Grade> {
  const loaded = await grader.loadPuzzle(id);
  const plays = listIds(loaded?.puzzle ?? { id }).flatMap(
    (accepted) => puzzles.find(({ slug }) => slug === accepted) ?? [],
  );
  const current = plays.find(({ slug }) => slug === loaded?.puzzle.id);
  const isVerified = Boolean(loaded && current?.moves && isSolvedBy(loaded, current.moves));
  const firstWin = plays.find((play) =>
    play === current ? isVerified : couldHaveWon(play.slug, play.moves ?? []),
  );
  const name = `puzzle ${id}`;
  const counted = firstWin ?? current;
  // A dilemma ends by ruling out every design, tried or not.
  const countsDesigns =
    loaded?.puzzle.kind === 'brief' || (loaded?.puzzle.kind === 'defend' && !loaded.puzzle.isDilemma);
  const toCells = (solved: string, hints: number) => ({
    [`${name}: solved`]: solved,
    [`${name}: hints`]: hints,
    ...(countsDesigns && {
      [`${name}: designs tried`]: counted?.designsTried ?? counted?.moves?.length ?? '',
    }),
  });
  if (!firstWin) {
    return {
      kind: 'puzzle',
      name,
      isEarned: false,
      isRemoved: !loaded,
      cells: toCells(loaded ? 'no' : 'not in the course', Math.max(0, ...plays.map(({ hints }) => hints))),
      warning: plays.some(({ moves }) => moves !== null)
        ? `The moves for ${name} don’t solve it. The file or the puzzle has changed.`
        : undefined,
    };
  }
  const { slug, hints, isUnaided } = firstWin;
  return {
    kind: 'puzzle',
    name,
    isEarned: true,
    isUnaided,
    unverifiedName: isVerified ? undefined : `puzzle ${slug}`,
    cells: toCells(isVerified ? 'yes' : 'yes (unverified)', hints),
  };
}

/** Replays the first attempt at one of the student's own cases. Its cell ends with the code that opens the case. */
function gradeCase(
  drill: DrillId,
  caseId: CaseId,
  work: DrillWork['cases'][number] | undefined,
  name: string,
): Grade {
  const { responses = [], hints = 0 } = work ?? {};
  const state = getSkillState(generateCase(drill, caseId), responses);
  const isAltered = state.answers.length < responses.length;
  const isCorrect = isAltered ? null : gradeFirstAttempt(state);
  const right = hints > 0 ? 'right with a hint' : 'right';
  const open = responses.length > 0 && !isAltered ? 'not finished' : 'not answered';
  const answered = isCorrect ? right : 'wrong';
  return {
    kind: 'case',
    name,
    isEarned: isCorrect === true,
    isUnaided: isCorrect === true && hints === 0,
    cells: { [name]: `${isCorrect === null ? open : answered} | case ${formatCaseCode(caseId)}` },
    warning: isAltered
      ? `Not counted: the answers to ${name} don’t fit that case. The file has been changed.`
      : undefined,
  };
}

/** Says why some of a file's cases don't count, if they aren't those that the link gives this student. */
function findForeignCases(
  assigned: AssignedDrill,
  caseIds: readonly CaseId[],
  work: DrillWork,
): string | undefined {
  const { id, version, level } = assigned;
  if (work.version !== version || work.level !== level)
    return `Not counted: exercise ${id}. The file has level ${work.level} of version ${work.version}, but your link asks for level ${level} of version ${version}. Check that the student got this link.`;
  const foreignCount =
    work.cases.length - caseIds.filter(({ seed }) => work.cases.some((other) => other.seed === seed)).length;
  if (foreignCount === 0) return undefined;
  return `Not counted: ${formatCount(foreignCount, 'case')} of exercise ${id} that your link doesn’t give to this name. The name or the cases in the file have been changed, or the student got another link.`;
}

function gradeDrill(assigned: AssignedDrill, submission: Submission): Grade[] {
  const drill = findAssignedDrill(assigned);
  if (!drill) throw new Error(`This version of Faultline can’t grade the exercise ${assigned.id}.`);
  const caseIds = listAssignedCases(assigned, submission);
  const work = submission.drills?.find(({ slug }) => slug === drill.id);
  const cases = work?.version === assigned.version && work.level === assigned.level ? work.cases : [];
  const grades = caseIds.map((caseId, i) =>
    gradeCase(
      drill.id,
      caseId,
      cases.find(({ seed }) => seed === caseId.seed),
      `exercise ${drill.id}: case ${i + 1}`,
    ),
  );
  const warning = work && findForeignCases(assigned, caseIds, work);
  if (warning) grades.push({ kind: 'case', isEarned: false, isRemoved: true, cells: {}, warning });
  return grades;
}

const countVerified = (grades: readonly Grade[]): number =>
  grades.filter(({ isEarned, unverifiedName }) => isEarned && !unverifiedName).length;

/** Returns a file's summary, its cells by the heading of their column, and what the teacher should check. */
export async function gradeWork(submission: Submission, assignment: Assignment, grader: Grader) {
  const grades: Grade[] = [];
  for (const slug of assignment.lessons) grades.push(...(await gradeLesson(slug, submission, grader)));
  for (const id of assignment.puzzles) grades.push(await gradePuzzle(id, submission, grader));
  for (const drill of assignment.drills ?? []) grades.push(...gradeDrill(drill, submission));

  const counted = grades.filter(({ isEarned, isRemoved }) => isEarned || !isRemoved);
  const unverified = counted.flatMap(({ unverifiedName }) => unverifiedName ?? []);
  function total(kind: Grade['kind'], label: string) {
    const items = counted.filter((grade) => grade.kind === kind);
    const score = items.filter(({ isEarned }) => isEarned).length;
    const verified = countVerified(items);
    const note = verified < score ? ` (${verified} without the unverified ones)` : '';
    return {
      cells: { [label]: score, [`${kind}s`]: items.length },
      text: items.length > 0 && `${score} of ${items.length} ${label}${note}`,
    };
  }
  const totals = [total('question', 'first answers right'), total('puzzle', 'puzzles solved')];
  if (assignment.drills) totals.push(total('case', 'cases right'));
  const warnings = grades.flatMap(({ warning }) => warning ?? []);
  if (unverified.length > 0)
    warnings.push(
      `No longer part of this work, so counted without a replay, unverified: ${unverified.join(', ')}.`,
    );
  const joinCells = (parts: readonly Pick<Grade, 'cells'>[]) =>
    Object.fromEntries(parts.flatMap(({ cells }) => Object.entries(cells)));
  const unaidedCells = grades.flatMap(({ name, isUnaided = false }) =>
    name ? { cells: { [`${name}: unaided`]: formatFlag(isUnaided) } } : [],
  );
  return {
    summary: totals.flatMap(({ text }) => text || []).join(', ') || 'nothing to grade',
    cells: {
      assignment: submission.assignment,
      score: counted.filter(({ isEarned }) => isEarned).length,
      'maximum score': counted.length,
      'score without unverified': countVerified(counted),
      ...joinCells(totals),
      unverified: unverified.length,
      ...joinCells(grades),
      unaided: grades.filter(({ isUnaided }) => isUnaided).length,
      ...joinCells(unaidedCells),
    },
    warnings,
  };
}
