/**
 * A lieutenant: it tells the others what the commander told it, which is the second round, and decides when it has heard
 * from all of them. It doesn't know who lies.
 */

import type { Context, NodeId, Params, Role } from '#/sim';
import { lieutenantLiesTo, type Order, partOf } from './order';

export interface LieutenantState {
  readonly takesPart: boolean;
  told: Order | null;
  /** What the others say that the commander told them. */
  heard: Record<NodeId, Order>;
  pays: boolean | null;
}

export const DOUBTS = ['do as told', 'don’t pay'] as const;

/** By majority. With signatures, two different orders from the commander prove that it lies, and nobody pays. */
export function decided(told: Order, heard: readonly Order[], { signed, inDoubt }: Params): boolean {
  const all = [told, ...heard];
  if (signed === true) return told.pays && all.every(({ pays, signature }) => pays || signature === 'forged');
  const paying = all.filter(({ pays }) => pays).length;
  if (2 * paying === all.length) return inDoubt === 'do as told' && told.pays;
  return 2 * paying > all.length;
}

const others = (ctx: Context): readonly NodeId[] =>
  partOf(ctx.nodes('lieutenant'), ctx.params).filter((id) => id !== ctx.self);

/** What it says to another about its order. A lie needs a signature that it can't make. */
function reportTo(ctx: Context, to: NodeId, told: Order): Order {
  if (!lieutenantLiesTo(ctx.params, ctx.self, to)) return told;
  return { pays: !told.pays, signature: told.signature === 'real' ? 'forged' : told.signature };
}

export const lieutenant: Role = {
  init: (ctx): LieutenantState => ({
    takesPart: partOf(ctx.nodes('lieutenant'), ctx.params).includes(ctx.self),
    ...{ told: null, heard: {}, pays: null },
  }),
  onMessage(ctx, state: LieutenantState, { kind, from, body }) {
    const order = body as unknown as Order;
    if (kind === 'report') state.heard[from] = order;
    else if (state.told === null) {
      state.told = order;
      for (const to of others(ctx)) ctx.send(to, 'report', { ...reportTo(ctx, to, order) });
    }
    const heard = others(ctx).flatMap((id) => state.heard[id] ?? []);
    if (state.told === null || state.pays !== null || heard.length < others(ctx).length) return;
    state.pays = decided(state.told, heard, ctx.params);
    ctx.persist('pays', state.pays);
  },
  describe({ takesPart, told, heard, pays }: LieutenantState) {
    const says = (order: Order): string => (order.pays ? '“pay”' : '“don’t pay”');
    const waits = told ? `told ${says(told)}` : takesPart ? 'told nothing' : 'not in use';
    return {
      words: pays === null ? waits : pays ? 'pays' : 'doesn’t pay',
      emphasis: pays === true ? 'filled' : 'outline',
      facts: Object.entries(heard).map(([id, order]) => ({
        name: `${id} was told`,
        value: `${says(order)}${order.signature === 'forged' ? ', signature forged' : ''}`,
      })),
    };
  },
};
