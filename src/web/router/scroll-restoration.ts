/** Keeps the scroll position of each history entry. A browser can't, because pages render after it has scrolled. */
import { getEntryKey } from '#/web/ui';
import { createSafeStorage } from '#/web/ui/safe-storage';

const STORAGE_KEY = 'faultline.scroll';
/** Browsers keep 50 to 100 entries per tab. */
const MAX_SAVED_ENTRIES = 100;

const storage = createSafeStorage(() => sessionStorage);

/** Pixels from the top, by entry key. */
let positions = new Map<string, number>();

/** The history entry on screen. It lags behind the URL while the next page loads. */
let visibleEntryKey = '';

/** Starts recording positions. They survive a reload. */
export function watchScroll(): void {
  positions = readPositions();
  visibleEntryKey = getEntryKey();
  history.scrollRestoration = 'manual';
  addEventListener(
    'scroll',
    () => {
      // The jump to an anchor belongs to the new entry, and may be reported before `popstate`.
      if (history.state?.key === visibleEntryKey) positions.set(visibleEntryKey, scrollY);
    },
    { passive: true },
  );
  addEventListener('pagehide', () => {
    storage.write(STORAGE_KEY, JSON.stringify([...positions].slice(-MAX_SAVED_ENTRIES)));
    history.scrollRestoration = 'auto';
  });
  addEventListener('pageshow', () => {
    history.scrollRestoration = 'manual';
  });
}

function readPositions(): Map<string, number> {
  try {
    return new Map(JSON.parse(storage.read(STORAGE_KEY) ?? '[]'));
  } catch {
    return new Map();
  }
}

/**
 * Scrolls to where the reader left the current entry, or else to its anchor, or else to the top. Call it after the
 * page has rendered.
 *
 * A link within a page also ends here, through `popstate`. Chromium fires that before its own jump to the anchor,
 * but Firefox and WebKit fire it afterwards.
 */
export function restoreScroll(): void {
  visibleEntryKey = getEntryKey();
  const top = positions.get(visibleEntryKey);
  const anchor = findAnchor(location.hash);
  if (top === undefined && anchor) anchor.scrollIntoView();
  else scrollTo({ top: top ?? 0, behavior: 'instant' });
}

/** Returns the element that a fragment such as `#quiz` names, if there is one. */
export function findAnchor(hash: string): HTMLElement | null {
  try {
    return document.getElementById(decodeURIComponent(hash.slice(1)));
  } catch {
    // The fragment has a stray percent sign.
    return null;
  }
}
