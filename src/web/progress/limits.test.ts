import { describe, expect, it } from 'vitest';
import { MAX_INPUTS } from '#/engine/share-links/constants';
import type { SavedRun } from './answer';
import { FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { emptyLessonProgress, PROGRESS_KEY } from './progress';

const firstAnswers = {
  count: { answer: { kind: 'responses', responses: ['none'] }, isCorrect: false, hints: 0 },
} as const;
const createRun = (...times: number[]): SavedRun => ({
  steps: times.map((at, index) => ({ index, at, command: { verb: 'pause', node: 'browser' } as never })),
});
const createBrowserWith = (name: string, progress: unknown): FakeBrowser => {
  const browser = new FakeBrowser();
  browser.storage.setItem(name, typeof progress === 'string' ? progress : JSON.stringify(progress));
  return browser;
};
const getStepTimes = (runs: readonly SavedRun[] | undefined) =>
  runs?.map(({ steps }) => steps.map(({ at }) => at));

describe('progress limits', () => {
  const createRunWithSteps = (steps: number) => createRun(...Array.from({ length: steps }, (_, i) => i));

  it.each([-1, 0, 1, 200])('reads back what it wrote at the limit plus %i', async (excess) => {
    const browser = new FakeBrowser();
    const page = await browser.open();
    const steps = MAX_INPUTS + excess;
    expect(await page.importRun('neither', createRunWithSteps(steps))).toMatchObject({
      ok: true,
      invalidPaths: excess > 0 ? ['runs.neither'] : [],
    });
    const result = parseProgress(browser.storage.getItem(PROGRESS_KEY) ?? '');
    expect(result).toMatchObject({ ok: true, invalidPaths: [] });
    const reloaded = (await browser.open()).store.getState();
    expect(reloaded.progress).toEqual(page.store.getState().progress);
    expect(reloaded.progress.runs.neither?.at(-1)?.steps).toHaveLength(Math.min(steps, MAX_INPUTS));
  });

  it('truncates oversized data and quarantines the original', async () => {
    const runs = { neither: [{ ...createRunWithSteps(MAX_INPUTS + 1), savedAtMs: 1 }] };
    const page = await createBrowserWith(PROGRESS_KEY, { version: 5, runs }).open();
    expect(page.store.getState().progress.runs.neither?.[0]?.steps).toHaveLength(MAX_INPUTS);
    expect(page.store.getState().storageStatus.quarantinedKeys).toHaveLength(1);
  });
});

describe('export and import', () => {
  it('transfers all progress to another browser', async () => {
    const tabA = await new FakeBrowser().open();
    tabA.update('neither', (lesson) => ({ ...lesson, firstAnswers, quizRestarts: 3 }));
    await tabA.importRun('neither', createRun(5));
    const tabB = await new FakeBrowser().open();
    tabB.update('neither', (lesson) => ({ ...lesson, isIntroTouched: true, quizRestarts: 4 }));
    expect(await tabB.importJson(tabA.exportJson())).toMatchObject({ ok: true, invalidPaths: [] });
    expect(tabB.getLesson('neither')).toMatchObject({ isIntroTouched: true, firstAnswers, quizRestarts: 4 });
    expect(getStepTimes(tabB.store.getState().progress.runs.neither)).toEqual([[5]]);
  });

  it('restores progress and runs that were deleted after the export', async () => {
    const page = await new FakeBrowser().open();
    page.update('neither', (lesson) => ({ ...lesson, firstAnswers }));
    await page.importRun('neither', createRun(5));
    await page.importRun('neither', createRun(6));
    const file = page.exportJson();
    page.deleteRuns();
    await page.importJson(file);
    expect(getStepTimes(page.store.getState().progress.runs.neither)).toEqual([[5], [6]]);
    page.reset();
    await page.importJson(file);
    expect(page.getLesson('neither').firstAnswers).toEqual(firstAnswers);
    expect(getStepTimes(page.store.getState().progress.runs.neither)).toEqual([[5], [6]]);
  });

  it('imports a file as large as the storage quota', async () => {
    const longRun = createRun(...Array.from({ length: 400 }, (_, i) => i));
    const createRuns = (scenario: number) =>
      Array.from({ length: 20 }, (_, i) => ({
        steps: [{ ...longRun.steps[0], at: 1_000 * scenario + i }, ...longRun.steps.slice(1)],
        savedAtMs: i,
      }));
    const runs = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`scenario-${i}`, createRuns(i)]));
    const tabA = await createBrowserWith(PROGRESS_KEY, { version: 5, lessons: {}, runs }).open();
    expect(tabA.exportJson().length).toBeGreaterThan(5_300_000);
    const tabB = await new FakeBrowser().open();
    expect(await tabB.importJson(tabA.exportJson())).toMatchObject({ ok: true, invalidPaths: [] });
    expect(tabB.exportJson() === tabA.exportJson()).toBe(true);
  });

  it.each([
    ['a non-JSON file', 'PK\u0003\u0004', /not JSON/],
    ['other JSON', '{"name":"faultline"}', /not progress/],
    ['a list', '[]', /not progress/],
    ['an earlier version', '{"version":4,"lessons":{}}', /format that Faultline can’t read/],
    ['a later version', '{"version":99,"lessons":{}}', /newer version of Faultline/],
    ['an oversized file', ' '.repeat(10_000_001), /too large/],
  ])('rejects %s with a message and changes nothing', async (_title, text, message) => {
    const page = await new FakeBrowser().open();
    page.update('neither', (lesson) => ({ ...lesson, firstAnswers }));
    const before = page.store.getState();
    const result = await page.importJson(text);
    expect(result.ok ? '' : result.reason).toMatch(message);
    expect(page.store.getState()).toEqual(before);
  });

  it.each(['constructor', '__proto__', 'toString', 'hasOwnProperty', '../x', ''])(
    'imports a lesson named “%s” or reports it as invalid',
    async (name) => {
      const browser = new FakeBrowser();
      const page = await browser.open();
      page.update('cap', (lesson) => ({ ...lesson, isIntroTouched: true }));
      const attempt = '{"answer":{"kind":"responses","responses":["a"]},"isCorrect":true,"hints":0}';
      const lesson = `{"isIntroTouched":true,"firstAnswers":{"${name}":${attempt}}}`;
      const file = `{"version":5,"lessons":{"${name}":${lesson},"neither":${lesson}},"runs":{"${name}":[]}}`;
      const result = await page.importJson(file);
      expect(result.ok).toBe(true);
      if (!result.ok) return;
      expect(page.getLesson('neither').isIntroTouched).toBe(true);
      expect(
        page.getLesson(name).isIntroTouched ||
          result.invalidPaths.some((path) => path.startsWith('lessons.')),
      ).toBe(true);
      expect(page.getLesson('valueOf')).toBe(emptyLessonProgress);
      expect(({} as { isIntroTouched?: boolean }).isIntroTouched).toBeUndefined();
      expect(await page.importJson(file)).toEqual({ ...result, added: {} });
      expect((await browser.open()).store.getState().progress).toEqual(page.store.getState().progress);
    },
  );
});
