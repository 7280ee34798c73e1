/**
 * Remembers how far each page of the session was scrolled, so that "back" returns to the place one left.
 * The browser does this for a full page load; for a page the app swaps in, we must.
 */
import { entryKey } from '#/ui';

const positions = new Map<string, number>();

/** The entry whose page is on the screen; while the next one loads, it is not yet the one in the address bar. */
let shown = '';

/** From now on positions are kept; the browser takes over again when the page is left for good. */
export function watchScroll(): void {
  shown = entryKey();
  history.scrollRestoration = 'manual';
  addEventListener('scroll', () => positions.set(shown, scrollY), { passive: true });
  addEventListener('pagehide', () => {
    history.scrollRestoration = 'auto';
  });
  addEventListener('pageshow', () => {
    history.scrollRestoration = 'manual';
  });
}

/** Call when the page of the current entry is drawn: goes to where it was left, or to the top. */
export function restoreScroll(): void {
  shown = entryKey();
  scrollTo({ top: positions.get(shown) ?? 0, behavior: 'instant' });
}
