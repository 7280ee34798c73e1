/** Checks what the editor says about every design that the project has, and about random ones. */

import process from 'node:process';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { getStartArrangement, parseArrangement } from '#/course/briefs/arrangement';
import { exportBrief } from '#/course/briefs/compile-brief';
import { readRetiredDesign } from '#/course/briefs/retired-briefs';
import retiredDecks from '#/course/briefs/retired-decks.json';
import { PREPARED_DARES } from '#/course/dares/prepared-dares';
import { decodeDesign } from '#/course/designs/design-link';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { compileDesign } from '#/engine/designs/compile-design';
import { listCases, randomDesign, readCase } from '#/engine/designs/designs.fixture';
import type { Design, DesignPromise } from '#/engine/designs/schema';
import { judge } from '#/engine/designs/verdict/judge.fixture';
import { TWO_BUGS } from '#/engine/designs/verdict/two-bugs.fixture';
import { listFalseStatements, listRepeatedProblems } from '#/engine/designs/verdict/verdict-oracle.fixture';
import { isSampleRun } from '#/engine/sim/testing/sample.fixture';
import { listReleaseLinks } from '#/web/pages/releases/releases.fixture';
import { TEMPLATES } from '../model/templates';
import { BRIEFS } from './open-design';

const OPTIONS = { maxFailures: isSampleRun ? 1 : 2, maxBytes: 10_000_000 };

const briefs = await loadCoursePuzzles([...new Set(BRIEFS.map(({ lesson }) => lesson))]);

const DESIGNS: readonly { name: string; design: Design }[] = [
  ...['', 'reported/', 'everyday/'].flatMap(listCases).map((name) => ({ name, design: readCase(name) })),
  ...Object.entries(TWO_BUGS).map(([name, { create }]) => ({ name, design: create(true, true) })),
  ...TEMPLATES,
  ...PREPARED_DARES.map((dare) => ({ name: dare.id, design: exportBrief(dare, dare.arrangement) })),
  ...briefs
    .filter((loaded) => loaded.module === null)
    .flatMap(({ puzzle, solution }) => [
      { name: puzzle.id, design: exportBrief(puzzle, getStartArrangement(puzzle)) },
      {
        name: `${puzzle.id}, solved`,
        design: exportBrief(puzzle, parseArrangement(puzzle, solution.moves[0] ?? '') ?? []),
      },
    ]),
  ...retiredDecks.flatMap(({ id }) => readRetiredDesign(id, null) ?? []),
  ...listReleaseLinks(/^design/).map(({ hash }) => decodeDesign(hash.replace('#cards=', ''))),
];

/** Returns promises that are easy to keep, and so say nothing about the design's real problems. */
function listWeakPromises(design: Design): DesignPromise[] {
  const { steps, items } = compileDesign(design);
  return [
    ...steps
      .flatMap(({ card }) => ('call' in card ? { effect: card.call, atMost: 3, each: true } : []))
      .slice(0, 1),
    ...[...items.keys()].map((item) => ({ never: [{ item, is: -7 }] })).slice(0, 1),
  ];
}

function expectTrueVerdicts(design: Design): void {
  const promises = design.promises.length > 0 ? design.promises : listWeakPromises(design);
  const bare = judge({ ...design, promises: [] }, OPTIONS);
  const promising = judge({ ...design, promises }, OPTIONS);
  for (const verdict of [bare, promising]) {
    expect(listFalseStatements(verdict.program, verdict)).toEqual([]);
    expect(listRepeatedProblems(verdict)).toEqual([]);
  }
  const failures = ['breaks', 'has problems'];
  expect(failures.includes(bare.status) && !failures.includes(promising.status), promising.headline).toBe(
    false,
  );
}

it.each(DESIGNS)(
  'says only what the runs of $name show, says it once, and fails no less with promises',
  ({ design }) => {
    expectTrueVerdicts(design);
  },
);

it('does the same for random designs', () => {
  fc.assert(fc.property(randomDesign, expectTrueVerdicts), {
    seed: Number(process.env.FAULTLINE_SEED ?? 1),
    numRuns: isSampleRun ? 10 : 40,
    endOnFailure: true,
  });
});
