/** Grades answers, and decides which stored attempts still apply. */

import type { QuestionOf } from '#/course/grading/answer-key';
import { type ChoiceQuestion, getChoices, gradeChoices } from '#/course/grading/choices';
import { gradeOrder } from '#/course/grading/order';
import type { Question } from '#/course/schema/quiz';
import type { Answer, Attempt } from '#/web/progress/answer';
import { shuffle } from '#/web/question/shuffle';

/** Returns the selected options of a multiple-choice answer, or null for other kinds. */
export function getSelectedIds(answer: Answer): readonly string[] | null {
  if (answer.kind === 'predict') return [answer.option];
  if (answer.kind === 'transfer') return answer.options;
  return answer.kind === 'diagnose' ? answer.variants : null;
}

/** Returns the stored attempts that still apply. The others were made before the question or its key changed. */
export const getCurrentAttempts = (
  question: Question,
  attempts: readonly Attempt[] = [],
): readonly Attempt[] => attempts.filter((attempt) => appliesTo(question, attempt));

function appliesTo(question: Question, { answer, isCorrect }: Attempt): boolean {
  if (answer.kind !== question.kind) return false;
  if (answer.kind === 'order') {
    const order = question as QuestionOf<'order'>;
    const hasSameEvents =
      order.events.length === answer.events.length &&
      order.events.every(({ id }) => answer.events.includes(id));
    return hasSameEvents && gradeOrder(order, answer.events) === isCorrect;
  }
  const selectedIds = getSelectedIds(answer);
  if (selectedIds === null) return true;
  const { options } = getChoices(question as ChoiceQuestion);
  return (
    selectedIds.every((selectedId) => options.some(({ id }) => id === selectedId)) &&
    gradeChoices(question as ChoiceQuestion, selectedIds) === isCorrect
  );
}

export function isCorrectAnswer(question: Question, answer: Answer): boolean {
  if (question.kind !== answer.kind) return false;
  const selectedIds = getSelectedIds(answer);
  if (selectedIds) return gradeChoices(question as ChoiceQuestion, selectedIds);
  switch (answer.kind) {
    case 'order':
      return gradeOrder(question as QuestionOf<'order'>, answer.events);
    case 'adversary':
      // The run was graded when it ended. Without one, the learner asked for the solution.
      return answer.run !== null;
    default:
      // The other kinds pass their own grader to `useQuestion`.
      return false;
  }
}

const MAX_SHUFFLES = 100;

/** Returns the event ids in a fixed, incorrect order, so that the initial order is never the answer. */
export function shuffleEvents(question: QuestionOf<'order'>): readonly string[] {
  const ids = question.events.map((event) => event.id);
  for (let i = 0; i < MAX_SHUFFLES; i++) {
    const order = shuffle(ids, (id) => `${question.id}/${id}`, String(i));
    if (!gradeOrder(question, order)) return order;
  }
  // Every order is correct, which verification reports.
  return ids;
}
