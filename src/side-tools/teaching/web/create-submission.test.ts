import { expect, it } from 'vitest';
import { isUnaided } from '#/course/puzzles/solution';
import { FakeBrowser } from '#/web/progress/fake-browser.fixture';
import { emptyLessonProgress, emptyProgress, restartQuiz } from '#/web/progress/progress';
import { saveResponses, saveRetry } from '#/web/progress/question-progress';
import { assignLesson } from '../model/assigned-lesson';
import { createSubmission } from './create-submission';

const answer = (option: string, isFirstAttemptCorrect: boolean, lesson = emptyLessonProgress) =>
  saveResponses(
    lesson,
    'q',
    { responses: [option], hints: 0 },
    { isAnswered: true, isFirstAttemptCorrect },
    '2026-03-09',
  );

it('hands in the answer from before a retry, and before the quiz was started again', () => {
  const retried = saveRetry(answer('a', false), 'q/1', { responses: ['b'], hints: 0, isFinished: true });
  const restarted = restartQuiz(retried);
  const progress = { ...emptyProgress, lessons: { cap: answer('b', true, restarted) } };
  const { lessons } = createSubmission(
    { title: 'Week 1', lessons: [assignLesson('cap', ['q'])], puzzles: [] },
    { student: 'Ann' },
    progress,
  );
  expect(lessons[0]?.firstAnswers).toEqual([{ question: 'q', options: ['a'], isCorrect: false, hints: 0 }]);
});

it('hands in the best win of a puzzle, and nothing of other puzzles', async () => {
  const tab = await new FakeBrowser().open();
  const play = { moves: ['later'], hints: 1, best: ['wait'] };
  for (const id of ['assigned', 'other'])
    tab.savePlay(id, play, { isWin: () => true, isUnaided: () => false });
  const assignment = { title: 'Week 1', lessons: [], puzzles: ['assigned'] };
  const { progress } = tab.store.getState();
  const { puzzles } = createSubmission(assignment, { student: 'Ann' }, progress);
  expect(puzzles).toEqual([{ slug: 'assigned', moves: ['wait'], hints: 1, isUnaided: false }]);
});

it('hands in no win after Show me, and an aided one once the student has solved it too', async () => {
  const tab = await new FakeBrowser().open();
  const id = 'rob-the-bank';
  const grader = { isWin: (moves: readonly string[]) => moves.length > 0, isUnaided };
  const assignment = { title: 'Week 1', lessons: [], puzzles: [id] };
  const getProgress = () => tab.store.getState().progress;
  const handIn = () => createSubmission(assignment, { student: 'Ann' }, getProgress()).puzzles;
  tab.savePlay(id, { moves: [], hints: 1, best: null, hasGivenUp: true }, grader);
  expect(handIn()).toEqual([{ slug: id, moves: null, hints: 1, isUnaided: false }]);
  tab.savePlay(id, { moves: ['cut A B'], hints: 1, best: ['cut A B'] }, grader);
  expect(handIn()).toEqual([{ slug: id, moves: ['cut A B'], hints: 1, isUnaided: false }]);
});
