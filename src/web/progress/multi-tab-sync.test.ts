/** Concurrent writes from several tabs must converge without losing data. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SavedRun } from './answer';
import { deliverAllEvents, FakeBrowser, type Tab } from './fake-browser.fixture';
import { emptyLessonProgress } from './progress';
import { saveResponses } from './question-progress';
import { writeDesign } from './stored-designs';

const createAnswers = (option: string) =>
  ({ count: { answer: { kind: 'responses', responses: [option] }, isCorrect: false, hints: 0 } }) as const;
const createRun = (at: number): SavedRun => ({
  steps: [{ index: 0, at, command: { verb: 'pause', node: 'browser' } as never }],
});

describe('two tabs', () => {
  const openTwoTabs = async () => {
    const browser = new FakeBrowser();
    return { browser, tabA: await browser.open(), tabB: await browser.open() };
  };

  it('merge their changes and agree on one first answer', async () => {
    const { browser, tabA, tabB } = await openTwoTabs();
    tabA.update('neither', (lesson) => ({ ...lesson, firstAnswers: createAnswers('none') }));
    tabB.update('neither', (lesson) => ({
      ...lesson,
      quizRestarts: 2,
      firstAnswers: createAnswers('once'),
    }));
    await deliverAllEvents([tabA, tabB]);
    const pages = [tabA, tabB, await browser.open()];
    for (const page of pages) expect(page.getLesson('neither').quizRestarts).toBe(2);
    expect(
      new Set(pages.map((page) => page.getLesson('neither').firstAnswers.count?.answer.responses[0])).size,
    ).toBe(1);
  });

  it('keep both sides of concurrent writes', async () => {
    const { browser, tabA, tabB } = await openTwoTabs();
    await tabA.importRun('cap', createRun(1));
    await tabB.importRun('cap', createRun(2));
    tabA.update('cap', (lesson) => ({ ...lesson, quizRestarts: 1 }));
    tabB.update('clocks', (lesson) => ({ ...lesson, isIntroTouched: true }));
    await deliverAllEvents([tabA, tabB]);
    const { progress } = (await browser.open()).store.getState();
    expect(progress.runs.cap).toHaveLength(2);
    expect(progress.lessons.clocks?.isIntroTouched).toBe(true);
  });

  it('both reset, even if one wrote before it saw the reset', async () => {
    const { browser, tabA, tabB } = await openTwoTabs();
    tabA.update('neither', (lesson) => ({ ...lesson, firstAnswers: createAnswers('none') }));
    await deliverAllEvents([tabA, tabB]);
    tabA.reset();
    tabB.update('cap', (lesson) => ({ ...lesson, isIntroTouched: true }));
    await deliverAllEvents([tabA, tabB]);
    tabA.update('clocks', (lesson) => ({ ...lesson, isIntroTouched: true }));
    await deliverAllEvents([tabA, tabB]);
    for (const page of [tabA, tabB, await browser.open()]) {
      expect(page.getLesson('neither')).toEqual(emptyLessonProgress);
      expect(page.getLesson('clocks').isIntroTouched).toBe(true);
    }
  });

  it('both delete their runs', async () => {
    const { browser, tabA, tabB } = await openTwoTabs();
    await tabA.importRun('cap', createRun(1));
    await deliverAllEvents([tabA, tabB]);
    tabB.deleteRuns();
    await deliverAllEvents([tabA, tabB]);
    await tabA.importRun('cap', createRun(2));
    expect((await browser.open()).store.getState().progress.runs.cap).toHaveLength(1);
  });
});

type Invariant = (tab: Tab) => boolean;

/** Each action returns an invariant that must hold in every tab afterwards. */
const actions: readonly ((tab: Tab, seed: number) => Invariant | Promise<Invariant>)[] = [
  (tab, seed) => {
    tab.update(`l${seed % 3}`, (lesson) => ({
      ...lesson,
      quizRestarts: Math.max(lesson.quizRestarts, seed),
    }));
    return (otherTab) => otherTab.getLesson(`l${seed % 3}`).quizRestarts >= seed;
  },
  (tab, seed) => {
    const id = `q${seed}`;
    const state = { isAnswered: true, isFirstAttemptCorrect: true };
    tab.update('quiz', (lesson) =>
      saveResponses(lesson, id, { responses: ['a'], hints: 0 }, state, '2026-03-09'),
    );
    return (otherTab) => id in otherTab.getLesson('quiz').firstAnswers;
  },
  async (tab, seed) => {
    await tab.importRun('cap', createRun(seed));
    return (otherTab) =>
      otherTab.store.getState().progress.runs.cap?.some(({ steps }) => steps[0]?.at === seed) ?? false;
  },
  async (tab, seed) => {
    await tab.importRun('cap', { ...createRun(seed), knobs: { loss: seed % 2 } });
    return () => true;
  },
  (tab, seed) => {
    const id = `s${seed}`;
    tab.updateSystems((systems, updatedAtMs) => writeDesign(systems, { id, source: id, updatedAtMs }));
    return (otherTab) => otherTab.store.getState().progress.systems.some(({ source }) => source === id);
  },
  (tab, seed) => {
    tab.update('done', (lesson) => ({ ...lesson, isDone: true, quizRestarts: seed }));
    return (otherTab) => otherTab.getLesson('done').isDone;
  },
];

it('converges on all changes, for any interleaving of actions and storage events', async () => {
  const action = fc.record({
    tab: fc.nat(2),
    action: fc.nat(actions.length - 1),
    n: fc.nat(7),
    deliveries: fc.nat(3),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(action, { maxLength: 25 }), async (steps) => {
      const browser = new FakeBrowser();
      const tabs = [await browser.open(), await browser.open(), await browser.open()];
      const invariants: Invariant[] = [];
      for (const { tab, action: actionIndex, n: seed, deliveries } of steps) {
        const page = tabs[tab] as Tab;
        invariants.push(await (actions[actionIndex] as (typeof actions)[0])(page, seed));
        for (let i = 0; i < deliveries; i++) await page.deliverEvent();
      }
      await deliverAllEvents(tabs);
      // A change that was overwritten twice is saved when the learner leaves its tab.
      for (const tab of tabs) {
        tab.leave();
        await deliverAllEvents(tabs);
      }
      const pages = [...tabs, await browser.open()];
      expect(new Set(pages.map((page) => page.exportJson())).size).toBe(1);
      for (const page of pages) expect(invariants.filter((invariant) => !invariant(page))).toEqual([]);
    }),
    { numRuns: 300 },
  );
});
