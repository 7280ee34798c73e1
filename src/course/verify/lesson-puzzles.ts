/** Verifies the puzzles of a lesson, and that their ids are unique in the course. */

import { loadProtocol } from '#/protocols/load-protocol';
import type { RawLesson } from '../parse-content';
import { verifyPlayground } from '../playground/verify-playground';
import { verifyBrief } from './brief';
import type { ComponentUsage } from './component-usage';
import { verifyPuzzle } from './puzzle';
import { listPlacedStills } from './stills';
import { failed, failIfAny, failOnThrow, type ItemResult } from './verification-result';

/**
 * Returns one result per puzzle, which covers its stills, and one for the playground.
 * @param usages The components of `lesson.mdx`, in order.
 */
export async function verifyLessonPuzzles(
  raw: RawLesson,
  usages: readonly ComponentUsage[] = [],
): Promise<readonly ItemResult[]> {
  const { slug: lesson, puzzles, playground } = raw;
  if (!puzzles) return [];
  const results: ItemResult[] = [];
  const stills = listPlacedStills(usages, raw.pictures);
  for (const { puzzle, solution } of puzzles) {
    const ownStills = stills.filter(({ puzzleId }) => puzzleId === puzzle.id);
    // Without a scenario, any protocol will do: the schema rejects the puzzle first.
    const result =
      puzzle.kind === 'brief'
        ? verifyBrief(puzzle, solution)
        : verifyPuzzle(puzzle, await loadProtocol(puzzle.scenario?.protocol ?? 'rpc'), solution, ownStills);
    results.push({ lesson, kind: 'puzzle', id: String(puzzle.id), ...result });
  }
  if (playground) {
    const result = failOnThrow(() =>
      failIfAny(verifyPlayground(playground), 'Each step is done by its solution, and not by waiting.'),
    );
    results.push({ lesson, kind: 'puzzle', id: 'playground', ...result });
  }
  return results;
}

/** Returns a failure for each of a lesson's puzzles whose id is repeated. It depends on other lessons, so don't cache it. */
export function verifyPuzzleIds(
  { slug: lesson, puzzles = [] }: RawLesson,
  course: readonly RawLesson[],
): readonly ItemResult[] {
  return puzzles.flatMap(({ puzzle: { id } }) => {
    const owners = course.flatMap(({ slug, puzzles: others = [] }) =>
      others.filter(({ puzzle }) => puzzle.id === id).map(() => `lessons/${slug}`),
    );
    if (owners.length < 2) return [];
    return {
      lesson,
      kind: 'puzzle',
      id,
      ...failed(`Puzzles in ${[...new Set(owners)].join(' and ')} share this id. Rename the newer one.`),
    };
  });
}
