// Plays puzzles in their frame, on any page.
import { fileURLToPath } from 'node:url';
import { expect, type Locator } from '@playwright/test';
import { readPuzzles } from '../../src/course/node/read-puzzles';
import { getStartUs, hasFixedDuration } from '../../src/course/puzzles/fault-spans';
import { getLiveMoveId, isLasting, type LiveMove, parseLiveMove } from '../../src/course/puzzles/live-moves';
import type { BreakPuzzle, DefendPuzzle, LivePuzzle, Puzzle } from '../../src/course/schema/puzzle';
import { button, getByPart, selectInMenu } from './actions';
import { solveBrief } from './cards';
import { findMenuItem, type InputDriver, pointerDriver } from './input-driver';
import { linkTarget, nodeTarget } from './stage';

export interface SolvedPuzzle {
  readonly puzzle: Puzzle;
  readonly moves: readonly string[];
}

/** Inspects a frame on the way to a win. `state` is for failure messages. */
type Visit = (state: string) => Promise<void>;

/** @throws If one of the lesson's puzzles has no recorded solution. */
export async function readSolvedPuzzles(slug: string): Promise<readonly SolvedPuzzle[]> {
  const entries = await readPuzzles(fileURLToPath(new URL('../..', import.meta.url)), slug);
  return entries.map(({ puzzle, solution }) => {
    if (!solution) throw new Error(`${puzzle.id} has no solution.`);
    return { puzzle, moves: solution.moves };
  });
}

/** The goal band, which has the verdict, and the sentence below it. */
export const feedback = (frame: Locator): Locator => getByPart(frame, 'head');

/** The puzzle's own slider. The timeline has sliders too. */
export const puzzleSlider = (frame: Locator): Locator => getByPart(frame, 'controls').getByRole('slider');

export const delaySlider = (frame: Locator): Locator => frame.getByRole('slider', { name: 'Delay by' });

export async function skipToResult(frame: Locator): Promise<void> {
  // A real click would wait for ever if the run had just ended.
  await button(frame, 'Skip to the result').dispatchEvent('click');
  await expect(frame).toHaveAttribute('data-tone');
}

/** Returns the source of a regular expression for a label, whose spaces may be non-breaking. */
const toPattern = (label: string) => label.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/\s/g, '\\s');

/** Moves an end of a fault with the arrow keys, to the first stop that isn't before `atUs` on the axis. */
async function moveEdge(edge: Locator, atUs: number): Promise<void> {
  const readUs = async () => {
    const [value, unit] = ((await edge.getAttribute('aria-valuetext')) ?? '').split(/\s/);
    return value === 'never' ? Infinity : Math.round(Number(value) * (unit === 's' ? 1_000_000 : 1000));
  };
  await edge.evaluate((input) => input.focus({ preventScroll: true }));
  if ((await readUs()) > atUs) await edge.page().keyboard.press('Home');
  while ((await readUs()) < atUs) await edge.page().keyboard.press('ArrowRight');
}

async function playLiveMove(
  frame: Locator,
  puzzle: LivePuzzle,
  id: string,
  input: InputDriver,
): Promise<void> {
  const move = parseLiveMove(id);
  if (!move) throw new Error(`“${id}” is not a move.`);
  await addLiveMove(frame, puzzle, move, input);
  if (!isLasting(move) || !move.span) return;
  const { fromUs, toUs } = move.span;
  const startUs = getStartUs(puzzle.scenario);
  const findEdge = (name: RegExp) => frame.getByRole('slider', { name }).last();
  // The start can't pass the end, so the end goes first.
  if (toUs !== null && !hasFixedDuration(puzzle)) await moveEdge(findEdge(/: end$/), toUs - startUs);
  await moveEdge(findEdge(/: start$/), fromUs - startUs);
}

/** Makes a move with its default span. */
async function addLiveMove(
  frame: Locator,
  puzzle: LivePuzzle,
  move: LiveMove,
  input: InputDriver,
): Promise<void> {
  const id = getLiveMoveId(move);
  const pickFault = async (target: Locator, label: string) => {
    await selectInMenu(frame, 'Pick a fault from a list', input);
    // A click on a link could hit a message that stands on it.
    await target.press('Enter');
    await findMenuItem(frame.page(), label).press('Enter');
  };
  switch (move.type) {
    case 'crash':
      await input.press(button(frame, 'Crash'));
      return input.press(nodeTarget(frame, move.node));
    case 'cut':
      await input.press(button(frame, 'Partition'));
      return input.press(linkTarget(frame, move.a, move.b));
    case 'lose':
      return pickFault(linkTarget(frame, move.a, move.b), 'Lose half .*');
    case 'delay':
      await input.press(button(frame, 'Delay'));
      await input.press(linkTarget(frame, move.a, move.b));
      return delaySlider(frame).fill(String(move.delayUs / 1000));
    case 'drop': {
      const { from, to } = move.message;
      await input.press(button(frame, 'Drop'));
      // A click on the link could hit a message that stands on it.
      await linkTarget(frame, from, to).press('Enter');
      return frame.locator(`[data-item="${id}"]`).press('Enter');
    }
    case 'action':
      return input.press(button(frame, puzzle.action?.label ?? id));
    case 'slider':
      return puzzleSlider(frame).fill(String(move.value));
    case 'late':
    case 'moment':
      throw new Error(`No recorded solution needs “${id}”.`);
  }
}

function playBreakMove(frame: Locator, puzzle: BreakPuzzle, move: string, input: InputDriver): Promise<void> {
  const { actions = [] } = puzzle.network;
  const action = actions.find(({ id }) => `do ${id}` === move);
  return action?.menu && actions.filter(({ menu }) => menu === action.menu).length > 1
    ? input.selectMenuItem(button(frame, `${action.menu}…`), toPattern(action.label))
    : input.press(frame.locator(`[data-move="${move}"]`));
}

async function solveDefend(
  frame: Locator,
  puzzle: DefendPuzzle,
  design: string,
  input: InputDriver,
  visit: Visit,
): Promise<void> {
  async function finishTest(name: string): Promise<void> {
    await visit(`while testing ${name}`);
    await skipToResult(frame);
    await visit(`after testing ${name}`);
  }

  // A dilemma's answer is held back until a first try.
  const first = getByPart(frame, 'controls').locator(':is(button, input):not([inert], [inert] *)').first();
  if ((await first.getAttribute('type')) === 'range') {
    await input.maximize(first);
    await input.pressKey(first, 'Home');
  } else await input.press(first);
  await finishTest('the first option');
  if (puzzle.isDilemma) return input.press(button(frame, 'It can’t be done'));

  for (const [i, { label, options, isSlider }] of puzzle.choices.entries()) {
    const id = design.split(' ')[i];
    const stop = options.findIndex((option) => option.id === id);
    if (isSlider) await frame.getByRole('slider', { name: label }).fill(String(stop));
    else await input.press(frame.locator(`[data-defence="${id}"], [data-option="${i} ${id}"]`));
    await finishTest(`${label}: ${id}`);
  }
  const trials = getByPart(frame.locator('tr:has([aria-pressed=true]), [aria-label=Tests]'), 'test');
  for (const [i, trial] of (await trials.all()).entries()) {
    await input.press(trial);
    await finishTest(`trial ${i + 1}`);
  }
}

/** Plays a puzzle's recorded solution, and waits for the win. */
export async function solvePuzzle(
  frame: Locator,
  { puzzle, moves }: SolvedPuzzle,
  input = pointerDriver(frame.page()),
  visit: Visit = async () => {},
): Promise<void> {
  const visitState: Visit = (state) => visit(`${puzzle.id} ${state}`);
  await visitState('at its start');
  if (puzzle.kind === 'brief') await solveBrief(frame, puzzle, moves[0] ?? '', input, visitState);
  else if (puzzle.kind === 'defend') await solveDefend(frame, puzzle, moves[0] ?? '', input, visitState);
  else
    for (const move of moves) {
      if (puzzle.kind === 'live') {
        await playLiveMove(frame, puzzle, move, input);
        await skipToResult(frame);
      } else await playBreakMove(frame, puzzle, move, input);
      await visitState(`after ${move}`);
    }
  await expect(frame, `${puzzle.id} is won`).toHaveAttribute('data-tone', 'success');
  await visitState('when won');
}
