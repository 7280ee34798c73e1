/** Each student's own cases of an assigned drill. The student's page and the grader both derive them. */

import { type CaseId, SEED_COUNT } from '#/course/drills/case-code';
import { createRng } from '#/engine/search/fuzz/rng';
import { hashString } from '#/engine/sim/trace/digest';
import type { AssignedDrill, Assignment } from './assignment';
import { normalizeName } from './normalize-name';

/**
 * Returns `count` cases with different seeds. They depend on the name, so that a classmate's file earns nothing under
 * another name, and on the assignment, so that next week's cases are new. A link without an id has only its title.
 * @param assignment From the link, never from a file, which would let a student choose their cases.
 */
export function listAssignedCases(
  { id, version, level, count }: AssignedDrill,
  assignment: Pick<Assignment, 'id' | 'title'>,
  student: string,
): CaseId[] {
  const parts = [id, assignment.id ?? assignment.title, normalizeName(student)];
  const rng = createRng(parts.reduce(hashString, 0), level);
  const seeds = new Set<number>();
  while (seeds.size < count) seeds.add(rng(SEED_COUNT));
  return Array.from(seeds, (seed) => ({ version, level, seed }));
}
