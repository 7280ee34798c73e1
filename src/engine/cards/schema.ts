/** The data of a design. README.md has an example, and says what each kind of promise means. */

import { z } from '#/engine/scenario/schema/zod';
import { type Comparison, OPERATORS } from './comparison';

const MAX_PROMISES = 40;

/**
 * What can go wrong. Each costs one failure.
 * - `crash`: one execution of a flow stops, or all on one service. The service comes back.
 * - `lost request`, `lost reply`: a step times out, before or after it takes effect.
 * - `late`: a step times out, and takes effect at any later moment.
 * - `outage`: every step of this execution to one part times out.
 * - `slow`: the user, queue or timer stops waiting, while the execution goes on.
 * - `early expiry`: a row expires while other things can still make progress.
 * - `eviction`: a cache loses a row.
 *
 * A timeout ends the flow with an error, unless the next card is `{ if: 'last', is: 'unknown' }`. Tests for `ok` and
 * `refused` may stand between them. The timeout of a statement in a transaction always ends it.
 */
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

const name = z.string().check(z.minLength(1), z.maxLength(60));
const integer = z.int().check(z.minimum(-1_000_000), z.maximum(1_000_000));
const flag = z.optional(z.boolean());
const note = z.optional(z.string());

const constant = z.union([integer, name, z.boolean()]);
export type Constant = z.infer<typeof constant>;

const requestValue = z.strictObject({ request: z.literal(true) });
const readValue = z.strictObject({ read: name, plus: z.optional(integer) });
/**
 * A value: a constant, that of the request or message, or that of an item. To use an item, a flow must have read or
 * changed it on every way there. Only numbers can be an amount, or be less, more or `higher`.
 */
const operand = z.union([constant, requestValue, readValue]);
export type Operand = z.infer<typeof operand>;

const hasOneComparison = z.refine<Comparison<unknown>>(
  (comparison) => OPERATORS.filter((operator) => comparison[operator] !== undefined).length === 1,
  'needs exactly one of "is", "isNot", "isBelow" and "isAbove"',
);

/** Cards are checked one by one: in a lesson by TypeScript, and in a test case by `parseDesign`. */
const block = z.array(z.unknown());
const rowCondition = z.optional(z.enum(['present', 'unchanged']));

/**
 * A card's kind is the first of these keys that it has. `stop` ends the flow after the card. Errors and reports number
 * a flow's cards in reading order, including those in blocks.
 */
export const cardSchemas = {
  /**
   * Compares what was read with a value, `missing` or `present`. For `isBelow` and `isAbove`, a missing row counts as 0.
   * `if: 'last'` asks whether the last step was `ok`, `refused` or `unknown`. Several such tests in a row ask about the
   * same step.
   */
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
  /**
   * Runs `in` a database, by default the first. It commits at its end, and stopping inside rolls it back. Calls,
   * messages and writes to other stores are not rolled back.
   */
  transaction: z.strictObject({ transaction: block, in: z.optional(name) }),
  /** Reads an item. `lock` is for a read inside a transaction. */
  read: z.strictObject({ read: name, lock: flag, stop: flag }),
  /**
   * Writes `value`, by default 1. With `only`, it is refused unless the row is `absent`, `present` or `unchanged` since
   * it was read, or the value is `higher`. Writing a value that was read as missing deletes the row.
   */
  write: z.strictObject({
    write: name,
    value: z.optional(operand),
    only: z.optional(z.enum(['absent', 'present', 'unchanged', 'higher'])),
    expires: flag,
    stop: flag,
  }),
  /** Deletes a row. It is refused if the row is missing. */
  delete: z.strictObject({ delete: name, only: rowCondition, stop: flag }),
  /** Adds a value, or `subtracts` it, and reads the new value. A missing row counts as 0. */
  change: z.strictObject({ change: name, by: operand, subtracts: flag, only: rowCondition, stop: flag }),
  /**
   * Calls an outside service. Its idempotency `key` is `none` (the default), the `request`'s, a new one on each `run` of
   * the flow, or one per `user`, which outlives a reload as an order's ID does. In a timer, `request` is the same key on
   * each run: that of the request which it runs for, if any. A call that `undoes` another is refused until that one has
   * happened.
   */
  call: z.strictObject({
    call: name,
    at: name,
    key: z.optional(z.enum(['none', 'request', 'user', 'run'])),
    undoes: z.optional(name),
    stop: flag,
  }),
  /** Sends `value`, by default the one received, to a queue. A message keeps its user and key. */
  publish: z.strictObject({ publish: name, value: z.optional(operand), stop: flag }),
  /** Removes the message from its queue. */
  ack: z.strictObject({ ack: z.literal(true), stop: flag }),
  /** Answers the user. The flow goes on. */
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
/**
 * A statement about each user in turn, or about the named `user`.
 * - `told`: the user's answer.
 * - `effect`: an outside call has taken effect, optionally so many `times`.
 * - `askedAfter`: that other user was told ok before this one first asked.
 * - `unsaved`: the row is missing without having expired.
 * - `duplicated`: an item per key has several rows for the user.
 * - `item`: compares it with a constant, `missing`, `present`, another item or the user's value. For an item per key,
 *   it looks at the user's newest row.
 */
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

/** An `outside` service is one that isn't yours. */
const partKind = z.enum(['service', 'database', 'cache', 'queue', 'outside']);
export type PartKind = z.infer<typeof partKind>;

/** One shared row `in` a database or cache, or one row `per` user or key. `ignored` has no effect. */
const item = z.strictObject({
  in: name,
  per: z.optional(z.enum(['user', 'key'])),
  start: z.optional(constant),
  ignored: flag,
});

/**
 * Someone who `asks` one flow, with a `value` that defaults to 1. With `retries`, they may retry after an error or
 * silence, or give up. One who `insists` doesn't give up.
 */
const user = z.strictObject({
  name,
  asks: name,
  value: z.optional(constant),
  retries: z.optional(z.enum(['same key', 'new key'])),
  insists: flag,
});
export type User = z.infer<typeof user>;

/**
 * The cards that a service runs `on` a `request`, a `timer` or a message of the named queue. A queue delivers a message
 * until it is acknowledged, unless the flow `removes` it on delivery. A timer that touches items per user or key runs
 * for each. Any other runs for the only user, or else for none.
 */
export const flowSchema = z.strictObject({ name, service: name, on: name, removes: flag, steps: block });
export interface Flow extends Omit<z.infer<typeof flowSchema>, 'steps'> {
  readonly steps: readonly Card[];
}

const hasFewEntries = z.refine<object>(
  (record) => Object.keys(record).length <= 40,
  'must have at most 40 entries',
);

export const designSchema = z.strictObject({
  version: z.optional(z.literal(1)),
  /** This and the next three are notes, which the search ignores. */
  about: note,
  source: note,
  expected: note,
  inPractice: note,
  parts: z.record(name, partKind).check(hasFewEntries),
  items: z.optional(z.record(name, item).check(hasFewEntries)),
  users: z.optional(z.array(user).check(z.maxLength(8))),
  flows: z.array(flowSchema).check(z.minLength(1), z.maxLength(12)),
  promises: z.array(promiseSchema).check(z.maxLength(MAX_PROMISES)),
  /**
   * The parts that don't fail, such as a provider that is modelled with cards. No step to one times out, and such a cache
   * evicts nothing. Such a service never crashes or is slow, and all its steps get through, except calls to an outside
   * service that isn't reliable. Rows can still expire early, and a queue still delivers again after its consumer fails.
   */
  reliable: z.optional(z.array(name).check(z.maxLength(40))),
  /** The kinds of failure to leave out. */
  without: z.optional(z.array(z.enum(FAILURE_KINDS))),
});

export interface Design extends Omit<z.infer<typeof designSchema>, 'flows'> {
  readonly flows: readonly Flow[];
}

/** A design that can't be read or run. The message says where, and what to change. */
export class DesignError extends Error {}
