import { expect, test } from 'vitest';
import type { BreakPuzzle } from '../schema/puzzle';
import { startBreak } from './break';
import { loadCoursePuzzle, loadCoursePuzzles } from './course-puzzles.fixture';
import { findDecidingEvent } from './deciding-event';
import { listDefences } from './defend';
import { findAttack } from './find-attack';
import { getBreakOutcome, getTrialOutcome } from './outcome';
import { PENDING_STEPS, readPlayDiagram } from './play-diagram';
import { getTrialResults, type LoadedPuzzle } from './solution';

/** Lists a Break's solution, or the attacks that defeat a Defend's defences. */
function listWins({ puzzle, module, solution }: LoadedPuzzle) {
  if (!module || puzzle.kind === 'live') return [];
  if (puzzle.kind === 'break') {
    const play = startBreak(puzzle, module).replay(solution.moves);
    return [{ id: puzzle.id, play, outcome: getBreakOutcome(puzzle, play) }];
  }
  return listDefences(puzzle).flatMap((defence) =>
    puzzle.trials.flatMap((trial, i) => {
      const play =
        getTrialResults(solution, defence.id)[i]?.moves &&
        findAttack({ puzzle, module, solution }, defence, i);
      return play
        ? {
            id: `${puzzle.id}, ${defence.id}`,
            play,
            outcome: getTrialOutcome(puzzle, trial, play.createJudge()),
          }
        : [];
    }),
  );
}

test.each((await loadCoursePuzzles()).flatMap(listWins))(
  '$id names its deciding event, and has a true diagram',
  ({ play, outcome }) => {
    expect(
      findDecidingEvent(play, { decidedBy: outcome.decidedBy }),
      'Give the outcome a decidedBy',
    ).toBeDefined();
    const { arrows } = readPlayDiagram(play);
    expect(arrows.filter(({ fate }) => fate === 'held')).toHaveLength(play.position.waiting.length);
    const last = play.moves.length + PENDING_STEPS;
    expect(arrows.filter(({ from, to }) => !(0 <= from && from < to && to <= last))).toEqual([]);
  },
);

test('draws a dropped message as lost, and a retry in full', async () => {
  const { puzzle, module } = await loadCoursePuzzle<BreakPuzzle>('neither', 'pay-twice');
  const play = startBreak(puzzle, module).replay([
    'deliver charge 1 browser>payment',
    'drop receipt 1 payment>browser',
    'wait',
    'deliver charge 2 browser>payment',
  ]);
  const { arrows } = readPlayDiagram(play);
  expect(arrows.map(({ fate }) => fate)).toEqual(['delivered', 'lost', 'delivered', 'held']);
  expect(arrows.map(({ weight }) => weight)).not.toContain('repeat');
});

test('marks a write on a phone no later than the update that carries it leaves', async () => {
  const { puzzle, module, solution } = await loadCoursePuzzle<BreakPuzzle>('eventual', 'lose-the-newest');
  const { arrows, marks } = readPlayDiagram(startBreak(puzzle, module).replay(solution.moves));
  expect(arrows.length).toBeGreaterThan(1);
  for (const { sender, from } of arrows)
    expect(marks).toContainEqual(expect.objectContaining({ lane: sender, at: from }));
});
