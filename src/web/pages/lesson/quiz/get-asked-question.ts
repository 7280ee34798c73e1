/** A second pass through a quiz asks a question's twin in its place, if the first pass didn't show that twin. */

import { getTwinQuestion } from '#/course/grading/choices';
import type { Question } from '#/course/schema/quiz';
import { getOwn, type LessonProgress } from '#/web/progress/progress';

/** Returns the question or its twin. The responses are saved under the id of the one that is asked. */
export function getAskedQuestion(
  { questions, firstAnswers, credits }: LessonProgress,
  question: Question,
): Question {
  const twin = question.kind === 'predict' && getTwinQuestion(question);
  if (!twin || getOwn(questions, question.id)) return question;
  const isTwinUnseen = getOwn(firstAnswers, question.id)?.isCorrect && !getOwn(credits, twin.id);
  return isTwinUnseen || getOwn(questions, twin.id) ? twin : question;
}
