/** The scene of the quiz show: each city's screen with its two places, and the player who stands at it. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { formatPost, getCoordinator, getHeldPosts, getNodePosts } from '../posts';
import { findMissingPosts, getScreenHistory } from '../spec';
import type { BroadcastMessages } from '../types';
import { describeScreenEvent } from './describe-event';

const PLAYERS: Readonly<Record<string, string>> = { Oslo: 'Ann', Lisbon: 'Ben' };

function drawScreen(run: SceneRun, screen: NodeView): Mark[] {
  const { at, pick, mark, history, view, getName } = run;
  const node = screen.id;
  const posts = getNodePosts(screen);
  const lost = findMissingPosts(history, screen).filter((post) => mark(post, false));
  const harm = mark(
    [...getScreenHistory(history).filter((state) => state.node === node), ...lost],
    undefined,
  );
  const places = [0, 1].flatMap((position): Mark[] => {
    const y = pick(-6 + 60 * position, -6 + 44 * position);
    const slot = {
      type: 'token',
      node,
      at: at(node, 16, y),
      width: pick(144, 136),
      height: pick(50, 37),
    } as const;
    const number: Mark = {
      type: 'text',
      node,
      at: at(node, pick(-78, -72), y),
      text: `${position + 1}.`,
      size: 20,
    };
    const name = posts[position]?.text;
    const held = getHeldPosts(screen).find((post) => post.position === position);
    if (held) return [number, { ...slot, text: `${held.text}: held back`, size: 16, tone: 'waiting' }];
    if (!name) return [number, { ...slot, look: 'ghost', alt: 'empty' }];
    return position === 0
      ? [number, { ...slot, text: `${name} wins`, size: pick(26, 22), tone: harm ?? 'stored', look: 'solid' }]
      : [number, { ...slot, text: name, size: pick(22, 19), look: 'tint' }];
  });
  const isSequencer = getCoordinator(view) === screen;
  const titleY = pick(-60, -44);
  return [
    ...(harm ? [{ type: 'body', node, tone: harm } as const] : []),
    {
      type: 'text',
      node,
      at: at(node, 0, titleY),
      size: pick(20, 18),
      text: `${getName(node)}${isSequencer ? ': sequencer' : ''}`,
    },
    ...places,
  ];
}

/** Says what the player at a screen has done, and how long the answer took. */
function drawPlayer(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { at, pick, history, hasEnded } = run;
  const screens = getScreenHistory(history).filter((state) => state.node === node);
  const buzz = history.requests.find((request) => request.node === node);
  const mood = getMood(buzz);
  const isWinner = screens.at(-1)?.value[0] === buzz?.value;
  const waitUs = buzz?.outcome === 'ok' ? Number(buzz.endedAt) - buzz.startedAt : null;
  const isWaiting = buzz?.outcome === 'open' && !hasEnded;
  const unansweredText = isWaiting ? 'waiting' : 'no answer';
  const wait = waitUs === null ? unansweredText : `waited ${formatDuration(waitUs)}`;
  const hasWaited = buzz !== undefined && waitUs !== 0;
  const drawLine = (row: number, text: string, style: object): Mark => ({
    type: 'text',
    node,
    at: pick(at(node, -22, 132 + 26 * row), at(node, 178, 6 + 21 * row)),
    text,
    align: pick('start', 'middle'),
    size: pick(17, 15),
    ...style,
  });
  return [
    {
      type: 'person',
      node,
      at: pick(at(node, -70, 156), at(node, 178, -38)),
      name: PLAYERS[node] ?? node,
      mood: mood === 'pleased' && !isWinner ? 'calm' : mood,
      size: pick(88, 64),
    },
    drawLine(0, PLAYERS[node] ?? '', { size: pick(21, 18) }),
    ...(buzz ? [drawLine(1, `pressed at ${formatDuration(buzz.startedAt)}`, { isLight: true })] : []),
    ...(hasWaited ? [drawLine(2, wait, { tone: 'waiting' })] : []),
  ];
}

export const quizScene: Scene = {
  place: (pick) => ({
    Oslo: { at: pick([124, 146], [102, 74]), shape: 'box', size: pick([208, 184], [192, 132]) },
    Lisbon: { at: pick([630, 146], [102, 328]), shape: 'box', size: pick([208, 184], [192, 132]) },
  }),

  draw: (run) => run.view.nodes.flatMap((node) => [...drawScreen(run, node), ...drawPlayer(run, node)]),

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    if (kind === 'request' && 'text' in body) return { text: `${body.text}: number?`, size: 17 };
    if (kind !== 'post') return null;
    return { text: formatPost(body), tone: 'stored', look: 'solid', size: 20 };
  },

  describeEvent: (event) => describeScreenEvent(event, (name) => name),
};
