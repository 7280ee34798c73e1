import { expect, it } from 'vitest';
import { type Draft, emptyExerciseProgress, mergeExercises } from './exercise-progress';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { formatRemovedWork } from './format-removed-work';
import { PROGRESS_KEY } from './progress';
import type { ProgressStore } from './progress-store';
import { hasRemovedWork } from './removed-work';

const createDraft = (id: string, source: string, changes: Partial<Draft> = {}): Draft => ({
  id,
  revision: 1,
  source,
  updatedAtMs: 1,
  hasPassed: false,
  ...changes,
});
const toFile = (exercises: object) => JSON.stringify({ version: 5, exercises });
const getProgress = (tab: ProgressStore) => tab.store.getState().progress;
const getSources = (tab: ProgressStore) =>
  getProgress(tab).exercises.raft?.drafts.map(({ source }) => source);

function createBrowser(exercises: object): FakeBrowser {
  const browser = new FakeBrowser();
  browser.storage.setItem(PROGRESS_KEY, toFile(exercises));
  return browser;
}

it('exports drafts, and imports them once beside the existing ones', async () => {
  const drafts = [createDraft('a', 'from the file', { hasPassed: true })];
  const source = await createBrowser({ raft: { drafts, isSolved: true, hints: 2 } }).open();
  const target = await createBrowser({ raft: { drafts: [createDraft('a', 'mine')] } }).open();
  await target.importJson(source.exportJson());
  await target.importJson(source.exportJson());
  expect(getSources(target)?.sort()).toEqual(['from the file', 'mine']);
  expect(getProgress(target).exercises.raft).toMatchObject({ isSolved: true, hints: 2 });
});

it('loads a draft beside a corrupt one', async () => {
  const tab = await createBrowser({ raft: { drafts: [createDraft('a', 'kept'), { id: 'b' }] } }).open();
  expect(getSources(tab)).toEqual(['kept']);
  expect(tab.store.getState().storageStatus.quarantinedKeys).toHaveLength(1);
});

it('keeps the drafts that two tabs import at once, and identical drafts once', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  await a.importJson(toFile({ raft: { drafts: [createDraft('a', 'first'), createDraft('b', 'same')] } }));
  await b.importJson(toFile({ raft: { drafts: [createDraft('a', 'second'), createDraft('b', 'same')] } }));
  await deliverAllEvents([a, b]);
  for (const tab of [a, b, await browser.open()])
    expect(getSources(tab)?.sort()).toEqual(['first', 'same', 'second']);
});

it('takes over the edits and deletions of a tab that runs an earlier release', () => {
  const own = { ...emptyExerciseProgress, drafts: [createDraft('a', 'first'), createDraft('b', 'deleted')] };
  const edited = createDraft('a', 'second', { revision: 2, updatedAtMs: 0 });
  const other = { ...emptyExerciseProgress, drafts: [edited], removed: [{ id: 'b', revision: 1 }] };
  expect(mergeExercises(own, other).drafts).toEqual([edited]);
  expect(mergeExercises(other, own).drafts).toEqual([edited]);
});

it('writes every draft into the code file, or only those of one exercise', async () => {
  const browser = createBrowser({
    raft: {
      drafts: [createDraft('a', 'older', { hasPassed: true }), createDraft('b', 'newer', { updatedAtMs: 2 })],
    },
    outbox: { drafts: [createDraft('c', 'relay')] },
    sagas: { hints: 1 },
  });
  const progress = getProgress(await browser.open());
  const text = formatRemovedWork(progress);
  expect(text).toContain(
    '# Code for raft: draft 2 of 2\n\nnewer\n\n# Code for raft: draft 1 of 2, passed\n\nolder\n',
  );
  expect(text).toContain('# Code for outbox: draft 1 of 1\n\nrelay\n');
  expect(hasRemovedWork(progress)).toBe(true);
});

it('treats the date of a draft from the future as now', async () => {
  const browser = createBrowser({ raft: { drafts: [createDraft('a', 'code', { updatedAtMs: 9e12 })] } });
  const [draft] = getProgress(await browser.open()).exercises.raft?.drafts ?? [];
  expect(draft?.updatedAtMs).toBeLessThanOrEqual(browser.now);
});
