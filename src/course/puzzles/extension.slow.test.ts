import { expect, test } from 'vitest';
import { loadCoursePuzzles } from './course-puzzles.fixture';
import { getLatestEdgeUs, getSpanFrom } from './fault-spans';
import { judgeTry } from './live';
import type { LastingFault } from './live-moves';

const puzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module }) =>
  module && puzzle.kind === 'live' ? { puzzle, module } : [],
);

// A delay of one microsecond changes nothing but the length of the run.
test.each(puzzles)('$puzzle.id isn’t won by a longer run alone', ({ puzzle, module }) => {
  const [a, b] = puzzle.scenario.links[0]?.between ?? [];
  const delay = { type: 'delay', a, b, delayUs: 1 } as LastingFault;
  const { atUs } = puzzle.scenario.stop;
  for (const fromUs of [
    Math.round(0.6 * atUs),
    atUs,
    getLatestEdgeUs(puzzle) - (puzzle.faultDurationUs ?? 0),
  ]) {
    const span = getSpanFrom(puzzle, delay, fromUs);
    expect(judgeTry(puzzle, module, [{ ...delay, span }]).meets(puzzle.goal), `from ${fromUs} µs`).toBe(
      false,
    );
  }
});
