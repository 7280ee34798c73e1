// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { getProgressStore } from '#/web/progress/use-progress';
import { stubBrowser } from '#/web/ui/browser.fixture';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  readParts,
} from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const LATENCY = 'Latency is zero A call takes no time.';
const RELIABLE = 'The network is reliable What I send arrives.';
const HOMOGENEOUS = 'The network is homogeneous Every link is like mine.';

const listResults = () => getProgress().practice['incident/slow-menu']?.map(({ isCorrect }) => isCorrect);

test('a miss says what you would have seen, and a reload keeps the misses and the answer', async () => {
  await openSite('/incidents/');
  expect(readMain()).toContain('An invented incident');
  clickButtons(RELIABLE);
  expect(readParts('feedback')).toEqual([
    'Not this one. You would have seen a message that was sent, but never arrived. Here every request gets its answer.',
  ]);
  clickButtons(HOMOGENEOUS);
  await reload();
  expect(document.querySelectorAll('[data-missed]')).toHaveLength(2);
  expect(readParts('feedback')[0]).toMatch(/^Almost\./);
  clickButtons(LATENCY);
  expect(readParts('headline')).toEqual(['Right We believed “Latency is zero”.']);
  await expect.poll(listResults).toEqual([false]);

  await reload();
  expect(readParts('headline')).toEqual(['Right We believed “Latency is zero”.']);
  expect(listResults()).toEqual([false]);
});

test('a right answer after a miss has its tick in the tour before its run has played', async () => {
  await openSite('/about/');
  stubBrowser({ prefersReducedMotion: false });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  await visit('/tour/slow-menu/');
  clickButtons(RELIABLE, LATENCY);
  expect(findButton('Continue')).toBeUndefined();
  await reload();
  expect(getElement('nav [aria-current=page]').getAttribute('aria-label')).toMatch(/, done$/);
  expect(findButton('Continue')).toBeDefined();
});

test('shows the answer to an incident that 4.0.0 has saved as right', async () => {
  await openSite('/incidents/slow-menu/');
  const practice = { 'incident/slow-menu': [{ answeredAtMs: 1, mode: 'review', isCorrect: true }] };
  await act(() => getProgressStore().importJson(JSON.stringify({ version: 10, practice })));
  expect(readParts('headline')).toEqual(['Right We believed “Latency is zero”.']);
});

test('Show me counts as a miss, names the fix, and leads on', async () => {
  await openSite('/incidents/slow-menu/');
  clickButtons('Show me');
  expect(readParts('headline')).toEqual(['The answer: We believed “Latency is zero”.']);
  expect(getElement('[data-shown=true]').textContent).toContain('The fix: Ask for all dishes');
  await expect.poll(listResults).toEqual([false]);
  click(getElement('[data-part=action] a'));
  await expect.poll(readTitle).toBe('A stranger answers');
});

test('a review asks a due incident without any finished lesson, and names the lesson after a miss', async () => {
  await openSite('/practice/');
  const answers = [{ answeredAtMs: 1, mode: 'review', isCorrect: true }];
  const practice = { 'incident/slow-menu': answers, 'incident/removed': answers };
  await act(() => getProgressStore().importJson(JSON.stringify({ version: 10, lessons: {}, practice })));
  await expect.poll(readMain).toContain('1 question to review');
  await clickWhenReady('Start review', RELIABLE, LATENCY, 'See your results');
  expect(listResults()).toEqual([true, false]);
  expect(readMain()).toContain('This time: 0 right, 1 wrong');
  expect(getElement('main section li a').textContent).toBe('Latency is zero');
  clickButtons('Practice');
  await expect.poll(readMain).toContain('Your next review is tomorrow');
});

test('an unknown incident is not found', async () => {
  await openSite('/incidents/nothing/');
  expect(document.title).toBe('Not found · Faultline');
});
