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

const getBoxSize = (pick: SceneRun['pick']) => pick<Point>([184, 148], [136, 124]);
const getLieutenants = ({ view }: SceneRun) =>
  getParticipants(getRoleNodes(view, 'lieutenant'), getRunParams<GeneralsParams>(view));

function drawOrder({ pays, signature }: Order, prefix = ''): Token {
  if (signature === 'forged') return { text: 'forged', tone: 'waiting' };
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
  if (2 * votes < count) return votes === 0 ? 'None says pay' : 'Only 1 says pay';
  return state.order && params.tieBreak === 'follow the commander'
    ? 'A tie, so I obey A'
    : 'A tie, so I don’t';
}

/** Names the server that a liar lies to, which only the learner can see. */
function drawLiar(run: SceneRun, node: string): Token | null {
  const victims = getLieutenants(run).filter(({ id }) => liesTo(run.history, nodeId(node), id));
  if (victims.length === 0) return null;
  return { text: `lies to ${formatList(victims.map(({ id }) => id))}`, tone: 'waiting', look: 'solid' };
}

/** Draws a token beside a server, clear of its links. */
function drawAside({ at, pick }: SceneRun, node: string, token: Token | null, isSpeech = false): Mark[] {
  if (!token) return [];
  const wide = node === 'D' ? at(node, 180, 10) : at(node, 0, -102);
  const place = pick(wide, at(node, 0, node === 'D' ? -83 : 83));
  return [
    { type: 'token', node, at: place, size: pick(17, 14), ...token, ...(isSpeech && { tail: at(node) }) },
  ];
}

function drawLieutenant(run: SceneRun, server: NodeView): Mark[] {
  const { at, pick, mark, view, history } = run;
  const node = server.id;
  const lieutenants = getLieutenants(run);
  if (!lieutenants.includes(server))
    return [{ type: 'token', node, at: at(node), text: `${node}: not in use`, look: 'ghost', tone: 'plain' }];

  const [width, height] = getBoxSize(pick);
  const state = getNodeState<LieutenantState>(server);
  const { pays } = getNodeDisk<GeneralsDisk>(server);
  const isOwn = (effect: { node: string }) => effect.node === node;
  const tone = mark(getEffects(history, 'pays').filter(isOwn), undefined);
  const missed = getEffects<string>(history, 'missing message').filter(isOwn);
  const senders = ['A', ...lieutenants.map(({ id }) => id as string).filter((id) => id !== node)];
  const rows = senders.flatMap((sender, i): Mark[] => {
    const order = sender === 'A' ? state?.order : state?.reports[nodeId(sender)];
    const isMissed = state !== null && missed.some(({ value }) => value === sender);
    const y = senders.length === 2 ? pick(2 + 42 * i, 2 + 34 * i) : pick(-15 + 33 * i, -12 + 27 * i);
    const token: Token = order
      ? drawOrder(order)
      : { text: isMissed ? 'silence' : '?', look: 'ghost', tone: 'plain' };
    const text = `${sender === 'A' ? 'from' : 'via'} ${sender}`;
    return [
      {
        type: 'text',
        node,
        at: at(node, pick(14, 7) - width / 2, y),
        text,
        align: 'start',
        size: pick(17, 14),
        isLight: true,
      },
      {
        type: 'token',
        node,
        at: at(node, pick(34, 24), y),
        size: pick(17, 14),
        width: pick(92, 76),
        height: pick(29, 24),
        ...token,
      },
    ];
  });
  const verb = pays ? 'pays' : 'doesn’t pay';
  const decision = pays === undefined ? '' : ` ${verb}`;
  const reason = getReason(state, senders.length, getRunParams<GeneralsParams>(view));
  const liar = drawLiar(run, node);
  // D has no body of its own, because it isn't always there.
  const look = server.status === 'crashed' ? 'ghost' : 'outline';
  return [
    ...(node === 'D'
      ? [{ type: 'token', node, at: at(node), width, height, look, tone: tone ?? 'plain' } as const]
      : []),
    ...(tone ? [{ type: 'body', node, tone } as const] : []),
    {
      type: 'text',
      node,
      at: at(node, 0, pick(-49, -41)),
      text: `${node}${decision}`,
      size: pick(24, 18),
      tone,
    },
    ...rows,
    ...drawAside(run, node, liar ?? (reason ? { text: reason } : null), !liar),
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

export const generalsScene: Scene = {
  place(pick) {
    const box = (at: Point): NodePlace => ({ at, shape: 'box', size: getBoxSize(pick) });
    return {
      A: { at: pick([380, 52], [70, 84]), shape: 'circle', size: pick([88, 88], [76, 76]) },
      B: box(pick([100, 176], [70, 302])),
      C: box(pick([660, 176], [290, 302])),
      D: { ...box(pick([380, 302], [290, 98])), shape: 'none' },
    };
  },

  isQuietLink: (a, b) => a === 'D' || b === 'D',

  draw(run) {
    const { at, pick, view } = run;
    const liar = drawLiar(run, 'A');
    return [
      { type: 'text', node: 'A', at: at('A'), text: 'A', size: pick(30, 26) },
      ...(liar
        ? [
            {
              type: 'token',
              node: 'A',
              at: pick(at('A', 104, -30), at('A', 0, -66)),
              size: pick(17, 14),
              ...liar,
            } as const,
          ]
        : []),
      ...getRoleNodes(view, 'lieutenant').flatMap((server) => drawLieutenant(run, server)),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<GeneralsMessages>(message);
    return kind === 'order' ? { ...drawOrder(body), size: 20 } : { ...drawOrder(body, 'A: '), size: 15 };
  },

  describeEvent,
};
