import { describe, expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { PROGRESS_KEY } from './progress';
import type { ProgressStore } from './progress-store';

const right = { mode: 'final-test', questionId: 'q-twin', isCorrect: true, hints: 1 } as const;
const wrong = { mode: 'review', isCorrect: false } as const;
const getPractice = (tab: ProgressStore) => tab.store.getState().progress.practice;

describe('practice answers', () => {
  it('merge between two tabs, and stay deleted after a reset', async () => {
    const browser = new FakeBrowser();
    const [a, b] = [await browser.open(), await browser.open()];
    a.addPracticeAnswer('cap/q', wrong);
    b.addPracticeAnswer('cap/q', right);
    await deliverAllEvents([a, b]);
    for (const tab of [a, b]) expect(getPractice(tab)).toMatchObject({ 'cap/q': [wrong, right] });
    a.reset();
    await deliverAllEvents([a, b]);
    for (const tab of [a, b, await browser.open()]) expect(getPractice(tab)).toEqual({});
  });

  it('are exported, and not duplicated by a second import', async () => {
    const [source, target] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
    source.addPracticeAnswer('cap/q', right);
    await target.importJson(source.exportJson());
    await target.importJson(source.exportJson());
    expect(getPractice(target)).toMatchObject({ 'cap/q': [right] });
  });

  it('all survive a reload', async () => {
    const browser = new FakeBrowser();
    const tab = await browser.open();
    for (let i = 0; i < 200; i++) tab.addPracticeAnswer('cap/q', right);
    expect(getPractice(await browser.open())).toMatchObject({ 'cap/q': Array(200).fill(right) });
  });

  it('load beside a corrupt one, which is quarantined', async () => {
    const browser = new FakeBrowser();
    const valid = { ...right, answeredAtMs: 1 };
    const text = JSON.stringify({
      version: 5,
      practice: { 'cap/q': [valid, { ...right, answeredAtMs: -1 }] },
    });
    browser.storage.setItem(PROGRESS_KEY, text);
    const tab = await browser.open();
    expect(getPractice(tab)).toEqual({ 'cap/q': [valid] });
    expect(tab.store.getState().storageStatus.quarantinedKeys.map(tab.readQuarantined)).toEqual([text]);
  });
});
