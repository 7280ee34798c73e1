// @vitest-environment happy-dom
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { click, clickButtons, getElement, render } from '#/web/ui/render.fixture';
import { Spoiler } from './Spoiler';

beforeEach(() => {
  stubBrowser();
  return () => scrollTo({ top: 0 });
});

/** The puzzle is 200 pixels down the page, and its explanation at `top`. */
function open(top = 1000): void {
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, (this.id === 'puzzle' ? 200 : top) - scrollY, 100, 100);
  });
  render(
    <>
      <div id="puzzle" />
      <Spoiler isEarned={false} question="Why?" label="Read on" puzzleAnchor="puzzle">
        <p id="reason">Because.</p>
      </Spoiler>
    </>,
  );
}

const getState = () => getElement('[data-part=spoiler]').dataset.state;

function scrollAndRead(top: number) {
  scrollTo({ top });
  act(() => void dispatchEvent(new Event('scroll')));
  return getState();
}

test('opens past the middle of the window, and is covered again back at the puzzle', () => {
  open();
  expect([500, 700, 400, 100].map(scrollAndRead)).toEqual(['untouched', 'open', 'open', 'covered']);
});

test('isn’t opened by a high window, or by a jump past it', () => {
  open(300);
  expect([getState(), scrollAndRead(2000)]).toEqual(['untouched', 'untouched']);
});

test('stays open after its button while the reader scrolls on, until they use the puzzle', () => {
  open();
  clickButtons('Read on');
  expect(scrollAndRead(50)).toBe('open');
  click(getElement('#puzzle'));
  expect(getState()).toBe('covered');
});

test('opens for a link that leads into it', () => {
  history.replaceState(null, '', '#reason');
  open();
  expect(getState()).toBe('open');
});
