import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeDesign } from '#/course/designs/design-link';
import { parseDesign } from '#/engine/designs/parse-design';
import { deliverAllEvents, FakeBrowser } from '#/web/progress/fake-browser.fixture';
import { formatImportResult } from '#/web/progress/import-progress';
import { createProgressStore, hasUnsavedWork } from '#/web/progress/progress-store';
import { writeDesign } from '#/web/progress/stored-designs';
import { createSafeStorage } from '#/web/ui/safe-storage';
import { BLANK_DESIGN } from '../model/templates';
import { createDesignStore, listOtherVersions, MAX_UNDO_STEPS } from './design-store';

const createVersion = (about: string) => parseDesign(JSON.stringify({ ...BLANK_DESIGN, about }));

async function openTab(browser = new FakeBrowser(), session = new FakeBrowser().storage) {
  const progress = await browser.open();
  const get = createDesignStore(
    progress,
    createSafeStorage(() => session),
  ).getState;
  return {
    browser,
    progress,
    get,
    edit: (about: string) => get().edit(createVersion(about)),
    listVersions: () => get().saved.map(({ design }) => design?.about),
    listNames: () => get().saved.map(({ name }) => name),
    reload: () => openTab(browser, session),
  };
}

describe('saving', () => {
  it('saves a template with its first edit, and replaces it with each later one', async () => {
    const tab = await openTab();
    expect(tab.listVersions()).toEqual([]);
    tab.edit('a');
    const reloaded = await tab.reload();
    expect(reloaded.get().open.design.about).toBe('a');
    reloaded.edit('b');
    reloaded.edit('c');
    expect((await tab.reload()).listVersions()).toEqual(['c']);
  });

  it('adds a link once, and gives every design a name of its own', async () => {
    const tab = await openTab();
    for (const about of ['a', 'b', 'b', 'a']) tab.get().add({ name: 'Shop', design: createVersion(about) });
    expect(tab.listNames()).toEqual(['Shop 2', 'Shop']);
    tab.get().addCopy(tab.get().open);
    tab.get().rename('Other');
    tab.get().rename('Shop');
    expect(tab.listNames()).toEqual(['Shop 3', 'Shop 2', 'Shop']);
  });

  it('brings back a deleted design that has a copy', async () => {
    const tab = await openTab();
    tab.get().add({ name: 'Shop', design: createVersion('a') });
    const { open, saved } = tab.get();
    tab.get().addCopy(tab.get().open);
    saved.forEach(tab.get().openSaved);
    tab.get().deleteOpen();
    expect(tab.get().open.name).toBe('Shop 2');
    tab.get().addCopy(open);
    expect(tab.listNames()).toEqual(['Shop', 'Shop 2']);
  });

  it('refuses a design that is too large, and changes nothing', async () => {
    const tab = await openTab();
    const before = tab.get();
    const noise = Array.from({ length: 8000 }, (_, i) => Math.sin(i)).join('');
    expect(() => tab.edit(noise)).toThrow('too large');
    expect(tab.get()).toBe(before);
  });

  it('keeps a design that it can’t read, and opens the one before', async () => {
    const tab = await openTab();
    tab.edit('a');
    tab.progress.updateDesigns((designs, updatedAtMs) =>
      writeDesign(designs, { id: 'x', source: '?', updatedAtMs }),
    );
    const { open, saved, openSaved } = (await openTab(tab.browser)).get();
    expect(open.design.about).toBe('a');
    expect(() => saved.forEach(openSaved)).toThrow('It is damaged');
  });

  it('warns while storage is full, keeps the stored version, and saves once there is room', async () => {
    const first = await openTab();
    first.edit('a');
    const tab = await first.reload();
    tab.browser.quota = tab.progress.exportJson().length + 30;
    tab.edit('b');
    expect(tab.progress.store.getState().warning).toContain('no room');
    expect(hasUnsavedWork(tab.progress.store.getState())).toBe(true);
    expect((await openTab(tab.browser)).listVersions()).toEqual(['a']);
    tab.browser.quota = Number.POSITIVE_INFINITY;
    tab.edit('c');
    expect(hasUnsavedWork(tab.progress.store.getState())).toBe(false);
    expect((await tab.reload()).listVersions()).toEqual(['c']);
  });

  it('exports from a blocked storage, and imports beside the learner’s own version, once', async () => {
    const blocked = createSafeStorage(() => null);
    const progress = createProgressStore(blocked);
    createDesignStore(progress, blocked).getState().edit(createVersion('theirs'));
    expect(progress.store.getState().warning).toContain('save it as a file');
    const tab = await openTab();
    tab.edit('own');
    const importFile = async () =>
      formatImportResult(await tab.progress.importJson(progress.exportJson()), 'f');
    expect(await importFile()).toBe('Added from f: 1 design.');
    expect(await importFile()).toBe('Nothing new was added from f.');
    expect(tab.listVersions().sort()).toEqual(['own', 'theirs']);
  });

  it('restores a deleted design from a file, and ignores a file’s deletions', async () => {
    const tab = await openTab();
    tab.edit('a');
    const before = tab.progress.exportJson();
    tab.get().deleteOpen();
    for (const file of [before, tab.progress.exportJson()]) await tab.progress.importJson(file);
    expect(tab.listVersions()).toEqual(['a']);
  });
});

describe('undo', () => {
  it('saves each step back and forth, and forgets the redo steps at an edit', async () => {
    const tab = await openTab();
    const { undo, redo, rename, open } = tab.get();
    for (const about of ['a', 'b', 'b']) tab.edit(about);
    rename('Shop');
    undo();
    undo();
    expect((await tab.reload()).get().saved).toMatchObject([{ name: open.name, design: { about: 'a' } }]);
    redo();
    expect(tab.listVersions()).toEqual(['b']);
    tab.edit('c');
    redo();
    expect(tab.get().open).toMatchObject({ id: open.id, name: open.name, design: { about: 'c' } });
  });

  it('keeps the latest steps, until another design is opened', async () => {
    const tab = await openTab();
    for (let step = 0; step <= MAX_UNDO_STEPS; step++) tab.edit(String(step));
    const { open, saved, openSaved, start } = tab.get();
    saved.forEach(openSaved);
    expect(tab.get().open.past[0]?.design.about).toBe('0');
    start({ name: 'Blank', design: BLANK_DESIGN });
    expect(tab.get().open.past).toEqual([]);
    expect(tab.get().open.id).not.toBe(open.id);
  });
});

describe('two tabs', () => {
  async function openTwice() {
    const first = await openTab();
    first.edit('original');
    const second = await openTab(first.browser);
    return { first, second, sync: () => deliverAllEvents([first.progress, second.progress]) };
  }

  it.each(['in turn', 'at once'])('keep their own versions if they edit %s', async (timing) => {
    const { first, second, sync } = await openTwice();
    first.edit('first');
    if (timing === 'in turn') await sync();
    second.edit('second');
    await sync();
    const states = [(await first.reload()).get(), (await second.reload()).get()];
    expect(states.map(({ open }) => open.design.about)).toEqual(['first', 'second']);
    expect(states.flatMap(listOtherVersions).map(({ design }) => design?.about)).toEqual(['second', 'first']);
  });

  it('keep showing a version that the other has replaced, and save it with its next edit', async () => {
    const { first, second, sync } = await openTwice();
    second.edit('second');
    await sync();
    const reloaded = await first.reload();
    expect(reloaded.get().open.design.about).toBe('original');
    reloaded.edit('first');
    expect(reloaded.listVersions()).toEqual(['first', 'second']);
  });

  it('agree on a deletion, but keep an edit that it hadn’t seen', async () => {
    const { first, second, sync } = await openTwice();
    first.edit('unseen');
    second.get().deleteOpen();
    await sync();
    expect(second.listVersions()).toEqual(['unseen']);
    second.get().saved.forEach(second.get().openSaved);
    second.get().deleteOpen();
    await sync();
    expect(first.listVersions()).toEqual([]);
    expect((await first.reload()).get().open.design.about).toBeUndefined();
  });
});

describe('what 1.2.0 saved', () => {
  const KEY = 'faultline.progress.6';
  const readRelease = (file: string) => readFileSync(`src/web/pages/releases/v1-2-0/${file}`, 'utf8');
  const file = readRelease('progress.json');

  it('is imported from a file, and is the same design as its link', async () => {
    const tab = await openTab();
    expect(await tab.progress.importJson(file)).toMatchObject({ added: { design: 1 }, invalidPaths: [] });
    tab.get().add(decodeDesign(/#cards=(.+)/.exec(readRelease('links.txt'))?.[1] ?? ''));
    expect(tab.listNames()).toEqual(['Checkout']);
  });

  it('opens from storage, and a tab of 1.2.0 neither undoes nor deletes a later edit', async () => {
    const browser = new FakeBrowser();
    browser.storage.setItem(KEY, file);
    const tab = await openTab(browser);
    expect(tab.get().open.name).toBe('Checkout');
    tab.edit('new');
    const afterDeletion = JSON.parse(file);
    const { id, revision } = afterDeletion.exercises['card-designs'].drafts.pop();
    afterDeletion.exercises['card-designs'].removed.push({ id, revision });
    for (const text of [file, JSON.stringify(afterDeletion)]) {
      browser.storage.setItem(KEY, text);
      const reloaded = await tab.reload();
      expect(reloaded.listVersions()).toEqual(['new']);
      expect(reloaded.progress.store.getState().warning).toBeNull();
    }
  });
});
