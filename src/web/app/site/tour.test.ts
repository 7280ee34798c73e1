// @vitest-environment happy-dom
import { tourMinutes } from 'virtual:lessons';
import { expect, test } from 'vitest';
import { pageIds } from '#/web/pages/tour/tour-order';
import { savePlace } from '#/web/pages/tour/tour-progress';
import { click, clickButtons, findButton, getElement, readParts } from '#/web/ui/render.fixture';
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

test.each([
  ['fix-the-lamp', 'ignore-the-off/round versions', 'gave “off” v2'],
  ['fix-the-shop', 'keep-the-shop-down/round budget', 'the shop recovered'],
])('after Skip, one switch decides %s, and its win counts in the lesson', async (id, key, cure) => {
  await openSite(`/tour/${id}/`);
  expect(findButton('Continue')).toBeUndefined();
  click(getElement('[role=switch]'));
  await expect.poll(() => readParts('feedback').join()).toContain(cure);
  await expect.poll(() => getProgress().puzzles[key]?.best).toEqual([]);
  expect(readDots().at(-1)).toMatch(/, done$/);
  expect(findButton('Continue')).toBeDefined();
});

test.each([
  ['/play/', 'One pizza, $10'],
  ['/play/finale/', 'Now 100 customers, and no attacker'],
  ['/play/bank-finale/', 'Now there is a queue'],
  ['/play/end/', 'Distributed systems in 30 minutes'],
])('the game’s address %s opens “%s”', async (address, title) => {
  await openSite(address);
  expect(readTitle()).toBe(title);
});

test('the address of the game’s Raft ending opens its puzzle', async () => {
  await openSite('/play/raft-finale/');
  expect(getElement('[data-part=panel]').dataset.kind).toBe('break');
  expect(readMain()).not.toContain('damaged');
});
