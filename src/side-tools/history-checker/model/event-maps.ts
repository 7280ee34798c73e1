/**
 * Reads events given as maps: `{:process 1, :type :invoke, :f :read, :value nil}` in EDN, or an object in JSON.
 * Nemesis events are skipped.
 */

import { jsonEquals } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { EventList } from './history-from-events';
import { isJsonObject } from './json-values';
import { QUERY_TYPES } from './operation-types';
import type { OperationEvent } from './pair-events';
import { ParseError } from './parse-error';
import type { ParseOptions } from './parse-options';
import { findOtherUnit, normalizeTimes, OTHER_UNIT_REASON } from './precise-numbers';
import { isNemesis, isNil, readCall, validateLockValue } from './read-call';
import {
  createFieldReader,
  createIgnoreChoice,
  describeUnknownField,
  quote,
  type RecordFields,
  type Refuse,
} from './record-fields';

/** A map with its position in the text. */
interface EventMap {
  readonly map: Json;
  readonly offset: number;
  readonly line: number;
}

interface ClientEvent {
  readonly source: EventMap;
  /** 1-based, among all maps. */
  readonly position: number;
  readonly fields: RecordFields;
  readonly refuse: Refuse;
}

/** Each costs a pass over the events. */
const MAX_EXTRA_FIELDS = 30;

const getMember = ({ map }: EventMap, name: string) => (isJsonObject(map) ? map[name] : undefined);

/**
 * Jepsen's tests add fields of their own. One may matter if it differs between invocations, as a key or a time
 * does, if it says no, or if it stands in place of an answer.
 */
function mayMatter(name: string, events: readonly ClientEvent[]): boolean {
  const invoked = events.flatMap(({ source, fields }) =>
    fields.values.phase === 'invoke' ? [getMember(source, name)] : [],
  );
  const stated = invoked.filter((value) => value !== undefined);
  if (stated.some((value) => !jsonEquals(value, stated[0]))) return true;
  return events.some(({ source, fields: { values } }) => {
    const value = getMember(source, name);
    if (isNil(value) || values.phase !== 'ok') return false;
    const hasNoAnswer = isNil(values.value) && QUERY_TYPES.has(values.f?.replace(/^:/, '') ?? '');
    return value === false || (hasNoAnswer && stated.length === 0);
  });
}

/** Returns each event's value of `field` as a number, or null if no event has it. */
function readOrder(events: readonly ClientEvent[], field: 'time' | 'index'): readonly number[] | null {
  const name = events.find(({ fields }) => fields.names[field] !== undefined)?.fields.names[field];
  if (name === undefined) return null;
  const written = events.map(({ fields }) => fields.values[field] ?? null);
  events[findOtherUnit(written)]?.refuse(OTHER_UNIT_REASON);
  const { times } = normalizeTimes(written);
  events[times.indexOf(null)]?.refuse(
    `${quote(name)} is missing, or is no number or ISO date. Give it to every event, or to none.`,
  );
  return times as readonly number[];
}

/**
 * Returns the client events in the order of the text.
 * @throws {ParseError}
 */
export function parseEventMaps(
  maps: readonly EventMap[],
  options: ParseOptions,
  format: 'json' | 'edn',
): EventList {
  const readFields = createFieldReader(options);
  const clientEvents = maps.flatMap((source, i): ClientEvent | readonly [] => {
    const refuse: Refuse = (reason, _name, choices) => {
      throw new ParseError(source.offset, `Entry ${i + 1}: ${reason}`, choices && { choices });
    };
    const { map } = source;
    // The nemesis's fields can be anything, so they aren't read.
    if (
      isJsonObject(map) &&
      typeof map.process === 'string' &&
      isNemesis(map.process, String(map.type).replace(/^:/, ''), String(map.f ?? ''))
    )
      return [];
    return { source, position: i + 1, fields: readFields(map, refuse), refuse };
  });

  const unknownNames = [...new Set(clientEvents.flatMap(({ fields }) => fields.unknownNames))];
  const refusedNames = unknownNames.filter(
    (name, i) => format === 'json' || i >= MAX_EXTRA_FIELDS || mayMatter(name, clientEvents),
  );
  const [refusedName] = refusedNames;
  if (refusedName !== undefined) {
    clientEvents
      .find(({ fields }) => fields.unknownNames.includes(refusedName))
      ?.refuse(describeUnknownField(refusedName), refusedName, [createIgnoreChoice(refusedNames, options)]);
  }

  const hasPhases = format === 'edn' || clientEvents.some(({ fields }) => fields.values.phase !== undefined);
  const [times, indices] = [readOrder(clientEvents, 'time'), readOrder(clientEvents, 'index')];
  if (indices && new Set(indices).size < indices.length) {
    const seen = new Set<number>();
    const { fields, refuse } = clientEvents[
      indices.findIndex((index) => seen.size === seen.add(index).size)
    ] as ClientEvent;
    const name = fields.names.index as string;
    refuse(
      `An earlier event has the same ${quote(name)}. Number the events of all processes together, and put each history in a file of its own.`,
      name,
      [createIgnoreChoice([name], options)],
    );
  }
  const order = indices ?? times;
  const positions = [...clientEvents.keys()];
  if (order) positions.sort((x, y) => (order[x] as number) - (order[y] as number));
  const lastFunctions = new Map<Json | undefined, string>();
  const events: OperationEvent[] = new Array(clientEvents.length);
  // In the order in which they happened, because a completion may leave its function to its invocation.
  for (const i of positions) {
    const { source, position, fields, refuse } = clientEvents[i] as ClientEvent;
    const interval = fields.names.start ?? fields.names.end;
    if (interval !== undefined)
      refuse(
        `It has ${quote(interval)}, but the first entry doesn’t. Give every operation a start and an end, or write each as two events.`,
      );
    const call = readCall(
      fields,
      options,
      refuse,
      hasPhases ? lastFunctions.get(fields.values.process) : undefined,
    );
    if (hasPhases && fields.values.phase === undefined)
      refuse('It has no type. The type of an event is invoke, ok, fail or info.');
    if (format === 'json') validateLockValue(call, fields, options, refuse);
    lastFunctions.set(fields.values.process, call.f);
    events[i] = Object.assign(call, { time: position, line: source.line, offset: source.offset });
  }
  const text = `The check doesn’t use ${formatList(unknownNames.map(quote))}.`;
  return { events, times, indices, remarks: unknownNames.length > 0 ? [{ text }] : [] };
}
