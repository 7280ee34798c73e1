import { describe, expect, it } from 'vitest';
import { cupboardOn } from '#/storage/cupboard';
import type { KeptRun } from '../questions/answer';
import { Browser, hearAll } from './browser.fixture';
import { MOST_RUNS } from './limits';
import { ASIDE_KEY, KEY, OLD_KEY } from './places';
import { lastVisited, markOf, untouched } from './progress';
import { createProgressStore } from './progress-store';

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

describe('progress', () => {
  it('is there after a reload', async () => {
    const browser = new Browser();
    (await browser.open()).update('neither', (lesson) => ({ ...lesson, bet }));
    const again = await browser.open();
    expect(again.lesson('neither').bet).toEqual(bet);
    expect(markOf(again.lesson('neither'))).toBe('started');
    expect(markOf(again.lesson('clocks'))).toBe('new');
    expect(again.store.getState().trouble).toBeNull();
  });

  it('says where the learner stopped, when a lesson was finished, and the chosen route', async () => {
    const browser = new Browser();
    const page = await browser.open();
    expect(lastVisited(page.store.getState().progress)).toBeNull();
    page.update('neither', (lesson) => ({ ...lesson, touched: true }));
    page.update('cap', (lesson) => ({ ...lesson, touched: true }));
    page.update('neither', (lesson) => ({ ...lesson, done: true }));
    page.chooseRoute('interview');
    const { progress } = (await browser.open()).store.getState();
    expect(lastVisited(progress)).toBe('neither');
    expect(progress.lessons.neither?.finishedOn).toBe('2026-03-09');
    expect(progress.lessons.cap?.finishedOn).toBeNull();
    expect(progress.route.name).toBe('interview');
    page.update('neither', (lesson) => ({ ...lesson, told: true }));
    expect(page.lesson('neither').finishedOn).toBe('2026-03-09');
  });

  it.each([
    ['is missing', () => null],
    [
      'throws',
      () => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      },
    ],
  ])('lives in memory where the storage %s, and says so', async (_title, broken) => {
    const page = createProgressStore(cupboardOn(broken));
    expect(page.store.getState().trouble).toMatch(/does not let the lab keep/);
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    expect(page.lesson('neither').bet).toEqual(bet);
    page.forget();
    expect(page.lesson('neither')).toEqual(untouched);
    expect(page.store.getState().trouble).toMatch(/does not let the lab keep/);
  });
});

describe('what older versions kept', () => {
  it('is there: version 0', async () => {
    const page = await keeping(OLD_KEY, { bets: { neither: 'none' }, done: ['neither', 'cap'] }).open();
    expect(page.store.getState().trouble).toBeNull();
    expect(page.lesson('neither')).toEqual({
      ...untouched,
      touched: true,
      bet: { option: 'none', confidence: 'guessing' },
      done: true,
    });
    expect(markOf(page.lesson('cap'))).toBe('done');
  });

  const old = { ...untouched, finishedOn: undefined, at: undefined };
  it('is there: version 1, with the answers to questions that are gone', async () => {
    const tries = [{ answer: { kind: 'predict', option: 'x' }, right: false, hints: 1 }];
    const lesson = { ...old, touched: true, beats: 3, answers: { gone: tries }, runs: [run(1), run(2)] };
    const browser = keeping(OLD_KEY, { version: 1, lessons: { neither: lesson } });
    const page = await browser.open();
    expect(page.store.getState().trouble).toBeNull();
    expect(page.lesson('neither')).toMatchObject({ beats: 3, answers: { gone: tries }, finishedOn: null });
    expect(stepsOf(page.store.getState().progress.runs.neither)).toEqual([[1], [2]]);
    // The older lab may still run in another tab, and its text stays as it was.
    expect(JSON.parse(browser.storage.getItem(OLD_KEY) ?? '').version).toBe(1);
  });

  it('is there whole, though it has a step by its name, which this version does without', async () => {
    const mine = { ...untouched, touched: true, beats: 3, at: 7 };
    const lessons = { neither: { ...mine, step: 'reply-lost' }, cap: { ...mine, step: null }, raft: mine };
    const browser = keeping(KEY, {
      version: 2,
      lessons: { ...lessons, clocks: { ...mine, step: { a: [] } } },
    });
    const page = await browser.open();
    expect(page.store.getState()).toMatchObject({ trouble: null, keeping: { aside: [] } });
    for (const slug of ['neither', 'cap', 'raft', 'clocks']) expect(page.lesson(slug)).toEqual(mine);
    page.update('cap', (lesson) => ({ ...lesson, told: true }));
    expect(browser.storage.getItem(KEY)).not.toContain('"step"');
    expect((await browser.open()).lesson('neither')).toEqual(mine);
  });

  it('is told apart where a lesson and a scenario of the lab have one name', async () => {
    const lessons = {
      raft: { ...old, touched: true, runs: [run(1)] },
      cascading: { ...old, runs: [run(2)] },
    };
    const page = await keeping(OLD_KEY, { version: 1, lessons }).open();
    const { runs } = page.store.getState().progress;
    expect(Object.keys(runs).sort()).toEqual(['cascading', 'one-log', 'raft']);
  });

  it('comes back if the older lab had put it aside for one run that was too long', async () => {
    const dragged: KeptRun = {
      steps: Array.from({ length: 700 }, (_, i) => ({
        index: 5 + i,
        at: 10,
        command: { verb: 'set', param: 'room', value: i },
      })),
    };
    const lessons = { cascading: { ...old, touched: true, beats: 4, runs: [run(1), dragged] } };
    const browser = keeping(ASIDE_KEY, { version: 1, lessons });
    browser.storage.setItem(OLD_KEY, JSON.stringify({ version: 1, lessons: {} }));
    const page = await browser.open();
    expect(page.lesson('cascading').beats).toBe(4);
    const [, long] = page.store.getState().progress.runs['four-tiers'] ?? [];
    expect(long?.steps).toEqual([{ index: 5, at: 10, command: { verb: 'set', param: 'room', value: 699 } }]);
    expect(page.store.getState().trouble).toBeNull();
    expect(browser.storage.getItem(ASIDE_KEY)).toBeNull();
    expect((await browser.open()).lesson('cascading').beats).toBe(4);
  });

  it('is taken up whenever an older lab in another tab writes', async () => {
    const browser = new Browser();
    const page = await browser.open();
    const text = JSON.stringify({ version: 1, lessons: { neither: { ...old, told: true } } });
    browser.storage.setItem(OLD_KEY, text);
    expect((await browser.open()).lesson('neither').told).toBe(true);
    page.update('cap', (lesson) => ({ ...lesson, touched: true }));
    expect(browser.storage.getItem(OLD_KEY)).toBe(text);
  });
});

describe('what cannot be read', () => {
  it.each([
    ['half a text', '{"version":2,"les'],
    ['something else entirely', '"hello"'],
    ['no version', { version: 'x' }],
  ])('is put aside, said and offered, and outlives every change: %s', async (_title, kept) => {
    const browser = keeping(KEY, kept);
    const before = browser.storage.getItem(KEY);
    const page = await browser.open();
    expect(page.store.getState().trouble).toMatch(/could not be read/);
    page.update('neither', (lesson) => ({ ...lesson, touched: true }));
    const again = await browser.open();
    expect(again.lesson('neither').touched).toBe(true);
    const { aside } = again.store.getState().keeping;
    expect(aside.map(again.asideText)).toEqual([before]);
    // And the next one does not take its place.
    browser.storage.setItem(KEY, '{"version":2,');
    const third = await browser.open();
    expect(third.store.getState().keeping.aside.map(third.asideText)).toEqual([before, '{"version":2,']);
    for (const name of third.store.getState().keeping.aside) third.deleteAside(name);
    expect(third.store.getState().trouble).toBeNull();
    expect((await browser.open()).store.getState().trouble).toBeNull();
  });

  it('spoils nothing beside it', async () => {
    const good = { index: 1, at: 1, command: { verb: 'pause', node: 'browser' } };
    const tried = { answer: { kind: 'predict', option: 'a' }, right: true, hints: 0 };
    const browser = keeping(KEY, {
      version: 2,
      lessons: {
        neither: {
          touched: true,
          bet: 7,
          beats: -1,
          told: true,
          answers: { one: [tried, { answer: {} }], two: 'x', three: [tried] },
          puzzle: { hints: 1, cells: { a: { run: { steps: [good] }, hints: 0 }, b: {} }, ruledOut: ['c', 4] },
        },
        cap: 'nothing',
        clocks: { done: true },
      },
      runs: { neither: [{ made: 1, steps: [good] }, { made: 2, steps: [{ verb: 'rm' }] }, null] },
    });
    const page = await browser.open();
    expect(page.lesson('neither')).toEqual({
      ...untouched,
      touched: true,
      told: true,
      answers: { one: [tried], three: [tried] },
      puzzle: { hints: 1, cells: { a: { run: { steps: [good] }, hints: 0 } }, ruledOut: ['c'], met: false },
    });
    expect(page.lesson('clocks').done).toBe(true);
    expect(page.store.getState().progress.runs.neither).toHaveLength(1);
    expect(page.store.getState().keeping.aside).toHaveLength(1);
  });

  it('is not destroyed where there is no room to put it aside', async () => {
    const damaged = `{"version":2,"lessons":{"neither":{"told":true,"bet":${'9'.repeat(500)}}`;
    const browser = keeping(KEY, damaged);
    browser.room = KEY.length + damaged.length;
    const page = await browser.open();
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    const [name = ''] = page.store.getState().keeping.aside;
    expect(page.asideText(name)).toBe(damaged);
    expect(page.store.getState().trouble).toMatch(/no room to put it aside/);
    expect(page.lesson('neither').bet).toEqual(bet);
    page.deleteAside(name);
    expect(page.store.getState().trouble).toBeNull();
    expect((await browser.open()).lesson('neither').bet).toEqual(bet);
  });

  it('is read when the lab has learnt to', async () => {
    const browser = keeping(ASIDE_KEY, '{"version":2,');
    const page = await browser.open();
    expect(page.store.getState().keeping.aside).toEqual([ASIDE_KEY]);
    browser.storage.setItem(ASIDE_KEY, JSON.stringify({ version: 2, lessons: { cap: { told: true } } }));
    await hearAll([page]);
    await page.tryAgain();
    expect(page.lesson('cap').told).toBe(true);
    expect(page.store.getState().trouble).toBeNull();
  });
});

describe('progress of a newer lab', () => {
  it.each([
    [OLD_KEY, true],
    [`${OLD_KEY}.3`, true],
    [KEY, false],
  ])('in %s is left as it is, and said to be newer', async (name, keeps) => {
    const text = JSON.stringify({ version: 3, lessons: { neither: { mastered: 'yes' } } });
    const browser = keeping(name, text);
    const page = await browser.open();
    expect(page.store.getState().trouble).toMatch(/newer version of the lab/);
    expect(page.store.getState().trouble).not.toMatch(/could not be read/);
    page.update('neither', (lesson) => ({ ...lesson, touched: true }));
    expect(browser.storage.getItem(name)).toBe(text);
    expect((await browser.open()).lesson('neither').touched).toBe(keeps);
  });
});

describe('a full storage', () => {
  it('keeps every saved run it had, and answers before new runs, and says what to do', async () => {
    const browser = new Browser();
    const page = await browser.open();
    page.saveRun('neither', run(1));
    page.update('neither', (lesson) => ({ ...lesson, touched: true }));
    const text = browser.storage.getItem(KEY) ?? '';
    browser.room = KEY.length + text.length + 60;
    page.saveRun('neither', run(2));
    expect(page.store.getState().trouble).toMatch(/no room left for more saved runs.*Export your progress/);
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    expect(stepsOf(page.store.getState().progress.runs.neither)).toEqual([[1], [2]]);
    const again = await browser.open();
    expect(again.lesson('neither').bet).toEqual(bet);
    expect(stepsOf(again.store.getState().progress.runs.neither)).toEqual([[1]]);
    page.deleteRuns();
    expect(page.store.getState().trouble).toBeNull();
    expect((await browser.open()).store.getState().progress.runs.neither).toEqual([]);
  });

  it('goes on in memory where not even an answer fits, and says so', async () => {
    const browser = new Browser();
    browser.room = 10;
    const page = await browser.open();
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    expect(page.store.getState().trouble).toMatch(/no room left for your progress/);
    expect(page.lesson('neither').bet).toEqual(bet);
    browser.room = 10_000;
    page.update('neither', (lesson) => ({ ...lesson, told: true }));
    expect(page.store.getState().trouble).toBeNull();
    expect((await browser.open()).lesson('neither')).toMatchObject({ bet, told: true });
  });

  it('does without the text of an older version once all of that is part of the new one', async () => {
    const lessons = { neither: { touched: true, answers: {}, beats: 1, runs: [run(1, 2, 3)] } };
    const browser = keeping(OLD_KEY, { version: 1, lessons });
    browser.room = 700;
    const page = await browser.open();
    expect(page.store.getState().trouble).toBeNull();
    expect(browser.storage.getItem(OLD_KEY)).toBeNull();
    expect((await browser.open()).lesson('neither').beats).toBe(1);
  });
});

describe('runs', () => {
  it('are kept as they grow, each once, and the oldest goes with a sentence', async () => {
    const page = await new Browser().open();
    const kept = () => stepsOf(page.store.getState().progress.runs.neither);
    page.saveRun('neither', run());
    expect(kept()).toBeUndefined();
    page.saveRun('neither', run(1));
    page.saveRun('neither', run(1, 2));
    page.saveRun('neither', run(1));
    expect(kept()).toEqual([[1, 2]]);
    for (let loss = 0; loss < 50; loss++) page.saveRun('neither', { ...run(1, 2), knobs: { loss } });
    expect(page.store.getState().progress.runs.neither).toMatchObject([{ knobs: { loss: 49 } }]);
    for (let at = 10; at < 10 + MOST_RUNS; at++) page.saveRun('neither', run(at));
    expect(kept()).toHaveLength(MOST_RUNS);
    expect(page.store.getState().remark).toMatch(/the oldest was let go/);
    expect(kept()?.[0]).toEqual([10]);
  });
});

describe('while what was kept is being read', () => {
  const kept = { version: 2, lessons: { neither: { beats: 3 } } };

  it('nothing is written over it, and what is done meanwhile is added', async () => {
    const { storage } = keeping(KEY, kept);
    const before = storage.getItem(KEY);
    const page = createProgressStore(cupboardOn(() => storage));
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    expect(storage.getItem(KEY)).toBe(before);
    await page.ready;
    expect(page.lesson('neither')).toMatchObject({ beats: 3, bet });
    expect(storage.getItem(KEY)).toContain('certain');
  });

  it('also where all was forgotten once', async () => {
    const { storage } = keeping(KEY, { version: 2, lessons: {}, forgotten: 9e12 });
    const page = createProgressStore(cupboardOn(() => storage));
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    await page.ready;
    expect(page.lesson('neither').bet).toEqual(bet);
    expect(storage.getItem(KEY)).toContain('certain');
  });

  it('and cannot be, it is left as it is, and that is said', async () => {
    const { storage } = keeping(KEY, kept);
    const before = storage.getItem(KEY);
    const offline = () => Promise.reject(new Error('offline'));
    const page = createProgressStore(
      cupboardOn(() => storage),
      offline,
    );
    await page.ready;
    page.update('neither', (lesson) => ({ ...lesson, bet }));
    expect(storage.getItem(KEY)).toBe(before);
    expect(page.store.getState().trouble).toMatch(/this time/);
    expect(await page.imported('{}')).toMatchObject({ ok: false, why: expect.stringMatching(/fetched/) });
  });
});
