/** The scene of the payment order: what each server has heard and from whom, what it decides, and who lies. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import {
  asMessage,
  getNodeDisk,
  getNodeState,
  getRoleNodes,
  getRunParams,
} from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { type NodeView, nodeId } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { liesTo } from './honesty';
import {
  formatOrder,
  type GeneralsDisk,
  type GeneralsMessages,
  type GeneralsParams,
  getParticipants,
  type LieutenantState,
  type Order,
} from './roles';

const BOX_SIZE: Point = [148, 72];
const getLieutenants = ({ view }: SceneRun) =>
  getParticipants(getRoleNodes(view, 'lieutenant'), getRunParams<GeneralsParams>(view));

function drawOrder({ pays, signature }: Order, prefix = ''): Token {
  if (signature === 'forged') return { text: 'fake', tone: 'waiting' };
  const glyph = signature === 'real' ? 'key' : undefined;
  return {
    text: `${prefix}${pays ? 'pay' : 'don’t'}`,
    glyph,
    tone: pays ? 'stored' : 'plain',
    look: 'solid',
  };
}

/** Says why a server decided as it did. Returns null after a restart, when it no longer knows. */
function getReason(state: LieutenantState | null, count: number, params: GeneralsParams): string | null {
  if (!state || state.pays === null || !(state.order || state.isOrderMissing)) return null;
  const heard = [state.order ?? [], Object.values(state.reports)].flat();
  if (params.signed) {
    const signed = new Set(heard.filter(({ signature }) => signature === 'real').map(({ pays }) => pays));
    return ['No signed order', 'A signed this', 'A signed both'][signed.size] ?? null;
  }
  const votes = heard.filter(({ pays }) => pays).length;
  if (2 * votes > count) return `${votes} of ${count} say pay`;
  if (2 * votes < count) return votes === 0 ? `0 of ${count} say pay` : 'Only 1 says pay';
  if (params.tieBreak === 'pay') return 'Tie, so I pay';
  return state.order && params.tieBreak === 'follow the commander' ? 'Tie, so I obey A' : 'Tie, so I don’t';
}

/** Names the server that a liar lies to, which only the learner can see. */
function drawLiar(run: SceneRun, node: string): Token | null {
  const victims = getLieutenants(run).filter(({ id }) => liesTo(run.history, nodeId(node), id));
  if (victims.length === 0) return null;
  return { text: `lies to ${formatList(victims.map(({ id }) => id))}`, tone: 'waiting', look: 'solid' };
}

/** Draws a token beside a server, clear of its links. */
function drawAside({ at }: SceneRun, node: string, token: Token | null): Mark[] {
  if (!token) return [];
  const place = at(node, 0, node === 'D' ? -49 : 49);
  return [
    { type: 'token', node, at: place, size: 15, width: BOX_SIZE[0], height: 22, look: 'tint', ...token },
  ];
}

function drawLieutenant(run: SceneRun, server: NodeView): Mark[] {
  const { at, mark, view, history } = run;
  const node = server.id;
  const lieutenants = getLieutenants(run);
  if (!lieutenants.includes(server))
    return [{ type: 'text', node, at: at(node), text: `${node}: not in use`, isLight: true }];

  const [width] = BOX_SIZE;
  const state = getNodeState<LieutenantState>(server);
  const { pays } = getNodeDisk<GeneralsDisk>(server);
  const isOwn = (effect: { node: string }) => effect.node === node;
  const tone = mark(getEffects(history, 'pays').filter(isOwn), undefined);
  const missed = getEffects<string>(history, 'missing message').filter(isOwn);
  const senders = ['A', ...lieutenants.map(({ id }) => id as string).filter((id) => id !== node)];
  const pitch = (width - 6) / senders.length;
  const isNarrow = senders.length > 2;
  const size = isNarrow ? 14 : 15;
  const versions = senders.flatMap((sender, i): Mark[] => {
    const order = sender === 'A' ? state?.order : state?.reports[nodeId(sender)];
    const isMissed = state !== null && missed.some(({ value }) => value === sender);
    const x = (i - (senders.length - 1) / 2) * pitch;
    const token: Token = order
      ? drawOrder(order)
      : { text: isMissed ? 'none' : '?', look: 'ghost', tone: 'plain' };
    const text = `${sender === 'A' ? 'from' : 'via'} ${sender}`;
    return [
      { type: 'text', node, at: at(node, x, -2), text, size, isLight: true },
      {
        type: 'token',
        node,
        at: at(node, x, 19),
        size,
        width: pitch - 3,
        height: 22,
        ...token,
        glyph: isNarrow ? undefined : token.glyph,
      },
    ];
  });
  const verb = pays ? 'pays' : 'doesn’t pay';
  const decision = pays === undefined ? '' : ` ${verb}`;
  const reason = getReason(state, senders.length, getRunParams<GeneralsParams>(view));
  const liar = drawLiar(run, node);
  return [
    ...(tone ? [{ type: 'body', node, tone } as const] : []),
    {
      type: 'text',
      node,
      at: at(node, 0, -21),
      text: `${node}${decision}`,
      size: 17,
      tone,
    },
    ...versions,
    ...drawAside(run, node, liar ?? (reason ? { text: reason } : null)),
  ];
}

function describeEvent({ trigger, entries, before }: SceneEvent): string | null {
  const hasDecided = entries.some(({ type }) => type === 'persisted');
  if (trigger.type === 'timer fired')
    return hasDecided ? 'The last deadline passes, and all decide.' : 'The deadline for A’s orders passes.';
  if (trigger.type !== 'delivered') return null;
  const { from, to } = trigger;
  const { kind, body } = asMessage<GeneralsMessages>(trigger);
  const state = getNodeState<LieutenantState>(before.nodes.find(({ id }) => id === to));
  if (state?.pays !== null || (kind === 'order' && state.isOrderMissing))
    return `${to} ignores this late message.`;
  const heard = `${to} hears ${formatOrder(body.pays)} from ${from}`;
  if (kind === 'order') return `${heard}, and passes it on.`;
  return hasDecided ? `${heard}, and decides.` : `${heard}.`;
}

const placeBox = (at: Point): NodePlace => ({ at, shape: 'box', size: BOX_SIZE });

/** @param height In stage units. Messages that wait for a tap need about 370. */
export const createGeneralsScene = (height: number): Scene => ({
  size: [426, height],
  maxBend: 14,

  place: () => ({
    A: { at: [76, 61], shape: 'circle', size: [56, 56] },
    B: placeBox([76, height - 61]),
    C: placeBox([350, height - 61]),
    D: placeBox([350, 61]),
  }),

  isIdleLink: (a, b, { view }) => [a, b].includes('D') && !view.params.hasFourthServer,

  draw(run) {
    const { at, view } = run;
    const liar = drawLiar(run, 'A');
    const hasD = view.nodes.some(({ id }) => id === 'D');
    return [
      { type: 'text', node: 'A', at: at('A'), text: 'A', size: 26 },
      ...(liar
        ? [
            {
              type: 'token',
              node: 'A',
              at: hasD ? at('A', 0, -45) : at('A', -74, -14),
              size: 15,
              ...liar,
            } as const,
          ]
        : []),
      ...getRoleNodes(view, 'lieutenant').flatMap((server) => drawLieutenant(run, server)),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<GeneralsMessages>(message);
    return kind === 'order' ? { ...drawOrder(body), size: 16 } : { ...drawOrder(body, 'A: '), size: 15 };
  },

  describeEvent,
});

/** A lower layout, for a scenario without D. */
export const threeGeneralsScene: Scene = {
  ...createGeneralsScene(224),
  size: [410, 224],
  place: () => ({
    A: { at: [205, 31], shape: 'circle', size: [56, 56] },
    B: placeBox([76, 163]),
    C: placeBox([334, 163]),
  }),
};
