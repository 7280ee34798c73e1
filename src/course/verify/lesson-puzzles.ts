/** Verifies the puzzles of a lesson, and that their ids are unique in the course. */

import { loadProtocol } from '#/protocols/load-protocol';
import type { RawLesson } from '../parse-content';
import { verifyBrief } from './brief';
import { verifyPuzzle } from './puzzle';
import { failed, type ItemVerdict } from './verdict';

const MAX_PUZZLES = 3;
const MIN_STEPS = 4;
const MAX_STEPS = 6;

const countQuizPuzzles = ({ puzzles = [], finalBreaks = [] }: RawLesson): number =>
  puzzles.filter(({ puzzle }) => !finalBreaks.includes(puzzle.id)).length;

/** Returns a failure if the puzzles and the quiz of a lesson with a story are together too short or too long. */
export function verifyStepCount(raw: RawLesson): readonly ItemVerdict[] {
  const { slug: lesson, data, puzzles } = raw;
  const { quiz, story } = Object(data);
  if (!story || !puzzles || !Array.isArray(quiz)) return [];
  const count = countQuizPuzzles(raw) + quiz.length;
  if (count >= MIN_STEPS && count <= MAX_STEPS) return [];
  const advice = count < MIN_STEPS ? 'Add a question.' : 'Move a question to the reserve.';
  const detail = `The puzzles and the quiz have ${count} steps, not ${MIN_STEPS} to ${MAX_STEPS}. ${advice}`;
  return [{ lesson, kind: 'quiz', id: 'steps', ...failed(detail) }];
}

/** Returns one verdict per puzzle, and a failure if a lesson with a story has too many, or none. */
export async function verifyLessonPuzzles(raw: RawLesson): Promise<readonly ItemVerdict[]> {
  const { slug: lesson, puzzles } = raw;
  if (!puzzles) return [];
  const verdicts: ItemVerdict[] = [];
  const count = countQuizPuzzles(raw);
  if (Object(raw.data).story && (count > MAX_PUZZLES || count === 0)) {
    const detail = `The lesson has ${count} puzzles. Export 1 to ${MAX_PUZZLES} from its puzzles.ts.`;
    verdicts.push({ lesson, kind: 'puzzle', id: 'puzzles.ts', ...failed(detail) });
  }
  for (const { puzzle, solution } of puzzles) {
    // Without a scenario, any protocol will do: the schema rejects the puzzle first.
    const verdict =
      puzzle.kind === 'brief'
        ? verifyBrief(puzzle, solution)
        : verifyPuzzle(puzzle, await loadProtocol(puzzle.scenario?.protocol ?? 'rpc'), solution);
    verdicts.push({ lesson, kind: 'puzzle', id: String(puzzle.id), ...verdict });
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
