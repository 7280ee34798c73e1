/**
 * Derives timeline annotations from a verdict: the operations to blame, or each operation's rank in the
 * witness order.
 */

import type { Draft, DraftOperation } from '../editor/draft';
import type { ModelVerdict } from './check-machine';

export interface Annotations {
  /** The IDs of the operations that cause the violation. */
  readonly blamed: ReadonlySet<number>;
  /** Each operation's 1-based rank, and its linearization point if the order respects real time. */
  readonly ranks: ReadonlyMap<number, { readonly rank: number; readonly at: number | null }>;
  /** The operation IDs in witness order. */
  readonly order: readonly number[];
}

const NO_ANNOTATIONS: Annotations = { blamed: new Set(), ranks: new Map(), order: [] };

/** Returns increasing times, one inside each operation, or null if the order contradicts real time. */
export function findLinearizationPoints(
  order: readonly Pick<DraftOperation, 'start' | 'end'>[],
): readonly number[] | null {
  const latestTimes: number[] = [];
  let limit = Number.POSITIVE_INFINITY;
  for (const { end } of [...order].reverse()) {
    limit = Math.min(limit, end ?? Number.POSITIVE_INFINITY);
    latestTimes.unshift(limit);
  }
  let previous = Number.NEGATIVE_INFINITY;
  const points: number[] = [];
  for (const [index, { start }] of order.entries()) {
    const [from, to] = [Math.max(start, previous), latestTimes[index] ?? Number.POSITIVE_INFINITY];
    if (from > to) return null;
    // A pending operation has no upper bound, so any time after its start will do.
    const until = Number.isFinite(to) ? to : from + 1;
    previous = from + (until - from) * 0.35;
    points.push(previous);
  }
  return points;
}

/** `process` selects the witness for models with one order per process. */
export function getAnnotations(
  draft: Draft,
  verdict: ModelVerdict | undefined,
  process: string | null,
): Annotations {
  if (!verdict) return NO_ANNOTATIONS;
  const { result, ids } = verdict;
  const byId = new Map(draft.operations.map((op) => [op.id, op]));
  const findOperations = (indices: readonly number[]): DraftOperation[] =>
    indices.flatMap((index) => byId.get(ids[index] ?? -1) ?? []);
  const witness = result.witness?.find((item) => item.process === process) ?? result.witness?.[0];
  const order = findOperations(witness?.order ?? []);
  const points = witness?.process === null ? findLinearizationPoints(order) : null;
  return {
    blamed: new Set(findOperations(result.operations).map(({ id }) => id)),
    ranks: new Map(order.map(({ id }, index) => [id, { rank: index + 1, at: points?.[index] ?? null }])),
    order: order.map(({ id }) => id),
  };
}
