// @vitest-environment happy-dom
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { getElement, render } from '#/web/ui/render.fixture';
import { Spoiler } from './Spoiler';

const PUZZLE_TOP = 1000;
const TEXT_TOP = 1500;
const SCROLL_PADDING = 70;

/** The window is 768 pixels high, and the page 5,000. */
beforeEach(() => {
  stubBrowser();
  const root = document.documentElement;
  root.style.scrollPaddingTop = `${SCROLL_PADDING}px`;
  vi.spyOn(root, 'scrollHeight', 'get').mockReturnValue(5000);
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, (this.id === 'puzzle' ? PUZZLE_TOP : TEXT_TOP) - scrollY, 100, 100);
  });
  vi.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(() =>
    scrollTo({ top: TEXT_TOP - SCROLL_PADDING }),
  );
  return () => scrollTo({ top: 0 });
});

function open(isEarned = false): void {
  render(
    <>
      <button type="button" id="puzzle" />
      <Spoiler isEarned={isEarned} question="Why?" note="Scroll on." frameAnchor="puzzle">
        <p>Because.</p>
      </Spoiler>
    </>,
  );
}

function scrollAndRead(top: number) {
  scrollTo({ top });
  act(() => void dispatchEvent(new Event('scroll')));
  return getElement('[data-part=spoiler]').dataset.state;
}

function press(key: string, target = document.body): void {
  act(() => void target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
}

test('is covered only while its whole puzzle is in sight, or not yet reached', () => {
  open();
  expect([0, 1000, 1001, 3000, 990].map(scrollAndRead)).toEqual([
    'covered',
    'covered',
    'open',
    'open',
    'covered',
  ]);
});

test('is never covered once it is earned', () => {
  open(true);
  expect(scrollAndRead(900)).toBe('open');
});

test('opens at the end of a page that can’t scroll its puzzle away', () => {
  vi.spyOn(document.documentElement, 'scrollHeight', 'get').mockReturnValue(900 + innerHeight);
  open();
  expect([800, 900].map(scrollAndRead)).toEqual(['covered', 'open']);
});

test.each(['PageDown', ' '])('“%s” goes to the start of the text whose cover is in sight', (key) => {
  open();
  press(key);
  expect(scrollY).toBe(0);
  scrollAndRead(950);
  press(key);
  expect(scrollY).toBe(TEXT_TOP - SCROLL_PADDING);
});

test('leaves Space to a button', () => {
  open();
  scrollAndRead(950);
  press(' ', getElement('#puzzle'));
  expect(scrollY).toBe(950);
});

test.each([
  ['a page stops at the text that was under the cover', 1650, TEXT_TOP - SCROLL_PADDING],
  ['less than that is left alone', 1200, 1200],
  ['more than a page is left alone', 2500, 2500],
])('a jump by %s', (_, target, expected) => {
  open();
  scrollAndRead(950);
  scrollAndRead(target);
  expect(scrollY).toBe(expected);
});

test('a link past the cover is left alone', () => {
  open();
  scrollAndRead(950);
  history.replaceState(null, '', '#later');
  scrollAndRead(1650);
  expect(scrollY).toBe(1650);
});
