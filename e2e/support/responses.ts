// Finds the responses to a lesson's questions, so that no test depends on their order or their keys.
import { getQuestionState } from '../../src/course/grading/question-state';
import type { Question } from '../../src/course/schema/quiz';

export async function loadQuiz(slug: string): Promise<readonly Question[]> {
  return (await import(new URL(`../../lessons/${slug}/lesson.ts`, import.meta.url).href)).quiz;
}

/** Returns the fewest attempts that finish a question with this many misses, by breadth-first search. */
export function findAttempts(question: Question, missCount: 0 | 1) {
  const queue: string[][] = [[]];
  for (const responses of queue) {
    const { prompt, attempts } = getQuestionState(question, responses);
    const misses = attempts.filter(({ isCorrect }) => !isCorrect).length;
    if (!prompt && misses === missCount) return attempts;
    if (!prompt || misses > missCount || attempts.length < responses.length) continue;
    const next = prompt.options.map(({ id }) => [...responses, id]);
    const isRight = (list: string[]) => Number(getQuestionState(question, list).attempts.at(-1)?.isCorrect);
    queue.push(...next.toSorted((a, b) => isRight(a) - isRight(b)));
  }
  throw new Error(`${question.id} can't be finished with ${missCount} misses.`);
}
