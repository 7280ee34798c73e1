/** The end of each server's chat, what it waits for, and its user. */

import type { Mark, NodePlace, Point, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { CHAT_SCENE_SIZE, CHAT_WIDTH, layOutChat } from '../scenes/phone';
import type { ChatFacts } from './chat-judge';
import {
  type ChatDisk,
  type ChatMessages,
  type ChatParams,
  EMPTY_REPLICA,
  hasCoordinator,
  hasCopy,
  listVisiblePosts,
  type Replica,
  SHOWN_COUNT,
} from './roles';
import type { Story } from './story';

/** Where a server's user, its note and its crash button stand, from its centre. */
interface Offsets {
  readonly user: Point;
  readonly note: Point;
  readonly button: Point;
}

const PAIR: readonly Offsets[] = [
  { user: [92, 44], note: [0, -58], button: [88, -52] },
  { user: [-92, 44], note: [-4, -58], button: [-88, -52] },
];
const TRIO: readonly Offsets[] = [
  { user: [-40, 100], note: [0, 0], button: [2, 104] },
  { user: [-84, 6], note: [102, 34], button: [80, 4] },
  { user: [40, 100], note: [0, 0], button: [-2, 104] },
];

/** Returns a server's offsets. In a chat of three, the middle server must be the coordinator. */
export function getOffsets({ users }: Story, server: string): Offsets {
  const servers = Object.keys(users);
  return (servers.length === 2 ? PAIR : TRIO)[servers.indexOf(server)] as Offsets;
}

function getStatusRow(
  node: string,
  { held, unanswered, latest }: Replica,
  { missed }: ChatFacts,
  params: ChatParams,
): Token | null {
  if (missed?.node === node) return { text: 'stale read', tone: 'failed', look: 'ghost' };
  if (held.length > 0) return { text: `${held.length} held back`, tone: 'waiting' };
  if (unanswered.length > 0) return { text: `${unanswered.length} waiting`, look: 'ghost' };
  return hasCopy(params, node) ? null : { text: latest.length > 0 ? 'last read' : 'no copy', look: 'ghost' };
}

function drawServer(story: Story, facts: ChatFacts, run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const params = getRunParams<ChatParams>(run.view);
  const replica = getNodeDisk<ChatDisk>(server).replica ?? EMPTY_REPLICA;
  const rows = listVisiblePosts(replica).map(({ text, call, author }): Token => {
    if (facts.misplaced.some((other) => other.node === node && other.call === call))
      return { text, tone: 'failed', look: 'solid' };
    return { text, tone: author === story.coordinator ? 'plain' : 'stored', look: 'tint' };
  });
  const status = getStatusRow(node, replica, facts, params);
  const { bubble, getRowPoint } = layOutChat(run, node);
  const drawRow = (token: Token, row: number): Mark => ({
    ...bubble,
    ...token,
    at: getRowPoint(row),
    width: CHAT_WIDTH,
  });
  const { user, note } = getOffsets(story, node);
  const name = story.users[node] as string;
  const role = params.order === 'one copy' ? 'only copy' : 'sequencer';
  const notes = [name !== node && node, hasCoordinator(params) && node === params.coordinator && role];
  return [
    ...rows.map(drawRow),
    ...(status ? [drawRow(status, SHOWN_COUNT - 1)] : []),
    { type: 'person', at: run.at(node, ...user), size: 38, name, mood: 'calm' },
    { type: 'text', at: run.at(node, user[0], user[1] + 29), text: name, size: 15, alt: '' },
    { type: 'text', node, at: run.at(node, ...note), text: notes.filter(Boolean).join(': '), size: 14 },
  ];
}

/** Returns the text of a message between servers, or null for one that isn't drawn. */
export function nameMessage(message: Parameters<typeof asMessage>[0]): string | null {
  const { kind, body } = asMessage<ChatMessages>(message);
  switch (kind) {
    case 'request':
      return `${body.posts.at(-1)?.text}${body.posts.length > 1 ? ` +${body.posts.length - 1}` : ''}`;
    case 'post':
      return body.posts.length > 1 ? `${body.posts.length} messages` : (body.posts[0]?.text ?? null);
    case 'saved':
    case 'read':
      return kind;
    case 'readReply':
      return 'chat';
    case 'write':
    case 'rejected':
    case 'received':
      return null;
  }
}

export function createChatScene(story: Story): RunningSystem<ChatFacts>['scene'] {
  const [left = '', middle = '', right] = Object.keys(story.users);
  const place = (...at: Point): NodePlace => ({ at, shape: 'box', size: [CHAT_WIDTH + 8, 88] });
  return {
    size: [CHAT_SCENE_SIZE[0], right ? 222 : 158],
    place: () =>
      right
        ? { [left]: place(62, 46), [middle]: place(214, 176), [right]: place(366, 46) }
        : { [left]: place(62, 72), [middle]: place(366, 72) },
    draw: (facts, run) =>
      getRoleNodes(run.view, 'screen').flatMap((server) => drawServer(story, facts, run, server)),
    drawMessage(message) {
      const text = nameMessage(message);
      if (text === null || !(message.from in story.users && message.to in story.users)) return null;
      const token: Token = message.kind === 'post' ? { tone: 'stored', look: 'solid' } : {};
      return story.hidesTexts ? token : { ...token, text, size: 14 };
    },
  };
}
