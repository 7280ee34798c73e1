/**
 * Parses Jepsen events given as maps: `{:process 1, :type :invoke, :f :read, :value nil}` in EDN, or the
 * equivalent JSON object. The colon of a keyword is optional. Nemesis events are skipped.
 */

import type { Json } from '#/sim';
import { eventTypes, type HistoryEvent } from './pair-events';
import type { ParseRemark } from './parse-options';
import { normalizeTimes } from './precise-time';
import { ParseError } from './source-text';

type JsonObject = { readonly [name: string]: Json };

export const isMap = (value: Json | undefined): value is JsonObject =>
  value !== null && typeof value === 'object' && !Array.isArray(value);

/** Strips a keyword's colon. Returns undefined for non-strings. */
const stripColon = (value: Json | undefined): string | undefined =>
  typeof value === 'string' ? value.replace(/^:/, '') : undefined;

const getEventType = (value: Json | undefined) =>
  eventTypes.find((eventType) => eventType === stripColon(value)?.toLowerCase());

/** Returns true for an event, as opposed to a whole operation, which has a `start`. */
export const isEvent = (value: Json | undefined): boolean =>
  isMap(value) && getEventType(value.type) !== undefined && !('start' in value);

const VERBS: Readonly<Record<string, string>> = { r: 'read', w: 'write' };

/** Normalizes the steps of a transaction (`:r` to `read`, keys to strings). Other values are unchanged. */
export function normalizeValue(f: string, value: Json | undefined): Json | undefined {
  if (f !== 'txn' || !Array.isArray(value)) return value;
  return (value as readonly Json[]).map((step) => {
    if (!Array.isArray(step)) return step;
    const [verb, key, ...rest] = step as readonly Json[];
    const name = typeof key === 'number' ? String(key) : (key ?? null);
    const verbName = stripColon(verb) ?? verb ?? null;
    return [VERBS[String(verbName)] ?? verbName, name, ...rest];
  });
}

/** A map with its position in the text. */
export interface EventMap {
  readonly map: Json;
  readonly offset: number;
  readonly line: number;
}

/** @param lastFunctions The last `f` of each process, for completions that omit it. */
function toEvent(
  { map, offset, line }: EventMap,
  time: number,
  lastFunctions: Map<string, string>,
): HistoryEvent {
  if (!isMap(map)) throw new ParseError(offset, 'Expected a map, {:process …, :type …, :f …, :value …}.');
  const { process, type, f, key, value, error } = map;
  if (typeof process !== 'number' && typeof process !== 'string') {
    throw new ParseError(offset, 'This map names no :process.');
  }
  const eventType = getEventType(type);
  if (!eventType) throw new ParseError(offset, 'The :type of an event is :invoke, :ok, :fail or :info.');
  const name = stripColon(f) ?? (eventType === 'invoke' ? undefined : lastFunctions.get(String(process)));
  if (name === undefined) throw new ParseError(offset, 'This map names no function, as :f :read.');
  lastFunctions.set(String(process), name);
  return {
    process: String(process),
    type: eventType,
    f: name,
    ...(key === undefined || key === null ? {} : { key: String(key) }),
    value: normalizeValue(name, value),
    ...(error === undefined || error === null ? {} : { hasError: true }),
    time,
    line,
    offset,
  };
}

const isNemesis = ({ map }: EventMap): boolean =>
  isMap(map) && typeof map.process === 'string' && /^(?::.*|nemesis)$/i.test(map.process);

/**
 * Returns the maps' indices sorted by `index`, or else by `time`, and the field used if they were out of
 * order.
 */
function sortEvents(maps: readonly EventMap[]): { order: readonly number[]; sortedBy: string | null } {
  const order = [...maps.keys()];
  for (const name of ['index', 'time']) {
    const { times } = normalizeTimes(maps.map(({ map }) => (isMap(map) ? (map[name] ?? null) : null)));
    if (times.some((time) => time === null)) continue;
    const getTime = (position: number) => times[position] as number;
    if (order.every((position) => position === 0 || getTime(position) >= getTime(position - 1))) break;
    return { order: order.sort((x, y) => getTime(x) - getTime(y) || x - y), sortedBy: name };
  }
  return { order, sortedBy: null };
}

/**
 * Returns the client events in order.
 * @throws {ParseError}
 */
export function parseEventMaps(maps: readonly EventMap[]): {
  readonly events: readonly HistoryEvent[];
  readonly remarks: readonly ParseRemark[];
} {
  const { order, sortedBy } = sortEvents(maps);
  const lastFunctions = new Map<string, string>();
  const events = order.flatMap((position, i) => {
    const map = maps[position] as EventMap;
    return isNemesis(map) ? [] : toEvent(map, i + 1, lastFunctions);
  });
  const text = `The events of this file were not in order, and were put in the order of their ${sortedBy}.`;
  return { events, remarks: sortedBy === null ? [] : [{ text }] };
}
