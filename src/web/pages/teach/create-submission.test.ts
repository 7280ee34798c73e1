import { expect, it } from 'vitest';
import { FakeBrowser } from '#/web/progress/fake-browser.fixture';
import {
  emptyLessonProgress,
  emptyProgress,
  getExerciseProgress,
  restartQuiz,
} from '#/web/progress/progress';
import {
  getExerciseItemStatus,
  getLessonItemStatus,
  getPuzzleItemStatus,
  isPassingDraftUnknown,
  retestDrafts,
} from './assignment-status';
import { createSubmission } from './create-submission';

const answer = (option: string, isCorrect: boolean) => ({
  q: [{ answer: { kind: 'predict', option } as const, isCorrect, hints: 0 }],
});

it('hands in the answer from before a quiz was started again', () => {
  const restarted = restartQuiz({ ...emptyLessonProgress, answers: answer('a', false) });
  const progress = { ...emptyProgress, lessons: { cap: { ...restarted, answers: answer('b', true) } } };
  const { lessons } = createSubmission(
    { title: 'Week 1', lessons: ['cap'], puzzles: [], exercises: [] },
    { student: 'Ann' },
    progress,
  );
  expect(lessons[0]?.firstAnswers).toEqual([{ question: 'q', options: ['a'], isCorrect: false, hints: 0 }]);
});

it('tells a student which questions of the present quiz are left', () => {
  const lesson = { ...emptyLessonProgress, answers: answer('a', false) };
  expect(getLessonItemStatus(lesson, ['q', 'r']).text).toBe('Left to do: 1 of 2 questions');
  expect(getLessonItemStatus(lesson, ['q'])).toEqual({ isDone: true, text: 'Done' });
  expect(getLessonItemStatus(lesson, ['new']).isDone).toBe(false);
});

it('hands in the best win of a puzzle, and shows it as done only while it still wins', async () => {
  const tab = await new FakeBrowser().open();
  const play = { moves: ['later'], hints: 1, best: ['wait'] };
  for (const id of ['assigned', 'other']) tab.savePlay(id, play, () => true);
  const assignment = { title: 'Week 1', lessons: [], puzzles: ['assigned'], exercises: [] };
  const { puzzles } = createSubmission(assignment, { student: 'Ann' }, tab.store.getState().progress);
  expect(puzzles).toEqual([{ slug: 'assigned', moves: ['wait'], hints: 1 }]);
  expect(getPuzzleItemStatus(play, () => true).isDone).toBe(true);
  expect(getPuzzleItemStatus(play, () => false).isDone).toBe(false);
});

/** Opens progress from a release that recorded a pass, but not which draft had passed. */
async function openOldProgress(...sources: string[]) {
  const tab = await new FakeBrowser().open();
  const drafts = sources.map((source, i) => ({ id: `${i}`, source, updatedAtMs: i + 1 }));
  await tab.importJson(JSON.stringify({ version: 5, exercises: { outbox: { drafts, isSolved: true } } }));
  const getExercise = () => getExerciseProgress(tab.store.getState().progress, 'outbox');
  expect(isPassingDraftUnknown(getExercise())).toBe(true);
  const passing = await retestDrafts('outbox', getExercise(), async (_, source) =>
    source === 'right' ? { verdict: 'passed' } : { verdict: 'failed', sentence: '' },
  );
  return { tab, getExercise, passing };
}

it('hands in the draft that passed in an earlier release, and keeps the later edit in the editor', async () => {
  const { tab, getExercise, passing } = await openOldProgress('wrong', 'right', 'broken');
  tab.savePassingDraft('outbox', passing?.source ?? '', passing?.updatedAtMs);
  const assignment = { title: 'Week 1', lessons: [], puzzles: [], exercises: ['outbox'] };
  const { exercises } = createSubmission(assignment, { student: 'Ann' }, tab.store.getState().progress);
  expect(exercises[0]?.source).toBe('right');
  expect(getExercise().drafts.map(({ source }) => source)).toEqual(['wrong', 'right', 'broken']);
});

it('doesn’t show a pass if an earlier release overwrote the code that passed', async () => {
  const { getExercise, passing } = await openOldProgress('broken');
  expect(passing).toBeUndefined();
  expect(getExerciseItemStatus(getExercise(), false)).toEqual({
    isDone: false,
    text: expect.stringContaining('pass the test again'),
  });
});
