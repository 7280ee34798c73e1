/**
 * A space-time diagram from vector clocks: a line a host, events on it, and happens-before between them, since one
 * event happened before another exactly when the other's clock counts it. That holds as well where the log has not all
 * events that the clocks count.
 */

export interface SpaceTimeEvent {
  readonly host: string;
  /** How many events of each host this one knows of, itself included; hosts it knows nothing of are left out. */
  readonly clock: ReadonlyMap<string, number>;
  readonly text: string;
  /** From 1. */
  readonly line: number;
}

export interface SpaceTime {
  /** What the delimiter said of this execution; empty where there is one alone. */
  readonly name: string;
  /** In the order in which they appear; those that only clocks speak of come last. */
  readonly hosts: readonly string[];
  readonly events: readonly SpaceTimeEvent[];
  /** Events that clocks count and the log does not have: one for each run of them that somebody knows the end of. */
  readonly missing: readonly MissingEvents[];
}

/** Its clock says how far the run goes, and no more than must have been known. */
export interface MissingEvents extends SpaceTimeEvent {
  /** How many they are. */
  readonly count: number;
}

export const countOf = (event: SpaceTimeEvent, host: string = event.host): number =>
  event.clock.get(host) ?? 0;

/** Whether one event could have influenced another. */
export const happensBefore = (one: SpaceTimeEvent, other: SpaceTimeEvent): boolean =>
  one !== other && countOf(other, one.host) >= countOf(one);

/** The events of each host in the order of that host, which may not be the order of the log. */
export function byHost<E extends SpaceTimeEvent>(events: readonly E[]): ReadonlyMap<string, readonly E[]> {
  const lines = new Map<string, E[]>();
  for (const event of events) {
    const line = lines.get(event.host);
    if (line) line.push(event);
    else lines.set(event.host, [event]);
  }
  for (const line of lines.values()) line.sort((a, b) => countOf(a) - countOf(b));
  return lines;
}

/** How many events of a host's line a count takes in. */
export function upTo(line: readonly SpaceTimeEvent[] | undefined, count: number): number {
  let [low, high] = [0, line?.length ?? 0];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (countOf(line?.[middle] as SpaceTimeEvent) <= count) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** How many pairs of events happened one before the other, and how many did not. */
export function orderedPairs({ events }: SpaceTime): {
  readonly ordered: number;
  readonly concurrent: number;
} {
  const lines = byHost(events);
  let ordered = 0;
  // A clock counts everything that came before its event, and the event itself.
  for (const { clock } of events) {
    for (const [host, count] of clock) ordered += upTo(lines.get(host), count);
  }
  ordered -= events.length;
  return { ordered, concurrent: (events.length * (events.length - 1)) / 2 - ordered };
}

const size = (event: SpaceTimeEvent): number =>
  [...event.clock.values()].reduce((sum, count) => sum + count, 0);

/**
 * The Lamport stamp of each event, and of each run of missing ones: one more than the largest of those before it, from 1.
 * Where events are missing it may have been larger.
 */
export function stampsIn({ events, missing }: SpaceTime): ReadonlyMap<SpaceTimeEvent, number> {
  const all: readonly SpaceTimeEvent[] = [...events, ...missing];
  const counts = new Map<SpaceTimeEvent, number>(missing.map((run) => [run, run.count]));
  const lines = byHost(all);
  const stamps = new Map<SpaceTimeEvent, number>();
  // Whatever came before knows of less.
  for (const event of [...all].sort((a, b) => size(a) - size(b))) {
    let largest = 0;
    for (const [host, count] of event.clock) {
      const line = lines.get(host);
      const before = line?.[upTo(line, host === event.host ? count - 1 : count) - 1];
      if (before) largest = Math.max(largest, stamps.get(before) ?? 0);
    }
    stamps.set(event, largest + (counts.get(event) ?? 1));
  }
  return stamps;
}

export function lamport(log: SpaceTime): readonly number[] {
  const stamps = stampsIn(log);
  return log.events.map((event) => stamps.get(event) ?? 0);
}
