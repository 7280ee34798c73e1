/**
 * What is over and still in sight: a message that was lost, one that has just arrived, and the line of one that crossed its
 * link too fast to be seen. Looked up in the trace once for each event, never for each frame. Pure.
 */

import type { Entry, Json, Micros, NodeId } from '#/sim';
import { getEntry } from '#/sim';
import { wayKey } from './layout';

/** Returns the playback time between two simulated times, in milliseconds. */
export type Watched = (from: Micros, to: Micros) => number;

/** A message that has come to its end, there or on the way. */
export interface Ended {
  readonly id: number;
  readonly event: number;
  readonly at: Micros;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  readonly nth: number;
  readonly copy: number;
  readonly body: Json | undefined;
  readonly status: 'dropped' | 'arrived';
  /** How far along its link, from 0 at the sender to 1. */
  readonly place: number;
}

export interface Trail {
  readonly way: string;
  readonly at: Micros;
}

export interface Recent {
  readonly ended: readonly Ended[];
  readonly trails: readonly Trail[];
}

/** A lost message stays this long in sight while one watches, */
const LOST_MS = 900;
/** one that took less than this leaves its line, */
const QUICK_MS = 300;
/** for so long. */
const TRAIL_MS = 500;
/** Where more happens than this within those moments, only the last of it is looked through, */
const MOST_LOOKED_AT = 1_500;
/** and no more than this many are shown. */
const MOST_ENDED = 24;

type Message = Extract<Entry, { type: 'dropped' | 'delivered' }>;

const isMessage = (entry: Entry): entry is Message => entry.type === 'dropped' || entry.type === 'delivered';

/** What the message said: what was lost says it only where it was sent. Undefined where that is no longer kept. */
function bodyOf(entry: Message, trace: readonly Entry[]): Json | undefined {
  if (entry.type === 'delivered') return entry.body;
  const { from, to, kind, nth } = entry;
  for (let i = trace.length - 1; i >= 0; i--) {
    const e = trace[i] as Entry;
    if (e.type === 'sent' && e.nth === nth && e.kind === kind && e.from === from && e.to === to)
      return e.body;
  }
  return undefined;
}

function endedOf(entry: Message, trace: readonly Entry[]): Ended {
  const { id, event, at, from, to, kind, nth, copy } = entry;
  const lost = entry.type === 'dropped';
  return {
    ...{ id, event, at, from, to, kind, nth, copy, body: bodyOf(entry, trace) },
    status: lost ? 'dropped' : 'arrived',
    place: lost ? entry.progress : 1,
  };
}

const isSeen = (ended: Ended, index: number, at: Micros, watched: Watched): boolean =>
  ended.event === index || (ended.status === 'dropped' && watched(ended.at, at) <= LOST_MS);

/** What ended in the latest event or not long before it; latest last. */
export function recentOf(trace: readonly Entry[], index: number, at: Micros, watched: Watched): Recent {
  const ended: Ended[] = [];
  const trails = new Map<string, Trail>();
  const least = Math.max(0, trace.length - MOST_LOOKED_AT);
  for (let i = trace.length - 1; i >= least; i--) {
    const entry = trace[i] as Entry;
    const ago = watched(entry.at, at);
    if (entry.event !== index && ago > LOST_MS) break;
    if (!isMessage(entry)) continue;
    const latest = entry.event === index;
    if (ended.length < MOST_ENDED && (latest || entry.type === 'dropped')) ended.push(endedOf(entry, trace));
    const way = wayKey(entry.from, entry.to);
    if (entry.type !== 'delivered' || ago > TRAIL_MS || trails.has(way)) continue;
    const left = getEntry(trace, entry.cause)?.at;
    if (left !== undefined && watched(left, entry.at) < QUICK_MS) trails.set(way, { way, at: entry.at });
  }
  return { ended: ended.reverse(), trails: [...trails.values()] };
}

/** What of it is still in sight at a later time; the same object where that is all. */
export function stillSeen(recent: Recent, index: number, at: Micros, watched: Watched): Recent {
  const ended = recent.ended.filter((one) => isSeen(one, index, at, watched));
  const trails = recent.trails.filter((trail) => watched(trail.at, at) <= TRAIL_MS);
  const same = ended.length === recent.ended.length && trails.length === recent.trails.length;
  return same ? recent : { ended, trails };
}
