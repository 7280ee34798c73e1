import { expect, it } from 'vitest';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { parseTry, setUpTry } from '#/course/puzzles/live';
import { type FinishedRun, runToEnd } from '#/engine/runs/finished-run';
import { createTimedPlayer } from './create-timed-player';

const puzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module }) =>
  module && puzzle.kind === 'live' ? { id: puzzle.id, puzzle, module } : [],
);

/** The view's digest stands for the entries of the trace. */
const summarize = ({ view, history, metrics, trace, checkpoint }: FinishedRun) => ({
  view,
  history,
  metrics,
  entries: trace.length,
  checkpointIndex: checkpoint?.state.index,
});

it.each(puzzles)('$id: the stage judges the same run as a grader', ({ puzzle, module }) => {
  const [a, b] = puzzle.scenario.links[0]?.between ?? [];
  const neverSent = { from: a, to: b, kind: 'unknown', nth: 1 };
  const solution = parseTry(puzzle, module, puzzle.solution) ?? expect.fail('The solution is invalid.');
  for (const moves of [solution, [{ type: 'drop', message: neverSent }] as typeof solution]) {
    const setup = setUpTry(puzzle, module, moves);
    const expected = summarize(runToEnd(setup.scenario, module, setup.variant, setup.commands));
    for (const atUs of [undefined, Number.POSITIVE_INFINITY]) {
      const player = createTimedPlayer(setup, module, atUs);
      const run = player.finishedRun();
      expect(summarize(run)).toEqual(expected);
      expect(run.trace === player.recording.trace, 'simulates only once').toBe(true);
    }
  }
});
