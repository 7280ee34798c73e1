// @vitest-environment happy-dom
import { act } from 'react';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { STARTER } from '#/course/system/examples';
import { listSaved } from '#/course/system/stored-systems';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { addSystem, saveSystem } from '#/web/pages/system/saved-systems';
import { getListedPuzzle } from '#/web/pages/tour/tour-marks';
import { createProgressStore } from '#/web/progress/progress-store';
import { getProgressStore, saveUngradedPlay } from '#/web/progress/use-progress';
import { playUntil, stopClock, stubBrowser } from '#/web/ui/browser.fixture';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  press,
  readParts,
} from '#/web/ui/render.fixture';
import { createSafeStorage } from '#/web/ui/safe-storage';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const readStorage = () => JSON.stringify([Object.entries(localStorage), Object.entries(sessionStorage)]);

async function deleteInOtherTab(): Promise<void> {
  const otherTab = createProgressStore(
    createSafeStorage(() => localStorage),
    createSafeStorage(() => null),
  );
  await otherTab.ready;
  const keys = Object.keys(localStorage);
  otherTab.reset();
  await act(async () => {
    for (const key of keys) dispatchEvent(new StorageEvent('storage', { key }));
  });
}

describe('after “Delete it all” in another tab', () => {
  test('a test in progress ends, and leaving doesn’t save it again', async () => {
    await openSite('/course/summary/');
    await clickWhenReady('Start the test', 'The timeout has cancelled the booking.');
    await reload();
    expect(readStorage()).toContain('wrong');
    await deleteInOtherTab();
    expect(readTitle()).toBe('The final test');
    await reload();
    expect(readStorage()).not.toContain('wrong');
  });

  test('the tour doesn’t save its place again, until the learner moves on', async () => {
    await openSite('/tour/partition/');
    await expect.poll(readStorage).toContain('partition');
    await deleteInOtherTab();
    expect(getProgress().puzzles).toEqual({});
    await visit('/tour/dinner/');
    await expect.poll(readStorage).toContain('dinner');
  });
});

test('the theme travels in the file, and goes with a deletion', async () => {
  await openSite('/about/');
  click(getElement('footer input[value=dark]'));
  const file = getProgressStore().exportJson();
  clickButtons('Delete it all', 'Delete my progress');
  expect(document.documentElement.dataset.theme).toBeUndefined();
  await act(() => getProgressStore().importJson(file));
  expect(document.documentElement.dataset.theme).toBe('dark');
});

describe('Your system', () => {
  const readSystems = () => listSaved(getProgress().systems).map(({ system }) => system as typeof STARTER);
  const countParts = () => readSystems().map(({ parts }) => parts.length);
  const addCache = () => clickButtons('Add a part', 'Cache');

  async function openOwnSystem(): Promise<string> {
    await openSite('/about/');
    // These tests need no table. A worker that never answered would block the jobs of later files too.
    vi.stubGlobal('Worker', undefined);
    const key = await act(async () => addSystem(STARTER));
    await visit(`/system/?open=${key}`);
    return key;
  }

  test('undoes and redoes by button and by keyboard, but not in a text field', async () => {
    await openOwnSystem();
    addCache();
    clickButtons('Undo');
    expect(countParts()).toEqual([2]);
    clickButtons('Redo');
    expect(countParts()).toEqual([3]);
    getElement('main input:is([type=text], :not([type]))').focus();
    expect(press('z', { ctrlKey: true })).toBe(true);
    expect(countParts()).toEqual([3]);
    findButton('Share')?.focus();
    for (const [key, modifiers, count] of [
      ['z', { ctrlKey: true }, 2],
      ['y', { ctrlKey: true }, 3],
      ['z', { metaKey: true }, 2],
      ['Z', { metaKey: true, shiftKey: true }, 3],
    ] as const) {
      press(key, modifiers);
      expect(countParts()).toEqual([count]);
    }
  });

  test('Undo stops at a change from elsewhere, and says why', async () => {
    const key = await openOwnSystem();
    addCache();
    const theirs = { ...(readSystems()[0] as typeof STARTER), name: 'Theirs' };
    act(() => saveSystem(key, theirs));
    clickButtons('Undo');
    expect(readSystems()).toEqual([theirs]);
    expect(readParts('toasts')[0]).toContain('To keep that work, Undo stops here.');
  });

  test('the Undo of a deleted system goes with “Delete it all”', async () => {
    await openOwnSystem();
    clickButtons('More', 'Delete');
    expect(readParts('toasts')[0]).toContain('was deleted');
    clickButtons('Delete it all', 'Delete my progress');
    expect(readParts('toasts')).toEqual(['']);
  });
});

describe('leaving while a winning run plays', () => {
  async function openInMotion(address: string): Promise<void> {
    await openSite('/about/');
    stubBrowser({ prefersReducedMotion: false });
    vi.stubGlobal('requestAnimationFrame', () => 0);
    await visit(address);
  }

  async function playSolution(id: string): Promise<void> {
    const { moves = [] } = (await loadPuzzle(getListedPuzzle(id)))?.solution ?? {};
    act(() => saveUngradedPlay(id, { moves, hints: 0, best: null }));
  }

  test.each([
    ['pay-in-silence', () => playSolution('pay-in-silence')],
    ['get-a-receipt', () => clickButtons('Ask again')],
  ])('keeps the win of %s', async (id, win) => {
    await openInMotion(`/play/${id}/`);
    await win();
    expect(getProgress().puzzles[id]?.credit.mark).toBe('open');
    await visit('/about/');
    expect(getProgress().puzzles[id]?.credit.mark).toBe('unaided');
  });

  test('keeps the tick of the tour’s shop', async () => {
    await openInMotion('/tour/pizzas/');
    stopClock();
    clickButtons('Open the shop');
    playUntil(() => document.querySelector('[role=switch]'));
    vi.useRealTimers();
    click(getElement('[role=switch]'));
    expect(findButton('Continue')).toBeUndefined();
    await visit('/about/');
    expect(getProgress().puzzles['tour/pizzas']?.best).toEqual([]);
  });
});

describe('the speed', () => {
  const readSaved = () => getProgressStore().store.getState().savedProgress.settings.speed?.value;
  const isChecked = (label: string) => findButton(label)?.getAttribute('aria-checked') === 'true';

  test('is saved once it is chosen, goes with a deletion, and returns with an import', async () => {
    await openSite('/play/rob-the-bank/');
    await clickWhenReady('More');
    expect(readSaved()).toBeUndefined();
    clickButtons('Very fast');
    expect(readSaved()).toBe('5');
    const file = getProgressStore().exportJson();

    await deleteInOtherTab();
    await clickWhenReady('More');
    expect([readSaved(), isChecked('Normal')]).toEqual([undefined, true]);

    await act(() => getProgressStore().importJson(file));
    expect([readSaved(), isChecked('Very fast')]).toEqual(['5', true]);
    act(() => getProgressStore().reset());
  });
});

describe('persistent storage', () => {
  test.each([true, false])(
    'is requested once there is work, and the file is offered unless granted (%s)',
    async (isGranted) => {
      const persist = vi.fn(async () => isGranted);
      Object.defineProperty(navigator, 'storage', {
        value: { persist, persisted: async () => false },
        configurable: true,
      });
      onTestFinished(() => void Reflect.deleteProperty(navigator, 'storage'));
      await openSite('/course/summary/');
      await clickWhenReady('Start the test');
      await act(async () => getProgressStore().setSetting('speed', '2'));
      expect(persist).not.toHaveBeenCalled();
      await clickWhenReady('The timeout has cancelled the booking.');
      await act(async () => {});
      expect(persist).toHaveBeenCalledOnce();
      expect(readMain()).not.toContain('Save a copy');
      await act(async () => clickButtons('Stop'));
      expect(readMain().includes('Save a copy as a file')).toBe(!isGranted);
    },
  );
});
