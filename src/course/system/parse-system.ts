/** Reads a system from a link, the progress or a file, any of which can hold anything. */

import * as z from 'zod/mini';
import { DAMAGED, packJson, unpackJson } from '#/engine/share-links/packed-json';
import { formatNumber } from '#/engine/text';
import {
  EFFECTS,
  findReachable,
  hasWorkers,
  isService,
  MAX_CALLS,
  MAX_KINDS,
  MAX_NAME_LENGTH,
  MAX_PARTS,
  mayCall,
  PART_TYPES,
  RANGES,
  type System,
  USERS,
} from './system';

/** Its message says what is wrong, and what to do. */
export class SystemError extends Error {}

/** In a link, this precedes the text of `encodeSystem`. */
export const LINK_PREFIX = '#system=';

const FORMAT = { version: 1, hasChecksum: true };

/** Removes control characters, which could reorder or break the text around a name. */
export const cleanName = (name: string): string =>
  name
    .replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, ' ')
    .trim()
    .slice(0, MAX_NAME_LENGTH)
    // The cut can leave a space, or half of a character.
    .replace(/\p{Surrogate}/gu, '')
    .trim();

function inRange(field: keyof typeof RANGES) {
  const [min, max] = RANGES[field];
  const isWhole = field !== 'perSecond';
  const error = `must be a ${isWhole ? 'whole ' : ''}number from ${formatNumber(min)} to ${formatNumber(max)}`;
  return (isWhole ? z.int(error) : z.number(error)).check(z.gte(min, error), z.lte(max, error));
}

const listOf = <Item extends z.ZodMiniType>(item: Item, min: number, max: number) => {
  const error = `must be a list of ${min} to ${max}`;
  return z.array(item, error).check(z.minLength(min, error), z.maxLength(max, error));
};

const ID_ERROR = 'must be a short id of small letters, digits and hyphens';
const id = z.string(ID_ERROR).check(
  z.regex(/^[a-z][a-z0-9-]{0,31}$/, ID_ERROR),
  // Ids are used as keys of plain objects.
  z.refine((text) => text !== USERS && !(text in Object.prototype), 'is a reserved id'),
);
const NAME_ERROR = `must be a name of 1 to ${MAX_NAME_LENGTH} characters`;
const name = z.pipe(
  z
    .string(NAME_ERROR)
    .check(z.refine((text) => text.length <= MAX_NAME_LENGTH && cleanName(text) !== '', NAME_ERROR)),
  z.transform(cleanName),
);
const flag = z.boolean('must be true or false');
const oneOf = <const Values extends readonly string[]>(values: Values) =>
  z.enum(values, `must be one of ${values.join(', ')}`);
const OBJECT_ERROR = 'must be an object';

const part = z.object(
  {
    id,
    name,
    type: oneOf(PART_TYPES),
    workers: inRange('workers'),
    workMs: inRange('workMs'),
    queueLimit: inRange('queueLimit'),
    replicas: inRange('replicas'),
    failoverMs: inRange('failoverMs'),
    hitPercent: inRange('hitPercent'),
    ttlMs: inRange('ttlMs'),
    // Links and saved systems of 4.0.0 have none.
    capacity: z._default(inRange('capacity'), 0),
  },
  OBJECT_ERROR,
);
const call = z.object(
  {
    id,
    from: id,
    to: id,
    skips: listOf(id, 0, MAX_KINDS),
    isOptional: flag,
    effect: oneOf(EFFECTS),
    timeoutMs: inRange('timeoutMs'),
    retries: inRange('retries'),
    hasBudget: flag,
    hasBreaker: flag,
    bulkhead: inRange('bulkhead'),
  },
  OBJECT_ERROR,
);
const schema = z.object(
  {
    name,
    parts: listOf(part, 1, MAX_PARTS),
    calls: listOf(call, 0, MAX_CALLS),
    kinds: listOf(
      z.object({ id, name, perSecond: inRange('perSecond'), entry: id }, OBJECT_ERROR),
      1,
      MAX_KINDS,
    ),
    users: z.object(
      { slowMs: inRange('slowMs'), patienceMs: inRange('patienceMs'), retries: inRange('retries') },
      OBJECT_ERROR,
    ),
  },
  OBJECT_ERROR,
);

/** Returns what is wrong with how a system's parts fit together, or null. */
function findDefect(system: System): string | null {
  const { parts, calls, kinds } = system;
  const findPart = (partId: string) => parts.find((candidate) => candidate.id === partId);
  for (const items of [parts, calls, kinds]) {
    const repeated = items.find((item, index) => items.findIndex((other) => other.id === item.id) !== index);
    if (repeated) return `The id “${repeated.id}” is used twice`;
  }
  const replicated = parts.find((candidate) => !hasWorkers(candidate) && candidate.replicas > 1);
  if (replicated) return `${replicated.name} is a ${replicated.type}, which has only one replica`;
  for (const kind of kinds) {
    const entry = findPart(kind.entry);
    if (!entry || !isService(entry)) return `The requests “${kind.name}” don’t start at a service`;
  }
  for (const { id: callId, from, to } of calls) {
    const caller = findPart(from);
    const callee = findPart(to);
    if (!caller || !callee) return `The call “${callId}” names a part that doesn’t exist`;
    if (!mayCall(caller, callee))
      return `${caller.name} is a ${caller.type}, which can’t call ${callee.name}`;
    if (findReachable(system, to).has(from))
      return `The call from ${caller.name} to ${callee.name} is part of a cycle, which can’t be simulated`;
  }
  return null;
}

/**
 * Checks the value of a system's JSON file.
 * @throws {SystemError} If it isn't a valid system.
 */
export function parseSystem(value: unknown): System {
  const { data, error } = schema.safeParse(value);
  const [issue] = error?.issues ?? [];
  const defect = data ? findDefect(data) : `${issue?.path.join('.') || 'A system'} ${issue?.message}`;
  if (!data || defect)
    throw new SystemError(`This system is not valid. ${defect}. Ask its author to correct that.`);
  return data;
}

/** Returns a system as a short text, for links and the progress: the format, a checksum, and its deflated JSON. */
export const encodeSystem = (system: System): string => packJson(JSON.stringify(system), FORMAT);

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new SystemError(DAMAGED.reason);
  }
}

/** @throws {SystemError} If the text is damaged, from a later release, or not a valid system. */
export function decodeSystem(text: string): System {
  const unpacked = unpackJson(text, FORMAT);
  if ('code' in unpacked) throw new SystemError(unpacked.reason);
  return parseSystem(parseJson(unpacked.json));
}
