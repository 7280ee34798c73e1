/** Who is honest in a run, and whether the honest nodes do the same. What a liar does in the end doesn't count. */

import type { NodeId, Params, View } from '#/sim';
import { of, statesOf } from '../by-role';
import type { CommanderState } from './commander';
import type { LieutenantState } from './lieutenant';
import { commanderLiesTo, lieutenantLiesTo, partOf } from './order';

export interface Judged {
  /** What the commander decided; null: nothing yet. */
  readonly order: boolean | null;
  readonly isCommanderHonest: boolean;
  /** The honest lieutenants, and what they do; null: they don't know yet. */
  readonly honest: readonly { readonly id: NodeId; readonly pays: boolean | null }[];
}

const isHonest = (params: Params, from: NodeId, all: readonly NodeId[]): boolean =>
  !all.some((to) => lieutenantLiesTo(params, from, to));

export function judged(view: View): Judged {
  const { params } = view;
  const members = partOf(of(view, 'lieutenant'), params);
  const ids = members.map(({ id }) => id);
  return {
    order: statesOf<CommanderState>(view, 'commander')[0]?.pays ?? null,
    isCommanderHonest: !ids.some((to) => commanderLiesTo(params, to)),
    honest: members
      .filter(({ id }) => isHonest(params, id, ids))
      .map(({ id, state }) => ({ id, pays: (state as unknown as LieutenantState | null)?.pays ?? null })),
  };
}

export const agree = ({ honest }: Judged): boolean =>
  !(honest.some(({ pays }) => pays === true) && honest.some(({ pays }) => pays === false));

/** An order that an honest commander gave is followed, as far as it is known. */
export const obey = ({ order, isCommanderHonest, honest }: Judged): boolean =>
  !isCommanderHonest || honest.every(({ pays }) => pays === null || pays === order);
