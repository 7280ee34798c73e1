/** Builders for a lesson's `brief.ts`. */

import type { Card, DesignPromise, Fact, Operand } from '#/engine/designs/schema';
import type { Brief } from '../schema/puzzle';

/** The rules are the `situation`, followed by the `task`, which says what the learner may change. */
export const defineBrief = ({ task, ...brief }: Omit<Brief, 'kind' | 'rules'> & { task: string }): Brief => ({
  kind: 'brief',
  ...brief,
  rules: `${brief.situation} ${task}`,
});

/** An If card: `when('the key', 'present', { reply: 'ok', stop: true })`. */
export const when = (item: string, is: Operand, ...then: Card[]): Card => ({ if: item, is, then });

export const unless = (item: string, isNot: Operand, ...then: Card[]): Card => ({ if: item, isNot, then });

/** Promises that in the end, if all `conditions` are true, so is one of the other facts. */
export const inTheEnd = (conditions: Fact[], ...then: Fact[]): DesignPromise => ({ if: conditions, then });
