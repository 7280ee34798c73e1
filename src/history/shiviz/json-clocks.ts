/** Events with clocks as structured loggers write them: an object each, `{"host": "a", "clock": {"a": 1}, "event": "…"}`. */

import type { Json } from '#/sim';
import { isMap } from '../event-maps';
import { readRecorded } from '../json';
import { linesAt, Stop } from '../place';
import { type Clocked, clockFrom } from './clocks';

type Members = { readonly [name: string]: Json };

/** What the parts of an event are called, the usual names first. */
const CLOCKS = ['clock', 'vc', 'vclock', 'vectorclock', 'vector', 'vv', 'timestamp'];
const HOSTS = ['host', 'node', 'process', 'pid', 'proc', 'server', 'replica', 'service', 'name', 'id'];
const EVENTS = ['event', 'msg', 'message', 'text', 'action', 'description', 'type', 'kind'];

const plain = (name: string): string => name.toLowerCase().replace(/[^a-z]/g, '');

function memberOf(map: Members, names: readonly string[], fits: (value: Json) => boolean): string | null {
  const members = Object.keys(map).filter((name) => fits(map[name] as Json));
  for (const wanted of names) {
    const found = members.find((name) => plain(name) === wanted);
    if (found !== undefined) return found;
  }
  return null;
}

const isName = (value: Json): boolean => typeof value === 'string' || typeof value === 'number';
const isClock = (value: Json): boolean =>
  value !== null &&
  typeof value === 'object' &&
  Object.values(value).every((count) => typeof count === 'number');

/** Null where the text is no list of such events. Throws a Stop at an event that is not like the first. */
export function readJsonClocks(text: string): { events: Clocked[]; at: readonly number[] } | null {
  const { value, itemsOf } = readRecorded(text);
  const [first] = Array.isArray(value) ? (value as readonly Json[]) : [];
  if (!isMap(first)) return null;
  const clock = memberOf(first, CLOCKS, isClock);
  const host = memberOf(first, HOSTS, isName);
  if (clock === null || host === null) return null;
  const said = memberOf(first, EVENTS, (word) => typeof word === 'string');
  const at = itemsOf([]);
  const lines = linesAt(text, at);
  const events = (value as readonly Json[]).map((map, i): Clocked => {
    const place = at[i] ?? 0;
    if (!isMap(map) || !isName(map[host] ?? null) || !(clock in map)) {
      throw new Stop(place, `This event has no ${host} with its ${clock}, as the first one has.`);
    }
    const { [host]: name, [clock]: counts, ...more } = map;
    const word = said === null ? JSON.stringify(more) : String(map[said] ?? '');
    return { host: String(name), clock: clockFrom(counts, place), text: word, line: lines[i] ?? 1 };
  });
  return { events, at };
}
