// @vitest-environment happy-dom
import { lessons } from 'virtual:lessons';
import { expect, test, vi } from 'vitest';
import { PLAYGROUNDS } from '#/course/playground/playgrounds.fixture';
import {
  click,
  clickButtons,
  clickWhenReady,
  getElement,
  readParts,
  setInputValue,
} from '#/web/ui/render.fixture';
import { openSite, readMain, readTitle } from './site.fixture';

const getTerm = (slug: string) => lessons.find((lesson) => lesson.slug === slug)?.term ?? '';
const listRows = () =>
  [...document.querySelectorAll<HTMLElement>('[data-row]')].map(({ dataset }) => dataset.row);

test.each(['', '#gone'])(
  'the address /playground/%s opens the bank’s first step, and says who is who',
  async (hash) => {
    await openSite(`/playground/${hash}`);
    await expect.poll(listRows).toEqual(['any', 'majority']);
    expect(readParts('question').join()).toMatch(
      /^Alice and Bob share a bank account.*Who gets wrong balances/,
    );
    expect(readParts('controls')).toEqual(['Cut B off']);
    clickButtons('Free play');
    expect(readParts('controls').join()).toMatch(/Replica timeout.*Both withdraw at once/);
  },
);

test('a step is kept in the address', async () => {
  await openSite('/playground/#pacelc');
  await expect.poll(listRows).toHaveLength(2);
  clickButtons('Step 3');
  expect(location.search).toBe('?playground=step:3');
});

test('free play keeps its run while it writes the address, and keeps other parameters', async () => {
  await openSite('/playground/?from=mail&playground=row:any#cap');
  await expect.poll(listRows).toHaveLength(3);
  const panel = getElement('[data-part=playground]');
  setInputValue(getElement<HTMLInputElement>('[data-part=controls] input'), '200', 'input', 'change');
  expect(location.search).toBe('?playground=row:any,delay:200&from=mail');
  expect(getElement('[data-part=playground]')).toBe(panel);
});

test('the picker has every playground, and no lesson without one', async () => {
  await openSite('/playground/');
  click(getElement('h1 button'));
  const links = [...getElement('nav[aria-label=Systems]').querySelectorAll('a')];
  expect(links.flatMap(({ hash }) => hash.slice(1) || []).sort()).toEqual(
    PLAYGROUNDS.map(([slug]) => slug).sort(),
  );
});

test('another system opens without the settings of a link', async () => {
  await openSite('/playground/?playground=cut:A-B#cap');
  await expect.poll(listRows).toContain('all');
  click(getElement('h1 button'));
  clickButtons(getTerm('outbox'));
  await expect.poll(listRows).toContain('outbox');
  expect([readTitle(), location.search]).toEqual([
    expect.stringContaining(`Playground: ${getTerm('outbox')}`),
    '',
  ]);
  expect(readParts('toasts').join()).not.toContain('damaged');
});

test('a larger size has no steps, and its links and embeds keep it', async () => {
  await openSite('/playground/?playground=cut:S1-S2#raft');
  await expect.poll(readMain).toContain('2 of 3 votes');
  expect(readMain()).toContain('Step 1');
  clickButtons('5 servers');
  await expect.poll(readMain).toContain('3 of 5 votes');
  expect([location.search, location.hash]).toEqual(['', '#raft-5']);
  expect(getElement('nav[aria-label=Servers] [aria-current=true]').textContent).toBe('5');
  expect(readMain()).not.toContain('Step 1');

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
  await expect.poll(listRows).toEqual(['one', 'yours']);
  expect(getElement('nav[aria-label=Replicas] [aria-current=true]').textContent).toBe('3');
});
