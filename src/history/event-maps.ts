/**
 * Events that come as maps: `{:process 1, :type :invoke, :f :read, :value nil}` in EDN, `{"process": 1, "type":
 * "invoke", "f": "read", "value": null}` in JSON. Keywords may have their colon or not. What the nemesis did is passed
 * over.
 */

import type { Json } from '#/sim';
import { timeLine } from './exact';
import { eventTypes, type HistoryEvent } from './pairing';
import { Stop } from './place';
import type { Remark } from './wishes';

type Members = { readonly [name: string]: Json };

export const isMap = (value: Json | undefined): value is Members =>
  value !== null && typeof value === 'object' && !Array.isArray(value);

/** A keyword without its colon; undefined where it is none. */
export const word = (value: Json | undefined): string | undefined =>
  typeof value === 'string' ? value.replace(/^:/, '') : undefined;

const typeOf = (value: Json | undefined) => eventTypes.find((known) => known === word(value)?.toLowerCase());

/** Whether a map is an event and not an operation, which says when it began and ended. */
export const isEvent = (value: Json | undefined): boolean =>
  isMap(value) && typeOf(value.type) !== undefined && !('start' in value);

const VERBS: Readonly<Record<string, string>> = { r: 'read', w: 'write' };

/** The steps of a transaction in the lab's words; any other value as it is. */
export function inOurWords(f: string, value: Json | undefined): Json | undefined {
  if (f !== 'txn' || !Array.isArray(value)) return value;
  return (value as readonly Json[]).map((step) => {
    if (!Array.isArray(step)) return step;
    const [verb, key, ...of] = step as readonly Json[];
    const name = typeof key === 'number' ? String(key) : (key ?? null);
    const called = word(verb) ?? verb ?? null;
    return [VERBS[String(called)] ?? called, name, ...of];
  });
}

/** One map with its place: an offset in the text, and the line of that. */
export interface EventMap {
  readonly map: Json;
  readonly at: number;
  readonly line: number;
}

/** `doing`: what the process began last, for an end that does not say it again. */
function eventOf({ map, at, line }: EventMap, time: number, doing: Map<string, string>): HistoryEvent {
  if (!isMap(map)) throw new Stop(at, 'Expected a map, {:process …, :type …, :f …, :value …}.');
  const { process, type, f, key, value, error } = map;
  if (typeof process !== 'number' && typeof process !== 'string') {
    throw new Stop(at, 'This map names no :process.');
  }
  const known = typeOf(type);
  if (!known) throw new Stop(at, 'The :type of an event is :invoke, :ok, :fail or :info.');
  const name = word(f) ?? (known === 'invoke' ? undefined : doing.get(String(process)));
  if (name === undefined) throw new Stop(at, 'This map names no function, as :f :read.');
  doing.set(String(process), name);
  return {
    process: String(process),
    type: known,
    f: name,
    ...(key === undefined || key === null ? {} : { key: String(key) }),
    value: inOurWords(name, value),
    ...(error === undefined || error === null ? {} : { excused: true }),
    time,
    line,
    at,
  };
}

const isNemesis = ({ map }: EventMap): boolean =>
  isMap(map) && typeof map.process === 'string' && /^(?::.*|nemesis)$/i.test(map.process);

/** Their places in the order that the events themselves give, by their index or else by their time. */
function inOrder(maps: readonly EventMap[]): { order: readonly number[]; by: string | null } {
  const order = [...maps.keys()];
  for (const name of ['index', 'time']) {
    const { times } = timeLine(maps.map(({ map }) => (isMap(map) ? (map[name] ?? null) : null)));
    if (times.some((time) => time === null)) continue;
    const at = (place: number) => times[place] as number;
    if (order.every((place) => place === 0 || at(place) >= at(place - 1))) break;
    return { order: order.sort((x, y) => at(x) - at(y) || x - y), by: name };
  }
  return { order, by: null };
}

/** The events of clients, in their order. Throws a Stop. */
export function eventsOfMaps(maps: readonly EventMap[]): {
  readonly events: readonly HistoryEvent[];
  readonly remarks: readonly Remark[];
} {
  const { order, by } = inOrder(maps);
  const doing = new Map<string, string>();
  const events = order.flatMap((place, i) => {
    const map = maps[place] as EventMap;
    return isNemesis(map) ? [] : eventOf(map, i + 1, doing);
  });
  const text = `The events of this file were not in order, and were put in the order of their ${by}.`;
  return { events, remarks: by === null ? [] : [{ text }] };
}
