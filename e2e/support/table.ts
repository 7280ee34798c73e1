// The outcome table of lesson 01, filled by runs: what has to be done to each run for it to end in its cell.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Hands } from './hands';
import { button, duplicateTheRequest, lessonFigure, message, open, part, toTheEnd } from './steps';

type Deed = (figure: Locator, hands: Hands) => Promise<void>;

/** A list behind "More settings", turned to its second value: a list is worked the same by everybody. */
const setting =
  (name: string): Deed =>
  async (figure) => {
    const drawer = await open(figure, 'More settings');
    await drawer.getByLabel(name).selectOption({ index: 1 });
  };
const loseReplies: Deed = (figure, hands) =>
  hands.end(figure.getByRole('slider', { name: 'Replies lost', exact: true }));
const dropTheRequest: Deed = (figure, hands) => hands.drop(message(figure, 'charge 1 '));

/** Each cell that a run can reach, with the deeds that lead there. */
const runs: readonly { readonly cell: string; readonly deeds: readonly Deed[] }[] = [
  { cell: 'time-out, 0 charges', deeds: [dropTheRequest] },
  { cell: 'time-out, 1 charge', deeds: [loseReplies] },
  { cell: 'time-out, 2 charges', deeds: [duplicateTheRequest, loseReplies] },
  { cell: 'receipt, 1 charge', deeds: [] },
  { cell: 'receipt, 2 charges', deeds: [duplicateTheRequest] },
  { cell: 'error reply, 0 charges', deeds: [setting('Account')] },
  { cell: 'error reply, 1 charge', deeds: [setting('Receipt printer')] },
  { cell: 'error reply, 2 charges', deeds: [duplicateTheRequest, setting('Receipt printer')] },
];

export async function fillTheTable(page: Page, hands: Hands): Promise<void> {
  const puzzle = part(page, 'puzzle');
  const table = puzzle.getByRole('table', { name: 'What your runs have shown so far' });
  const figure = lessonFigure(page);
  for (const { cell, deeds } of runs) {
    await hands.press(button(puzzle, 'New run'));
    await hands.toFigure(puzzle);
    for (const deed of deeds) await deed(figure, hands);
    await toTheEnd(figure, hands);
    await expect(button(table, `Play again the run that ended in ${cell}`), cell).toHaveCount(1);
  }
  // What cannot happen is said, and only that is taken.
  await hands.press(button(table, 'Say that no run can end in receipt, 0 charges'));
  await expect(puzzle).toContainText('Done, without a hint.');
}
