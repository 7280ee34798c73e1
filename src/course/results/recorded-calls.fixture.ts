/** Reads generated traffic from a raw history, for the scene oracles of load lessons. */

import type { HistoryEvent } from '#/engine/sim';

/** Lists the responses to recorded requests, in order. */
export const listResponses = (history: readonly HistoryEvent[]) =>
  history.flatMap((item) =>
    item.type === 'recorded' && item.record.kind === 'response'
      ? { ...item.record, node: item.node, at: item.at }
      : [],
  );
