/** What a protocol says of its nodes over time: values that changed, and who leads from when to when. */

import type { LaneLabels } from '#/protocols';
import type { Entry, Micros } from '#/sim';

interface Told {
  readonly entry: number;
  readonly at: Micros;
  readonly node: string;
  readonly text: string;
}

export interface LeaderSpan extends Told {
  end: Micros | null;
}

export interface NodeStatusHistory {
  readonly changes: readonly Told[];
  readonly reigns: readonly LeaderSpan[];
}

export function getNodeStatusHistory(
  trace: readonly Entry[],
  { change, formatLeadership }: LaneLabels,
): NodeStatusHistory {
  const changes: Told[] = [];
  const reigns: LeaderSpan[] = [];
  if (!change && !formatLeadership) return { changes, reigns };
  const held = new Map<string, Entry & { type: 'persisted' }>();
  const end = (node: string, at: Micros) => {
    const last = reigns.findLast((reign) => reign.node === node);
    if (last && last.end === null) last.end = at;
  };
  for (const entry of trace) {
    const { at, id, node } = entry;
    if (node === null) continue;
    if (entry.type === 'crashed') end(node, at);
    if (entry.type !== 'persisted') continue;
    const place = `${node} ${entry.key}`;
    const text = change?.(entry, held.get(place)?.value);
    if (text) changes.push({ entry: id, at, node, text });
    held.set(place, entry);
    const leading = formatLeadership?.(entry);
    if (leading !== undefined) end(node, at);
    if (leading) reigns.push({ entry: id, at, node, text: leading, end: null });
  }
  return { changes, reigns };
}
