import { expect, it } from 'vitest';
import { MAX_CALLS } from './checklist';
import { FakeBrowser } from './fake-browser.fixture';
import { formatImportResult } from './import-result';
import { MAX_ITEMS_AFTER_IMPORT, MAX_KEYS } from './limits';
import { PROGRESS_KEY } from './progress';
import type { ProgressStore } from './progress-store';

const range = (length: number) => Array.from({ length }, (_, i) => i);
const createRun = (at: number) => ({
  steps: [{ index: 0, at, command: { verb: 'pause', node: 'browser' } as never }],
});
const createDrafts = (sources: readonly string[]) => ({
  raft: {
    drafts: sources.map((source, i) => ({
      id: `${i}`,
      revision: 0,
      source,
      updatedAtMs: 9e12 + i,
      hasPassed: false,
    })),
  },
});
const answer = { mode: 'review', isCorrect: true } as const;
const getProgress = (tab: ProgressStore) => tab.store.getState().progress;
const importFile = async (tab: ProgressStore, file: object) =>
  formatImportResult(await tab.importJson(JSON.stringify({ version: 5, ...file })), 'a.json');

it('names what it counts among the puzzles and drills', async () => {
  const won = { best: [] };
  const puzzles = {
    overdraw: won,
    'overdraw/round quorum': won,
    'cap/playground a': won,
    'pacelc/playground a': won,
    'tour/queue': won,
    'dare/a/b': won,
  };
  const drills = { 'lamport-stamps/assigned': { cases: [{ code: '2.2.1', responses: ['1'] }] } };
  expect(await importFile(await new FakeBrowser().open(), { version: 10, puzzles, drills })).toBe(
    'Added from a.json: progress in 1 puzzle, progress in 1 sandbox round or harder goal, progress in 2 playground steps, 1 attack on a design, 1 step of the tour, your cases of 1 assigned exercise.',
  );
});

it('counts distinct drafts, and adds nothing the second time', async () => {
  const tab = await new FakeBrowser().open();
  const file = { exercises: createDrafts(range(30).map((i) => `code ${i % 2}`)) };
  expect(await importFile(tab, file)).toBe('Added from a.json: 2 drafts.');
  expect(await importFile(tab, file)).toBe('Nothing new was added from a.json.');
});

it('keeps the learner’s drafts, runs and answers when a file has too many, and counts the rest', async () => {
  const browser = new FakeBrowser();
  const tab = await browser.open();
  await importFile(tab, { exercises: createDrafts(['mine']) });
  await tab.importRun('cap', createRun(0));
  tab.addPracticeAnswer('cap/q', { ...answer, isCorrect: false });
  const many = range(MAX_ITEMS_AFTER_IMPORT + 5_000);
  const message = await importFile(tab, {
    exercises: createDrafts(many.map(String)),
    runs: { cap: many.map((i) => ({ ...createRun(i + 1), savedAtMs: 9e12 + i })) },
    practice: { 'cap/q': many.map((i) => ({ ...answer, answeredAtMs: 9e12 + i })) },
  });
  expect(message).toMatch(
    /: 99 answers, 99 runs, 99 drafts\. Not added.*: 5001 answers, 5001 runs, 5001 drafts\.$/,
  );
  const { exercises, runs, practice } = getProgress(await browser.open());
  expect(exercises.raft?.drafts.map(({ source }) => source)).toContain('mine');
  expect(runs.cap?.map(({ steps }) => steps[0]?.at)).toContain(0);
  expect(practice['cap/q']?.map(({ isCorrect }) => isCorrect)).toContain(false);
});

it('keeps the learner’s value in every conflict, and says so', async () => {
  const tab = await new FakeBrowser().open();
  const createLesson = (option: string) => ({
    questions: { q: { responses: [option], hints: 0, isFinished: true } },
  });
  const createChecklist = (text: string) => ({
    calls: range(MAX_CALLS).map((i) => ({ name: `call ${i}`, answers: { [text]: 'no' as const } })),
    customItem: text,
    updatedAtMs: 9e12,
  });
  tab.update('cap', (lesson) => ({ ...lesson, ...createLesson('mine') }));
  tab.updateChecklist(() => createChecklist('mine'));
  await tab.importRun('cap', { ...createRun(1), knobs: { loss: 1 } });
  const before = getProgress(tab);
  const message = await importFile(tab, {
    lessons: { cap: createLesson('theirs') },
    checklist: createChecklist('theirs'),
    runs: { cap: [{ ...createRun(1), knobs: { loss: 2 }, savedAtMs: 9e12 }] },
    resetAtMs: 9e12,
    runsDeletedAtMs: 9e12,
  });
  expect(getProgress(tab)).toEqual(before);
  expect(message).toMatch(/^Nothing new.*Not added.*: 1 answer, 1 run, 6 checklist entries\.$/);
});

it.each([
  ['exceeds the quota', 2_000, { exercises: createDrafts(['x'.repeat(5_000)]) }],
  [
    'would crowd out the learner’s lessons',
    1e9,
    { lessons: Object.fromEntries(range(MAX_KEYS).map((i) => [`l${i}`, {}])) },
  ],
])('refuses a file that %s', async (_title, quota, file) => {
  const browser = new FakeBrowser();
  browser.quota = quota;
  const tab = await browser.open();
  await importFile(tab, { exercises: createDrafts(['mine']) });
  const before = [tab.store.getState(), browser.storage.getItem(PROGRESS_KEY)];
  expect(await importFile(tab, file)).toMatch(/^Nothing was changed.*no room/);
  expect([tab.store.getState(), browser.storage.getItem(PROGRESS_KEY)]).toEqual(before);
});
