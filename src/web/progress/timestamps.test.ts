import { describe, expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser, type Tab } from './fake-browser.fixture';
import { findLastVisited } from './progress';
import type { ProgressStore } from './progress-store';

const YEAR_9999 = Date.UTC(9999, 0);

/** Makes one change of every kind that has a timestamp. */
async function work(tab: Tab, name: string, at: number): Promise<void> {
  await tab.importRun('cap', {
    steps: [{ index: 0, at, command: { verb: 'pause', node: 'browser' } as never }],
  });
  tab.addPracticeAnswer('cap/q', { mode: 'review', isCorrect: at === 2 });
  tab.update(name, (lesson) => ({ ...lesson, isDone: true }));
  tab.updateChecklist((checklist) => ({ ...checklist, customItem: name }));
}

function expectPresentIsNewest(tab: ProgressStore, nowMs: number): void {
  const { progress, warning } = tab.store.getState();
  expect(warning).toBeNull();
  expect(progress).toMatchObject({
    runs: { cap: [{ steps: [{ at: 1 }] }, { steps: [{ at: 2 }] }] },
    practice: { 'cap/q': [{ isCorrect: false }, { isCorrect: true }] },
    lessons: { future: { finishedOn: progress.lessons.present?.finishedOn } },
    checklist: { customItem: 'present' },
  });
  expect(findLastVisited(progress)).toBe('present');
  expect(progress.practice['cap/q']?.[0]?.answeredAtMs).toBeLessThanOrEqual(nowMs);
}

describe('dates in the future count as now', () => {
  it('in a file, even if it is imported twice', async () => {
    const [futureBrowser, browser] = [new FakeBrowser(), new FakeBrowser()];
    futureBrowser.now = YEAR_9999;
    const [source, tab] = [await futureBrowser.open(), await browser.open()];
    await work(source, 'future', 1);
    await tab.importJson(source.exportJson());
    await tab.importJson(source.exportJson());
    await work(tab, 'present', 2);
    expectPresentIsNewest(await browser.open(), browser.now);
  });

  it('after the clock is corrected with two tabs open', async () => {
    const browser = new FakeBrowser();
    const nowMs = browser.now;
    browser.now = YEAR_9999;
    const [a, b] = [await browser.open(), await browser.open()];
    a.reset();
    a.deleteRuns();
    await work(a, 'future', 1);
    await deliverAllEvents([a, b]);
    browser.now = nowMs;
    await work(a, 'present', 2);
    await deliverAllEvents([a, b]);
    for (const tab of [a, b, await browser.open()]) expectPresentIsNewest(tab, browser.now);
  });
});
