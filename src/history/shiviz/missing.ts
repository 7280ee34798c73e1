/**
 * Events that clocks count and that the log does not have: a host that logged nothing, a log that begins late, a logger
 * that lost some. What is known of them is where somebody knew of them.
 */

import { Stop } from '../place';
import { byHost, countOf, type MissingEvents, type SpaceTimeEvent } from './diagram';

const MOST_RUNS = 20_000;

/** Of each host the counts that are not in the log and at which somebody meets it. */
function metAt(lines: ReadonlyMap<string, readonly SpaceTimeEvent[]>): ReadonlyMap<string, Set<number>> {
  const there = new Map(
    [...lines].map(([host, line]) => [host, new Set(line.map((event) => countOf(event)))]),
  );
  const met = new Map<string, Set<number>>();
  const meet = (host: string, count: number): void => {
    if (count <= 0 || there.get(host)?.has(count)) return;
    const counts = met.get(host);
    if (counts) counts.add(count);
    else met.set(host, new Set([count]));
  };
  for (const [own, line] of lines) {
    for (const [place, event] of line.entries()) {
      const before = line[place - 1];
      meet(own, countOf(event) - 1);
      for (const [host, count] of event.clock) {
        if (host !== own && count > (before?.clock.get(host) ?? 0)) meet(host, count);
      }
    }
  }
  return met;
}

/** Throws a Stop where more is missing than there could be in a log. */
export function missingFrom(events: readonly SpaceTimeEvent[]): readonly MissingEvents[] {
  const lines = byHost(events);
  const missing: MissingEvents[] = [];
  for (const [host, counts] of metAt(lines)) {
    const line = lines.get(host) ?? [];
    let place = 0;
    let [reached, clock]: [number, ReadonlyMap<string, number>] = [0, new Map()];
    for (const count of [...counts].sort((x, y) => x - y)) {
      for (; place < line.length && countOf(line[place] as SpaceTimeEvent) < count; place++) {
        const event = line[place] as SpaceTimeEvent;
        [reached, clock] = [countOf(event), event.clock];
      }
      const many = count - reached;
      const text = many === 1 ? 'an event that is not in the log' : `${many} events that are not in the log`;
      clock = new Map(clock).set(host, count);
      missing.push({ host, clock, text, line: 0, count: many });
      if (missing.length > MOST_RUNS)
        throw new Stop(0, 'Most of the events that these clocks count are not here.');
      reached = count;
    }
  }
  return missing;
}
