/** Counts the moves, given as ids, that are compared with par. Throwing a message away is free. */
export const countMoves = (ids: readonly string[]): number =>
  ids.filter((id) => !id.startsWith('drop ')).length;
