import { expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { getLessonStatus, restartLesson, restartQuiz } from './progress';
import type { ProgressStore } from './progress-store';
import { saveResponses } from './question-progress';

const createAttempt = (option: string) =>
  ({ answer: { kind: 'responses', responses: [option] }, isCorrect: option === 'right', hints: 0 }) as const;

const finish = (tab: ProgressStore, slug: string, option: string) =>
  tab.update(slug, (lesson) => ({
    ...saveResponses(
      lesson,
      'q',
      { responses: [option], hints: 0 },
      { isAnswered: true, isFirstAttemptCorrect: option === 'right' },
      '2026-03-09',
    ),
    isIntroTouched: true,
    isDone: true,
  }));

it('restarts one lesson in every tab, keeps it finished, and leaves the others alone', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  for (const slug of ['cap', 'raft']) finish(a, slug, 'wrong');
  await deliverAllEvents([a, b]);
  const raft = a.getLesson('raft');
  a.update('cap', restartLesson);
  await deliverAllEvents([a, b]);
  for (const tab of [a, b, await browser.open()]) {
    expect(tab.getLesson('cap').questions).toEqual({});
    expect(getLessonStatus(tab.getLesson('cap'))).toBe('done');
    expect(tab.getLesson('cap').finishedOn).toBe(raft.finishedOn);
    expect(tab.getLesson('raft')).toEqual(raft);
  }
});

it('restarts a quiz in every tab, and keeps the rest of the lesson', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  finish(a, 'cap', 'wrong');
  await deliverAllEvents([a, b]);
  b.update('cap', restartQuiz);
  await deliverAllEvents([a, b]);
  expect(a.getLesson('cap').questions).toEqual({});
  expect(a.getLesson('cap')).toMatchObject({ isIntroTouched: true, isDone: true });
});

it.each([restartQuiz, restartLesson])(
  'keeps first answers through restarts and an export',
  async (restart) => {
    const [tab, target] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
    for (const option of ['wrong', 'right']) {
      finish(tab, 'cap', option);
      tab.update('cap', restart);
    }
    finish(tab, 'cap', 'right');
    await target.importJson(tab.exportJson());
    expect(target.getLesson('cap').firstAnswers).toEqual({ q: createAttempt('wrong') });
  },
);

it('clears nothing when a file with a restart is imported', async () => {
  const [tab, source] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
  finish(tab, 'cap', 'right');
  source.update('cap', restartLesson);
  await tab.importJson(source.exportJson());
  expect(tab.getLesson('cap')).toMatchObject({ isDone: true, questions: { q: { responses: ['right'] } } });
});
