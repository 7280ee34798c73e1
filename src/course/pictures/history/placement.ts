/**
 * Replays a placement of linearization points on one copy of a value. The browser calls this on every drag, so it
 * imports no simulator. Positions are percentages of the time axis.
 */

import { formatList } from '#/engine/text';

export interface PlacedOperation {
  readonly client: string;
  readonly isWrite: boolean;
  /** The value that it wrote or returned, as text. */
  readonly value: string;
  /** Such as "reads 0". */
  readonly label: string;
  readonly from: number;
  readonly to: number;
  /** True if it got no answer, so that its bar has no end. */
  readonly isOpen: boolean;
}

/** The position of each operation's point. An open write at `NEVER` doesn't take effect. */
export type Placement = readonly number[];

export const NEVER = 100;

export interface CopyHistory {
  /** What the copy holds, from left to right. */
  readonly periods: readonly { readonly value: string; readonly from: number; readonly to: number }[];
  /** The operations that take effect, in order. `held` is the copy's value just before. */
  readonly steps: readonly { readonly index: number; readonly held: string; readonly isWrong: boolean }[];
}

export function replay(
  operations: readonly PlacedOperation[],
  initial: string,
  points: Placement,
): CopyHistory {
  const periods = [{ value: initial, from: 0, to: 100 }];
  const steps = operations
    .map((operation, index) => ({ ...operation, index, at: points[index] ?? NEVER }))
    .filter(({ at }) => at < NEVER)
    .sort((a, b) => a.at - b.at)
    .map(({ isWrite, value, index, at }) => {
      const current = periods.at(-1) as (typeof periods)[number];
      if (isWrite) {
        current.to = at;
        periods.push({ value, from: at, to: 100 });
      }
      return { index, held: current.value, isWrong: !isWrite && value !== current.value };
    });
  return { periods, steps };
}

/** Tells the order of the points, or else the first read that it doesn't explain. */
export function describeReplay(operations: readonly PlacedOperation[], { steps }: CopyHistory): string {
  const wrong = steps.find(({ isWrong }) => isWrong);
  const read = wrong && operations[wrong.index];
  if (read) return `${read.client} read ${read.value}, but at that point one copy would hold ${wrong.held}.`;
  const clauses = steps.map(({ index }) => `${operations[index]?.client} ${operations[index]?.label}`);
  return clauses.length > 3 ? `In order: ${formatList(clauses)}.` : `${clauses.join(', then ')}.`;
}

const STOP_SPACING = 3;

/**
 * Lists the positions that a point can be dragged to, in ascending order. They avoid the other points.
 * @param mayLeaveBar For sequential consistency, which only keeps the order of each client's points.
 */
export function listStops(
  operations: readonly PlacedOperation[],
  points: Placement,
  index: number,
  mayLeaveBar: boolean,
): readonly number[] {
  const { client, from, to, isOpen } = operations[index] as PlacedOperation;
  const current = points[index] as number;
  const others = points.filter((_, i) => i !== index);
  const own = points.filter((_, i) => i !== index && operations[i]?.client === client);
  const [first, last] = mayLeaveBar
    ? [Math.max(0, ...own.filter((at) => at < current)), Math.min(100, ...own.filter((at) => at > current))]
    : [from, to];
  const count = Math.max(2, Math.round((last - first) / STOP_SPACING));
  const stops = Array.from({ length: count }, (_, i) => first + ((i + 0.5) * (last - first)) / count).filter(
    (stop) => [...others, current].every((at) => Math.abs(at - stop) > STOP_SPACING / 4),
  );
  return [...new Set([...stops, current, ...(isOpen ? [NEVER] : [])])].sort((a, b) => a - b);
}
