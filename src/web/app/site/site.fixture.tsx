/** Opens the site in a test: the router, the shell and the real pages, with progress in happy-dom's storage. */
import { act } from 'react';
import { vi } from 'vitest';
import { getProgressStore } from '#/web/progress/use-progress';
import { startRouter } from '#/web/router';
import { canonicalAddress } from '#/web/router/route';
import { stubBrowser, trackListeners } from '#/web/ui/browser.fixture';
import { getElement, render } from '#/web/ui/render.fixture';
import { App } from '../App';
import { loadPage, type Page } from '../load-page';

let closePage = () => {};

/** Opens an address, such as `/lab/#scenario=cap`, as a new learner. */
export async function openSite(address: string): Promise<void> {
  stubBrowser();
  await getProgressStore().ready;
  getProgressStore().reset();
  await visit(address);
}

/** Loads an address in a new history entry. Progress stays. */
export async function visit(address: string): Promise<void> {
  close();
  history.pushState(null, '', `/${canonicalAddress(address.replace(location.origin, ''))}`);
  await load();
}

export async function reload(): Promise<void> {
  close();
  await load();
}

function close(): void {
  act(() => void dispatchEvent(new Event('pagehide')));
  closePage();
}

async function load(): Promise<void> {
  const first = await loadPage(location.pathname.slice(1));
  const view = render(null);
  function show(page: Page, onRendered?: () => void): void {
    view.rerender(<App page={page} navigate={navigate} onRendered={onRendered} />);
  }
  const [navigate, stopRouter] = trackListeners(() => startRouter({ base: '/', load: loadPage, show }));
  closePage = () => {
    view.unmount();
    stopRouter();
  };
  show(first);
  await act(() => vi.dynamicImportSettled());
}

export const readTitle = (): string | undefined => document.querySelector('main h1')?.textContent;

/** Returns the page's text, with plain spaces. */
export const readMain = (): string => getElement('main').textContent.replace(/\s/g, ' ');

export const getProgress = () => getProgressStore().store.getState().progress;
