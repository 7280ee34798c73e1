/** Histories that are drawn by hand, for questions and claims about consistency. */

type Value = number | string;
/** Times are in the drawing's own units. A call that never got an answer ends at `null`. */
type Call = readonly [
  process: string,
  type: 'read' | 'write',
  value: Value,
  start: number,
  end: number | null,
];

/** Reads and writes of one value: `drawn(0, [['Alice', 'write', 1, 0, 40], ['Bob', 'read', 0, 6, 16]])`. */
export const drawn = (initial: Value, calls: readonly Call[]) => ({
  object: 'register' as const,
  initial,
  operations: calls.map(([process, type, value, start, end]) => ({ process, type, value, start, end })),
});
