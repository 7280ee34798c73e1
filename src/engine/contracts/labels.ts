/**
 * A protocol's labels turn the names in its trace into words, for the log, timelines, pictures and screen readers.
 * A name without a label is an error: for message kinds and disk keys a type error, and for operations and
 * timers an error in `validateScenario`.
 */

import { type Json, type Observation, type Params, SimulationError } from '#/engine/sim';

/** Has a key for each icon of a role. `protocols/drawing-names.d.ts` adds them. @public */
// biome-ignore lint/suspicious/noEmptyInterface: it is extended by declaration merging.
export interface Icons {}
export type IconName = keyof Icons;

export interface LabelContext {
  readonly params: Params;
  /** Returns a node's display name. */
  readonly getName: (node: string) => string;
}

type RawMessage = { readonly kind: string; readonly body: Json };

/** What a message carries, in about 18 characters: "charge $10". Null means the noun of its kind. */
export type MessageText<Body> = string | ((body: Body, context: LabelContext) => string | null);

export interface MessageLabel<Body = Json> {
  /** Its name in sentences: "charge request". */
  readonly noun: string;
  /** Stands on its arrow, and on its token in the default scene. Defaults to the noun. */
  readonly text?: MessageText<Body> | undefined;
  /** The default scene draws replies outlined, and everything else solid. */
  readonly isReply?: boolean | undefined;
  /** Returns true for a reply that says no, which the default scene draws in amber. */
  readonly isRefusal?: (body: Body) => boolean;
}

interface TimerLabel {
  /** Follows a node's name: "Alice’s timeout". */
  readonly noun: string;
  /** What it does when it fires: "runs out". */
  readonly firedVerb: string;
}

/** An operation: its function name (`f`, as in Jepsen) and its argument. */
interface Call {
  readonly f: string;
  readonly value: Json;
}

interface DiskWrite {
  readonly key: string;
  readonly value: Json;
}

/** Formatters for the short labels on a node's row (lane) of the timeline. Null means no label. */
export interface LaneLabels {
  /** Labels an operation, including its result once known: "gets 60". */
  readonly call?: (call: Call, observation: Observation | null) => string | null;
  /** Labels the start of leadership: "leads term 1". Returns null if leadership ends, undefined if unchanged. */
  readonly formatLeadership?: (write: DiskWrite) => string | null | undefined;
}

/** Usually made by `defineLabels`. Each method throws a `SimulationError` for a name that has no label. */
export interface Labels {
  /** The protocol's name in lists: "Two-phase commit". */
  readonly title: string;
  /** The icon of each lane, by node id or else by role. Defaults to `server`. */
  readonly icons: Readonly<Record<string, IconName>>;
  /** The message kinds that are known before a run. */
  readonly messageKinds: readonly string[];
  /** The operations that can be invoked. */
  readonly operationNames: readonly string[];
  getMessage(kind: string): MessageLabel;
  /** Returns a noun phrase: "withdrawal of 60". */
  formatOperation(call: Call): string;
  /** Returns a verb phrase: "adds “red” to its log". */
  formatWrite(write: DiskWrite & { readonly append: boolean }): string;
  getTimer(name: string): TimerLabel;
  readonly lanes: LaneLabels;
}

type Phrase<Value> = string | ((value: Value) => string);

/** A list that grows by `ctx.append` has a phrase for the new item, and one for `ctx.persist` if that is used too. */
type WriteLabel<Value> =
  | Phrase<Value>
  | ([Value] extends [readonly (infer Item)[]]
      ? { readonly append: Phrase<Item>; readonly persist?: Phrase<Value> }
      : never);

export interface LabelTables<Messages, Disk> {
  readonly title: string;
  readonly icons?: Labels['icons'];
  /** A noun for each message kind, alone or with a short text. Use `reply` or `refusal` for a reply. */
  readonly messages: { readonly [Kind in keyof Messages]-?: string | MessageLabel<Messages[Kind]> };
  /** A noun phrase for each operation. The argument may come from a share link, so it can be any value. */
  readonly operations: Readonly<Record<string, Phrase<Json>>>;
  /** A verb phrase for each disk key, or one function if the keys are made up during a run. */
  readonly writes: string extends keyof Disk
    ? Labels['formatWrite']
    : { readonly [Key in keyof Disk]-?: WriteLabel<Disk[Key]> };
  /** By the start of the timer's name; the longest match wins. A noun alone is a timer that "goes off". */
  readonly timers: Readonly<Record<string, string | TimerLabel>>;
  readonly lanes?: LaneLabels;
}

const applyPhrase = (phrase: Phrase<Json>, value: Json): string =>
  typeof phrase === 'string' ? phrase : phrase(value);

/** Checks the tables against a protocol's message and disk types, then erases the types. */
export function defineLabels<Messages, Disk = Record<never, never>>(
  tables: LabelTables<Messages, Disk>,
): Labels {
  const { title, icons = {}, operations, timers, lanes = {} } = tables;
  const messages = tables.messages as Readonly<Record<string, string | MessageLabel>>;
  const writes = tables.writes as
    | Labels['formatWrite']
    | Readonly<Record<string, Phrase<Json> | { append: Phrase<Json>; persist?: Phrase<Json> }>>;
  const timerPrefixes = Object.keys(timers).sort((a, b) => b.length - a.length);

  function fail(noun: string, name: string): never {
    throw new SimulationError(`The labels of ${title} lack the ${noun} “${name}”.`);
  }
  const lookUp = <T>(table: Readonly<Record<string, T>>, noun: string, name: string): T =>
    Object.hasOwn(table, name) ? (table[name] as T) : fail(noun, name);

  return {
    title,
    icons,
    lanes,
    messageKinds: Object.keys(messages),
    operationNames: Object.keys(operations),
    getMessage(kind) {
      const label = lookUp(messages, 'message kind', kind);
      return typeof label === 'string' ? { noun: label } : label;
    },
    formatOperation: ({ f, value }) => applyPhrase(lookUp(operations, 'operation', f), value),
    formatWrite(write) {
      if (typeof writes === 'function') return writes(write);
      const label = lookUp(writes, 'disk key', write.key);
      const phrases = typeof label === 'object' ? label : { append: undefined, persist: label };
      const method = write.append ? 'append' : 'persist';
      return applyPhrase(phrases[method] ?? fail(`${method} phrase of`, write.key), write.value);
    },
    getTimer(name) {
      const prefix = timerPrefixes.find((start) => name.startsWith(start)) ?? fail('timer', name);
      const label = lookUp(timers, 'timer', prefix);
      return typeof label === 'string' ? { noun: label, firedVerb: 'goes off' } : label;
    },
  };
}

export const reply = <Body>(noun: string, text?: MessageText<Body>): MessageLabel<Body> => ({
  noun,
  text,
  isReply: true,
});

/** A reply that always says no. */
export const refusal = <Body>(noun: string, text?: MessageText<Body>): MessageLabel<Body> => ({
  ...reply(noun, text),
  isRefusal: () => true,
});

/** Returns a message's short text, or else the noun of its kind. */
export function getMessageText(labels: Labels, { kind, body }: RawMessage, context: LabelContext): string {
  const { noun, text } = labels.getMessage(kind);
  return (typeof text === 'function' ? text(body, context) : text) ?? noun;
}

const MAX_MESSAGE_LENGTH = 18;

/** Returns `text` if it is short enough for a message, or else `fallback`. */
export const fitMessage = (text: string, fallback: string): string =>
  text.length <= MAX_MESSAGE_LENGTH ? text : fallback;

/** Labels for the timers that many protocols have. */
export const TIMEOUT: TimerLabel = { noun: 'timeout', firedVerb: 'runs out' };
export const BACKOFF: TimerLabel = { noun: 'pause before the retry', firedVerb: 'ends' };
export const WORK: TimerLabel = { noun: 'work on a request', firedVerb: 'is done' };

/** Formats a value such as “red”, 40, or 1 or 2. */
export function formatOperand(value: Json | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  if (typeof value === 'string') return `“${value}”`;
  if (Array.isArray(value)) return value.map(formatOperand).join(' or ');
  if (typeof value !== 'object') return String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name} ${formatOperand(field as Json)}`);
  return fields.join(', ') || 'nothing';
}

/** Returns a phrase such as "charge of 10", which is only "charge" without an argument. */
export const withOperand =
  (noun: string) =>
  (value: Json): string =>
    value === null ? noun : `${noun} of ${formatOperand(value)}`;

/** Splits an argument that is either a plain value or `{key, value}`. */
function splitArgument(argument: Json): { readonly key?: Json; readonly value?: Json } {
  const hasKey = typeof argument === 'object' && argument !== null && 'key' in argument;
  return hasKey ? argument : { value: argument };
}

/** Phrases for a register's operations: "read of x", "write of 1 to x" and "change from 1 to 2". */
export const READ_WRITE_OPERATIONS = {
  read(argument: Json): string {
    const { key } = splitArgument(argument);
    return key === undefined ? 'read' : `read of ${String(key)}`;
  },
  write(argument: Json): string {
    const { key, value } = splitArgument(argument);
    return `write of ${formatOperand(value)}${key === undefined ? '' : ` to ${String(key)}`}`;
  },
  cas(argument: Json): string {
    const [from, to] = [splitArgument(argument).value].flat() as readonly Json[];
    return `change from ${formatOperand(from)} to ${formatOperand(to)}`;
  },
};
