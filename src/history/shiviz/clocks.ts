/**
 * Clocks as logs have them: an object of counts, `{"a": 1, "b": 2}`, or a list of them, `[1, 2]`, with a place for each
 * host that the log does not say.
 */

import type { Json } from '#/sim';
import { Stop } from '../place';
import { checkClocks } from './check-clocks';
import type { SpaceTimeEvent } from './diagram';

export type Clock = ReadonlyMap<string, number> | readonly number[];

/** Throws a Stop. */
export function clockFrom(value: Json | undefined, at: number): Clock {
  if (value === null || typeof value !== 'object')
    throw new Stop(at, 'A clock is an object, {"host": count}.');
  const counts = Object.entries(value as Readonly<Record<string, Json>>);
  const wrong = counts.find(([, count]) => !Number.isSafeInteger(count) || (count as number) < 0);
  if (wrong) throw new Stop(at, `The count of ${wrong[0]} is no whole number.`);
  if (Array.isArray(value)) return value as readonly number[];
  return new Map((counts as [string, number][]).filter(([, count]) => count > 0));
}

export type Clocked = Omit<SpaceTimeEvent, 'clock'> & { readonly clock: Clock };

/** Ways to give the hosts their places in a list: by the number in their name, from 0 or from 1, as they come, by name. */
function* placesOf(hosts: readonly string[]): Generator<ReadonlyMap<number, string>> {
  const numbers = hosts.map((host) => Number(/\d+$/.exec(host)?.[0] ?? Number.NaN));
  for (const first of [0, 1]) {
    if (numbers.every((number) => number >= first))
      yield new Map(hosts.map((host, i) => [(numbers[i] as number) - first, host]));
  }
  yield new Map(hosts.entries());
  yield new Map([...hosts].sort().entries());
}

/** Events whose clocks name their hosts. Throws a Stop where lists fit the hosts in no way, or in several. */
export function withNames(events: readonly Clocked[], at: (index: number) => number): SpaceTimeEvent[] {
  if (events.every((event): event is SpaceTimeEvent => event.clock instanceof Map)) return [...events];
  const hosts = [...new Set(events.map(({ host }) => host))];
  const refused: Stop[] = [];
  for (const places of placesOf(hosts)) {
    if (places.size < hosts.length) continue;
    const named = events.map((event): SpaceTimeEvent => {
      if (event.clock instanceof Map) return { ...event, clock: event.clock };
      const counts = (event.clock as readonly number[]).flatMap((count, place): [string, number][] =>
        count > 0 ? [[places.get(place) ?? `place ${place + 1}`, count]] : [],
      );
      return { ...event, clock: new Map(counts) };
    });
    try {
      checkClocks(named, at);
      return named;
    } catch (stop) {
      if (!(stop instanceof Stop)) throw stop;
      refused.push(stop);
    }
  }
  throw refused[0] ?? new Stop(at(0), 'Which count of this clock is whose? Write clocks as {"host": count}.');
}
