/** The interactive consistency conditions. They constrain only honest nodes. */

import type { NodeId, View } from '#/sim';
import { nodesOf, paramsOf, stateOf, statesOf } from '../selectors';
import type { CommanderState, LieutenantState } from './roles';
import { commanderLiesTo, type GeneralsParams, getParticipants, lieutenantLiesTo } from './roles';

export interface Decisions {
  /** The commander's decision; null before it is made. */
  readonly order: boolean | null;
  readonly isCommanderHonest: boolean;
  /** The honest lieutenants and their decisions; null while undecided. */
  readonly honest: readonly { readonly id: NodeId; readonly pays: boolean | null }[];
}

const isHonest = (params: GeneralsParams, from: NodeId, lieutenants: readonly NodeId[]): boolean =>
  !lieutenants.some((to) => lieutenantLiesTo(params, from, to));

export function getDecisions(view: View): Decisions {
  const params = paramsOf<GeneralsParams>(view);
  const members = getParticipants(nodesOf(view, 'lieutenant'), params);
  const ids = members.map(({ id }) => id);
  return {
    order: statesOf<CommanderState>(view, 'commander')[0]?.pays ?? null,
    isCommanderHonest: !ids.some((to) => commanderLiesTo(params, to)),
    honest: members
      .filter(({ id }) => isHonest(params, id, ids))
      .map((node) => ({ id: node.id, pays: stateOf<LieutenantState>(node)?.pays ?? null })),
  };
}

export const hasAgreement = ({ honest }: Decisions): boolean =>
  !(honest.some(({ pays }) => pays === true) && honest.some(({ pays }) => pays === false));

/** True unless an honest lieutenant has decided against an honest commander. */
export const hasValidity = ({ order, isCommanderHonest, honest }: Decisions): boolean =>
  !isCommanderHonest || honest.every(({ pays }) => pays === null || pays === order);
