// @vitest-environment happy-dom
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { sliderChoice } from '#/course/author';
import { computeSolution } from '#/course/puzzles/compute-solution';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { isSolvedBy } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { IncrementalRun } from '#/engine/runs/full-run';
import { playFor, playUntil, stopClock, stubBrowser } from '#/web/ui/browser.fixture';
import { click, clickButtons as press, readParts as readAll, render } from '#/web/ui/render.fixture';
import { ActiveRegion } from './frame/ActiveRegion';
import {
  open,
  page,
  readFeedback,
  readHeadline,
  readStage,
  saved,
  slide,
  stepTo,
} from './puzzle-panel.fixture';

const payTwice = await loadCoursePuzzle('neither', 'pay-twice');
const beatTheKey = await loadCoursePuzzle('idempotency-keys', 'beat-the-key');
const live = await loadCoursePuzzle('neither', 'pay-in-silence');
const grid = await loadCoursePuzzle<DefendPuzzle>('cap', 'count-approvals');
const attacked = await loadCoursePuzzle('linearizability', 'act-as-one-copy');
const receipt = await loadCoursePuzzle<DefendPuzzle>('neither', 'get-a-receipt');
const dilemma = await loadCoursePuzzle('neither', 'exactly-once');
const extraPizza = await loadCoursePuzzle('network-is-reliable', 'extra-pizza');
const limited = await loadCoursePuzzle('bulkheads', 'keep-the-orders-going');
const bank = await loadCoursePuzzle('cap', 'rob-the-bank');
const election = await loadCoursePuzzle('raft', 'stop-every-election');

beforeEach(() => stubBrowser());

describe('a Break', () => {
  test('compares a win with par, and keeps the shortest', async () => {
    open(payTwice);
    press('Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
    expect(readHeadline()).toBe('You win in 4 moves $20 charged for a $10 pizza.');
    expect(await readFeedback()).toContain('It can be done in 3 moves.');
    press('Reset', 'Wait', 'Deliver “charge', 'Deliver “charge');
    press('Reset', 'Wait', 'Wait', 'Deliver “charge', 'Deliver “charge');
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

  test('says which move lost a play, and leads back to it', async () => {
    open(payTwice);
    press('Deliver “charge', 'Deliver the receipt');
    await expect.poll(readFeedback).toContain('Not yet Move 2 was a dead end.');
    press('Go back 1 move');
    expect(saved).toMatchObject({ moves: ['deliver charge 1 browser>payment'], hints: 0 });
  });

  test('names only the missed goal of a lost play in a test, and can’t undo it', async () => {
    open(payTwice, {}, { isExam: true });
    press('Deliver “charge', 'Deliver the receipt', 'Undo');
    expect(await readFeedback()).toContain('Not yet The customer didn’t pay twice. Charged once: $10');
    expect(saved.moves).toHaveLength(2);
  });

  test('keeps the learner’s moves when it shows the solution', () => {
    open(payTwice, { moves: ['wait'] });
    press('Show me', ...Array(4).fill('Step forward'));
    expect(readHeadline()).toBe('A solution: $20 charged for a $10 pizza.');
    expect(saved).toMatchObject({ hasGivenUp: true, best: null, moves: ['wait'] });
  });

  test('marks what a tap would drop, and keeps a dropped message crossed out at the end', () => {
    open(payTwice);
    press('Deliver “charge', 'Drop');
    expect(page.get('[data-move^=drop]').textContent).toContain('drop');
    press('Drop the receipt', 'Wait', 'Deliver “charge');
    expect(page.get('[data-part=stage]').textContent).toContain('lost');
    const onLinks = [...page.container.querySelectorAll<HTMLElement>('[data-part=stage] [data-move]')];
    expect(onLinks.map(({ dataset }) => dataset.move)).toEqual(['deliver receipt 2 payment>browser']);
  });

  test('reviews the moves on the timeline without losing them, and plays on from the last', async () => {
    open(payTwice);
    press('Deliver “charge', 'Drop', 'Drop the receipt', 'Wait');
    expect(readAll('timeline-text').join()).toMatch(/At move 2, the receipt[^.]* is lost/);
    stepTo('Playhead', 'move 1', -1);
    expect(await readFeedback()).toContain('Replay:');
    press('Wait');
    expect(saved.moves).toHaveLength(3);
    stepTo('Playhead', 'move 3', 1);
    press('Deliver “charge');
    expect(readHeadline()).toContain('You win in 3 moves');
  });

  test('plays a solution by itself, except while it is paused', () => {
    stopClock();
    open(payTwice);
    press('Show me', 'Pause');
    const paused = readStage();
    for (let i = 0; i < 3; i++) playFor(10_000);
    expect(readStage()).toBe(paused);
    press('Play');
    playUntil(() => readHeadline()?.includes('A solution'));
    expect(saved).toMatchObject({ best: null, moves: [] });
  });

  test('forgets what Reset has cleared at the next move', () => {
    open(payTwice, { moves: ['wait', 'wait'] });
    press('Reset', 'Wait', 'Undo', 'Undo');
    expect(saved.moves).toEqual([]);
  });

  test('leaves a review by Undo, without taking a move back', async () => {
    open(payTwice, { moves: ['wait', 'wait'] });
    stepTo('Playhead', 'move 1', -1);
    press('Undo');
    expect(await readFeedback()).not.toContain('Replay:');
    expect(saved.moves).toHaveLength(2);
  });

  test('undoes Reset', () => {
    open(payTwice);
    press('Wait', 'Wait', 'Reset', 'Undo');
    expect(saved.moves).toEqual(['wait', 'wait']);
  });

  test('doesn’t praise a win that needed hints', async () => {
    open(payTwice, { moves: payTwice.solution.moves, hints: 2 });
    expect(readHeadline()).toContain('You win in 3 moves');
    expect(await readFeedback()).not.toContain('the shortest solution');
  });

  test('shares a dare with the result, and no moves', async () => {
    const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    open(payTwice, { moves: payTwice.solution.moves });
    press('More');
    press('Share');
    await readFeedback();
    expect(writeText).toHaveBeenCalledWith(
      '“Make the customer pay twice”: I did it in 3 moves. Can you? URL',
    );
  });

  test('has no hints in a test, and shows the solution without credit when it is given up', () => {
    open(payTwice, {}, { isExam: true });
    expect(page.container.textContent).not.toContain('Hint');
    press('Give up');
    expect(saved.hasGivenUp).toBeUndefined();
    press('Give up', 'Show the solution');
    expect(readHeadline()).toContain('A solution');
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
    await expect.poll(readFeedback).toContain('You dropped a message that has to arrive');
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

test.each([beatTheKey, limited, live])('$puzzle.id explains the term in its rules', (loaded) => {
  const puzzle = { ...loaded.puzzle, rules: beatTheKey.puzzle.rules };
  open({ ...loaded, puzzle, definitions: { 'idempotency key': 'Marks a retry.' } });
  expect(page.get('dfn [role=button]').textContent).toBe('key');
  expect(page.get('dfn [popover]').textContent).toBe('Marks a retry.');
  expect(page.container.textContent).not.toContain('Term');
});

describe('a Live puzzle', () => {
  test('has no verdict until it is touched, and keeps each fault until it is removed', async () => {
    open(live);
    expect(readHeadline()).toBeUndefined();
    press('Crash payment', 'Delay', 'Delay browser');
    expect(await readFeedback()).toContain('Not yet Nora hasn’t paid.');
    expect([saved.moves.length, saved.best]).toEqual([2, null]);
    press('Remove: Payment');
    expect(readHeadline()).toContain('You win');
    expect(saved.best).toEqual(['delay payment browser 100ms']);
  });

  test('follows a held slider with the picture, and with the verdict only after a win', () => {
    open(live);
    slide(150, 'input');
    expect(readHeadline()).toBeUndefined();
    expect(readStage()).toContain('no answer');
    slide(60, 'input');
    expect(readStage()).not.toContain('no answer');
    expect(saved).toMatchObject({ moves: [], best: null });
    slide(150, 'input', 'change');
    expect(readHeadline()).toContain('You win');
    expect(saved.best).toEqual(['slider 150']);
    slide(60, 'input');
    expect(readHeadline()).toContain('Nora has her receipt');
  });

  test('leads from a win’s sentence to its key moment, and back', async () => {
    open(bank, { moves: bank.solution.moves });
    const [sentence, stage] = [await readFeedback(), readStage()];
    press('Show the key moment');
    expect(await readFeedback()).toContain('still says $100');
    expect([readHeadline(), readStage()]).toEqual(['You win', expect.stringContaining('waiting')]);
    press('Show the key moment');
    expect([await readFeedback(), readStage()]).toEqual([sentence, stage]);
  });

  test('offers a harder goal after the win, whose play leaves the puzzle’s own alone', () => {
    open(bank);
    expect(page.container.textContent).not.toContain('Harder goal');
    slide(150, 'input', 'change');
    const won = saved;
    press('Harder goal');
    expect([readHeadline(), readAll('fault-bar').length]).toEqual([undefined, 1]);
    press('Hint', 'Show me');
    expect(readHeadline()).toContain('A solution');
    press('More');
    press('First goal');
    expect(readHeadline()).toContain('You win');
    expect(saved).toBe(won);
  });

  test('grades the stops that a slider has shown without running them again', () => {
    const ungraded = { ...live, puzzle: { ...live.puzzle } };
    open(ungraded);
    slide(60, 'input');
    slide(150, 'input');
    const finishRun = vi.spyOn(IncrementalRun.prototype, 'result');
    expect(isSolvedBy(ungraded, ['slider 60'])).toBe(false);
    expect(isSolvedBy(ungraded, ['slider 150'])).toBe(true);
    expect(finishRun).not.toHaveBeenCalled();
    expect(isSolvedBy(ungraded, [])).toBe(false);
    expect(finishRun).toHaveBeenCalledOnce();
  });

  test('gives no verdict before the run has reached its end', () => {
    stubBrowser({ prefersReducedMotion: false });
    open(live);
    press('Delay', 'Delay browser');
    expect([readHeadline(), saved.best]).toEqual([undefined, null]);
    press('Skip');
    expect(readHeadline()).toContain('You win');
  });

  test('shows a solution without a win, and Undo brings the learner’s try back', () => {
    open(live, { moves: ['crash payment'] });
    press('Show me');
    expect(readHeadline()).toContain('A solution');
    expect(saved).toMatchObject({ moves: ['crash payment'], hasGivenUp: true, best: null });
    press('Undo', 'Reset', 'Undo');
    expect(readHeadline()).toContain('Not yet');
    expect(saved.moves).toEqual(['crash payment']);
  });

  test('names a saved fault whose span is malformed, and keeps the others and the win', async () => {
    const best = ['cut A B'];
    open(bank, { moves: ['crash C', 'cut A B from 90ms to 40ms'], best });
    expect(await readFeedback()).toContain('“cut A B from 90ms to 40ms” doesn’t fit');
    expect(readAll('fault-bar')).toEqual(['C down']);
    press('Crash A');
    expect(saved).toMatchObject({ moves: ['crash C', 'crash A'], best });
  });

  test('counts the saved faults that it leaves out', async () => {
    open(bank, { moves: ['crash X', 'crash Y', 'crash Z'] });
    expect(await readFeedback()).toContain('“crash X” and 2 more don’t fit');
  });

  test('says that a message was dropped only if it was', () => {
    open(live, { moves: ['drop receipt 1 payment>browser', 'drop receipt 99 payment>browser'] });
    expect(readAll('fault-bar')).toEqual(['Receipt to browser dropped', 'No receipt to browser to drop']);
  });

  test('undoes the last fault after a reload', () => {
    open(bank, { moves: ['crash C', 'cut A B'] });
    press('Undo');
    expect(saved.moves).toEqual(['crash C']);
  });
});

describe('the timeline', () => {
  test('gives a label no negative width while it is narrower than its margins', () => {
    vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(10);
    open(bank, { moves: ['crash C from 40ms to 90ms'] });
    expect(page.get<HTMLElement>('[data-part=fault-bar] [class*=label]').style.width).toBe('0em');
  });

  test('continues the run after a repair, so that an old leader steps down', () => {
    open(election);
    press('Partition', 'Cut off S1');
    expect(readHeadline()).toContain('More than one crown');
    press('Repair the partition');
    expect(saved.moves).toEqual([
      expect.stringMatching(/^cut S1 S2 from 1970ms to 5/),
      expect.stringMatching(/^cut S1 S3 from/),
    ]);
    expect(readHeadline()).toContain('S2 leads');
    expect(readAll('timeline-text').join()).toContain('S1: steps down');
  });

  test('keeps a win that the learner then repairs, and doesn’t call the repair a miss', () => {
    open(election, { moves: ['crash S1'] });
    press('Partition', 'Cut S2–S3');
    const best = saved.moves;
    press('Repair the partition');
    expect(readHeadline()).toBe('Won, then repaired: S2 leads term 4.');
    expect(saved.best).toEqual(best);
  });

  test('calls any other try after a win a miss, also if its fault ends', async () => {
    const pizza = await loadCoursePuzzle('central-time', 'bake-it-anyway');
    open(pizza, { moves: ['crash bank from 24ms to 138ms'], best: pizza.solution.moves });
    expect(readHeadline()).toMatch(/^Not yet/);
    expect(page.get('[data-part=rules]').hidden).toBe(false);
  });

  test('begins a new fault where the learner has left the playhead', () => {
    open(bank);
    stepTo('Playhead', '100 ms', -1);
    press('Crash C');
    expect(saved.moves).toEqual(['crash C from 100ms']);
    press('Crash A');
    expect(saved.moves).toEqual(['crash C from 100ms', 'crash A']);
  });

  test('lets a target fail again after its repair', () => {
    open(bank, { moves: ['crash C from 0ms to 20ms'] });
    stepTo('Playhead', '100 ms', -1);
    press('Crash C');
    expect(saved.moves).toEqual(['crash C from 0ms to 20ms', 'crash C from 100ms']);
  });

  test('judges a fault whose end is moved by keyboard', () => {
    open(bank, { moves: ['cut A B', 'cut C B'] });
    expect(readAll('fault-bar')).toEqual(['B cut off']);
    stepTo('B cut off: end', '20 ms', -1);
    expect(saved.moves).toEqual(['cut A B from 0ms to 20ms', 'cut C B from 0ms to 20ms']);
    expect(readHeadline()).toContain('Only $60 paid');
    stepTo('B cut off: end', 'never', 100);
    expect(saved.moves).toEqual(['cut A B', 'cut C B']);
  });

  test('leaves out the headline, which is about the end, while the playhead is elsewhere', () => {
    open(bank, { moves: ['cut A B'] });
    stepTo('Playhead', '20 ms', -1);
    expect(readHeadline()).toBe('You win');
    expect(readStage()).not.toContain('$40');
  });

  test('draws a test’s own fault, which can’t be moved', () => {
    open(grid);
    press('2 of 3');
    expect(readAll('fault-bar')).toEqual(['A cut off']);
    expect(page.container.querySelector('[data-handle]')).toBeNull();
  });

  test('has no lanes in the tour', () => {
    open(bank, { moves: ['cut A B'] }, { hasSlimTimeline: true });
    expect([readAll('fault-bar'), readAll('timeline-text')]).toEqual([['A–B cut'], []]);
  });
});

test.each([
  [live, ['Delay', 'Delay browser'], true],
  [receipt, ['Ask again'], true],
  [live, ['Delay'], false],
  [receipt, ['Hint'], false],
])('reading on in mid-run wins only for a winning move (%#)', (loaded, buttons, isWon) => {
  stubBrowser({ prefersReducedMotion: false });
  open(loaded);
  press(...buttons);
  expect(saved.best).toBeNull();
  const next = render(
    <ActiveRegion>
      <p>The next puzzle</p>
    </ActiveRegion>,
  );
  click(next.get('p'));
  next.unmount();
  expect(saved.best !== null).toBe(isWon);
});

describe('a Defend', () => {
  const pick = (id: string | undefined) => click(page.get(`[data-defence="${id}"]`));

  test('plays one test after the other, and then saves the win', () => {
    stopClock();
    open(attacked);
    pick(attacked.solution.moves[0]);
    playUntil(readHeadline);
    expect([readHeadline(), saved.best]).toEqual(['You win Both tests pass.', attacked.solution.moves]);
  });

  test('reopens on the last try, also a repeated one, and Reset forgets all tries', () => {
    open(grid);
    press('1 of 3', '3 of 3', '1 of 3');
    const [headline, tries] = [readHeadline(), saved];
    expect([headline, tries.moves.length]).toEqual([expect.stringContaining('Not yet'), 2]);
    page.unmount();
    open(grid, tries);
    expect(readHeadline()).toBe(headline);
    press('Reset');
    expect([readHeadline(), saved.moves]).toEqual([undefined, []]);
  });

  test('saves a win whose trial was interrupted by a reload', () => {
    open(attacked, { moves: attacked.solution.moves });
    expect(saved.best).toEqual(attacked.solution.moves);
  });

  test('is won only once the tests of a sound defence have been seen', () => {
    open(attacked);
    pick(attacked.solution.moves[0]);
    press('Step forward');
    expect([readHeadline(), saved.best]).toEqual([undefined, null]);
    press('Skip');
    expect(readHeadline()).toBe('You win Both tests pass.');
    expect(saved.best).toEqual(attacked.solution.moves);
  });

  test('gives no win for looking at a test of the shown solution', () => {
    open(attacked);
    press('Show me', 'Skip');
    click(page.get('[data-part=test][aria-current=true]'));
    expect(readHeadline()).toContain('A solution');
    expect(saved).toMatchObject({ hasGivenUp: true, best: null, moves: [] });
  });

  test('keeps a row of the grid filled if the learner moves on in mid-run', () => {
    stubBrowser({ prefersReducedMotion: false });
    const countKnown = () => readAll('test').filter((text) => !text.startsWith('Not tested')).length;
    const [first, , last] = grid.puzzle.choices[0]?.options ?? [];
    open(grid);
    pick(first?.id);
    expect(countKnown()).toBe(0);
    pick(last?.id);
    expect(countKnown()).toBe(grid.puzzle.trials.length);
    pick(first?.id);
    expect(countKnown()).toBe(2 * grid.puzzle.trials.length);
  });

  test('shows both worlds of a dilemma, which ends only when the learner says so', () => {
    open(dilemma);
    expect(page.get('button[inert]').textContent).toBe('It can’t be done');
    press('Don’t ask again', 'Ask again');
    expect(readAll('outcome')).toEqual(['Passed: Charged once: $10', 'Failed: $20 charged for a $10 pizza']);
    expect([readHeadline(), saved.best]).toEqual(['Not yet', null]);
    expect(page.container.querySelector('button[inert]')).toBeNull();
    press('It can’t be done');
    expect(saved.best).toEqual(dilemma.solution.moves);
  });

  test('offers what is held back after a hint, so that nobody has to lose on purpose', () => {
    open(dilemma);
    press('Hint');
    expect(page.container.querySelector('button[inert]')).toBeNull();
  });

  test('judges a held slider at once, and saves only where it is let go', () => {
    const choices = [
      sliderChoice('Retries', [0, 1, 2], 0, (retries) => [`${retries}`, { knobs: { retries } }]),
    ];
    const puzzle = { ...receipt.puzzle, choices } as DefendPuzzle;
    open({ ...receipt, puzzle, solution: computeSolution(puzzle, receipt.module) });
    slide(2, 'input');
    expect([readHeadline(), saved.moves]).toEqual(['You win The test passes.', []]);
    expect(readStage()).toContain('$10 charged');
    slide(1, 'input', 'change');
    expect(saved.best).toEqual(['1']);
  });

  test('shows the numbers of the test on the stage only on its button', async () => {
    open(await loadCoursePuzzle('cascading', 'recover-without-help'));
    press('Once');
    expect(readAll('test')[0]).toMatch(/100\s%/);
    expect([readAll('test')[1], ...readAll('trial')].join()).not.toMatch(/100\s%/);
  });

  test('keeps the numbers of a test on its button while another test is on the stage', async () => {
    const loaded = await loadCoursePuzzle('cascading', 'recover-without-help');
    open(loaded, { moves: loaded.solution.moves });
    const texts = readAll('test');
    expect(texts[0]).toMatch(/^Passed: Test: Slow for 2\ss/);
    expect(texts[0]).toMatch(/Errors after 6\ss: 0\s% \(limit 2\s%\), met/);
    click(page.get('[data-part=test]'));
    expect(readAll('test')).toEqual(texts);
  });

  test('puts a tick beside what was achieved, and not beside the name of a bad day', async () => {
    const readVisible = () => {
      const button = page.get('[data-part=test]').cloneNode(true) as HTMLElement;
      for (const hidden of button.querySelectorAll('.visually-hidden')) hidden.remove();
      return button.textContent?.trim();
    };
    const loaded = await loadCoursePuzzle('cascading', 'stop-the-storm');
    open(loaded, { moves: loaded.solution.moves });
    expect(readAll('test')[0]).toMatch(/^Passed/);
    expect(readVisible()).toMatch(/^Errors after 4\ss: 0\s%/);
  });

  test('draws the limit that a defence has missed', () => {
    open(limited);
    press('Newest first');
    expect(readHeadline()).toContain('Not yet');
    expect(page.get('[data-part=meter]').textContent).toMatch(/\(limit 5\), missed/);
  });
});
