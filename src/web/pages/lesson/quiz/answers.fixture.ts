/** Saved answers to a quiz's questions, as the lesson's page would store them. */
import { getQuestionState } from '#/course/grading/question-state';
import type { Question } from '#/course/schema/quiz';
import type { LessonProgress } from '#/web/progress/progress';
import { saveResponses } from '#/web/progress/question-progress';

/** Returns responses that answer a question, with every step right or with every step wrong. */
function findResponses(question: Question, isCorrect: boolean, earlier: string[] = []): string[] {
  const { prompt, isAnswered } = getQuestionState(question, earlier);
  if (isAnswered) return earlier;
  const option = prompt?.options.find(
    ({ id }) =>
      getQuestionState(question, [...earlier, id]).attempts[earlier.length]?.isCorrect === isCorrect,
  );
  if (!option) throw new Error(`${question.id} has no such response.`);
  return findResponses(question, isCorrect, [...earlier, option.id]);
}

export const answerQuestions = (
  lesson: LessonProgress,
  questions: readonly Question[],
  isCorrect = true,
): LessonProgress =>
  questions.reduce((before, question) => {
    const responses = findResponses(question, isCorrect);
    const state = getQuestionState(question, responses);
    return saveResponses(before, question.id, { responses, hints: 0 }, state, '2026-03-09');
  }, lesson);
