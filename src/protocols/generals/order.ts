/**
 * The order that everybody has to agree on, and who lies about it to whom: those are settings. A liar says the opposite
 * of what is true, to one other node. It can't sign as the commander.
 */

import type { NodeId, Params } from '#/sim';

export interface Order {
  readonly pays: boolean;
  /** Whose signature is on it; only the commander can make a real one. */
  readonly signature: 'none' | 'real' | 'forged';
}

/** To whom the commander lies, and which lieutenant lies to whom. */
export const COMMANDER_LIES = ['nobody', 'B', 'C', 'D'] as const;
export const LIEUTENANT_LIES = ['nobody', 'C to B', 'C to D', 'B to C'] as const;

/** The lieutenants that take part, given all of them: without the fourth node, the last one doesn't. */
export const partOf = <T>(lieutenants: readonly T[], { fourth }: Params): readonly T[] =>
  fourth === true ? lieutenants : lieutenants.slice(0, 2);

export const commanderLiesTo = ({ commanderLies }: Params, to: NodeId): boolean => commanderLies === to;

export const lieutenantLiesTo = ({ lieutenantLies }: Params, from: NodeId, to: NodeId): boolean =>
  lieutenantLies === `${from} to ${to}`;
