// @vitest-environment happy-dom
import { tourMinutes } from 'virtual:lessons';
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { pageIds } from '#/course/tour/tour-order';
import { getListedPuzzle, listTasks } from '#/web/pages/tour/tour-marks';
import { getPlace, hasFinishedTour, savePlace, saveWin } from '#/web/pages/tour/tour-progress';
import { getProgressStore, hasStartedCourse } from '#/web/progress';
import { formatImportResult } from '#/web/progress/import-result';
import { playUntil, stopClock } from '#/web/ui/browser.fixture';
import { clickButtons, findButton, getElement, readParts, setInputValue } from '#/web/ui/render.fixture';
import { stops } from '../../../../lessons/tour';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const readDots = () =>
  [...document.querySelectorAll('nav[aria-label=Tour] li a')].map((dot) => dot.getAttribute('aria-label'));

test('takes the half hour that the README and its description state', () => {
  expect(tourMinutes).toBe(30);
});

test('gives each page an address of its own', () => {
  expect([...new Set(pageIds)]).toEqual(pageIds);
});

test('the opening shows both causes of a silence, and leads to the map', async () => {
  await openSite('/tour/');
  clickButtons('Pay $10');
  expect(getElement('[data-part=stage]').closest('[inert][aria-hidden=true]')).not.toBeNull();
  clickButtons('Pay again');
  expect(readMain()).toContain('$20 charged');
  clickButtons('Could I have known?');
  expect(readMain()).not.toContain('$20 charged');
  clickButtons('Continue');
  await expect.poll(readTitle).toBe('Distributed systems in 30 minutes');
});

test('a win elsewhere counts in the tour, and a skipped screen gets no tick', async () => {
  await openSite('/play/pay-twice/');
  clickButtons('Wait', 'Deliver “charge', 'Deliver “charge');
  await visit('/tour/beat-the-key/');
  expect(findButton('Continue')).toBeUndefined();
  clickButtons('Skip');
  await expect.poll(() => findButton('Open the shop')).toBeDefined();
  expect(readDots()).toEqual(['Task 1, done', 'Task 2', 'Task 3']);
});

test('keeps the place through a reload, the opening and the map', async () => {
  await openSite('/tour/partition/');
  await expect.poll(() => JSON.stringify(getProgress())).toContain('partition');
  await visit('/tour/');
  await reload();
  await visit('/');
  clickButtons('Continue the tour');
  await expect.poll(() => findButton('Continue stop 3')?.getAttribute('href')).toContain('tour/partition/');
});

test('an unknown screen or place opens the map, with a notice', async () => {
  await openSite('/tour/nothing/');
  expect(readMain()).toContain('The tour has no screen at this address');
  await savePlace('gone');
  await visit('/tour/map/');
  expect(readMain()).toContain('Your saved place is not on the tour');
  expect(findButton('Stop 1')).toBeDefined();
});

test('a playground’s step leads on, and counts in the lesson', async () => {
  await openSite('/about/');
  stopClock();
  await visit('/tour/fix-the-lamp/');
  expect(findButton('Continue')).toBeUndefined();
  const slide = (value: string) =>
    setInputValue(getElement<HTMLInputElement>('[data-part=playground] input'), value, 'input', 'change');
  slide('-300');
  playUntil(() => readParts('prompt')[0]?.includes('fast clock'));
  slide('300');
  playUntil(() => readParts('question')[0]?.includes('The answer is'));
  vi.useRealTimers();
  await expect.poll(() => getProgress().puzzles['clocks/playground outlast-a-slow-clock']?.best).toEqual([]);
  expect(readDots().at(-1)).toMatch(/, done$/);
  expect(getElement('[data-part=prompt] [data-part=next]').textContent).toContain('Continue');
});

test.each([
  ['fix-the-lamp', 'ignore-the-off/round versions'],
  ['fix-the-shop', 'keep-the-shop-down/round budget'],
])('%s keeps the tick of the round that it was', async (id, key) => {
  await openSite(`/tour/${id}/`);
  expect(readDots().at(-1)).not.toMatch(/, done$/);
  await act(() => saveWin(key));
  expect(readDots().at(-1)).toMatch(/, done$/);
});

test('looking at a lesson whose puzzle was won elsewhere doesn’t start it, but playing there does', async () => {
  await openSite('/play/pay-twice/');
  clickButtons('Wait', 'Deliver “charge', 'Deliver “charge');
  const slug = getListedPuzzle('pay-twice').lesson;
  await visit(`/learn/${slug}/`);
  await expect.poll(() => document.querySelector('[id$=pay-twice] [data-part=panel]')).not.toBeNull();
  expect(hasStartedCourse(getProgress())).toBe(false);
  act(() => getProgressStore().restartPuzzles(['pay-twice']));
  await act(async () => findButton('Wait', getElement('[id$=pay-twice][data-part=article-puzzle]'))?.click());
  expect(hasStartedCourse(getProgress())).toBe(true);
});

test('the map links to the last page, which neither finishes the tour nor moves the place', async () => {
  await openSite('/tour/partition/');
  await visit('/tour/map/');
  clickButtons('Read the tour on one page');
  await expect.poll(readTitle).toBe('Distributed systems on one page');
  await visit('/');
  expect(getPlace(getProgress())).toBe('partition');
  expect(findButton('Continue the tour')).toBeDefined();
});

test('the last page leads to an essential lesson that the tour hasn’t shown, and chooses that path', async () => {
  await openSite(`/tour/${pageIds.at(-1)}/`);
  expect(findButton('Your system')?.getAttribute('href')).toContain('system/?open=shop');
  expect(findButton('Next: ')?.getAttribute('href')).toContain('learn/latency-is-zero/');
  clickButtons('Next: ');
  expect(getProgress().settings.path?.value).toBe('essential');
});

test('the end of the last stop finishes the tour, unless a whole stop was skipped', async () => {
  const end = `/tour/${pageIds.at(-2)}/`;
  await openSite(end);
  expect(hasFinishedTour(getProgress())).toBe(false);
  const won = { moves: [], hints: 0, best: [], credit: { mark: 'unaided', aidedOn: null } };
  const keys = stops
    .flatMap((stop) => listTasks(stop).slice(0, 1))
    .map((task) => (task.kind === 'puzzle' ? task.puzzle : `tour/${task.id}`));
  const puzzles = Object.fromEntries(keys.map((key) => [key, won]));
  await act(() => getProgressStore().importJson(JSON.stringify({ version: 10, puzzles })));
  await visit(end);
  await expect.poll(() => hasFinishedTour(getProgress())).toBe(true);
});

test.each([
  ['further', 1, 8, 'Added from f: your place in the tour.'],
  ['nearer', 8, 1, 'Nothing new was added from f.'],
])('an import with a %s place keeps the further one', async (_, ownIndex, fileIndex, message) => {
  await openSite(`/tour/${pageIds[fileIndex]}/`);
  const file = getProgressStore().exportJson();
  await openSite(`/tour/${pageIds[ownIndex]}/`);
  expect(formatImportResult(await act(() => getProgressStore().importJson(file)), 'f')).toBe(message);
  expect(getPlace(getProgress())).toBe(pageIds[8]);
});
