/** Verifies the puzzles of a lesson, and that their ids are unique in the course. */

import { loadProtocol } from '#/protocols/load-protocol';
import type { RawLesson } from '../parse-content';
import { verifyPuzzle } from './puzzle';
import { failed, type ItemVerdict } from './verdict';

const MAX_PUZZLES = 3;
const MIN_STEPS = 4;
const MAX_STEPS = 6;

/** Returns a failure if the puzzles and the quiz together are too short or too long. */
export function verifyStepCount({ slug: lesson, data, puzzles }: RawLesson): readonly ItemVerdict[] {
  const { quiz } = Object(data);
  if (!puzzles || !Array.isArray(quiz)) return [];
  const count = puzzles.length + quiz.length;
  if (count >= MIN_STEPS && count <= MAX_STEPS) return [];
  const advice = count < MIN_STEPS ? 'Add a question.' : 'Move a question to the reserve.';
  const detail = `The puzzles and the quiz have ${count} steps, not ${MIN_STEPS} to ${MAX_STEPS}. ${advice}`;
  return [{ lesson, kind: 'quiz', id: 'steps', ...failed(detail) }];
}

/** Returns one verdict per puzzle, and a failure if the lesson has too many, or none. */
export async function verifyLessonPuzzles({
  slug: lesson,
  puzzles,
}: RawLesson): Promise<readonly ItemVerdict[]> {
  if (!puzzles) return [];
  const verdicts: ItemVerdict[] = [];
  if (puzzles.length > MAX_PUZZLES || puzzles.length === 0) {
    const detail = `The lesson has ${puzzles.length} puzzles. Export 1 to ${MAX_PUZZLES} from its puzzles.ts.`;
    verdicts.push({ lesson, kind: 'puzzle', id: 'puzzles.ts', ...failed(detail) });
  }
  for (const { puzzle, solution } of puzzles) {
    // Without a scenario, any protocol will do: the schema rejects the puzzle first.
    const module = await loadProtocol(puzzle.scenario?.protocol ?? 'rpc');
    verdicts.push({
      lesson,
      kind: 'puzzle',
      id: String(puzzle.id),
      ...verifyPuzzle(puzzle, module, solution),
    });
  }
  return verdicts;
}

/** Returns a failure for each of a lesson's puzzles whose id is repeated. It depends on other lessons, so don't cache it. */
export function verifyPuzzleIds(
  { slug: lesson, puzzles = [] }: RawLesson,
  course: readonly RawLesson[],
): readonly ItemVerdict[] {
  return puzzles.flatMap(({ puzzle: { id } }) => {
    const owners = course.flatMap(({ slug, puzzles: others = [] }) =>
      others.filter(({ puzzle }) => puzzle.id === id).map(() => slug),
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
