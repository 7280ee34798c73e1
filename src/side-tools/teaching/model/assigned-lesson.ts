/** A lesson with the questions that it had when it was assigned, and its text in a link. */

import { hashCodeUnits } from '#/engine/sim/trace/digest';

export interface AssignedLesson {
  readonly slug: string;
  /** The codes of the questions' ids, in the order of their columns. Empty if the link has no readable list. */
  readonly questionCodes: readonly string[];
}

const CODE_LENGTH = 4;
const CODE_COUNT = 36 * 36 * 36 * 36;
export const MAX_QUESTIONS = 50;

/** Returns four letters or digits. Links hold these codes, so the function must never change. */
export const toCode = (text: string): string =>
  ((hashCodeUnits(text) >>> 0) % CODE_COUNT).toString(36).padStart(CODE_LENGTH, '0');

export const assignLesson = (slug: string, questionIds: readonly string[]): AssignedLesson => ({
  slug,
  questionCodes: questionIds.map(toCode),
});

/**
 * Returns the slug, `_`, the questions' codes, and a checksum. Without the checksum, a damaged code would pass for a
 * retired question, and lower the maximum.
 */
export function formatLesson({ slug, questionCodes }: AssignedLesson): string {
  const text = `${slug}_${questionCodes.join('')}`;
  return text + toCode(text);
}

/** Reads what `formatLesson` wrote. If the list is damaged, the lesson has no questions. */
export function parseLesson(text: string): AssignedLesson {
  const [slug = '', list = ''] = text.split('_');
  const questionCodes = [...new Set(list.match(new RegExp(`[a-z0-9]{${CODE_LENGTH}}(?=.)`, 'g')))];
  const lesson = { slug, questionCodes };
  const isIntact = questionCodes.length <= MAX_QUESTIONS && formatLesson(lesson) === text;
  return isIntact ? lesson : { slug, questionCodes: [] };
}

/**
 * Finds the assigned questions in today's quiz. A successor isn't assigned, because earlier hand-ins can't answer it.
 * @returns Also the number of assigned questions that have left the quiz.
 */
export function findAssignedQuestions<Question extends { readonly id: string }>(
  { questionCodes }: AssignedLesson,
  quiz: readonly Question[],
): { readonly questions: readonly Question[]; readonly removedCount: number } {
  const questions = questionCodes.flatMap((code) => quiz.find(({ id }) => toCode(id) === code) ?? []);
  return { questions, removedCount: questionCodes.length - questions.length };
}
