import { assert, expect, it } from 'vitest';
import { createLabLink } from '#/course/lab/create-lab-link';
import { getLabScenarioName, opensInLab, parseLabScenarioName } from '#/course/lab/puzzle-scenario';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { listPuzzleRuns, listSpanRuns } from '#/course/results/puzzle-runs.fixture';
import { runToEnd } from '#/engine/runs/finished-run';
import { openLink } from '#/engine/share-links/open';
import { canonicalJson, formatDigest } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { TestLab } from '#/web/lab/test-lab.fixture';
import { loadContent } from './load-content';
import { loadPuzzleScenario } from './puzzle-scenarios';

const puzzles = (await loadCoursePuzzles()).filter(({ puzzle }) => opensInLab(puzzle));

it.each(puzzles)('opens the very runs of $puzzle.id in the Lab, in its scene', async (loaded) => {
  assert(loaded.module);
  const { puzzle, module } = loaded;
  const runs = [...listPuzzleRuns(loaded, 8).slice(0, module.meter ? 1 : 8), ...listSpanRuns(loaded, 3)];
  for (const run of runs) {
    const scenario = await loadPuzzleScenario(getLabScenarioName(puzzle.id));
    assert(scenario);
    expect(scenario.scene).toBe(puzzle.scenario.scene);
    const link = createLabLink(scenario, module, run) ?? '';
    const opened = await openLink(link, { scenarios: { [scenario.name]: scenario } }, loadProtocol);
    // A link leaves out a rejected command, such as the drop of a message that another fault has prevented.
    const rejected = runToEnd(run.scenario, module, run.variant, run.commands).history.flatMap((entry) =>
      entry.type === 'command' && entry.rejection !== null ? canonicalJson([entry.at, entry.command]) : [],
    );
    const applied = run.commands.filter(
      ({ at, command }) => !rejected.includes(canonicalJson([at, command])),
    );
    const { digest } = runToEnd(run.scenario, module, run.variant, applied).view;
    expect(opened.ok ? opened.payload.digest : opened.reason, run.name).toBe(formatDigest(digest));
    assert(opened.ok);
    expect(new TestLab(scenario, module, opened.payload).player.finishedRun().view.digest, run.name).toBe(
      digest,
    );
  }
});

it('keeps the names of puzzles apart from those of other scenarios', async () => {
  expect(Object.keys((await loadContent()).scenarios).filter(parseLabScenarioName)).toEqual([]);
  expect(await loadPuzzleScenario('puzzle-unknown')).toBeUndefined();
  expect(await loadPuzzleScenario('cap')).toBeUndefined();
});
