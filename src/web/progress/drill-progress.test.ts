import { expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { VERSION } from './progress';
import type { ProgressStore } from './progress-store';

const first = { code: '1.1.5', responses: ['0'], hints: 0, level: 1 } as const;
const second = { code: '1.2.6', responses: ['1'], hints: 1, level: 2 } as const;
const getDrills = (tab: ProgressStore) => tab.store.getState().progress.drills;

it('keeps the case of each tab, and shares the count, until a reset', async () => {
  const browser = new FakeBrowser();
  const tabs = [await browser.open(), await browser.open()] as const;
  tabs[0].saveDrill('order', first, true);
  await deliverAllEvents([...tabs]);
  tabs[1].saveDrill('order', second, true);
  await deliverAllEvents([...tabs]);
  for (const tab of [...tabs, await browser.open()])
    expect(getDrills(tab).order).toMatchObject({ cases: [first, second], solvedCount: 2 });
  tabs[0].reset();
  await deliverAllEvents([...tabs]);
  for (const tab of [...tabs, await browser.open()]) expect(getDrills(tab)).toEqual({});
});

it('keeps an answer when a tab that hasn’t seen it takes a hint on the same case', async () => {
  const browser = new FakeBrowser();
  const tabs = [await browser.open(), await browser.open()] as const;
  tabs[0].saveDrill('order', first, false);
  await deliverAllEvents([...tabs]);
  tabs[0].saveDrill('order', { ...first, responses: ['0', '2'] }, false);
  tabs[1].saveDrill('order', { ...first, hints: 1 }, false);
  await deliverAllEvents([...tabs]);
  expect(getDrills(await browser.open()).order?.cases).toMatchObject([{ responses: ['0', '2'], hints: 1 }]);
});

it('imports cases and counts once, and keeps the learner’s own answers and present case', async () => {
  const source = await new FakeBrowser().open();
  const target = await new FakeBrowser().open();
  target.saveDrill('order', first, false);
  source.saveDrill('order', { ...first, responses: ['3'] }, false);
  for (const id of ['stamps', 'order']) source.saveDrill(id, second, true);
  expect(await target.importJson(source.exportJson())).toMatchObject({
    added: { drill: 2 },
    skipped: { answer: 1 },
  });
  expect(await target.importJson(source.exportJson())).not.toHaveProperty('added.drill');
  expect(getDrills(target)).toMatchObject({
    order: { cases: [second, first], solvedCount: 1 },
    stamps: { cases: [second], solvedCount: 1 },
  });
});

it('keeps the level and the count beside a damaged case', () => {
  const drills = { order: { cases: [{ ...second, code: 7 }], solvedCount: 4 }, stamps: null };
  expect(parseProgress(JSON.stringify({ version: VERSION, drills }))).toMatchObject({
    progress: { drills: { order: { cases: [{ code: '', level: 2 }], solvedCount: 4 } } },
    invalidPaths: ['drills.order.cases.0.code', 'drills.stamps'],
  });
});
