import { puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import {
  emptyLessonProgress,
  emptyProgress,
  type LessonProgress,
  restartLesson,
  restartQuiz,
} from '#/web/progress/progress';
import { isPuzzleDone, isQuestionDone } from './lesson-tasks';
import { answerQuestions } from './quiz/answers.fixture';
import { getStanding } from './quiz/quiz-turns';

type Step = (lesson: LessonProgress) => LessonProgress;

const question: Question = { ...(neitherLesson.quiz[1] as Question), replaces: ['retired'] };
const answer: Step = (lesson) => answerQuestions(lesson, [question]);
const miss: Step = (lesson) => answerQuestions(lesson, [question], false);
const answerRetired: Step = (lesson) => answerQuestions(lesson, [{ ...question, id: 'retired' }]);
const finish: Step = (lesson) => ({ ...lesson, isDone: true });
const importElsewhere: Step = (lesson) => ({ ...lesson, restarts: 0, quizRestarts: 0 });

it.each<[string, boolean, Step[]]>([
  ['untried', false, []],
  ['right', true, [answer]],
  ['missed', false, [miss]],
  ['right before a restart of the quiz', false, [answer, restartQuiz]],
  ['right before a restart of the lesson', false, [answer, restartLesson]],
  ['right before a restart in another browser', false, [answer, restartQuiz, importElsewhere]],
  ['right, and missed after a restart', false, [answer, restartQuiz, miss]],
  ['missed after a restart of a finished lesson', false, [answer, finish, restartQuiz, miss]],
  ['missed, and right after a restart', true, [miss, restartQuiz, answer]],
  ['new in a finished lesson', true, [finish]],
  ['new in a finished lesson, and then missed', false, [finish, miss]],
  ['the successor of a right one', true, [answerRetired]],
  ['the successor of a right one, and then missed', false, [answerRetired, miss]],
  ['the successor of a right one, after a restart', false, [answerRetired, restartQuiz]],
])('a question that is %s is done: %s', (_, isDone, steps) => {
  const lesson = steps.reduce((before, step) => step(before), emptyLessonProgress);
  expect(isQuestionDone(lesson, getStanding(lesson, question))).toBe(isDone);
});

it('requires every puzzle that isn’t optional', () => {
  const done = puzzles.filter(
    (puzzle) => puzzle.lesson === 'cap' && isPuzzleDone(emptyProgress, 'cap', puzzle),
  );
  expect(done.map(({ id }) => id)).toEqual(['rob-the-majority', 'overdraw']);
});
