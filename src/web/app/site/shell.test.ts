// @vitest-environment happy-dom
/** The shell around the pages: navigation, search, the theme and the progress file. */
import { act } from 'react';
import { describe, expect, test, vi } from 'vitest';
import { createProgressStore } from '#/web/progress/progress-store';
import { getProgressStore } from '#/web/progress/use-progress';
import { PAGE_PATHS } from '#/web/router/route';
import { click, clickButtons, findButton, getElement, press, setInputValue } from '#/web/ui/render.fixture';
import { createSafeStorage } from '#/web/ui/safe-storage';
import { getProgress, openSite, readMain, readTitle, reload } from './site.fixture';

const finishLesson = (slug: string) =>
  act(() => getProgressStore().update(slug, (lesson) => ({ ...lesson, isDone: true })));

/** The theory takes seconds to compile from all lessons. */
const paths = Object.values(PAGE_PATHS).filter((path) => path !== PAGE_PATHS.theory);

test.each(paths)('/%s opens without an error or a warning', async (path) => {
  await openSite(`/${path}`);
  expect(document.title).toContain('Faultline');
  expect(readMain()).not.toMatch(/stopped working|undefined|NaN|\[object/);
});

test('a link shows its page with its title and the focus, and Back returns', async () => {
  await openSite('/about/');
  clickButtons('Playground');
  await expect.poll(readTitle).toMatch(/^Playground: /);
  expect([location.pathname, document.title]).toEqual(['/playground/', 'Playground · Faultline']);
  expect(document.activeElement).toBe(getElement('main h1'));
  expect(getElement('header [aria-current=page]').textContent).toBe('Playground');
  history.back();
  await expect.poll(readTitle).toBe('About');
});

test('explains the address of a lesson or a puzzle that doesn’t exist', async () => {
  await openSite('/learn/nothing/');
  expect(document.title).toBe('Not found · Faultline');
  await openSite('/play/nothing/');
  expect(readMain()).toContain('There is no puzzle at this address');
});

test('the course page counts finished lessons, and leads to the next', async () => {
  await openSite('/course/');
  const readLengths = () =>
    [...document.querySelectorAll('#essentials li > a')].slice(1).map((link) => link.getAttribute('href'));
  expect(readLengths()).toEqual(['../learn/neither/', '../learn/neither/']);
  finishLesson('neither');
  expect(readMain()).toMatch(/\D1 of \d+ done/);
  expect(findButton('Open lesson')?.getAttribute('href')).toBe('../learn/network-is-reliable/');
  finishLesson('network-is-reliable');
  finishLesson('latency-is-zero');
  expect(readLengths()).toEqual(['../learn/failover/', '../learn/bandwidth-is-infinite/']);
});

test('Tools repeats no link of the header or footer', async () => {
  await openSite('/tools/');
  const readLinks = (selector: string) =>
    [...document.querySelectorAll(selector)].map((link) => link.getAttribute('href'));
  expect(readLinks('main li a')).toContain('../system/');
  expect(readLinks('nav a').filter((href) => readLinks('main li a').includes(href))).toEqual([]);
});

test('saves a chosen theme, and can go back to the system’s', async () => {
  const readTheme = () => [
    document.documentElement.dataset.theme,
    getProgressStore().store.getState().savedProgress.settings.theme?.value,
  ];
  await openSite('/about/');
  click(getElement('footer input[value=dark]'));
  expect([...readTheme(), getElement<HTMLInputElement>('footer input:checked').value]).toEqual([
    'dark',
    'dark',
    'dark',
  ]);
  click(getElement('footer input[value=system]'));
  expect(readTheme()).toEqual([undefined, 'system']);
});

describe('progress', () => {
  const isFinished = (slug: string) => getProgress().lessons[slug]?.isDone === true;

  /** As in a browser, choosing the file that the input already holds is no change. */
  function chooseFile(content: BlobPart, name = 'mine.json'): void {
    const input = getElement<HTMLInputElement>('input[type=file]');
    if (input.value === name) return;
    Object.defineProperties(input, {
      files: { value: [new File([content], name)], configurable: true },
      value: { value: name, writable: true, configurable: true },
    });
    act(() => void input.dispatchEvent(new Event('change', { bubbles: true })));
  }

  test('is deleted only after a question, and a saved file adds it to later work', async () => {
    await openSite('/about/');
    const createUrl = vi.spyOn(URL, 'createObjectURL');
    const download = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
    finishLesson('cap');
    clickButtons('Save as a file', 'Delete it all', 'Keep it');
    expect(download).toHaveBeenCalledOnce();
    expect(isFinished('cap')).toBe(true);
    clickButtons('Delete it all', 'Delete my progress');
    expect(isFinished('cap')).toBe(false);

    finishLesson('raft');
    chooseFile('{"version":', 'damaged.json');
    await expect.poll(() => getElement('footer').textContent).toContain('Nothing was changed');
    chooseFile(await (createUrl.mock.lastCall as [Blob])[0].text());
    await expect.poll(() => ['cap', 'raft'].map(isFinished)).toEqual([true, true]);
  });

  test('is restored from the same file twice, and offers saved code only while there is some', async () => {
    const draft = { id: 'a', revision: 1, source: 'elect();', updatedAtMs: 1, hasPassed: false };
    const file = JSON.stringify({ version: 5, exercises: { raft: { drafts: [draft] } } });
    await openSite('/about/');
    const createUrl = vi.spyOn(URL, 'createObjectURL');
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
    for (let i = 0; i < 2; i++) {
      clickButtons('Delete it all', 'Delete my progress');
      expect(findButton('Download work from removed features')).toBeUndefined();
      chooseFile(file);
      await expect.poll(() => getElement('footer').textContent).toContain('Added from mine.json');
    }
    clickButtons('Download work from removed features');
    await expect
      .poll(() => (createUrl.mock.lastCall as [Blob] | undefined)?.[0].text())
      .toContain('elect();');
  });

  test('is imported from UTF-16 with a byte order mark, but not from Windows-1252', async () => {
    const file = JSON.stringify({ version: 11, names: [{ value: 'Zoë Müller', chosenAtMs: 1 }] });
    await openSite('/about/');
    finishLesson('cap');
    const before = getProgress();
    chooseFile(new Uint8Array(Buffer.from(file, 'latin1')));
    await expect
      .poll(() => getElement('footer').textContent)
      .toContain(`not valid UTF-8. See line 1, column ${file.indexOf('ë') + 1}.`);
    expect(getProgress()).toBe(before);
    chooseFile(new Uint8Array(Buffer.from(`\uFEFF${file}`, 'utf16le')));
    await expect.poll(() => getProgress().names).toMatchObject([{ value: 'Zoë Müller' }]);
  });

  test('says that a file could not be read', async () => {
    await openSite('/about/');
    vi.spyOn(Blob.prototype, 'arrayBuffer').mockRejectedValue(new Error('The file has gone.'));
    chooseFile('{}');
    await expect.poll(() => getElement('footer').textContent).toContain('could not read mine.json');
  });

  test('follows another tab', async () => {
    await openSite('/course/');
    const otherTab = createProgressStore(
      createSafeStorage(() => localStorage),
      createSafeStorage(() => null),
    );
    await otherTab.ready;
    otherTab.update('cap', (lesson) => ({ ...lesson, isDone: true }));
    for (const key of Object.keys(localStorage)) dispatchEvent(new StorageEvent('storage', { key }));
    await expect.poll(readMain).toMatch(/\D1 of \d+ done/);
  });
});

describe('search', () => {
  const findField = () => document.querySelector<HTMLInputElement>('dialog input[type=search]');
  const type = (query: string) => setInputValue(findField() as HTMLInputElement, query, 'input');

  test('opens on a slash, and Enter opens the best match even before the index has loaded', async () => {
    await openSite('/about/');
    press('/');
    await expect.poll(() => findField()?.matches(':focus')).toBe(true);
    type('glossary');
    act(() => findField()?.form?.requestSubmit());
    await expect.poll(readTitle).toBe('Glossary');
    expect(findField()).toBeNull();
  });

  test('finds a lesson by a symptom, leads to it by arrow key, and says if nothing matches', async () => {
    await openSite('/about/');
    press('k', { ctrlKey: true });
    await expect.poll(findField).not.toBeNull();
    type('zzqqxx');
    await expect
      .poll(() => getElement('dialog[open]').textContent)
      .toContain('Nothing in the course matches');
    type('paid twice');
    press('ArrowDown');
    expect(document.activeElement?.getAttribute('href')).toContain('learn/idempotency-keys/');
    press('ArrowUp');
    expect(document.activeElement).toBe(findField());
  });

  test('leaves a slash to the glossary’s filter, which outlasts a reload', async () => {
    const listTerms = () => Array.from(document.querySelectorAll('dt'), ({ textContent }) => textContent);
    await openSite('/glossary/');
    const filter = getElement<HTMLInputElement>('main input');
    filter.focus();
    expect([press('/'), findField()]).toEqual([true, null]);
    setInputValue(filter, 'quorum', 'input');
    const terms = listTerms();
    expect(terms.join()).toMatch(/quorum/i);
    expect(terms).not.toContain('304 Not Modified');
    await reload();
    expect(listTerms()).toEqual(terms);
  });
});

test.each([
  ['/learn/2pc/', '2pc'],
  ['/learn/2PC.html', '2pc'],
  ['/old/Raft%20Figure-8.html', 'Raft Figure 8'],
])('an unknown address such as %s offers a search for “%s”', async (address, query) => {
  await openSite(address);
  expect(findButton(`Search for “${query}”`)).toBeDefined();
});
