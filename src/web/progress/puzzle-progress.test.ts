import { expect, it } from 'vitest';
import { MAX_MOVES } from '#/course/puzzles/play-limits';
import type { SavedPlay } from '#/course/puzzles/solution';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { getPuzzleProgress } from './progress';
import type { ProgressStore } from './progress-store';

const read = (tab: ProgressStore, id = 'pay') => getPuzzleProgress(tab.store.getState().progress, id);
const save = (tab: ProgressStore, change: Partial<SavedPlay>, id = 'pay') =>
  tab.savePlay(id, { ...read(tab, id), ...change }, (moves) => !moves.includes('outdated'));

async function openTabs(play: Partial<SavedPlay>) {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  save(a, play);
  await deliverAllEvents([a, b]);
  async function expectEverywhere(expected: Partial<SavedPlay>): Promise<void> {
    await deliverAllEvents([a, b]);
    for (const tab of [a, b, await browser.open()]) expect(read(tab)).toMatchObject(expected);
  }
  return { browser, a, b, expectEverywhere };
}

it('keeps an undo when another tab writes the old moves, even if the clock went back', async () => {
  const { browser, a, b, expectEverywhere } = await openTabs({ moves: ['x', 'y'] });
  browser.now -= 60_000;
  save(a, { moves: ['x'] });
  save(b, { hints: 1 });
  await expectEverywhere({ moves: ['x'], hints: 1 });
});

it('keeps the shortest win and the most hints', async () => {
  const { a, b, expectEverywhere } = await openTabs({});
  save(a, { best: ['x'], hints: 2 });
  save(b, { best: ['y', 'x'], hints: 1 });
  await expectEverywhere({ best: ['x'], hints: 2 });
  save(a, { best: null, hints: 0 });
  save(a, { best: ['y', 'x'] });
  await expectEverywhere({ best: ['x'], hints: 2 });
});

it('doesn’t count dropped messages against a win', async () => {
  const { a, expectEverywhere } = await openTabs({ best: ['x', 'y'] });
  const best = ['drop charge 1 a>b', 'drop charge 2 a>b', 'x'];
  save(a, { best });
  await expectEverywhere({ best });
});

it('replaces a shorter win that no longer solves the puzzle', async () => {
  const { a, expectEverywhere } = await openTabs({ best: ['outdated'] });
  save(a, { best: ['x', 'y'] });
  await expectEverywhere({ best: ['x', 'y'] });
});

it('restarts only the given puzzles, and keeps their wins and hints', async () => {
  const { a, expectEverywhere } = await openTabs({ moves: ['x'], best: ['x'], hints: 1 });
  save(a, { moves: ['y'] }, 'other');
  a.restartPuzzles(['pay']);
  await expectEverywhere({ moves: [], best: ['x'], hints: 1 });
  expect(read(a, 'other').moves).toEqual(['y']);
});

it('imports wins and hints, and keeps the learner’s own moves', async () => {
  const { a, expectEverywhere } = await openTabs({ moves: ['own'] });
  const source = await new FakeBrowser().open();
  save(source, { moves: ['x'], best: ['x'], hints: 2 });
  save(source, { moves: ['y'] }, 'other');
  expect(await a.importJson(source.exportJson())).toMatchObject({
    added: { puzzle: 2 },
    skipped: { puzzle: 1 },
  });
  await expectEverywhere({ moves: ['own'], best: ['x'], hints: 2 });
  expect(read(a, 'other').moves).toEqual(['y']);
  expect(await a.importJson(source.exportJson())).toHaveProperty('added', {});
});

it('reads the win of a play whose moves are damaged', () => {
  const text = JSON.stringify({ version: 5, puzzles: { pay: { moves: ['x', 7], best: ['x'] } } });
  expect(parseProgress(text)).toMatchObject({
    invalidPaths: ['puzzles.pay.moves'],
    progress: { puzzles: { pay: { moves: [], best: ['x'] } } },
  });
});

it('refuses a play that it couldn’t read back, and says so', async () => {
  const { a, expectEverywhere } = await openTabs({ moves: ['x'] });
  save(a, { moves: Array(MAX_MOVES + 1).fill('x') });
  expect(a.store.getState().notice).toContain(`${MAX_MOVES} moves`);
  await expectEverywhere({ moves: ['x'] });
});
