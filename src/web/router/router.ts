/**
 * A client-side router. It intercepts plain clicks on internal links, loads the page and passes it to `show`.
 * Modified clicks, downloads, external links and failed loads are left to the browser.
 */
import { confirmLeave, pushEntry } from '#/web/ui';
import { canonicalAddress, matchRoute } from './route';
import { findAnchor, restoreScroll, scrollToElement, watchScroll } from './scroll-restoration';

interface Options<Page> {
  /** The app's path on its server, with leading and trailing slashes. */
  base: string;
  /** Loads the page for a path relative to the base. */
  load(path: string): Promise<Page>;
  /** Renders the page, and calls `onRendered` once it is in the DOM. */
  show(page: Page, onRendered: () => void): void;
}

/** Navigates to a path such as '/lab/', and calls `onShown` once that page is in the DOM. */
export type Navigate = (to: string, onShown?: () => void) => void;

/**
 * Replaces a typed or pasted address with the one that it means, so that no page has to.
 * @returns True if the browser now loads another document. It doesn't for a new fragment.
 */
export function correctAddress(base: string): boolean {
  const { pathname, search, hash } = location;
  const url = new URL(base + canonicalAddress(pathname.slice(base.length) + search + hash), location.href);
  const isOtherDocument = url.pathname + url.search !== pathname + search;
  if (isOtherDocument || (url.hash !== '' && url.hash !== hash)) location.replace(url);
  // Navigating to an address without a fragment would reload the page.
  else if (url.hash !== hash) history.replaceState(history.state, '', url);
  return isOtherDocument;
}

/** Starts the router. */
export function startRouter<Page>({ base, load, show }: Options<Page>): Navigate {
  let latestNavigationId = 0;
  let currentUrl = location.pathname + location.search;
  // The URL changes before the new page renders. Until then, links resolve against the old path.
  let renderedPath = location.pathname;

  /** Loads and shows `url`, unless a later navigation has started in the meantime. */
  async function navigate(url: URL, isNewEntry: boolean, onShown?: () => void): Promise<void> {
    if (url.pathname !== renderedPath && !confirmLeave()) {
      // Back and Forward can't be cancelled, so put the page's address back.
      if (!isNewEntry) pushEntry(currentUrl);
      return;
    }
    latestNavigationId += 1;
    const navigationId = latestNavigationId;
    try {
      const page = await load(url.pathname.slice(base.length));
      if (navigationId !== latestNavigationId) return;
      if (isNewEntry) pushEntry(url.href);
      currentUrl = url.pathname + url.search;
      show(page, () => {
        renderedPath = url.pathname;
        restoreScroll();
        moveFocus(isNewEntry ? url.hash : '');
        onShown?.();
      });
    } catch {
      // The chunk or the network is unavailable. Fall back to a full page load, which either recovers or
      // shows the browser's error page.
      if (navigationId === latestNavigationId) location.assign(url);
    }
  }

  document.addEventListener('click', (event) => {
    const url = getClickedUrl(event, base, renderedPath);
    if (url === undefined) return;
    const isWithinPage = url.pathname + url.search === currentUrl && url.hash !== '';
    if (!isWithinPage) {
      event.preventDefault();
      void navigate(url, true);
    } else if (url.href === location.href && findAnchor(url.hash)) {
      // For a link to the current address, WebKit fires `popstate` as if for Back, and Firefox drops the entry's key.
      event.preventDefault();
      scrollToElement(findAnchor(url.hash));
      moveFocus(url.hash);
    }
  });

  addEventListener('popstate', () => {
    // A pasted address that differs only in its fragment loads no new document.
    if (correctAddress(base)) return;
    const url = new URL(location.href);
    if (url.pathname + url.search === currentUrl) restoreScroll();
    else void navigate(url, false);
  });

  addEventListener('faultline:replacestate', () => {
    currentUrl = location.pathname + location.search;
  });

  watchScroll();
  return (to, onShown) => void navigate(new URL(base + to.replace(/^\//, ''), location.href), true, onShown);
}

/** Returns false for clicks that open a link elsewhere, such as in a new tab. */
export function isPlainClick(
  event: Pick<MouseEvent, 'button' | 'metaKey' | 'ctrlKey' | 'shiftKey' | 'altKey'>,
): boolean {
  return event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
}

/** Returns the internal URL that a click should navigate to, if any. */
function getClickedUrl(event: MouseEvent, base: string, renderedPath: string): URL | undefined {
  if (event.defaultPrevented || !isPlainClick(event)) return undefined;
  const anchor = event.target instanceof Element ? event.target.closest('a[href]') : null;
  if (!(anchor instanceof HTMLAnchorElement) || anchor.target !== '' || anchor.hasAttribute('download'))
    return undefined;
  const from = renderedPath === location.pathname ? location.href : location.origin + renderedPath;
  const url = new URL(anchor.getAttribute('href') ?? '', from);
  if (url.origin !== location.origin || !url.pathname.startsWith(base)) return undefined;
  return matchRoute(url.pathname.slice(base.length)).page === 'notFound' ? undefined : url;
}

/** Focuses the hash's target, or else the page heading, so that screen readers announce the new page. */
function moveFocus(hash: string): void {
  const anchor = findAnchor(hash);
  // The home page has two versions, of which one is visible.
  const titles = [...document.querySelectorAll<HTMLElement>('main h1')];
  const target = anchor ?? titles.find((title) => title.getClientRects().length > 0);
  target?.focus({ preventScroll: true });
}
