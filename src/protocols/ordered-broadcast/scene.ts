/** The scene of the conversation about a table: three phones with their chats, and the table. */

import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { findMissingAuthor, getHeldPosts, getNodePosts, isTypingReply } from './posts';
import { findDeletions, findMisorderings, findMissingPosts, findReleases, getScreenHistory } from './spec';
import type { BroadcastMessages, Post } from './types';

const CHAT_ROWS = 4;

const getPhoneMetrics = (pick: SceneRun['pick']) =>
  pick(
    { width: 168, height: 190, rowHeight: 37, textSize: 17 },
    { width: 132, height: 136, rowHeight: 27, textSize: 14 },
  );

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
  const { at, pick, mark, getName, history } = run;
  const node = phone.id;
  const { width, height, rowHeight, textSize } = getPhoneMetrics(pick);
  const [margin, initialSize] = pick([9, 24], [6, 20]);
  const bubble = { type: 'token', node, size: textSize, height: rowHeight - pick(7, 3) } as const;
  const getRowPoint = (row: number, dx: number) =>
    at(node, dx, height / 2 - margin + 2 - (CHAT_ROWS - row - 0.5) * rowHeight);
  const getOwnPlace = (row: number) => ({ at: getRowPoint(row, width / 2 - margin), align: 'end' }) as const;
  const getOtherPlace = (row: number) =>
    ({ at: getRowPoint(row, margin + initialSize + 3 - width / 2), align: 'start' }) as const;
  const drawInitial = (row: number, author: string): Mark => ({
    ...{ type: 'token', node, at: getRowPoint(row, margin + initialSize / 2 - width / 2) },
    ...{ text: getName(author)[0], alt: `${getName(author)}:`, size: 14 },
    ...{ width: initialSize, height: initialSize },
  });

  const missingAuthor = findMissingAuthor(phone);
  const isTyping = isTypingReply(phone);
  const posts = getNodePosts(phone).slice(missingAuthor || isTyping ? 1 - CHAT_ROWS : -CHAT_ROWS);
  const states = getScreenHistory(history).filter((state) => state.node === node);
  const marks = posts.flatMap((post, row): Mark[] => {
    const isOwn = post.author === node;
    const shownIn = states.findLast(({ value }) => value.at(-1) === post.text);
    const tone = mark(shownIn, isOwn ? ('stored' as const) : undefined);
    const look = tone ? 'solid' : 'tint';
    const token = { ...bubble, key: getPostKey(node, post), text: post.text, tone, look } as const;
    return isOwn
      ? [{ ...token, ...getOwnPlace(row) }]
      : [drawInitial(row, post.author), { ...token, ...getOtherPlace(row) }];
  });
  const bodyTone = mark(states, undefined);
  if (bodyTone) marks.push({ type: 'body', node, tone: bodyTone });
  const row = posts.length;
  if (missingAuthor)
    marks.push(drawInitial(row, missingAuthor), {
      ...{ ...bubble, ...getOtherPlace(row) },
      ...{ text: 'missing', tone: 'waiting', look: 'ghost' },
    });
  else if (isTyping)
    marks.push({ ...bubble, ...getOwnPlace(row), text: '…', alt: 'is typing', tone: 'stored', look: 'tint' });

  const nameY = (margin - CHAT_ROWS * rowHeight) / 2 - pick(1, 3);
  return [{ type: 'text', node, at: at(node, 0, nameY), text: getName(node), size: textSize + 2 }, ...marks];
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
      ...{ type: 'token', node, key: held[0] && getPostKey(node, held[0]), at: post },
      ...{ text: texts[0], size: pick(18, 16), tone, look: held[0] ? 'outline' : 'ghost' },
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
  place(pick) {
    const { width, height } = getPhoneMetrics(pick);
    const placePhone = (at: Point) => ({ at, shape: 'box', size: [width, height] }) as const;
    return {
      Ann: placePhone(pick([96, 136], [70, 80])),
      Bob: placePhone(pick([380, 274], [290, 80])),
      Cem: placePhone(pick([664, 136], [290, 324])),
    };
  },

  draw: (run) => [
    ...run.view.nodes.flatMap((phone) => [...drawChat(run, phone), ...drawUnshownPosts(run, phone)]),
    ...drawTable(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    return kind === 'post' ? { text: body.text, tone: 'stored', size: 16 } : null;
  },

  summarize({ history, view }) {
    if (findDeletions(history).length > 0) return 'table deleted';
    if (findMisorderings(history).length > 0) return 'table kept, wrong order';
    if (view.nodes.some((phone) => findMissingPosts(history, phone).length > 0))
      return 'table kept, chat incomplete';
    return findReleases(history).length > 0 ? 'table kept, a message waited' : 'table kept';
  },
};
