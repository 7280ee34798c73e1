// @vitest-environment happy-dom
/** The bar of a lesson's steps, on a page where each step is 1,000 pixels long. */
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { click, findButton, getElement } from '#/web/ui/render.fixture';
import { openSite, reload } from './site.fixture';

const STEP_HEIGHT = 1000;
const LATER_FRAMES = '#the-article [data-part=article-puzzle], #sandbox, #the-quiz, [data-part=recap]';

const readStatus = () => getElement('[data-part=steps] p').textContent.trim();
const readMinutes = () => Number(/(\d+) min left/.exec(readStatus())?.[1]);
const listMarks = () =>
  Array.from(
    document.querySelectorAll('[data-part=steps] a'),
    ({ textContent }) => /, (read|done)$/.exec(textContent)?.[1] ?? '',
  );

function scrollToSteps(...indexes: number[]): void {
  for (const index of indexes) {
    scrollTo({ top: index * STEP_HEIGHT });
    act(() => void dispatchEvent(new Event('scroll')));
  }
}

beforeEach(async () => {
  sessionStorage.clear();
  scrollTo({ top: 0 });
  await openSite('/learn/neither/');
  const frames = [...document.querySelectorAll(LATER_FRAMES)].filter((frame) => !frame.closest('details'));
  const starts: unknown[] = frames.map((frame) => frame.closest('section'));
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, (starts.indexOf(this) + 1) * STEP_HEIGHT - scrollY, 360, 400);
  });
});

test('says where you are, and counts the time down to the end', () => {
  const minutes = [0, 1, 2, 3, 4, 5].map((index) => {
    scrollToSteps(index);
    expect(readStatus()).toContain(`Step ${index + 1} of 6`);
    expect(getElement('[data-part=steps] [aria-current=step]')).toBe(
      document.querySelectorAll('[data-part=steps] a')[index],
    );
    return readMinutes();
  });
  expect(minutes).toEqual([...new Set(minutes)].toSorted((a, b) => b - a));
  scrollToSteps(6);
  expect(readStatus()).toBe('The end');
});

test('keeps what was read past, after scrolling back and after a reload', async () => {
  scrollToSteps(1, 2, 0);
  expect(listMarks()).toEqual(['read', 'read', '', '', '', '']);
  await reload();
  expect(listMarks()).toEqual(['read', 'read', '', '', '', '']);
});

test('counts neither a jump nor a link as reading', () => {
  scrollToSteps(3);
  history.replaceState(null, '', '#sandbox');
  scrollToSteps(4);
  expect(listMarks()).toEqual(['', '', '', '', '', '']);
});

test('ticks a puzzle that is done, and takes its practice off the time', () => {
  const before = readMinutes();
  click(findButton('Show me', getElement('#puzzle-pay-in-silence')) as Element);
  expect(listMarks()).toEqual(['done', '', '', '', '', '']);
  expect(readMinutes()).toBeLessThan(before);
});
