/** Grades answers against answer keys computed by simulation. */

import { gradeDiagnose, gradeOrderAnswer, gradePredict, type QuestionOf } from '#/course/grading/answer-key';
import type { Question } from '#/course/schema/quiz';
import type { LessonSimulator } from '../page/lesson-simulator';
import type { Answer } from '../progress/answer';

export function isCorrectAnswer(simulator: LessonSimulator, question: Question, answer: Answer): boolean {
  if (question.kind !== answer.kind) return false;
  switch (answer.kind) {
    case 'predict':
      return gradePredict(simulator.getAnswerKey(question as QuestionOf<'predict'>), answer.option).isCorrect;
    case 'order':
      return gradeOrderAnswer(simulator.getAnswerKey(question as QuestionOf<'order'>), answer.events)
        .isCorrect;
    case 'diagnose':
      return gradeDiagnose(simulator.getAnswerKey(question as QuestionOf<'diagnose'>), answer).isCorrect;
    case 'adversary':
      // The run was graded when it ended. Without one, the learner asked for the solution.
      return answer.run !== null;
    default:
      // The other kinds pass their own grader to `useQuestion`.
      return false;
  }
}

/** Returns the event ids in a deterministic, incorrect order, so that the initial order is never the answer. */
export function shuffleEvents(simulator: LessonSimulator, question: QuestionOf<'order'>): readonly string[] {
  const ids = question.events.map((event) => event.id);
  const shuffled = [...ids.filter((_, i) => i % 2 === 1), ...ids.filter((_, i) => i % 2 === 0)];
  return gradeOrderAnswer(simulator.getAnswerKey(question), shuffled).isCorrect
    ? shuffled.reverse()
    : shuffled;
}
