// @vitest-environment happy-dom
/** A lesson's outline, on a page where each section is 1,000 pixels long. */
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { getProgressStore } from '#/web/progress/use-progress';
import { click, findButton, getElement } from '#/web/ui/render.fixture';
import { openSite, reload } from './site.fixture';

const SECTION_HEIGHT = 1000;

const listLinks = () => [
  ...document.querySelectorAll<HTMLAnchorElement>('[data-part=outline] li > :first-child'),
];
const findIndex = (hash: string) => listLinks().findIndex((link) => link.hash === hash);
const readStatus = () => getElement('[data-part=outline] p > span').textContent;
const readMinutes = () => Number.parseInt(readStatus(), 10);
const listTicked = () =>
  listLinks().flatMap(({ hash, textContent }) => (textContent.endsWith(', done') ? hash : []));
const isConclusionWithheld = () => getElement('[data-part=conclusion]').hasAttribute('inert');
const showSolution = () => click(findButton('Show me', getElement('#puzzle-pay-in-silence')) as Element);

function scrollToSection(index: number): void {
  scrollTo({ top: index * SECTION_HEIGHT });
  act(() => void dispatchEvent(new Event('scroll')));
}

beforeEach(async () => {
  scrollTo({ top: 0 });
  await openSite('/learn/neither/');
  const sections = listLinks().map(({ hash }) => getElement(hash).closest('section'));
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return new DOMRect(0, sections.indexOf(this.closest('section')) * SECTION_HEIGHT - scrollY, 360, 400);
  });
  scrollToSection(0);
});

test('names a puzzle by its problem, and adds its conclusion and its tick once it is done', () => {
  const conclusion = getElement('#explanation-pay-in-silence h2').textContent;
  const setUp = getElement('#puzzle-pay-twice').closest('section')?.querySelector('h2');
  expect(`Your turn: ${listLinks()[findIndex('#puzzle-pay-twice')]?.textContent}`).toBe(
    `${setUp?.textContent}, to do`,
  );
  expect(getElement('[data-part=outline]').textContent).not.toContain(conclusion);
  const before = readMinutes();
  showSolution();
  expect(listTicked()).toEqual(['#puzzle-pay-in-silence']);
  expect(getElement('[data-part=conclusion]').textContent).toBe(conclusion);
  expect(getElement<HTMLAnchorElement>('[data-part=conclusion]').hash).toBe('#explanation-pay-in-silence');
  expect(readMinutes()).toBeLessThan(before);
});

test('says where you are, and counts the time down to the end', () => {
  const quizIndex = findIndex('#the-quiz');
  const minutes = listLinks()
    .slice(0, quizIndex + 1)
    .map((link, index) => {
      scrollToSection(index);
      expect(getElement('[data-part=outline] [aria-current]')).toBe(link);
      return readMinutes();
    });
  expect(minutes).toEqual(minutes.toSorted((a, b) => b - a));
  expect(minutes.at(-1)).toBeLessThan(Math.max(...minutes) / 2);
  scrollToSection(quizIndex + 1);
  expect(readStatus()).toBe('The end');
});

test('withholds the conclusions while an unfinished quiz is in sight', () => {
  showSolution();
  scrollToSection(findIndex('#the-quiz'));
  expect(isConclusionWithheld()).toBe(true);
  expect(listTicked()).toEqual(['#puzzle-pay-in-silence']);
  scrollToSection(1);
  expect(isConclusionWithheld()).toBe(false);
});

test('keeps the ticks of a finished lesson that has gained puzzles and questions', () => {
  act(() => getProgressStore().update('neither', (lesson) => ({ ...lesson, isDone: true })));
  const puzzles = listLinks().flatMap(({ hash }) => (hash.startsWith('#puzzle-') ? hash : []));
  expect(listTicked()).toEqual([...puzzles, '#the-quiz']);
  expect(readStatus()).toBe('Finished');
});

test('stays folded after a reload', async () => {
  const getFold = () => getElement('[data-part=outline] [aria-controls]');
  expect(getFold().getAttribute('aria-expanded')).toBe('true');
  click(getFold());
  await reload();
  expect(getFold().getAttribute('aria-expanded')).toBe('false');
});
