/** The scene of the conversation about a table: three phones with their chats, and the table. */

import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { findMissingAuthor, getHeldPosts, getNodePosts, isTypingReply } from '../posts';
import { findDeletions, findMissingPosts, getScreenHistory } from '../spec';
import type { BroadcastMessages, Post } from '../types';
import { describeScreenEvent } from './describe-event';
import { CHAT_ROWS, layOutChat, placePhones } from './phone';

/** Returns where a post waits: outside the phone, clear of its chat. */
function getWaitingPlace({ pick }: SceneRun, node: string): { post: Point; label: Point } {
  if (node === 'Ann')
    return pick({ post: [236, 198], label: [224, 232] }, { post: [54, 170], label: [54, 196] });
  if (node === 'Bob')
    return pick({ post: [226, 306], label: [226, 338] }, { post: [290, 168], label: [202, 168] });
  return pick({ post: [524, 198], label: [536, 232] }, { post: [284, 228], label: [250, 202] });
}

/** Lets a post glide from where it waits into the chat. */
const getPostKey = (node: string, { author, sequenceNumber }: Post) => `${node} ${author} ${sequenceNumber}`;

function drawChat(run: SceneRun, phone: NodeView): Mark[] {
  const { mark, getName, history } = run;
  const node = phone.id;
  const { drawPost, portrait, titleAt, titleSize } = layOutChat(run, node);
  const missingAuthor = findMissingAuthor(phone);
  const isTyping = isTypingReply(phone);
  const posts = getNodePosts(phone).slice(missingAuthor || isTyping ? 1 - CHAT_ROWS : -CHAT_ROWS);
  const states = getScreenHistory(history).filter((state) => state.node === node);
  const marks = posts.flatMap((post, row): Mark[] => {
    const shownIn = states.findLast(({ value }) => value.at(-1) === post.text);
    const tone = mark(shownIn, post.author === node ? ('stored' as const) : undefined);
    return drawPost(row, post, { key: getPostKey(node, post), tone, look: tone ? 'solid' : 'tint' });
  });
  const bodyTone = mark(states, undefined);
  if (bodyTone) marks.push({ type: 'body', node, tone: bodyTone });
  const row = posts.length;
  if (missingAuthor)
    marks.push(
      ...drawPost(row, { author: missingAuthor, text: 'missing' }, { tone: 'waiting', look: 'ghost' }),
    );
  else if (isTyping)
    marks.push(
      ...drawPost(row, { author: node, text: '…' }, { alt: 'is typing', tone: 'stored', look: 'tint' }),
    );
  marks.push({
    type: 'person',
    node,
    ...portrait,
    name: getName(node),
    mood: 'calm',
  });
  return [{ type: 'text', node, at: titleAt, text: getName(node), size: titleSize }, ...marks];
}

/** Draws the first post that a phone holds back, or else the first that it will never get, and counts them. */
function drawUnshownPosts(run: SceneRun, phone: NodeView): Mark[] {
  const { history, pick, mark } = run;
  const node = phone.id;
  const held = getHeldPosts(phone);
  const lost = findMissingPosts(history, phone).filter((post) => mark(post, false));
  const texts =
    held.length > 0 ? held.map(({ text }) => text) : [...new Set(lost.map(({ value }) => value.text))];
  if (texts.length === 0) return [];
  const { post, label } = getWaitingPlace(run, node);
  const tone = mark(lost, 'waiting' as const);
  const [one, several] = held[0] ? ['held back', 'held'] : ['lost', 'lost'];
  return [
    {
      type: 'token',
      node,
      key: held[0] && getPostKey(node, held[0]),
      at: post,
      text: texts[0],
      size: pick(18, 16),
      tone,
      look: held[0] ? 'outline' : 'ghost',
    },
    {
      type: 'text',
      node,
      at: label,
      text: texts.length > 1 ? `${texts.length} ${several}` : one,
      size: pick(16, 14),
      tone,
    },
  ];
}

function drawTable({ history, pick, mark }: SceneRun): Mark[] {
  const deletions = findDeletions(history);
  const isDeleted = deletions.length > 0;
  const tone = mark(deletions, undefined);
  const [x, y] = pick([664, 292], [146, 340]);
  const text = isDeleted ? 'Table deleted' : 'Table in use';
  return [
    { type: 'glyph', at: [x, y], glyph: 'table', size: pick(84, 56), count: isDeleted ? 0 : 1, tone },
    { type: 'text', at: [x, y + pick(52, 38)], text, size: pick(18, 16), tone },
  ];
}

export const conversationScene: Scene = {
  place: (pick) => placePhones(pick, ['Ann', 'Bob', 'Cem']),

  draw: (run) => [
    ...run.view.nodes.flatMap((phone) => [...drawChat(run, phone), ...drawUnshownPosts(run, phone)]),
    ...drawTable(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    return kind === 'post' ? { text: body.text, tone: 'stored', size: 16 } : null;
  },

  describeEvent: (event) => describeScreenEvent(event, (name) => `${name}’s phone`),
};
