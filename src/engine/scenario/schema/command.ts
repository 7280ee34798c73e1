/** Schemas that validate untrusted commands and patterns before they reach the simulator. */

import { type Command, type EntryType, type NodeId, type Pattern, VERBS, type Verb } from '#/engine/sim';
import { MAX_MESSAGE_NUMBER } from './limits';
import { micros, name, operand, probability, scalar, z } from './zod';

export const node = name as z.ZodMiniType<string> as z.ZodMiniType<NodeId>;

const latency = z.union([
  z.strictObject({ profile: z.literal('constant'), us: micros }),
  z.strictObject({ profile: z.literal('uniform'), minUs: micros, maxUs: micros }),
  z.strictObject({ profile: z.literal('exponential'), minUs: micros, meanUs: micros }),
  z.strictObject({ profile: z.literal('long-tailed'), minUs: micros }),
]);

const intRange = (min: number, max: number) => z.int().check(z.minimum(min), z.maximum(max));

export const rules = z.strictObject({
  latency: z.optional(latency),
  /** Added to the latency of every message. */
  delayUs: z.optional(micros),
  loss: z.optional(probability),
  duplicate: z.optional(probability),
  reorder: z.optional(probability),
  fifo: z.optional(z.boolean()),
  bandwidth: z.optional(
    z.nullable(z.strictObject({ bytesPerSecond: intRange(1, 1e9), queueLimit: intRange(0, 1e6) })),
  ),
});

const message = z.strictObject({
  from: node,
  to: node,
  kind: name,
  nth: intRange(1, MAX_MESSAGE_NUMBER),
  copy: z.optional(intRange(0, 1e6)),
});

const links = z.array(z.strictObject({ from: node, to: node })).check(z.minLength(1), z.maxLength(64));

const schemaByVerb = {
  drop: z.strictObject({ verb: z.literal('drop'), message }),
  hold: z.strictObject({ verb: z.literal('hold'), message }),
  release: z.strictObject({ verb: z.literal('release'), message }),
  duplicate: z.strictObject({ verb: z.literal('duplicate'), message }),
  delay: z.strictObject({ verb: z.literal('delay'), message, byUs: micros }),
  cut: z.strictObject({ verb: z.literal('cut'), links }),
  heal: z.strictObject({ verb: z.literal('heal'), links }),
  rule: z.strictObject({ verb: z.literal('rule'), links, rules }),
  crash: z.strictObject({
    verb: z.literal('crash'),
    node,
    disk: z.enum(['kept', 'lost']),
    afterEffect: z.optional(intRange(0, 1000)),
    on: z.optional(name),
  }),
  disarm: z.strictObject({ verb: z.literal('disarm'), node }),
  restart: z.strictObject({ verb: z.literal('restart'), node }),
  pause: z.strictObject({ verb: z.literal('pause'), node }),
  resume: z.strictObject({ verb: z.literal('resume'), node }),
  slow: z.strictObject({ verb: z.literal('slow'), node, factor: intRange(1, 1000) }),
  clock: z.strictObject({
    verb: z.literal('clock'),
    node,
    offsetUs: z.optional(intRange(-7.2e9, 7.2e9)),
    driftPpm: z.optional(intRange(-500_000, 1_000_000)),
    stepUs: z.optional(intRange(-7.2e9, 7.2e9)),
    slewUs: z.optional(intRange(-7.2e9, 7.2e9)),
    slewPpm: z.optional(intRange(1, 500_000)),
  }),
  set: z.strictObject({ verb: z.literal('set'), param: name, value: scalar }),
  invoke: z.strictObject({
    verb: z.literal('invoke'),
    node,
    op: z.strictObject({ f: name, value: z.optional(operand) }),
  }),
  repair: z.strictObject({ verb: z.literal('repair') }),
} satisfies { readonly [V in Verb]: z.ZodMiniType<{ verb: V }> };
type VerbSchema = (typeof schemaByVerb)[Verb];

/** An instruction to the simulator: a fault, a parameter change or a client call. */
export const command = z.discriminatedUnion(
  'verb',
  Object.values(schemaByVerb) as [VerbSchema, ...VerbSchema[]],
) as z.ZodMiniType<Command>;

/** Keyed by type so that the compiler checks that every entry type is listed. */
const entryTypes: { readonly [T in EntryType]: T } = {
  started: 'started',
  sent: 'sent',
  delivered: 'delivered',
  dropped: 'dropped',
  duplicated: 'duplicated',
  held: 'held',
  released: 'released',
  delayed: 'delayed',
  'timer set': 'timer set',
  'timer fired': 'timer fired',
  'timer cancelled': 'timer cancelled',
  persisted: 'persisted',
  crashed: 'crashed',
  restarted: 'restarted',
  paused: 'paused',
  resumed: 'resumed',
  slowed: 'slowed',
  'clock changed': 'clock changed',
  command: 'command',
  invoked: 'invoked',
  completed: 'completed',
  late: 'late',
  queued: 'queued',
  chose: 'chose',
  note: 'note',
};

const verb = z.enum(VERBS);

/** Matches events of a run. All given fields must match. */
const patternFields = z.strictObject({
  type: z.enum(entryTypes),
  /** The node where the event occurs. For messages, use `from` and `to`. */
  node: z.optional(name),
  from: z.optional(name),
  to: z.optional(name),
  /** The message kind. */
  kind: z.optional(name),
  /** Which copy of a duplicated message; 0 is the original. */
  copy: z.optional(intRange(0, 1e6)),
  /** The message's number among those of its kind on its link, from 1. */
  message: z.optional(intRange(1, 1e6)),
  /** The name of a timer. */
  name: z.optional(name),
  /** For `persisted`: the key that a node writes to its disk. */
  key: z.optional(name),
  /** For `invoked` and `completed`: the id of a call in the `workload`. */
  op: z.optional(name),
  /** A value contained in the message or the written data. */
  contains: z.optional(operand),
  /** For `persisted`: whether the write appends to a list. */
  append: z.optional(z.boolean()),
  /** For `completed`: how the call ended. */
  outcome: z.optional(z.enum(['ok', 'failed', 'unknown'])),
  /** For `completed` and `late`: what the caller observed. */
  observation: z.optional(z.enum(['value', 'error', 'timeout', 'crash'])),
  /** For `dropped`: why, such as "lost" or "receiver down". */
  reason: z.optional(name),
  /** For `command`: which command. */
  verb: z.optional(verb),
  /** Selects the nth matching event. Defaults to the first. */
  nth: z.optional(intRange(1, 1e6)),
});
export const pattern = patternFields as z.ZodMiniType<Pattern>;

export const scriptItem = z.union([
  z.strictObject({ at: micros, command }),
  z.strictObject({ when: pattern, afterUs: z.optional(micros), command }),
]);

/** A step of a timed run, as stored in links: a command applied at virtual time `at`, after `index` events. */
export const step = z.strictObject({
  index: z.int().check(z.minimum(0), z.maximum(10_000_000)),
  at: micros,
  command,
});
