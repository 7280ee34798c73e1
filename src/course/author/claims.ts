/** Builders for claims: statements in a lesson's text that verification checks by simulation. */

import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import type { Claim } from '../schema/claim';

type Kind = Claim['kind'];
type ClaimFields<K extends Kind, Omitted extends string = never> = Omit<
  Authored<Extract<Claim, { kind: K }>>,
  'kind' | 'id' | Omitted
>;

const createBuilder =
  <K extends Kind>(kind: K) =>
  (id: string, fields: ClaimFields<K>) => ({ kind, id, ...fields });

const createAlwaysBuilder =
  (holds: boolean) => (id: string, property: string, fields: ClaimFields<'always', 'property' | 'holds'>) =>
    createBuilder('always')(id, { property, holds, ...fields });

/** One builder per kind of claim: `claim.run('paid-twice', variants.replyLost, { text, checks })`. */
export const claim = {
  run: (id: string, variant: Variant, fields: ClaimFields<'run', 'variant'>) =>
    createBuilder('run')(id, { variant, ...fields }),
  /** The property holds in every possible run. */
  always: createAlwaysBuilder(true),
  /** At least one possible run violates the property. */
  notAlways: createAlwaysBuilder(false),
  sweep: createBuilder('sweep'),
  survives: createBuilder('survives'),
};

type Value = number | string;
/** Times are in arbitrary units. `end` is null for a call that never returned. */
type CallTuple<End> = readonly [
  process: string,
  type: 'read' | 'write',
  value: Value,
  start: number,
  end: End,
];

/** Builds a register history: `registerHistory(0, [['Alice', 'write', 1, 0, 40], ['Bob', 'read', 0, 6, 16]])`. */
export const registerHistory = <End extends number | null>(
  initial: Value,
  calls: readonly CallTuple<End>[],
) => ({
  object: 'register' as const,
  initial,
  operations: calls.map(([process, type, value, start, end]) => ({ process, type, value, start, end })),
});
