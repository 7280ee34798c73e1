/** The scene of the conversation about a table: three phones with their chats, and the table. */

import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { findMissingAuthor, getHeldPosts, getNodePosts, isTypingReply } from '../posts';
import { findDeletions, findMissingPosts, getScreenHistory } from '../spec';
import type { BroadcastMessages, Post } from '../types';
import { describeScreenEvent } from './describe-event';
import { CHAT_ROWS, CHAT_SCENE_SIZE, CHAT_WIDTH, layOutChat, placePhones } from './phone';

const INITIAL_SIZE = 18;

/** Where a post waits: outside the phone, clear of its chat. */
const WAITING_PLACES: Readonly<Record<string, Point>> = { Ann: [46, 166], Bob: [60, 214], Cem: [382, 166] };

/** Lets a post glide from where it waits into the chat. */
const getPostKey = (node: string, { author, sequenceNumber }: Post) => `${node} ${author} ${sequenceNumber}`;

function drawChat(run: SceneRun, phone: NodeView): Mark[] {
  const { mark, history, getName } = run;
  const node = phone.id;
  const { bubble, getRowPoint, drawOwner } = layOutChat(run, node);

  /** Draws the phone's own post on the right, and any other on the left, after its author's initial. */
  function drawPost(
    row: number,
    { author, text }: Pick<Post, 'author' | 'text'>,
    style: Partial<Extract<Mark, { type: 'token' }>>,
  ): Mark[] {
    const token = { ...bubble, text, ...style };
    if (author === node) return [{ ...token, at: getRowPoint(row, CHAT_WIDTH / 2), align: 'end' }];
    return [
      {
        type: 'token',
        node,
        at: getRowPoint(row, INITIAL_SIZE / 2 - CHAT_WIDTH / 2),
        text: getName(author)[0],
        alt: `${getName(author)}:`,
        size: 14,
        width: INITIAL_SIZE,
        height: INITIAL_SIZE,
      },
      { ...token, at: getRowPoint(row, INITIAL_SIZE + 3 - CHAT_WIDTH / 2), align: 'start' },
    ];
  }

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
  return [...drawOwner('calm'), ...marks];
}

/** Draws the first post that a phone holds back, or else the first that it will never get, and counts them. */
function drawUnshownPosts(run: SceneRun, phone: NodeView): Mark[] {
  const { history, mark } = run;
  const node = phone.id;
  const held = getHeldPosts(phone);
  const lost = findMissingPosts(history, phone).filter((post) => mark(post, false));
  const texts =
    held.length > 0 ? held.map(({ text }) => text) : [...new Set(lost.map(({ value }) => value.text))];
  if (texts.length === 0) return [];
  const [x, y] = WAITING_PLACES[node] as Point;
  const tone = mark(lost, 'waiting' as const);
  const [one, several] = held[0] ? ['held back', 'held'] : ['lost', 'lost'];
  return [
    {
      type: 'token',
      node,
      key: held[0] && getPostKey(node, held[0]),
      at: [x, y],
      text: texts[0],
      size: 14,
      tone,
      look: held[0] ? 'outline' : 'ghost',
    },
    {
      type: 'text',
      node,
      at: [x, y + 21],
      text: texts.length > 1 ? `${texts.length} ${several}` : one,
      size: 14,
      tone,
    },
  ];
}

function drawTable({ history, mark }: SceneRun): Mark[] {
  const deletions = findDeletions(history);
  const isDeleted = deletions.length > 0;
  const tone = mark(deletions, undefined);
  const [x, y] = [322, 203];
  const text = isDeleted ? 'Table deleted' : 'Table in use';
  return [
    { type: 'glyph', at: [x, y], glyph: 'table', size: 44, count: isDeleted ? 0 : 1, tone },
    { type: 'text', at: [x + 4, y + 31], text, size: 15, tone },
  ];
}

export const conversationScene: Scene = {
  size: CHAT_SCENE_SIZE,
  // With more, two messages that pass each other on a slow link would touch Bob's phone.
  maxBend: 2,

  place: () => placePhones('Ann', 'Bob', 'Cem'),

  draw: (run) => [
    ...run.view.nodes.flatMap((phone) => [...drawChat(run, phone), ...drawUnshownPosts(run, phone)]),
    ...drawTable(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    return kind === 'post' ? { text: body.text, tone: 'stored', size: 15 } : null;
  },

  describeEvent: (event) => describeScreenEvent(event, (name) => `${name}’s phone`),
};
