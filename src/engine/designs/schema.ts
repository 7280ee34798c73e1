/** The file format of a design. README.md says what each field means. */

import { z } from '#/engine/scenario/schema/zod';
import { type Comparison, OPERATORS } from './comparison';
import { removeBidiControls } from './normalize-name';

export const DESIGN_VERSION = 1;
const MAX_PROMISES = 40;

export const FAILURE_KINDS = [
  'crash',
  'lost request',
  'lost reply',
  'late',
  'outage',
  'slow',
  'early expiry',
  'eviction',
] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

/** A line break in a name could forge a line of a report. */
const name = z.string().check(
  z.minLength(1),
  z.refine((text) => removeBidiControls(text).length <= 60, 'must have at most 60 characters'),
  z.regex(/^\P{Cc}*$/u),
);
const integer = z.int().check(z.minimum(-1_000_000), z.maximum(1_000_000));
const flag = z.optional(z.boolean());
const note = z.optional(z.string());

const constant = z.union([integer, name, z.boolean()]);
export type Constant = z.infer<typeof constant>;

const requestValue = z.strictObject({ request: z.literal(true) });
const readValue = z.strictObject({ read: name, plus: z.optional(integer) });
const operand = z.union([constant, requestValue, readValue]);
export type Operand = z.infer<typeof operand>;

const hasOneComparison = z.refine<Comparison<unknown>>(
  (comparison) => OPERATORS.filter((operator) => comparison[operator] !== undefined).length === 1,
  'needs exactly one of "is", "isNot", "isBelow" and "isAbove"',
);

/** `parseDesign` checks cards one by one, so that an error can name its card. */
const block = z.array(z.unknown());
const rowCondition = z.optional(z.enum(['present', 'unchanged']));

/** A card's kind is the first of these keys that it has. */
export const cardSchemas = {
  if: z
    .strictObject({
      if: name,
      is: z.optional(operand),
      isNot: z.optional(operand),
      isBelow: z.optional(operand),
      isAbove: z.optional(operand),
      then: block,
      else: z.optional(block),
    })
    .check(hasOneComparison),
  transaction: z.strictObject({ transaction: block, in: z.optional(name) }),
  read: z.strictObject({ read: name, lock: flag, stop: flag }),
  write: z.strictObject({
    write: name,
    value: z.optional(operand),
    only: z.optional(z.enum(['absent', 'present', 'unchanged', 'higher'])),
    expires: flag,
    stop: flag,
  }),
  delete: z.strictObject({ delete: name, only: rowCondition, stop: flag }),
  change: z.strictObject({ change: name, by: operand, subtracts: flag, only: rowCondition, stop: flag }),
  call: z.strictObject({
    call: name,
    at: name,
    key: z.optional(z.enum(['none', 'request', 'user', 'run'])),
    undoes: z.optional(name),
    stop: flag,
  }),
  publish: z.strictObject({ publish: name, value: z.optional(operand), stop: flag }),
  ack: z.strictObject({ ack: z.literal(true), stop: flag }),
  reply: z.strictObject({ reply: z.enum(['ok', 'refused', 'error']), stop: flag }),
  stop: z.strictObject({ stop: z.literal(true) }),
};

export type CardOf<Kind extends keyof typeof cardSchemas> = z.infer<(typeof cardSchemas)[Kind]>;

export interface IfCard extends Omit<CardOf<'if'>, 'then' | 'else'> {
  readonly then: readonly Card[];
  readonly else?: readonly Card[] | undefined;
}

export interface TransactionCard extends Omit<CardOf<'transaction'>, 'transaction'> {
  readonly transaction: readonly Card[];
}

export type StoreCard = CardOf<'read' | 'write' | 'delete' | 'change'>;
export type Card =
  | IfCard
  | TransactionCard
  | StoreCard
  | CardOf<'call' | 'publish' | 'ack' | 'reply' | 'stop'>;

const answer = z.enum(['ok', 'refused', 'error', 'nothing']);
export type Answer = z.infer<typeof answer>;

const times = z.enum(['never', 'once', 'more than once']);
export type Times = z.infer<typeof times>;

const comparand = z.optional(z.union([constant, requestValue, z.strictObject({ item: name })]));
const fact = z.union([
  z.strictObject({ told: answer, user: z.optional(name) }),
  z.strictObject({ effect: name, times: z.optional(times), user: z.optional(name) }),
  z.strictObject({ askedAfter: name, user: z.optional(name) }),
  z.strictObject({ unsaved: name, user: z.optional(name) }),
  z.strictObject({ duplicated: name, user: z.optional(name) }),
  z
    .strictObject({
      item: name,
      is: comparand,
      isNot: comparand,
      isBelow: comparand,
      isAbove: comparand,
      user: z.optional(name),
    })
    .check(hasOneComparison),
]);
export type Fact = z.infer<typeof fact>;

const conditions = z.array(fact).check(z.maxLength(60));
const facts = conditions.check(z.minLength(1));
export const promiseSchema = z.union([
  z.strictObject({ effect: name, atMost: z.int().check(z.minimum(0), z.maximum(9)), each: flag }),
  z.strictObject({ never: facts }),
  z.strictObject({ if: z.optional(conditions), then: facts, promptly: flag }),
  z.strictObject({ forbid: facts, promptly: flag }),
  z.strictObject({ possible: facts }),
]);
export type DesignPromise = z.infer<typeof promiseSchema>;

const partKind = z.enum(['service', 'database', 'cache', 'queue', 'outside']);
export type PartKind = z.infer<typeof partKind>;

const item = z.strictObject({
  in: name,
  per: z.optional(z.enum(['user', 'key'])),
  start: z.optional(constant),
  ignored: flag,
});

const user = z.strictObject({
  name,
  asks: name,
  value: z.optional(constant),
  retries: z.optional(z.enum(['same key', 'new key'])),
  insists: flag,
});
export type User = z.infer<typeof user>;

export const flowSchema = z.strictObject({ name, service: name, on: name, removes: flag, steps: block });
export interface Flow extends Omit<z.infer<typeof flowSchema>, 'steps'> {
  readonly steps: readonly Card[];
}

const hasFewEntries = z.refine<object>(
  (record) => Object.keys(record).length <= 40,
  'must have at most 40 entries',
);

export const designSchema = z.strictObject({
  version: z.optional(z.literal(DESIGN_VERSION)),
  about: note,
  source: note,
  expected: note,
  inPractice: note,
  parts: z.record(name, partKind).check(hasFewEntries),
  items: z.optional(z.record(name, item).check(hasFewEntries)),
  users: z.optional(z.array(user).check(z.maxLength(8))),
  flows: z.array(flowSchema).check(z.minLength(1), z.maxLength(12)),
  promises: z.array(promiseSchema).check(z.maxLength(MAX_PROMISES)),
  reliable: z.optional(z.array(name).check(z.maxLength(40))),
  without: z.optional(z.array(z.enum(FAILURE_KINDS))),
});

export interface Design extends Omit<z.infer<typeof designSchema>, 'flows'> {
  readonly flows: readonly Flow[];
}

/** A design that can't be read or run. The message says where, and what to change. */
export class DesignError extends Error {}
