/**
 * Histories in JSON: the lab's own, a list of operations alone, or the events of a run, in one value or a line each.
 */

import type { Json } from '#/sim';
import { eventsOfMaps, isEvent, isMap } from './event-maps';
import { historyOfEvents } from './events';
import { type Path, type Recorded, readRecorded } from './json';
import { ownHistory, type Refuse } from './own';
import type { Dialect } from './pairing';
import { linesAt, MOST_OPERATIONS, Stop } from './place';
import type { ReadHistory } from './sense';
import type { Wishes } from './wishes';

const dialect: Dialect = { nilIsUnknown: false, failedCasAnswers: false };

/** Under which names people keep the events of a run. */
const LISTS = ['history', 'events', 'ops', 'operations'];

/** Where a list of events is: the whole, or a member of it; null where there is none. */
function eventsIn(all: Json): Path | null {
  const isList = (list: Json | undefined) => Array.isArray(list) && isEvent(list[0]);
  if (isList(all)) return [];
  const name = isMap(all) ? LISTS.find((member) => isList(all[member])) : undefined;
  return name === undefined ? null : [name];
}

function ofEvents(text: string, { value, itemsOf }: Recorded, path: Path, name: string, wishes: Wishes) {
  const at = itemsOf(path);
  const lines = linesAt(text, at);
  const list = (path.length === 0 ? value : (value as Record<string, Json>)[path[0] as string]) as Json[];
  const maps = list.map((map, i) => ({ map, at: at[i] ?? 0, line: lines[i] ?? 1 }));
  const { events, remarks } = eventsOfMaps(maps);
  return historyOfEvents(events, name, wishes, dialect, remarks);
}

/** Throws a Stop. */
export function readJsonHistories(text: string, name: string, wishes: Wishes): readonly ReadHistory[] {
  const recorded = readRecorded(text);
  const { value: all, offsetOf } = recorded;
  const events = eventsIn(all);
  if (events) return [ofEvents(text, recorded, events, name, wishes)];
  const refuse: Refuse = (path, reason) => {
    throw new Stop(offsetOf(path), reason);
  };
  const lengthOf = (given: Json) => (isMap(given) && Array.isArray(given.ops) ? given.ops.length : 0);
  const many = Array.isArray(all) && !(isMap(all[0]) && 'start' in all[0]);
  const histories = many ? (all as readonly Json[]) : [all];
  let operations = Array.isArray(all) && !many ? all.length : 0;
  return histories.map((given, i) => {
    const path = many ? [i] : [];
    operations += lengthOf(given);
    if (operations > MOST_OPERATIONS) refuse(path, `More than ${MOST_OPERATIONS} operations.`);
    return ownHistory(given, path, many ? `${name} ${i + 1}` : name, wishes, refuse, offsetOf);
  });
}
