/**
 * The commander and lieutenant roles. Parameters select the traitors: each inverts the order for one
 * recipient.
 */

import type { Context, NodeId, Role } from '#/sim';

export interface Order {
  readonly pays: boolean;
  /** Only the commander can produce a real signature. */
  readonly signature: 'none' | 'real' | 'forged';
}

export const COMMANDER_LIES = ['nobody', 'B', 'C', 'D'] as const;
export const LIEUTENANT_LIES = ['nobody', 'C to B', 'C to D', 'B to C'] as const;
export const TIE_BREAKS = ['do as told', 'don’t pay'] as const;

export interface GeneralsMessages {
  order: Order;
  report: Order;
}

export interface GeneralsParams {
  /** Whether a third lieutenant takes part. */
  readonly fourth: boolean;
  readonly signed: boolean;
  readonly commanderLies: (typeof COMMANDER_LIES)[number];
  readonly lieutenantLies: (typeof LIEUTENANT_LIES)[number];
  /** The decision in case of a tie. */
  readonly inDoubt: (typeof TIE_BREAKS)[number];
}

export interface GeneralsDisk {
  pays: boolean;
}

type GeneralsContext = Context<GeneralsMessages, GeneralsParams, GeneralsDisk>;
type GeneralsRole<State> = Role<State, GeneralsMessages, GeneralsParams, GeneralsDisk>;

/** Returns the participating lieutenants: two, or three with `fourth`. */
export const getParticipants = <T>(lieutenants: readonly T[], { fourth }: GeneralsParams): readonly T[] =>
  fourth ? lieutenants : lieutenants.slice(0, 2);

export const commanderLiesTo = ({ commanderLies }: GeneralsParams, to: NodeId): boolean =>
  commanderLies === to;

export const lieutenantLiesTo = ({ lieutenantLies }: GeneralsParams, from: NodeId, to: NodeId): boolean =>
  lieutenantLies === `${from} to ${to}`;

export interface CommanderState {
  /** The true decision; null before it is made. */
  pays: boolean | null;
}

const formatOrder = (pays: boolean): string => (pays ? '“pay”' : '“don’t pay”');

/** Round one: decides, and sends the order to every lieutenant. */
export const commander: GeneralsRole<CommanderState> = {
  init: (): CommanderState => ({ pays: null }),
  onInvoke(ctx, state, { id, value }) {
    const pays = value === 'pay';
    state.pays = pays;
    for (const to of getParticipants(ctx.nodes('lieutenant'), ctx.params)) {
      const order: Order = {
        pays: commanderLiesTo(ctx.params, to) ? !pays : pays,
        signature: ctx.params.signed ? 'real' : 'none',
      };
      ctx.send(to, 'order', order);
    }
    ctx.complete(id, 'ok', { as: 'value', value });
  },
  describe: ({ pays }) => ({
    label: pays === null ? 'decides' : `decided ${formatOrder(pays)}`,
    emphasis: 'filled',
    facts: [],
  }),
};

export interface LieutenantState {
  readonly isParticipant: boolean;
  order: Order | null;
  /** The orders that the other lieutenants claim to have received. */
  reports: Record<NodeId, Order>;
  pays: boolean | null;
}

/**
 * Decides by majority. With signatures, two different valid orders prove that the commander lies, and the
 * decision is not to pay.
 */
export function decide(
  received: Order,
  reports: readonly Order[],
  { signed, inDoubt }: Pick<GeneralsParams, 'signed' | 'inDoubt'>,
): boolean {
  const orders = [received, ...reports];
  if (signed) return received.pays && orders.every(({ pays, signature }) => pays || signature === 'forged');
  const paying = orders.filter(({ pays }) => pays).length;
  if (2 * paying === orders.length) return inDoubt === 'do as told' && received.pays;
  return 2 * paying > orders.length;
}

const getPeers = (ctx: GeneralsContext): readonly NodeId[] =>
  getParticipants(ctx.nodes('lieutenant'), ctx.params).filter((id) => id !== ctx.self);

/** Returns the order to relay to a peer. A lie about a signed order needs a forged signature. */
function createReport(ctx: GeneralsContext, to: NodeId, received: Order): Order {
  if (!lieutenantLiesTo(ctx.params, ctx.self, to)) return received;
  return { pays: !received.pays, signature: received.signature === 'real' ? 'forged' : received.signature };
}

/** Round two: relays the commander's order to its peers, and decides once it has all their reports. */
export const lieutenant: GeneralsRole<LieutenantState> = {
  init: (ctx): LieutenantState => ({
    isParticipant: getParticipants(ctx.nodes('lieutenant'), ctx.params).includes(ctx.self),
    order: null,
    reports: {},
    pays: null,
  }),
  onMessage(ctx, state, { kind, from, body: order }) {
    if (kind === 'report') state.reports[from] = order;
    else if (state.order === null) {
      state.order = order;
      for (const to of getPeers(ctx)) ctx.send(to, 'report', createReport(ctx, to, order));
    }
    const reports = getPeers(ctx).flatMap((id) => state.reports[id] ?? []);
    if (state.order === null || state.pays !== null || reports.length < getPeers(ctx).length) return;
    state.pays = decide(state.order, reports, ctx.params);
    ctx.persist('pays', state.pays);
  },
  describe({ isParticipant, order: received, reports, pays }) {
    const pendingLabel = received
      ? `told ${formatOrder(received.pays)}`
      : isParticipant
        ? 'told nothing'
        : 'not in use';
    return {
      label: pays === null ? pendingLabel : pays ? 'pays' : 'doesn’t pay',
      emphasis: pays === true ? 'filled' : 'outline',
      facts: Object.entries(reports).map(([id, order]) => ({
        name: `${id} was told`,
        value: `${formatOrder(order.pays)}${order.signature === 'forged' ? ', signature forged' : ''}`,
      })),
    };
  },
};
