// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { clickWhenReady, findButton, readParts } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, reload, visit } from './site.fixture';

const readHeadline = () => readParts('headline').join();
const listMarks = () => Object.values(getProgress().puzzles).map(({ credit }) => credit.mark);

test('an attack outlasts Undo and a reload, earns its mark, and can be sent', async () => {
  await openSite('/dare/gym-membership/');
  await clickWhenReady('Broken', 'Let the rest run');
  await expect.poll(readMain).toContain('kept every promise');
  await clickWhenReady('Undo', 'Nora: send', 'Gym: read', 'Gym: send', 'Fail: Gym', 'Crash before');
  await reload();
  await expect.poll(readMain).toContain('1 failure left');
  expect(listMarks()).toEqual(['open']);
  await clickWhenReady('Let the rest run');
  await expect.poll(readHeadline).toBe('You broke it Nora pays twice.');
  expect(listMarks()).toEqual(['unaided']);

  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await clickWhenReady('Send your attack');
  await expect.poll(() => writeText.mock.lastCall).toBeDefined();
  await openSite(writeText.mock.lastCall?.[0].replace(/.* /, '') ?? '');
  await expect.poll(readHeadline).toBe('It breaks: Nora pays twice.');
  expect(listMarks()).toEqual([]);
});

test('gives no mark for “broken” without an attack', async () => {
  await openSite('/dare/room-12/');
  await clickWhenReady('Broken', 'It’s safe');
  await expect.poll(readHeadline).toContain('Not yet');
  expect(listMarks()).toEqual(['open']);
});

test('asks why a design is safe, until the reason is right', async () => {
  await openSite('/dare/book-auction/');
  await clickWhenReady('Safe', 'It’s safe', 'The read makes');
  await expect.poll(readMain).toContain('Not quite');
  await clickWhenReady('The update compares');
  await expect.poll(readHeadline).toContain('Right reason');
});

test('explains damaged links', async () => {
  await openSite('/dare/#design=__proto__&brief=last-pizza');
  await expect.poll(readMain).toContain('This link can’t be opened');
  await visit('/dare/room-12/#attack=request.0+step.7');
  await expect.poll(readMain).toContain('The attack in this link is cut short');
  expect(findButton('Broken')).toBeDefined();
});

test('seeing the search’s attack counts as help', async () => {
  await openSite('/dare/gym-membership/');
  await clickWhenReady('Safe', 'It’s safe');
  await expect.poll(readHeadline).toContain('Nora pays twice');
  expect(Object.values(getProgress().puzzles)).toMatchObject([{ firstAttempt: { isUnaided: false } }]);
});
