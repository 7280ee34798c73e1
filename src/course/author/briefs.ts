/** Builders for a lesson's `brief.ts`. */

import type { Card, DesignPromise, Fact, Operand } from '#/engine/cards/schema';
import type { Brief } from '../schema/puzzle';

export const defineBrief = (brief: Omit<Brief, 'kind'>): Brief => ({ kind: 'brief', ...brief });

/** An If card: `when('the key', 'present', { reply: 'ok', stop: true })`. */
export const when = (item: string, is: Operand, ...then: Card[]): Card => ({ if: item, is, then });

export const whenAbove = (item: string, isAbove: Operand, ...then: Card[]): Card => ({
  if: item,
  isAbove,
  then,
});

export const unless = (item: string, isNot: Operand, ...then: Card[]): Card => ({ if: item, isNot, then });

/** Promises that in the end, if all `conditions` are true, so is one of the other facts. */
export const inTheEnd = (conditions: Fact[], ...then: Fact[]): DesignPromise => ({ if: conditions, then });
