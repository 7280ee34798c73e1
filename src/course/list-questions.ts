import type { LessonData } from './schema/lesson';
import type { Question } from './schema/quiz';

/** Lists a lesson's quiz, and then its question of the final test. */
export const listQuestions = ({
  quiz,
  finalQuestion,
}: Pick<LessonData, 'quiz' | 'finalQuestion'>): Question[] =>
  finalQuestion ? [...quiz, finalQuestion] : quiz;

/** How long a beginner takes for a question and its feedback. It is an assumption, not a measurement. */
export const MINUTES_PER_QUESTION = 1.25;
