/** What is written can be read back, and what is exported can be imported, up to every limit and past it. */
import { describe, expect, it } from 'vitest';
import { MOST_STEPS } from '#/scenario/link/most-steps';
import { type KeptRun, MOST_ATTEMPTS } from '../questions/answer';
import { Browser } from './browser.fixture';
import { MOST_RUNS } from './limits';
import { KEY } from './places';
import { untouched } from './progress';
import { readProgress } from './reading';

const bet = { option: 'none', confidence: 'certain' } as const;
const run = (...times: number[]): KeptRun => ({
  steps: times.map((at, index) => ({ index, at, command: { verb: 'pause', node: 'browser' } as never })),
});
const keeping = (name: string, progress: unknown): Browser => {
  const browser = new Browser();
  browser.storage.setItem(name, typeof progress === 'string' ? progress : JSON.stringify(progress));
  return browser;
};
const stepsOf = (runs: readonly KeptRun[] | undefined) => runs?.map(({ steps }) => steps.map(({ at }) => at));

describe('every limit holds on both sides', () => {
  const pausing = (steps: number) => run(...Array.from({ length: steps }, (_, i) => i));
  const tried = (steps: number) => ({
    answer: { kind: 'adversary', run: pausing(steps) } as const,
    right: true,
    hints: 0,
  });

  it.each([-1, 0, 1, 200])('%i more than the limit is written so that it can be read back', async (more) => {
    const browser = new Browser();
    const page = await browser.open();
    const steps = MOST_STEPS + more;
    for (let i = 0; i < MOST_RUNS + more; i++) page.saveRun('neither', run(1_000 + i));
    page.saveRun('neither', pausing(steps));
    page.update('neither', (lesson) => ({
      ...lesson,
      answers: { q: Array.from({ length: MOST_ATTEMPTS + more }, () => tried(1)), long: [tried(steps)] },
      puzzle: { ...lesson.puzzle, cells: { a: { run: pausing(steps), hints: 0 } } },
    }));
    const read = readProgress(browser.storage.getItem(KEY) ?? '');
    expect(read).toMatchObject({ ok: true, lost: [] });
    const again = (await browser.open()).store.getState();
    expect(again.progress).toEqual(page.store.getState().progress);
    expect(again.progress.runs.neither?.at(-1)?.steps).toHaveLength(Math.min(steps, MOST_STEPS));
    expect(again.progress.lessons.neither?.answers.q).toHaveLength(
      Math.min(MOST_ATTEMPTS + more, MOST_ATTEMPTS),
    );
  });

  it('what is more than is kept is read as far as it goes, and the whole text is put aside', async () => {
    const lessons = { neither: { answers: { long: [tried(MOST_STEPS + 1)] } } };
    const runs = { neither: [{ ...pausing(MOST_STEPS + 1), made: 1 }] };
    const page = await keeping(KEY, { version: 2, lessons, runs }).open();
    expect(page.store.getState().progress.runs.neither?.[0]?.steps).toHaveLength(MOST_STEPS);
    expect(page.store.getState().keeping.aside).toHaveLength(1);
  });
});

describe('a file', () => {
  it('carries everything to another browser', async () => {
    const here = await new Browser().open();
    here.update('neither', (lesson) => ({ ...lesson, bet, beats: 3 }));
    here.saveRun('neither', run(5));
    here.chooseRoute('outage');
    const there = await new Browser().open();
    there.update('neither', (lesson) => ({ ...lesson, touched: true, beats: 4 }));
    expect(await there.imported(here.exported())).toMatchObject({ ok: true, lost: [] });
    expect(there.lesson('neither')).toMatchObject({ touched: true, bet, beats: 4 });
    expect(stepsOf(there.store.getState().progress.runs.neither)).toEqual([[5]]);
    expect(there.store.getState().progress.route.name).toBe('outage');
  });

  it('brings back what was forgotten or deleted since it was written', async () => {
    const page = await new Browser().open();
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    page.saveRun('neither', run(5));
    page.saveRun('neither', run(6));
    const file = page.exported();
    page.deleteRuns();
    await page.imported(file);
    expect(stepsOf(page.store.getState().progress.runs.neither)).toEqual([[5], [6]]);
    page.forget();
    await page.imported(file);
    expect(page.lesson('neither').bet).toEqual(bet);
    expect(stepsOf(page.store.getState().progress.runs.neither)).toEqual([[5], [6]]);
  });

  it('as large as a browser can hold can be brought in again', async () => {
    const long = run(...Array.from({ length: 400 }, (_, i) => i));
    const runsOf = (scenario: number) =>
      Array.from({ length: 20 }, (_, i) => ({
        steps: [{ ...long.steps[0], at: 1_000 * scenario + i }, ...long.steps.slice(1)],
        made: i,
      }));
    const runs = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`scenario-${i}`, runsOf(i)]));
    const here = await keeping(KEY, { version: 2, lessons: {}, runs }).open();
    expect(here.exported().length).toBeGreaterThan(5_300_000);
    const there = await new Browser().open();
    expect(await there.imported(here.exported())).toMatchObject({ ok: true, lost: [] });
    expect(there.exported() === here.exported()).toBe(true);
  });

  it.each([
    ['no JSON', 'PK\u0003\u0004', /not JSON/],
    ['other JSON', '{"name":"faultline"}', /not progress/],
    ['a list', '[]', /not progress/],
    ['a later version', '{"version":9,"lessons":{}}', /newer version of the lab/],
    ['far too much', ' '.repeat(10_000_001), /too large/],
  ])('with %s gets a sentence and changes nothing', async (_title, text, said) => {
    const page = await new Browser().open();
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    const before = page.store.getState();
    const read = await page.imported(text);
    expect(read.ok ? '' : read.why).toMatch(said);
    expect(page.store.getState()).toEqual(before);
  });

  it.each(['constructor', '__proto__', 'toString', 'hasOwnProperty', '../x', ''])(
    'with a lesson called “%s” is brought in, or says which part is not',
    async (name) => {
      const browser = new Browser();
      const page = await browser.open();
      page.update('cap', (lesson) => ({ ...lesson, told: true }));
      const tries = '[{"answer":{"kind":"predict","option":"a"},"right":true,"hints":0}]';
      const lesson = `{"told":true,"answers":{"${name}":${tries}}}`;
      const file = `{"version":2,"lessons":{"${name}":${lesson},"neither":${lesson}},"runs":{"${name}":[]}}`;
      const read = await page.imported(file);
      expect(read.ok).toBe(true);
      if (!read.ok) return;
      expect(page.lesson('neither').told).toBe(true);
      expect(page.lesson(name).told || read.lost.some((lost) => lost.startsWith('lessons.'))).toBe(true);
      expect(page.lesson('valueOf')).toBe(untouched);
      expect(({} as { told?: boolean }).told).toBeUndefined();
      expect(await page.imported(file)).toEqual(read);
      expect((await browser.open()).store.getState().progress).toEqual(page.store.getState().progress);
    },
  );
});
