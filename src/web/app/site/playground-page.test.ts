// @vitest-environment happy-dom
import { lessons } from 'virtual:lessons';
import { expect, test, vi } from 'vitest';
import { PLAYGROUNDS } from '#/course/playground/playgrounds.fixture';
import { clickButtons, clickWhenReady, getElement, readParts } from '#/web/ui/render.fixture';
import { openSite, readMain, readTitle } from './site.fixture';

const getTerm = (slug: string) => lessons.find((lesson) => lesson.slug === slug)?.term ?? '';
const listRows = () =>
  [...document.querySelectorAll<HTMLElement>('[data-row]')].map(({ dataset }) => dataset.row);

test.each(['', '#gone'])(
  'the address /playground/%s opens the bank in free play, with all controls',
  async (hash) => {
    await openSite(`/playground/${hash}`);
    await expect.poll(listRows).toEqual(['any', 'majority', 'all']);
    expect(readParts('goal').join()).toContain('Free play');
    expect(readParts('controls').join()).toMatch(/Replica timeout.*Both withdraw at once/);
  },
);

test('the picker has every playground, and no lesson without one', async () => {
  await openSite('/playground/');
  const links = [...getElement('nav[aria-label=Systems]').querySelectorAll('a')];
  expect(links.flatMap(({ hash }) => hash.slice(1) || []).sort()).toEqual(
    PLAYGROUNDS.map(([slug]) => slug).sort(),
  );
});

test('another system opens without the settings of a link', async () => {
  await openSite('/playground/?playground=cut:A-B#cap');
  await expect.poll(() => readParts('board').join()).toContain('Any replica');
  clickButtons(getTerm('outbox'));
  await expect.poll(listRows).toContain('outbox');
  expect([readTitle(), location.search]).toEqual([`Playground: ${getTerm('outbox')}`, '']);
  expect(readParts('toasts').join()).not.toContain('damaged');
});

test('a larger size has no goals, and its links and embeds keep it', async () => {
  await openSite('/playground/?playground=cut:S1-S2#raft');
  await expect.poll(readMain).toContain('2 of 3 votes');
  expect(readParts('goal').join()).toContain('Goals');
  clickButtons('5 servers');
  await expect.poll(readMain).toContain('3 of 5 votes');
  expect([location.search, location.hash]).toEqual(['', '#raft-5']);
  expect(getElement('nav[aria-label=Servers] [aria-current=true]').textContent).toBe('5');
  expect(readParts('goal').join()).not.toMatch(/goal/i);

  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await clickWhenReady('More', 'Copy link', 'More', 'Copy embed code');
  await openSite('/embed/playground/?playground=crash:S5#raft-5');
  await expect.poll(readMain).toContain('3 of 5 votes');
  await clickWhenReady('More', 'Copy link');
  expect(writeText.mock.calls.flat()).toEqual([
    `${location.origin}/playground/?playground=row:raft#raft-5`,
    expect.stringContaining('/embed/playground/?playground=row:raft#raft-5'),
    `${location.origin}/playground/?playground=row:raft,crash:S5#raft-5`,
  ]);
});

test('a size that a playground lacks opens its lesson’s', async () => {
  await openSite('/playground/#pacelc-7');
  await expect.poll(listRows).toEqual(['one', 'two', 'yours']);
  expect(getElement('nav[aria-label=Replicas] [aria-current=true]').textContent).toBe('3');
});
