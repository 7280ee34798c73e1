import type { KeptOutcome } from '#/engine/running/endless-run';

/**
 * Selects the request that the caption explains while a playground runs. It stays the same for as long as it can, so
 * that there is time to read it: until it leaves the strip, a later change causes trouble, or real harm follows.
 * @param outcomes Those of the row on the stage.
 * @param changeUs When the learner last changed something.
 * @returns Null if every request in the strip went right.
 */
export function selectMarked(
  outcomes: readonly KeptOutcome[],
  markedId: string | undefined,
  changeUs: number,
): KeptOutcome | null {
  const trouble = outcomes.filter(({ status }) => status !== 'right');
  const sinceChange = trouble.filter(({ endUs }) => endUs >= changeUs);
  const recent = sinceChange.length > 0 ? sinceChange : trouble;
  const harm = recent.filter(({ status }) => status === 'wrong');
  const candidates = harm.length > 0 ? harm : recent;
  return candidates.find(({ id }) => id === markedId) ?? candidates.at(-1) ?? null;
}
