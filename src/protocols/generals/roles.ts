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
export const TIE_BREAKS = ['follow the commander', 'don’t pay'] as const;

export interface GeneralsMessages {
  order: Order;
  report: Order;
}

export interface GeneralsParams {
  /** Whether a third lieutenant takes part. */
  readonly hasFourthServer: boolean;
  readonly signed: boolean;
  /** The lieutenant to whom the commander sends the opposite order. */
  readonly commanderLies: (typeof COMMANDER_LIES)[number];
  /** Which lieutenant lies to which. */
  readonly lieutenantLies: (typeof LIEUTENANT_LIES)[number];
  /** The decision in case of a tie. */
  readonly tieBreak: (typeof TIE_BREAKS)[number];
}

export interface GeneralsDisk {
  pays: boolean;
}

type GeneralsContext = Context<GeneralsMessages, GeneralsParams, GeneralsDisk>;
type GeneralsRole<State> = Role<State, GeneralsMessages, GeneralsParams, GeneralsDisk>;

/** Returns the participating lieutenants: two, or three with `hasFourthServer`. */
export const getParticipants = <T>(
  lieutenants: readonly T[],
  { hasFourthServer }: GeneralsParams,
): readonly T[] => (hasFourthServer ? lieutenants : lieutenants.slice(0, 2));

export const commanderLiesTo = ({ commanderLies }: GeneralsParams, to: NodeId): boolean =>
  commanderLies === to;

export const lieutenantLiesTo = ({ lieutenantLies }: GeneralsParams, from: NodeId, to: NodeId): boolean =>
  lieutenantLies === `${from} to ${to}`;

export interface CommanderState {
  /** What the commander actually decided, whatever it tells others; null before it decides. */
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
  receivedOrder: Order,
  reports: readonly Order[],
  { signed, tieBreak }: Pick<GeneralsParams, 'signed' | 'tieBreak'>,
): boolean {
  const orders = [receivedOrder, ...reports];
  if (signed)
    return receivedOrder.pays && orders.every(({ pays, signature }) => pays || signature === 'forged');
  const votesToPay = orders.filter(({ pays }) => pays).length;
  if (2 * votesToPay === orders.length) return tieBreak === 'follow the commander' && receivedOrder.pays;
  return 2 * votesToPay > orders.length;
}

const getPeers = (ctx: GeneralsContext): readonly NodeId[] =>
  getParticipants(ctx.nodes('lieutenant'), ctx.params).filter((id) => id !== ctx.self);

/** Returns the order to relay to a peer. A lie about a signed order needs a forged signature. */
function createReport(ctx: GeneralsContext, to: NodeId, receivedOrder: Order): Order {
  if (!lieutenantLiesTo(ctx.params, ctx.self, to)) return receivedOrder;
  return {
    pays: !receivedOrder.pays,
    signature: receivedOrder.signature === 'real' ? 'forged' : receivedOrder.signature,
  };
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
  describe({ isParticipant, order: receivedOrder, reports, pays }) {
    const pendingLabel = receivedOrder
      ? `told ${formatOrder(receivedOrder.pays)}`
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
