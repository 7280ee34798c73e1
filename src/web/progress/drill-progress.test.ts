import { expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { VERSION } from './progress';
import type { ProgressStore } from './progress-store';

const first = { code: '1.1.5', responses: ['0'], hints: 0, level: 1 } as const;
const second = { code: '1.2.6', responses: ['1'], hints: 1, level: 2 } as const;
const getDrills = (tab: ProgressStore) => tab.store.getState().progress.drills;

it('shares the later case and the count between tabs, until a reset', async () => {
  const browser = new FakeBrowser();
  const tabs = [await browser.open(), await browser.open()] as const;
  tabs[0].saveDrill('order', first, true);
  await deliverAllEvents([...tabs]);
  tabs[1].saveDrill('order', second, true);
  await deliverAllEvents([...tabs]);
  for (const tab of tabs) expect(getDrills(tab).order).toMatchObject({ ...second, solvedCount: 2 });
  tabs[0].reset();
  await deliverAllEvents([...tabs]);
  for (const tab of [...tabs, await browser.open()]) expect(getDrills(tab)).toEqual({});
});

it('imports drills and counts once, and keeps the learner’s own case', async () => {
  const source = await new FakeBrowser().open();
  const target = await new FakeBrowser().open();
  target.saveDrill('order', first, false);
  for (const id of ['stamps', 'order']) source.saveDrill(id, second, true);
  expect(await target.importJson(source.exportJson())).toMatchObject({
    added: { drill: 2 },
    skipped: { answer: 1 },
  });
  await target.importJson(source.exportJson());
  expect(getDrills(target)).toMatchObject({
    order: { ...first, solvedCount: 1 },
    stamps: { ...second, solvedCount: 1 },
  });
});

it('keeps the level and the count beside a damaged case', () => {
  const drills = { order: { ...second, code: 7, solvedCount: 4 }, stamps: null };
  expect(parseProgress(JSON.stringify({ version: VERSION, drills }))).toMatchObject({
    progress: { drills: { order: { code: '', level: 2, solvedCount: 4 } } },
    invalidPaths: ['drills.order.code', 'drills.stamps'],
  });
});
