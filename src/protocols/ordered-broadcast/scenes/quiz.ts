/** The scene of the quiz show: each city's screen with its two places, and the player who stands at it. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { formatPost, getCoordinator, getHeldPosts, getNodePosts } from '../posts';
import { findMissingPosts, findReleases, getScreenHistory } from '../spec';
import type { BroadcastMessages } from '../types';
import { describeScreenEvent } from './describe-event';

const PLAYERS: Readonly<Record<string, string>> = { Oslo: 'Ann', Lisbon: 'Ben' };

const getPlayerTone = (player: string) => (player === 'Ben' ? 'ok' : 'stored');

function drawScreen(run: SceneRun, screen: NodeView): Mark[] {
  const { at, mark, history, view, getName } = run;
  const node = screen.id;
  const posts = getNodePosts(screen);
  const lost = findMissingPosts(history, screen).filter((post) => mark(post, false));
  const harm = mark(
    [...getScreenHistory(history).filter((state) => state.node === node), ...lost],
    undefined,
  );
  const places = [0, 1].flatMap((position): Mark[] => {
    const y = 4 + 38 * position;
    const slot = {
      type: 'token',
      node,
      at: at(node, 10, y),
      width: 86,
      height: 32,
    } as const;
    const number: Mark = {
      type: 'text',
      node,
      at: at(node, -45, y),
      text: `${position + 1}.`,
    };
    const name = posts[position]?.text;
    const held = getHeldPosts(screen).find((post) => post.position === position);
    if (held) return [number, { ...slot, text: `${held.text} held`, tone: 'waiting' }];
    if (!name) return [number, { ...slot, look: 'ghost', alt: 'empty' }];
    return position === 0
      ? [number, { ...slot, text: `${name} wins`, tone: harm ?? getPlayerTone(name), look: 'solid' }]
      : [number, { ...slot, text: name, tone: getPlayerTone(name), look: 'tint' }];
  });
  const note = [
    getCoordinator(view) === screen && ({ tone: 'plain', text: 'sequencer' } as const),
    findReleases(history).some((release) => release.node === node) &&
      ({ tone: 'waiting', text: '2 came first' } as const),
  ].find(Boolean);
  return [
    ...(harm ? [{ type: 'body', node, tone: harm } as const] : []),
    { type: 'text', node, at: at(node, 0, note ? -45 : -38), size: 18, text: getName(node) },
    ...(note ? [{ type: 'text', node, at: at(node, 0, -26), size: 15, ...note } as const] : []),
    ...places,
  ];
}

/** Says what the player at a screen has done, and how long the answer took. */
function drawPlayer(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { at, history, hasEnded } = run;
  const screens = getScreenHistory(history).filter((state) => state.node === node);
  const buzz = history.requests.find((request) => request.node === node);
  const mood = getMood(buzz);
  const isWinner = screens.at(-1)?.value[0] === buzz?.value;
  const waitUs = buzz?.outcome === 'ok' ? Number(buzz.endedAt) - buzz.startedAt : null;
  const isWaiting = buzz?.outcome === 'open' && !hasEnded;
  const unansweredText = isWaiting ? 'waiting' : 'no answer';
  const wait = waitUs === null ? unansweredText : `waited ${formatDuration(waitUs)}`;
  const hasWaited = buzz !== undefined && waitUs !== 0;
  // The players stand towards the middle, where their speech has room.
  const inward = node === 'Oslo' ? 1 : -1;
  const drawLine = (row: number, text: string, style: object): Mark => ({
    type: 'text',
    node,
    at: at(node, 0, 138 + 18 * row),
    text,
    size: 14,
    ...style,
  });
  return [
    {
      type: 'person',
      node,
      at: at(node, 22 * inward, 102),
      name: PLAYERS[node] ?? node,
      mood: mood === 'pleased' && !isWinner ? 'calm' : mood,
      size: 52,
    },
    { type: 'text', node, at: at(node, -26 * inward, 106), text: PLAYERS[node] ?? '', size: 18 },
    ...(buzz ? [drawLine(0, `pressed at ${formatDuration(buzz.startedAt)}`, { isLight: true })] : []),
    ...(hasWaited ? [drawLine(1, wait, { tone: 'waiting' })] : []),
  ];
}

export const quizScene: Scene = {
  size: [420, 244],
  maxBend: 24,

  place: () => ({
    Oslo: { at: [61, 78], shape: 'box', size: [116, 132] },
    Lisbon: { at: [359, 78], shape: 'box', size: [116, 132] },
  }),

  draw: (run) => run.view.nodes.flatMap((node) => [...drawScreen(run, node), ...drawPlayer(run, node)]),

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    if (kind === 'request' && 'text' in body)
      return { text: `${body.text}: number?`, tone: getPlayerTone(body.text), size: 15 };
    if (kind !== 'post') return null;
    const text = params.order === 'causal' ? `${body.sequenceNumber}. ${body.text}` : formatPost(body);
    return { text, tone: getPlayerTone(body.text), look: 'solid', size: 18 };
  },

  describeEvent: (event) => describeScreenEvent(event, (name) => name),
};
