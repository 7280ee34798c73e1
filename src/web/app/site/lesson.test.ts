// @vitest-environment happy-dom
/** A whole lesson, as its address opens it. `pages/lesson/lesson-page.test.tsx` has the quiz. */
import { expect, test } from 'vitest';
import { click, clickButtons, findButton, getElement, setInputValue } from '#/web/ui/render.fixture';
import { getProgress, openSite, readTitle, visit } from './site.fixture';

const getPuzzle = (id: string) => getElement(`#puzzle-${id}`);

test('a win leads to its explanation, and a restart keeps the win', async () => {
  await openSite('/learn/neither/');
  expect(readTitle()).toBe('Unknown outcomes');
  expect(getElement('a[rel=next]').getAttribute('href')).toBe('../../learn/network-is-reliable/');
  expect(getProgress().lessons.neither?.isIntroTouched).toBeFalsy();

  setInputValue(
    getElement('[data-part=controls] input', getPuzzle('pay-in-silence')),
    '150',
    'input',
    'change',
  );
  expect(getProgress().lessons.neither?.isIntroTouched).toBe(true);

  click(findButton('Read why', getPuzzle('pay-in-silence')) as Element);
  expect(document.activeElement?.id).toBe('explanation-pay-in-silence');

  clickButtons('Start this lesson again', 'Keep my progress');
  expect(getProgress().puzzles['pay-in-silence']?.moves).toEqual(['slider 150']);
  clickButtons('Start this lesson again', 'Start again');
  expect(getProgress().puzzles['pay-in-silence']).toMatchObject({ moves: [], best: ['slider 150'] });
  expect(getPuzzle('pay-in-silence').querySelector('[data-part=headline]')).toBeNull();
});

test('the header’s link names the statement that it leads to, which needn’t be the lesson’s topic', async () => {
  await openSite('/learn/cascading/');
  expect(getElement('header a[href="#the-statement"]').textContent).toBe('Definition: Metastable failure');
  expect(getElement('#the-statement').textContent).toMatch(/^Definition\s*Metastable failure/);
});

test('the path that was chosen on the course page decides Next, and a lesson’s end can change it', async () => {
  const readNext = () => getElement('a[rel=next]').getAttribute('href');
  await openSite('/course/');
  clickButtons('The essential lessons');
  await visit('/learn/latency-is-zero/');
  expect(readNext()).toBe('../../learn/failover/');
  clickButtons('Switch to all');
  expect(readNext()).toBe('../../learn/bandwidth-is-infinite/');
  clickButtons('Switch to the');
  await visit('/learn/network-is-homogeneous/');
  expect(readNext()).toBe('../../learn/failover/');
});
