// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { playFor, playUntil, stopClock, stubBrowser } from '#/web/ui/browser.fixture';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  press,
  readParts,
} from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, reload } from './site.fixture';

const START = 'look-up charge save receipt';

const getSaved = () => getProgress().puzzles['charge-once'];
const readHeadline = () => readParts('headline').join();
const pressCard = (id: string) => click(getElement(`[data-card=${id}] button`));
const readOrder = () =>
  Array.from(
    document.querySelectorAll<HTMLElement>('[data-part=flow] [data-card]'),
    ({ dataset }) => dataset.card,
  ).join(' ');

async function openTray(): Promise<void> {
  await openSite('/play/charge-once/');
  await clickWhenReady('Attack', 'Change the cards');
}

/** Moves a card that is open up, until it has this index. */
function raise(id: string, index: number): void {
  for (let i = readOrder().split(' ').indexOf(id); i > index; i--) clickButtons('Move up');
}

test('adds, moves and removes cards, and undoes each change in turn', async () => {
  await openTray();
  pressCard('lock');
  const added = readOrder();
  press('ArrowUp');
  const moved = readOrder();
  expect(moved.split(' ').indexOf('lock')).toBe(added.split(' ').indexOf('lock') - 1);
  clickButtons('Move down');
  expect(readOrder()).toBe(added);
  clickButtons('Remove: Save the key');
  expect(readOrder()).toBe(added.replace('save ', ''));
  for (const order of [added, moved, added, START]) {
    clickButtons('Undo');
    expect(readOrder()).toBe(order);
  }
});

test('asks which card to replace in a full flow, keeps the draft on a reload, and resets', async () => {
  await openTray();
  for (const id of ['lock', 'cache', 'insert']) pressCard(id);
  expect(readMain()).toContain('Which card should it replace?');
  const full = readOrder();
  expect(full).not.toContain('insert');
  pressCard('save');
  await reload();
  expect(readOrder()).toBe(full.replace('save', 'insert'));
  clickButtons('Reset');
  expect([readOrder(), getSaved()?.moves]).toEqual([START, []]);
});

test('plays any mark of the failure map, and clears the marks on an edit', async () => {
  await openSite('/play/charge-once/');
  await clickWhenReady('Attack', 'All failures', 'Too slow');
  expect(getElement('[data-key-step]').textContent).toContain('too slow');
  clickButtons('Change the cards');
  expect(readParts('mark')).toEqual(['Too slow: Nora pays twice']);
  clickButtons('Remove: Save the key');
  expect(readParts('mark')).toEqual([]);
});

test('a replay holds on its fatal step, and then ends by itself with its verdict', async () => {
  await openSite('/play/charge-once/');
  await clickWhenReady('Attack', 'All failures');
  stubBrowser({ prefersReducedMotion: false });
  await reload();
  await clickWhenReady('All failures');
  stopClock();
  clickButtons('Too slow');
  playUntil(() => readParts('caption')[0]?.startsWith('Fatal step'));
  playFor(2500);
  expect([readParts('caption')[0], readHeadline()]).toEqual([expect.stringMatching(/^Fatal step/), '']);
  playUntil(readHeadline);
  expect(readHeadline()).toContain('Not yet');
});

test('a design that holds wins only with the right reason', async () => {
  await openTray();
  clickButtons('Remove: Save the key', 'Remove: Look up');
  for (const id of ['insert', 'begin']) {
    pressCard(id);
    raise(id, 0);
  }
  pressCard('commit');
  raise('commit', 3);
  expect(readOrder()).toBe('begin insert charge commit receipt');
  await clickWhenReady('Attack', 'Go to part 2', 'A transaction always');
  expect(readMain()).toContain('Not quite. A crash before Commit');
  expect(getSaved()?.best).toBeNull();
  clickButtons('Key and charge');
  expect(readHeadline()).toContain('You win');
  expect(getSaved()?.credit.mark).toBe('unaided');
});

test('counts hints, and shows a solution without a win or a change to the learner’s cards', async () => {
  await openSite('/play/charge-once/');
  clickButtons('Hint', 'Hint', 'Hint', 'Show me');
  await expect.poll(readHeadline).toContain('A solution');
  clickButtons('Back to your cards');
  expect(readOrder()).toBe(START);
  expect(getSaved()).toMatchObject({ hints: 2, hasGivenUp: true, best: null });
});

test('a button that switches the view hands the focus to the next move, but Undo keeps it', async () => {
  const pressFocused = (name: string) => {
    findButton(name)?.focus();
    clickButtons(name);
  };
  await openSite('/play/charge-once/');
  await clickWhenReady('Attack');
  await expect.poll(() => findButton('All failures')).toBeDefined();
  expect(getElement('[data-part=panel]').contains(document.activeElement)).toBe(false);
  pressFocused('All failures');
  expect(document.activeElement).toBe(getElement('[data-part=mark] button'));
  pressFocused('Change the cards');
  expect(document.activeElement).toBe(getElement('[data-card=look-up] button'));
  clickButtons('Remove: Save the key');
  await clickWhenReady('Attack');
  await expect.poll(() => findButton('Change the cards')).toBeDefined();
  pressFocused('Undo');
  expect(readOrder()).toBe(START);
  expect(document.activeElement).toBe(findButton('Undo'));
});
