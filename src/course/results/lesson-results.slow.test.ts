/** A sample of off-script runs in every lesson. `lesson-results.long.test.ts` has more. */

import { expect, it } from 'vitest';
import { selectBySeed, testSeed } from '#/engine/sim/testing/sample.fixture';
import { describeTry } from '../puzzles/describe-try';
import { getFullRules } from '../puzzles/full-rules';
import { listAuditedTries } from '../puzzles/list-tries';
import { judgeTry } from '../puzzles/live';
import { expectTrueResults, expectTrueRuns, lessons, sampledLessons } from './lesson-results.fixture';
import { listPuzzleRuns, listSpanRuns, loadArticlePuzzles } from './puzzle-runs.fixture';

it.each(lessons)('%s suggests a moment, a downtime and a delay for faults', (_, { faultDefaults }) => {
  expect(faultDefaults).toBeDefined();
});

it.each(sampledLessons)('%s gives true results under a sample of faults', (_, scenario) => {
  // A run of a load scenario has up to a thousand times as many events.
  const count = { cascade: 1, service: 2, checkout: 2 }[scenario.protocol] ?? 8;
  return expectTrueResults(scenario, (generator) => {
    const singles = generator.singleFaults();
    return [
      ...selectBySeed(singles, Math.ceil(singles.length / count)),
      // The long test counts up from the same number, so the two share no trial.
      ...Array.from({ length: count }, (_item, i) => generator.randomTrial(1_000 * testSeed + 999 - i)),
    ];
  });
});

it.each(sampledLessons)('%s gives true results in a sample of its puzzles’ tries', async (slug) => {
  for (const loaded of await loadArticlePuzzles(slug)) {
    const count = loaded.module.meter ? 3 : 12;
    await expectTrueRuns([...listPuzzleRuns(loaded, count), ...listSpanRuns(loaded, count)]);
  }
});

const listNumbers = (text: string) =>
  (text.match(/\b\d+(?:[.,]\d+)*/g) ?? []).map((digits) => Number(digits.replaceAll(',', '')));

it.each(sampledLessons)('%s explains a Live win only with numbers from its rules or runs', async (slug) => {
  for (const { puzzle, module } of await loadArticlePuzzles(slug)) {
    if (puzzle.kind !== 'live') continue;
    const unbacked = new Map(
      puzzle.explanations.filter(({ unreached }) => !unreached).map(({ text }) => [text, listNumbers(text)]),
    );
    for (const moves of listAuditedTries(puzzle, module).all) {
      if ([...unbacked.values()].flat().length === 0) break;
      const judge = judgeTry(puzzle, module, moves);
      const found = judge.meets(puzzle.goal) && judge.findCase(puzzle.explanations);
      if (!found) continue;
      const { text, why, numbers } = judge.getResult();
      const texts = [getFullRules(puzzle), puzzle.healthy, describeTry(puzzle, module, moves), text, why];
      const shown = [...listNumbers(texts.join(' ')), ...Object.values(numbers)];
      unbacked.set(found.text, unbacked.get(found.text)?.filter((number) => !shown.includes(number)) ?? []);
    }
    expect(
      [...unbacked].filter(([, numbers]) => numbers.length > 0),
      puzzle.id,
    ).toEqual([]);
  }
});
