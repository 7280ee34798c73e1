// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { click, clickButtons, getElement } from '#/web/ui/render.fixture';
import { openSite, readMain } from './site.fixture';

const FAULTS = ['Cut the link', 'Crash B', 'Make B slow'];

test('the demo has one fault at a time, and a second press removes it', async () => {
  const listOffered = () => FAULTS.filter((name) => readMain().includes(name));
  await openSite('/');
  clickButtons('Cut the link', 'Crash B');
  expect(listOffered()).toEqual(['Cut the link', 'Make B slow']);
  click(getElement('button[data-active]'));
  expect(listOffered()).toEqual(FAULTS);
});
