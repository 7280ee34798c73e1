// @vitest-environment happy-dom
/** What the page of a lesson with a playground makes of saved work and old links. */
import { act } from 'react';
import { expect, test } from 'vitest';
import { readReleaseFiles } from '#/web/pages/releases/releases.fixture';
import { getProgressStore, saveUngradedPlay } from '#/web/progress/use-progress';
import { clickButtons, getElement, readParts } from '#/web/ui/render.fixture';
import { getProgress, openSite } from './site.fixture';

const readStatus = () => getElement('[data-part=outline] a[href="#sandbox"]').parentElement?.dataset.status;
const save = (key: string, best: string[] | null = []) =>
  act(() => saveUngradedPlay(key, { moves: ['cut A B'], hints: 1, best }));

test('the third step ticks the playground', async () => {
  await openSite('/learn/cap/');
  for (const key of ['cap/playground a', 'cap/playground b', 'pacelc/playground c']) save(key);
  save('cap/playground c', null);
  expect(readStatus()).toBe('open');
  save('cap/playground c');
  expect(readStatus()).toBe('done');
});

test.each([
  ['rob-the-bank/round majority', [], true],
  ['rob-the-bank/sandbox-2', [], true],
  ['rob-the-bank/round majority', null, false],
  ['rob-the-bank/short-cut', [], false],
  ['rob-the-bank/free play', [], false],
  ['keep-leo-waiting/round repair', [], false],
])('%s with the win %j ticks the playground: %s', async (key, best, isDone) => {
  await openSite('/learn/cap/');
  save(key, best);
  expect(readStatus() === 'done').toBe(isDone);
});

test.each([
  ['cap', 'rob-the-bank/round numbers'],
  ['pacelc', 'keep-leo-waiting/unconfirmed-price'],
])('progress of 4.0.0 ticks the playground of %s, and a restart leaves %s as it is', async (slug, key) => {
  const file = readReleaseFiles('progress.json')['v4-0-0-everything'] as string;
  await openSite(`/learn/${slug}/`);
  await act(() => getProgressStore().importJson(file));
  expect(readStatus()).toBe('done');
  clickButtons('Start this lesson again', 'Start again');
  await expect.poll(readStatus).toBe('done');
  const { moves, best } = JSON.parse(file).puzzles[key];
  expect(getProgress().puzzles[key]).toMatchObject({ moves, best, restarts: 0 });
});

test('a restart clears the hints of this playground’s steps, and keeps their wins', async () => {
  await openSite('/learn/cap/');
  act(() => getProgressStore().update('cap', (lesson) => ({ ...lesson, isIntroTouched: true })));
  for (const key of ['cap/playground a', 'pacelc/playground a']) save(key);
  clickButtons('Start this lesson again', 'Start again');
  expect(getProgress().puzzles).toMatchObject({
    'cap/playground a': { hints: 0, best: [] },
    'pacelc/playground a': { hints: 1 },
  });
});

test.each(['round-numbers', 'free-play'])(
  'a link to %s leads to the playground, with a notice',
  async (id) => {
    await openSite(`/learn/cap/?goal=${id}#sandbox`);
    expect(readParts('toasts').join()).toContain('goal has been removed');
    clickButtons('OK');
    expect(location.search + location.hash).toBe('#sandbox');
    expect(getElement('#sandbox').closest('section')?.textContent).toContain('Run the banks side by side');
  },
);
