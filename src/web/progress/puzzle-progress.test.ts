import { expect, it } from 'vitest';
import { MAX_MOVES } from '#/course/puzzles/play-limits';
import { isUnaided, type SavedPlay } from '#/course/puzzles/solution';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { getPuzzleMark, getPuzzleProgress } from './progress';
import type { ProgressStore } from './progress-store';
import { emptyPuzzleProgress, recordPlay } from './puzzle-progress';

const read = (tab: ProgressStore, id = 'pay') => getPuzzleProgress(tab.store.getState().progress, id);
const save = (tab: ProgressStore, change: Partial<SavedPlay>, id = 'pay') =>
  tab.savePlay(
    id,
    { ...read(tab, id), ...change },
    {
      isWin: (moves) => moves.includes('x'),
      isUnaided: ({ hints, hasGivenUp }) => hints === 0 && !hasGivenUp,
    },
  );

async function openTabs(play: Partial<SavedPlay>) {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  save(a, play);
  await deliverAllEvents([a, b]);
  async function expectEverywhere(expected: object): Promise<void> {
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

it('restarts only the given puzzles, and keeps their wins and marks', async () => {
  const { a, expectEverywhere } = await openTabs({
    moves: ['x'],
    prediction: 'possible',
    best: ['x'],
    hints: 1,
  });
  save(a, { moves: ['y'] }, 'other');
  a.restartPuzzles(['pay']);
  await expectEverywhere({
    moves: [],
    best: ['x'],
    hints: 0,
    prediction: undefined,
    credit: { mark: 'revisit' },
  });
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

const DAY_MS = 86_400_000;
const win = { moves: ['x'], best: ['x'] };

it('gives the tick for a clean replay only on a later day, and keeps the first attempt', async () => {
  const { browser, a, expectEverywhere } = await openTabs({ ...win, hints: 2 });
  for (const mark of ['revisit', 'unaided']) {
    save(a, { moves: [] });
    save(a, win);
    await expectEverywhere({ hints: 0, credit: { mark }, firstAttempt: { hints: 2, isUnaided: false } });
    browser.now += DAY_MS;
  }
});

it('forgets no hint by starting over before the win', async () => {
  const { a, expectEverywhere } = await openTabs({ moves: ['y'], hints: 1 });
  save(a, { moves: [] });
  await expectEverywhere({ hints: 1, credit: { mark: 'open' } });
  a.restartPuzzles(['pay']);
  save(a, win);
  await expectEverywhere({ credit: { mark: 'revisit' }, firstAttempt: { hints: 1, isUnaided: false } });
});

it('keeps a tick and the first attempt after a replay with a hint', async () => {
  const { a, expectEverywhere } = await openTabs(win);
  save(a, { moves: [] });
  save(a, { ...win, hints: 1 });
  await expectEverywhere({ credit: { mark: 'unaided' }, firstAttempt: { hints: 0, isUnaided: true } });
});

it('marks a puzzle that was given up, without a win', async () => {
  const { expectEverywhere } = await openTabs({ hasGivenUp: true });
  await expectEverywhere({ hasGivenUp: true, best: null, credit: { mark: 'revisit' } });
});

it.each([
  ['pay-twice', ['a', 'b'], 0, 'unaided'],
  ['pay-twice', ['a', 'b'], 1, 'revisit'],
  ['pay-twice', null, 1, 'open'],
  ['one-table', ['a'], 0, 'unaided'],
  ['one-table', ['a', 'b'], 0, 'revisit'],
  ['exactly-once', ['a', 'b'], 0, 'unaided'],
])(
  'marks what 1.0.0 saved for %s, %j with %i hints, as %s, also for a successor',
  (id, best, hints, mark) => {
    const result = parseProgress(JSON.stringify({ version: 5, puzzles: { [id]: { best, hints } } }));
    for (const puzzle of [{ id }, { id: 'new', replaces: ['other', id] }])
      expect(result.ok && getPuzzleMark(result.progress, puzzle)).toBe(mark);
  },
);

it.each<[string, string, Partial<SavedPlay>, Partial<SavedPlay>[]]>([
  ['a win', 'unaided', {}, [win]],
  ['a hint and a win', 'unaided', {}, [{ hints: 1 }, win]],
  ['Show me and a win', 'revisit', {}, [{ hasGivenUp: true }, win]],
  ['one more try beside yesterday’s win', 'revisit', win, [{ moves: ['x', 'y'] }]],
])('on the day after Show me, marks %s as %s', (_, mark, yesterday, changes) => {
  const grader = { isWin: (moves: readonly string[]) => moves.includes('x'), isUnaided };
  const shown = { ...emptyPuzzleProgress, ...yesterday, hasGivenUp: true } as const;
  let stored = recordPlay(emptyPuzzleProgress, shown, grader, '2026-03-09');
  for (const change of changes) stored = recordPlay(stored, { ...stored, ...change }, grader, '2026-03-10');
  expect(stored.credit.mark).toBe(mark);
});

it('keeps a harder goal’s play apart from that of its opening', async () => {
  const { browser, a, expectEverywhere } = await openTabs({ moves: ['y'] });
  save(a, { moves: ['x'], best: ['x'] }, 'pay/short-cut');
  await expectEverywhere({ moves: ['y'], best: null });
  expect(read(await browser.open(), 'pay/short-cut').best).toEqual(['x']);
});
