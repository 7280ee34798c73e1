/** Keeps the scroll position of each history entry. A browser can't, because pages render after it has scrolled. */
import { getEntryKey } from '#/web/ui';
import { createSafeStorage } from '#/web/ui/safe-storage';

const STORAGE_KEY = 'faultline.scroll';
/** Browsers keep 50 to 100 entries per tab. */
const MAX_SAVED_ENTRIES = 100;
const LANDMARK_TEXT_LENGTH = 60;
const FOLDED = 'details:not([open]) > :not(summary)';

const storage = createSafeStorage(() => sessionStorage);

interface Position {
  /** Pixels from the top of the page. */
  readonly top: number;
  /**
   * The paragraph or heading nearest to the middle of the window, with its pixels from the window's top. What stands
   * above it can have another height on the reader's return, for example once a puzzle is solved.
   */
  readonly landmark: { readonly text: string; readonly offset: number } | undefined;
  /** The nearest section's heading, for a landmark that appears only once the progress has loaded. */
  readonly heading?: Position['landmark'];
  /** The ids of the contents of open `<details>`. Positions that an older release saved have none. */
  readonly unfoldedIds?: readonly string[];
}

/** By entry key. */
let positions = new Map<string, Position>();

/** The history entry on screen. It lags behind the URL while the next page loads. */
let visibleEntryKey = '';

/** Starts recording positions. They survive a reload. */
export function watchScroll(): void {
  positions = readPositions();
  visibleEntryKey = getEntryKey();
  history.scrollRestoration = 'manual';
  addEventListener('scroll', recordScroll, { passive: true });
  addEventListener('toggle', recordPosition, { capture: true });
  // A landmark can be a text that the learner has entered.
  addEventListener('faultline:deleted', () => positions.clear());
  addEventListener('pagehide', () => {
    // The last scroll is reported only with the next frame, which may never come.
    recordPosition();
    storage.write(STORAGE_KEY, JSON.stringify([...positions].slice(-MAX_SAVED_ENTRIES)));
    history.scrollRestoration = 'auto';
  });
  addEventListener('pageshow', () => {
    history.scrollRestoration = 'manual';
  });
}

function recordScroll(): void {
  // After a reload, the browser returns to the same pixel, where other text may stand now. That isn't the reader's move.
  if (scrollY !== positions.get(visibleEntryKey)?.top) recordPosition();
}

function recordPosition(): void {
  // The jump to an anchor belongs to the new entry, and may be reported before `popstate`.
  if (history.state?.key === visibleEntryKey) positions.set(visibleEntryKey, measurePosition());
}

/** Leaves out a puzzle's texts, which change, a lesson's outline, which never moves, and folded text. */
const listLandmarks = (tags = 'h1, h2, h3, p') =>
  [...document.querySelectorAll(`main :is(${tags}):not([data-part=panel] *, nav *)`)].flatMap((element) => {
    if (element.closest(FOLDED)) return [];
    const { top, height } = element.getBoundingClientRect();
    return height > 0 ? { text: element.textContent.slice(0, LANDMARK_TEXT_LENGTH), offset: top } : [];
  });

const findNearest = (landmarks: ReturnType<typeof listLandmarks>, offset: number) =>
  landmarks.toSorted((a, b) => Math.abs(a.offset - offset) - Math.abs(b.offset - offset))[0];

const measurePosition = (): Position => ({
  top: scrollY,
  landmark: scrollY > 0 ? findNearest(listLandmarks(), innerHeight / 2) : undefined,
  heading: scrollY > 0 ? findNearest(listLandmarks('h2'), 0) : undefined,
  unfoldedIds: Array.from(document.querySelectorAll('main details[open] > [id]'), ({ id }) => id),
});

/** Opens every `<details>` around an element. */
export function unfold(element: Element | null): void {
  const details = element?.closest('details');
  if (!details) return;
  details.open = true;
  unfold(details.parentElement);
}

/** Scrolls to an element, also if it is folded. */
export function scrollToElement(element: Element | null, behavior: ScrollBehavior = 'auto'): void {
  unfold(element);
  element?.scrollIntoView({ behavior });
}

function scrollToPosition({ top, landmark, heading, unfoldedIds = [] }: Position): void {
  for (const id of unfoldedIds) unfold(document.getElementById(id));
  scrollTo({ top, behavior: 'instant' });
  const present = listLandmarks();
  for (const { text, offset } of [landmark, heading].flatMap((one) => one ?? [])) {
    const match = findNearest(
      present.filter((other) => other.text === text),
      offset,
    );
    if (!match) continue;
    scrollBy({ top: match.offset - offset, behavior: 'instant' });
    return;
  }
}

function readPositions(): Map<string, Position> {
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
  // In WebKit, the entry of a link within a page doesn't inherit this.
  history.scrollRestoration = 'manual';
  const position = positions.get(visibleEntryKey);
  const anchor = findAnchor(location.hash);
  if (position) scrollToPosition(position);
  else if (anchor) scrollToElement(anchor);
  else scrollTo({ top: 0, behavior: 'instant' });
}

/**
 * Restores the position after a full page load, such as a reload. Call it after the first render.
 * @param isPrerendered If so, the browser has found any anchor, and a new reader may have scrolled on from there.
 */
export function restoreScrollAfterLoad(isPrerendered: boolean): void {
  // Older browsers don't open a `<details>` for an anchor in it.
  const isAnchorFolded = findAnchor(location.hash)?.closest(FOLDED);
  if (!isPrerendered || isAnchorFolded || positions.has(visibleEntryKey)) restoreScroll();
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
