// @vitest-environment happy-dom
import { act, useState } from 'react';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedPuzzle, SavedPlay } from '#/course/puzzles/solution';
import { click, type Rendered, render } from '#/web/ui/render.fixture';
import { PuzzlePanel } from './PuzzlePanel';

const payTwice = await loadCoursePuzzle('neither', 'pay-twice');
const beatTheKey = await loadCoursePuzzle('idempotency-keys', 'beat-the-key');
const fixTheKey = await loadCoursePuzzle('idempotency-keys', 'fix-the-key');
const dilemma = await loadCoursePuzzle('neither', 'exactly-once');
const twoCrowns = await loadCoursePuzzle('raft', 'two-crowns');
const stalePrice = await loadCoursePuzzle('caches', 'stale-price');

let page: Rendered;
let saved: SavedPlay;

beforeEach(() => {
  // Reduced motion, so that each move shows at once.
  vi.stubGlobal('matchMedia', (query: string) =>
    Object.assign(new EventTarget(), { matches: query.includes('reduced-motion') }),
  );
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(360);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(400);
});
afterEach(() => {
  page.unmount();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function open(loaded: LoadedPuzzle, initial: Partial<SavedPlay> = {}): void {
  function Host() {
    const [state, setState] = useState<SavedPlay>({ moves: [], hints: 0, best: null, ...initial });
    saved = state;
    return (
      <PuzzlePanel loaded={loaded} saved={state} onChange={setState} next={null} getShareUrl={() => ''} />
    );
  }
  page = render(<Host />);
}

function press(...names: string[]): void {
  for (const name of names) {
    const buttons = [...page.container.querySelectorAll('button')];
    const button = buttons.find((element) =>
      (element.getAttribute('aria-label') ?? element.textContent).startsWith(name),
    );
    if (!button) throw new Error(`There is no button “${name}”.`);
    click(button);
  }
}

/** Lets the solver answer first. */
async function readFeedback(): Promise<string> {
  await act(async () => {});
  return page.get('[data-part=feedback]').textContent;
}

describe('a Break', () => {
  test('compares a win with par, and keeps the shortest', async () => {
    open(payTwice);
    press('Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
    expect(await readFeedback()).toContain('You did it in 4 moves. It can be done in 3.');
    press('Start over', 'Wait', 'Deliver “charge', 'Deliver “charge');
    press('Start over', 'Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
    expect([saved.moves.length, saved.best?.length]).toEqual([4, 3]);
  });

  test('says why no win is left, and goes back to where one was', async () => {
    open(beatTheKey);
    press('Wait', 'Deliver “pay', 'Wait', 'Deliver “pay');
    await expect.poll(readFeedback).toContain('The key is saved');
    press('Go back');
    expect(saved.moves).toEqual(['wait', 'deliver order 1 phone>till']);
  });

  test('tells of a dead end right after its move', async () => {
    open(twoCrowns);
    press('Deliver “write T1');
    await expect.poll(readFeedback).toContain('Move 1 was a dead end.');
  });

  test('counts no drop among the moves to go back', async () => {
    open(twoCrowns, { moves: ['deliver AppendEntries 1 S3>S1', 'drop Appended 1 S1>S3'] });
    await expect.poll(readFeedback).toContain('Move 1 was a dead end.');
    press('Go back 1 move');
    expect(saved.moves).toEqual([]);
  });

  test.each([
    ['drop delete 1 admin>cache', 'Admin is done only when the delete arrives'],
    ['drop set 1 web>cache', 'Every win needs a message that you dropped'],
  ])('explains the dead end after “%s”', async (drop, reason) => {
    open(stalePrice, { moves: ['deliver query 1 web>database', 'deliver write 1 admin>database', drop] });
    await expect.poll(readFeedback).toContain(reason);
  });

  test('says why a message can’t be dropped, and then delivers again', async () => {
    open(twoCrowns, { moves: ['wait'] });
    press('Drop', 'Drop “write T1');
    expect(await readFeedback()).toContain('a goal depends on it');
    press('Deliver “vote? T2” from S2 to S1');
    expect(saved.moves).toEqual(['wait', 'deliver RequestVote 2 S2>S1']);
  });

  test('keeps a refused write ticked after the refusal has arrived', () => {
    open(twoCrowns, { moves: ['wait', 'deliver RequestVote 2 S2>S1', 'deliver AppendEntries 1 S3>S1'] });
    press('Deliver “refused');
    expect(page.get('[aria-label=Goals]').textContent).toContain('S1 refuses S3’s write: met');
  });

  test('hints at the idea first, and then at the next move from the present position', async () => {
    open(payTwice, { moves: ['wait'] });
    press('Hint');
    expect(await readFeedback()).toContain(payTwice.puzzle.hints[0]);
    press('Hint');
    await expect.poll(readFeedback).toContain('Deliver “charge $10”');
    expect(saved.hints).toBe(2);
  });

  test('drops one message, and then delivers again', () => {
    open(payTwice, { moves: ['wait'] });
    press('Drop', 'Drop “charge', 'Deliver “charge');
    expect(saved.moves.slice(1)).toEqual([
      'drop charge 1 browser>payment',
      'deliver charge 2 browser>payment',
    ]);
  });

  test('starts again after a damaged save, and keeps the earlier win', async () => {
    open(payTwice, { moves: ['wait', 'nonsense'], best: payTwice.solution.moves });
    expect(await readFeedback()).toContain('starts from the beginning');
    press('Wait');
    expect(saved).toMatchObject({ moves: ['wait'], best: payTwice.solution.moves });
  });
});

test('a Defend saves a win whose trial was interrupted by a reload', () => {
  open(fixTheKey, { moves: ['together'] });
  expect(saved.best).toEqual(['together']);
});

test('a dilemma plays its trials in order, and marks only those that were seen', async () => {
  open(dilemma);
  click(page.get('[data-design=retry]'));
  expect(await readFeedback()).toContain('It holds.');
  expect(page.container.textContent).not.toContain('(failed)');
  press('Next test');
  expect(await readFeedback()).toContain('It fails.');
  expect(page.container.textContent).toMatch(/Request lost\(passed\).*Receipt lost\(failed\)/);
});

test('a Defend steps through the attack on a false fix, and is solved only by a sound one', async () => {
  open(fixTheKey);
  click(page.get('[data-design=patient]'));
  press('Step forward');
  expect(await readFeedback()).toContain('times out');
  press('Skip');
  expect(await readFeedback()).toContain('It fails. Nora paid twice.');
  expect(saved.best).toBeNull();
  press('Try another design');
  click(page.get('[data-design=together]'));
  expect(saved.best).toBeNull();
  press('Skip');
  expect(saved.best).not.toBeNull();
  press('Continue');
  expect(await readFeedback()).toContain('Your design holds.');
  expect(saved.best).toEqual(['patient', 'together']);
});
