// @vitest-environment happy-dom
import { beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser, trackListeners } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { findAnchor, restoreScroll, restoreScrollAfterLoad, watchScroll } from './scroll-restoration';

/** Lays out each element at its `data-top`, and starts to watch a new entry. */
beforeEach(() => {
  stubBrowser();
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: HTMLElement) {
    return new DOMRect(0, Number(this.dataset.top) - scrollY, 100, 20);
  });
  vi.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(function (this: HTMLElement) {
    scrollTo({ top: Number(this.dataset.top) });
  });
  history.pushState(null, '', '/lesson/');
  trackListeners(watchScroll);
  return () => scrollTo({ top: 0 });
});

/** @param growth Pixels that the puzzle has grown by. */
const Article = ({ growth = 0 }) => (
  <main>
    <p data-top={100}>Try it.</p>
    <p data-top={1450 + growth}>Try it.</p>
    <h2 id="quiz" data-top={3000 + growth}>
      Quiz
    </h2>
  </main>
);

function scrollAndReport(top: number): void {
  scrollTo({ top });
  dispatchEvent(new Event('scroll'));
}

test.each([
  [1000, 1300],
  [0, 0],
])('returns a reader at %i to the same paragraph after a puzzle has grown', (top, restored) => {
  const page = render(<Article />);
  scrollAndReport(top);
  page.rerender(<Article growth={300} />);
  scrollTo({ top: 50 });
  restoreScroll();
  expect(scrollY).toBe(restored);
});

test('doesn’t record the jump to an anchor for the entry that it leaves', () => {
  render(<Article />);
  scrollAndReport(1000);
  const left = history.state;
  history.pushState(null, '', '#quiz');
  scrollAndReport(3000);
  restoreScroll();
  history.replaceState(left, '', '/lesson/');
  restoreScroll();
  expect(scrollY).toBe(1000);
});

test('after a reload, prefers the last position to the anchor, even if no scroll was reported', () => {
  render(<Article />);
  history.replaceState(history.state, '', '#quiz');
  scrollTo({ top: 1000 });
  dispatchEvent(new Event('pagehide'));
  scrollTo({ top: 0 });
  trackListeners(watchScroll);
  restoreScrollAfterLoad(true);
  expect([scrollY, history.scrollRestoration]).toEqual([1000, 'manual']);
});

test('keeps the saved paragraph if the browser reports its own restoration during a reload', () => {
  const page = render(<Article />);
  scrollTo({ top: 1000 });
  dispatchEvent(new Event('pagehide'));
  page.rerender(<Article growth={300} />);
  trackListeners(watchScroll);
  scrollAndReport(1000);
  restoreScrollAfterLoad(true);
  expect(scrollY).toBe(1300);
});

test.each([
  [true, 3200],
  [false, 3000],
])(
  'on a first visit, seeks the anchor only if the browser couldn’t (prerendered: %s)',
  (isPrerendered, top) => {
    render(<Article />);
    history.replaceState(history.state, '', '#quiz');
    scrollTo({ top: 3200 });
    restoreScrollAfterLoad(isPrerendered);
    expect(scrollY).toBe(top);
  },
);

test('finds no anchor for a fragment with a stray percent sign', () => {
  expect(findAnchor('#100%')).toBeNull();
});
