// @vitest-environment happy-dom
import { act, useState } from 'react';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedPuzzle, SavedPlay } from '#/course/puzzles/solution';
import type { SimulatedPuzzle } from '#/course/schema/puzzle';
import { click, type Rendered, render } from '#/web/ui/render.fixture';
import { PuzzlePanel } from './PuzzlePanel';
import type { PuzzlePanelProps } from './puzzle-panel-props';

const payTwice = await loadCoursePuzzle('neither', 'pay-twice');
const beatTheKey = await loadCoursePuzzle('idempotency-keys', 'beat-the-key');
const distrustTheLock = await loadCoursePuzzle('split-brain', 'distrust-the-lock');
const dilemma = await loadCoursePuzzle('neither', 'exactly-once');
const extraPizza = await loadCoursePuzzle('network-is-reliable', 'extra-pizza');
const reconnect = await loadCoursePuzzle('retries', 'reconnect');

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

function open(
  loaded: LoadedPuzzle<SimulatedPuzzle>,
  initial: Partial<SavedPlay> = {},
  props: Partial<PuzzlePanelProps> = {},
): void {
  function Host() {
    const [state, setState] = useState<SavedPlay>({ moves: [], hints: 0, best: null, ...initial });
    saved = state;
    return (
      <PuzzlePanel
        loaded={loaded}
        saved={state}
        onChange={setState}
        next={null}
        getShareUrl={() => 'URL'}
        {...props}
      />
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

const readHeadline = () => page.container.querySelector('[data-part=headline]')?.textContent;

describe('a Break', () => {
  test('compares a win with par, and keeps the shortest', async () => {
    open(payTwice);
    press('Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
    expect(readHeadline()).toBe('You win in 4 moves $20 charged for a $10 pizza');
    expect(await readFeedback()).toContain('It can be done in 3 moves.');
    press('Start over', 'Wait', 'Deliver “charge', 'Deliver “charge');
    press('Start over', 'Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
    expect([saved.moves.length, saved.best?.length]).toEqual([4, 3]);
  });

  test('lets a lost play go on, and names its dead end only as a hint', async () => {
    open(beatTheKey);
    press('Deliver “pay', 'Hint');
    await expect.poll(readFeedback).toContain('Move 1 was a dead end.');
    press('Go back 1 move', 'Deliver “pay', 'Wait');
    expect(await readFeedback()).not.toMatch(/dead end|No win/);
    expect([readHeadline(), saved.moves.length, saved.hints]).toEqual([undefined, 2, 1]);
  });

  test('heads a lost play with the goal that it missed, and offers no Undo', async () => {
    open(payTwice);
    press('Deliver “charge', 'Deliver the receipt');
    expect(await readFeedback()).toContain('You can’t win now.');
    expect(readHeadline()).toBe('Not yet The customer didn’t pay twice Charged once: $10');
    expect(page.get('[data-part=panel]').dataset.tone).toBe('failure');
    expect(page.container.textContent).not.toMatch(/Undo|Go back/);
    press('Hint: which move');
    await expect.poll(readFeedback).toContain('Move 2 was a dead end.');
  });

  test('marks what a tap would drop, and keeps a dropped message crossed out at the end', () => {
    open(payTwice);
    press('Deliver “charge', 'Drop');
    expect(page.get('[data-move^=drop]').textContent).toContain('drop');
    press('Drop the receipt', 'Wait', 'Deliver “charge');
    expect(page.get('[data-part=stage]').textContent).toContain('lost');
    const onLinks = [...page.container.querySelectorAll<HTMLElement>('[data-move]')];
    expect(onLinks.map(({ dataset }) => dataset.move)).toEqual(['deliver receipt 2 payment>browser']);
  });

  test('undoes Start over', () => {
    open(payTwice);
    press('Wait', 'Wait', 'Start over', 'Undo');
    expect(saved.moves).toEqual(['wait', 'wait']);
  });

  test('doesn’t praise a win that needed hints', async () => {
    open(payTwice, { moves: payTwice.solution.moves, hints: 2 });
    expect(readHeadline()).toContain('You win with 2 hints');
    expect(await readFeedback()).not.toContain('No way is shorter');
  });

  test('shares a dare with the result, and no moves', async () => {
    const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    open(payTwice, { moves: payTwice.solution.moves });
    press('Share');
    await readFeedback();
    expect(writeText).toHaveBeenCalledWith(
      '“Make the customer pay twice”: I did it in 3 moves. Can you? URL',
    );
  });

  test('has no hints in a test, and shows the solution without credit when it is given up', () => {
    open(payTwice, {}, { isExam: true });
    expect(page.container.textContent).not.toContain('Hint');
    press('Give up', 'Keep trying');
    expect(saved.hasGivenUp).toBeUndefined();
    press('Give up', 'Show the solution');
    expect(readHeadline()).toContain('our solution');
    expect(saved).toMatchObject({ hasGivenUp: true, best: null, moves: [] });
  });

  test('counts no drop among the moves to go back', async () => {
    open(beatTheKey, { moves: ['deliver order 1 phone>till', 'wait', 'drop confirmation 1 till>phone'] });
    press('Hint');
    await expect.poll(readFeedback).toContain('Move 1 was a dead end.');
    press('Go back 2 moves');
    expect(saved.moves).toEqual([]);
  });

  test('explains a dead end that a drop has caused', async () => {
    open(payTwice, { moves: ['drop charge 1 browser>payment'] });
    press('Hint');
    await expect.poll(readFeedback).toContain('Every win needs a message that you dropped');
  });

  test('says why a message can’t be dropped, and then delivers again', async () => {
    open(extraPizza);
    press('Drop', 'Drop ');
    expect(await readFeedback()).toContain('a goal depends on it');
    press('Deliver');
    expect(saved.moves).toEqual([expect.stringMatching(/^deliver /)]);
  });

  test('hints at the idea first, and then at the next move from the present position', async () => {
    open(payTwice, { moves: ['wait'] });
    press('Hint');
    await expect.poll(readFeedback).toContain(payTwice.puzzle.hints[0]);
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

test.each([beatTheKey, reconnect])('$puzzle.id explains the term in its rules', (loaded) => {
  const puzzle = { ...loaded.puzzle, rules: beatTheKey.puzzle.rules };
  open({ ...loaded, puzzle, definitions: { 'idempotency key': 'Marks a retry.' } });
  expect(page.get('dfn button').textContent).toBe('key');
  expect(page.get('dfn [popover]').textContent).toBe('Marks a retry.');
  expect(page.container.textContent).not.toContain('Term');
});

test('a Defend saves a win whose trial was interrupted by a reload', () => {
  open(distrustTheLock, { moves: ['compare'] });
  expect(saved.best).toEqual(['compare']);
});

test('a dilemma plays its trials in order, and marks only those that were seen', () => {
  open(dilemma);
  click(page.get('[data-design=retry]'));
  expect(readHeadline()).toContain('Here, this choice works');
  expect(page.get('[data-part=panel]').dataset.tone).toBeUndefined();
  expect(saved.prediction).toBe('possible');
  expect(page.container.textContent).not.toContain('(failed)');
  press('See the other world');
  expect(readHeadline()).toContain('Here, this choice fails');
  expect(page.container.textContent).toMatch(/Request lost\(passed\).*Receipt lost\(failed\)/);
});

test('a Defend steps through the attack on a false fix, and is solved only by a sound one', async () => {
  open(distrustTheLock);
  click(page.get('[data-design=longer]'));
  press('Step forward');
  expect(await readFeedback()).toContain('The lease ends');
  press('Skip');
  expect(await readFeedback()).toContain(distrustTheLock.solution.designs?.longer?.[0]?.text);
  expect(saved.best).toBeNull();
  press('Try another design');
  click(page.get('[data-design=compare]'));
  expect(saved.best).toBeNull();
  press('Skip', 'Next test', 'Skip');
  expect(saved.best).not.toBeNull();
  press('Continue');
  expect(readHeadline()).toContain('You win: it holds');
  expect(saved.best).toEqual(['longer', 'compare']);
});

test('a dilemma hides the other side, and judges the prediction at its end', () => {
  open(dilemma);
  expect(page.get('[data-part=stage-text]').textContent).not.toContain('charged');
  press('Neither', 'Ask again');
  expect(page.get('[data-part=stage-text]').textContent).toContain('charged');
  press('See the other world', 'Compare the choices');
  expect(readHeadline()).toBe('Right, as you predicted No choice is always right');
  expect(saved.prediction).toBe('impossible');
});

test('a failed design shows its limit, and stops before everything is calm again', async () => {
  open(reconnect);
  press('Test this design');
  await expect.poll(readHeadline).toContain('650');
  expect(page.get('[data-part=limit]').textContent).toMatch(/400.calls.250.calls over/);
  expect(page.get('[data-part=stage-text]').textContent).toContain('75 of 100');
});
