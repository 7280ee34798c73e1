// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  press,
  readParts,
} from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, reload, visit } from './site.fixture';

const getSaved = () => getProgress().puzzles['pay-twice'];
const deliverCharges = () => clickButtons('Deliver “charge', 'Deliver “charge');

test('a play outlasts a reload, and its win counts in the list', async () => {
  await openSite('/play/pay-twice/');
  clickButtons('Wait', 'Deliver “charge', 'Deliver the receipt', 'Undo', 'Undo');
  await reload();
  deliverCharges();
  expect(readParts('headline')[0]).toContain('You win in 3 moves');
  expect(getSaved()?.credit.mark).toBe('unaided');
  await visit('/practice/');
  expect(readMain()).toMatch(/\D1 of \d+ solved/);
});

test('a win after Show me is marked to revisit', async () => {
  await openSite('/play/pay-twice/');
  clickButtons('Show me', 'Undo', 'Wait');
  deliverCharges();
  expect(getSaved()?.credit.mark).toBe('revisit');
});

test('the old list’s address opens its topic in Practice, and a puzzle leads back there', async () => {
  await openSite('/puzzles/?kind=break&topic=clocks#list');
  expect([location.pathname, location.hash]).toEqual(['/practice/', '#puzzles']);
  const [first, second] = document.querySelectorAll<HTMLElement>('main details[open] a');
  click(first as HTMLElement);
  await expect.poll(() => readParts('panel')).toHaveLength(1);
  expect(findButton('Skip')?.getAttribute('href')).toBe(`../${second?.getAttribute('href')}`);
  expect(findButton('Practice')?.getAttribute('href')).toBe('../../practice/?topic=clocks#puzzles-clocks');
});

test('opens the run on the stage in the Lab', async () => {
  await openSite('/play/pay-in-silence/');
  clickButtons('Crash payment', 'More', 'Open in the Lab');
  await expect.poll(() => readParts('lab')).toHaveLength(1);
  expect(readParts('fault-bar')).toEqual([expect.stringMatching(/^Payment.* down$/)]);
});

test('a presentation steps by a clicker’s keys, and saves nothing', async () => {
  await openSite('/play/pay-twice/');
  await clickWhenReady('More', 'Present');
  const readStep = () => document.querySelector('[aria-label=Steps] [aria-current]')?.textContent;
  await expect.poll(readStep).toBe('Goal');
  click(findButton('Wait', getElement('[data-part=presentation]')) as HTMLElement);
  for (const key of ['PageUp', 'PageDown', 'ArrowRight']) press(key);
  expect(readStep()).toBe('Solution');
  clickButtons('Stop presenting');
  expect([readStep(), getSaved()]).toEqual([undefined, undefined]);
});

test('a presentation ignores a held key and the browser’s shortcuts, and stays within its steps', async () => {
  await openSite('/play/pay-twice/');
  await clickWhenReady('More', 'Present');
  await expect.poll(() => readParts('presentation')).toHaveLength(1);
  press('PageDown');
  press('PageDown', { repeat: true } as KeyboardEventInit);
  press('ArrowRight', { altKey: true });
  expect(getElement('[aria-label=Steps] [aria-current]').textContent).toBe('Vote');
  for (let i = 0; i < 4; i++) press('PageDown');
  expect(getElement('[aria-label=Steps] [aria-current]').textContent).toBe('Explanation');
});

test.each([
  ['/learn/cap/?goal=sandbox-2#sandbox', true],
  ['/play/rob-the-bank/?goal=gone', true],
  ['/embed/puzzle/?goal=gone#rob-the-bank', true],
  ['/learn/cap/?goal=short-cut.', false],
])('says whether the goal of %s has been removed: %s', async (address, isRemoved) => {
  await openSite(address);
  await expect.poll(() => readParts('panel')).not.toEqual([]);
  expect(
    readParts('toasts')
      .join()
      .match(/goal has been removed/g) ?? [],
  ).toHaveLength(Number(isRemoved));
  if (isRemoved) clickButtons('OK');
  expect(location.search).toBe(isRemoved ? '' : '?goal=short-cut');
});
