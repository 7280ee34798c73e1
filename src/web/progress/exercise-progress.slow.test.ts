import fc from 'fast-check';
import { expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { getExerciseProgress, PROGRESS_KEY } from './progress';
import { hasUnsavedDrafts, isDraftSaved, type ProgressStore } from './progress-store';

const getExercise = (tab: ProgressStore) => getExerciseProgress(tab.store.getState().progress, 'raft');
const getSources = (tab: ProgressStore) => getExercise(tab).drafts.map(({ source }) => source);

it('keeps the latest text of each tab’s draft', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  a.saveDraft('raft', 'a', 'first');
  b.saveDraft('raft', 'b', 'other');
  a.saveDraft('raft', 'a', 'second');
  await deliverAllEvents([a, b]);
  for (const tab of [a, b, await browser.open()]) expect(getSources(tab)).toEqual(['other', 'second']);
});

it('keeps an edit that is made after the clock went back', async () => {
  const browser = new FakeBrowser();
  const tab = await browser.open();
  browser.now = 9_000_000;
  tab.saveDraft('raft', 'a', 'first');
  browser.now = 1;
  tab.saveDraft('raft', 'a', 'second');
  expect(getSources(await browser.open())).toEqual(['second']);
});

it('exports drafts, and imports them beside the existing ones', async () => {
  const [source, target] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
  source.saveDraft('raft', 'a', 'from the file');
  source.savePassingDraft('raft', 'from the file');
  source.showHints('raft', 2);
  target.saveDraft('raft', 'b', 'mine');
  await target.importJson(source.exportJson());
  await target.importJson(source.exportJson());
  expect(getSources(target).sort()).toEqual(['from the file', 'mine']);
  expect(getExercise(target)).toMatchObject({ isSolved: true, hints: 2 });
});

it('loads a draft beside a corrupt one', async () => {
  const browser = new FakeBrowser();
  const drafts = [{ id: 'a', revision: 0, source: 'kept', updatedAtMs: 1, hasPassed: false }, { id: 'b' }];
  browser.storage.setItem(PROGRESS_KEY, JSON.stringify({ version: 5, exercises: { raft: { drafts } } }));
  const tab = await browser.open();
  expect(getSources(tab)).toEqual(['kept']);
  expect(tab.store.getState().storageStatus.quarantinedKeys).toHaveLength(1);
});

it('stores identical drafts once, and keeps the code when either tab edits on', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  a.saveDraft('raft', 'a', 'same');
  b.saveDraft('raft', 'b', 'same');
  await deliverAllEvents([a, b]);
  expect(getSources(await browser.open())).toEqual(['same']);
  a.saveDraft('raft', 'a', 'same, edited');
  expect(getSources(await browser.open())).toEqual(['same', 'same, edited']);
});

it('keeps the last passing draft through edits and deletions', async () => {
  const tab = await new FakeBrowser().open();
  for (const source of ['passes', 'passes too']) {
    tab.saveDraft('raft', 'a', source);
    tab.savePassingDraft('raft', source);
  }
  tab.saveDraft('raft', 'a', 'broken');
  expect(getSources(tab)).toEqual(['passes', 'passes too', 'broken']);
  for (const { id } of getExercise(tab).drafts) tab.deleteDraft('raft', id);
  expect(getSources(tab)).toEqual(['passes too']);
});

it('deletes a draft in every tab, and restores it from a file', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  a.saveDraft('raft', 'a', 'code');
  await deliverAllEvents([a, b]);
  const file = a.exportJson();
  b.deleteDraft('raft', 'a');
  await deliverAllEvents([a, b]);
  for (const tab of [a, b, await browser.open()]) expect(getSources(tab)).toEqual([]);
  await a.importJson(file);
  expect(getSources(await browser.open())).toEqual(['code']);
});

it('reports a draft as unsaved while storage is full, and saves it once there is room', async () => {
  const browser = new FakeBrowser();
  const tab = await browser.open();
  tab.saveDraft('raft', 'a', 'x'.repeat(1_000));
  browser.quota = 1_500;
  const source = 'y'.repeat(1_000);
  tab.saveDraft('raft', 'b', source);
  expect(isDraftSaved(tab.store.getState(), 'raft', source)).toBe(false);
  expect(hasUnsavedDrafts(tab.store.getState())).toBe(true);
  tab.deleteDraft('raft', 'a');
  expect(hasUnsavedDrafts(tab.store.getState())).toBe(false);
  expect(getSources(await browser.open())).toEqual([source]);
});

it('loses no draft in any sequence of edits, switches, passes, imports, clock changes and tab merges', async () => {
  const step = fc.record({
    tab: fc.nat(2),
    action: fc.constantFrom('edit', 'edit', 'switch', 'pass', 'import', 'clock'),
    n: fc.nat(5),
    deliveries: fc.nat(3),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 40, size: 'max' }), async (steps) => {
      const browser = new FakeBrowser();
      const tabs = [await browser.open(), await browser.open(), await browser.open()];
      const ids = ['a', 'b', 'c'];
      /** The code that must survive, by whatever wrote it last. */
      const expected = new Map<string, string>();
      for (const [i, { tab, action, n, deliveries }] of steps.entries()) {
        const page = tabs[tab] as (typeof tabs)[number];
        const [id, source] = [ids[tab] as string, `code ${n}`];
        if (action === 'switch') ids[tab] = `draft ${i}`;
        if (action === 'clock') browser.now += (n - 3) * 1e9;
        if (action === 'edit') {
          page.saveDraft('raft', id, source);
          expected.set(id, source);
        }
        if (action === 'pass') {
          page.savePassingDraft('raft', source);
          expected.set(`pass ${i}`, source);
        }
        if (action === 'import') {
          // The file claims a later revision of this tab's draft, and the deletion of all the others.
          const drafts = [
            { id, revision: 999, source: `file ${n}`, updatedAtMs: n * 1e12, hasPassed: false },
          ];
          const others = getExercise(page).drafts.filter((draft) => draft.id !== id);
          const removed = others.map((draft) => ({ id: draft.id, revision: 999 }));
          await page.importJson(
            JSON.stringify({ version: 5, exercises: { raft: { drafts, removed } }, resetAtMs: 9e12 }),
          );
          expected.set(`import ${i}`, `file ${n}`);
        }
        for (let count = 0; count < deliveries; count++) await page.deliverEvent();
      }
      await deliverAllEvents(tabs);
      for (const page of [...tabs, await browser.open()]) {
        const sources = getSources(page);
        expect(sources).toEqual(expect.arrayContaining([...expected.values()]));
        expect(new Set(sources).size).toBe(sources.length);
      }
    }),
    { numRuns: 200 },
  );
});
