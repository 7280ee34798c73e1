/** The scene of the dinner plans: three chats, and the restaurant that each reader goes to. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getLastRead, getPlan } from '../dinner-plans';
import { formatPost, getCoordinator, getHeldPosts, getNodePosts, sortForReading } from '../posts';
import { findMissingPosts } from '../spec';
import type { BroadcastMessages } from '../types';
import { describeScreenEvent } from './describe-event';
import { CHAT_ROWS, CHAT_SCENE_SIZE, CHAT_WIDTH, layOutChat, placePhones } from './phone';

const RESTAURANTS = [
  { idea: 'Pizza?', glyph: 'pizza' },
  { idea: 'Sushi?', glyph: 'sushi' },
] as const;

const findRestaurant = (text: string | null) => RESTAURANTS.find(({ idea }) => idea === text);

interface PostToken extends Token {
  /** Stands beside the post. */
  readonly note?: string;
}

/** Draws a chat. The suggestion that its reader has chosen is solid. */
function drawChat(run: SceneRun, phone: NodeView): Mark[] {
  const { history, view, mark } = run;
  const node = phone.id;
  const calls = history.operations.filter((call) => call.node === node);
  const hasCopy = view.params.order !== 'one copy' || getCoordinator(view) === phone;
  const read = getLastRead(history.operations, node);
  const plan = getPlan(history.operations, node);
  const texts = hasCopy ? sortForReading(getNodePosts(phone)).map(({ text }) => text) : (read ?? []);
  const rows = texts.map((text): PostToken => {
    const tone = 'stored';
    const isUnread = read && !read.includes(text) && !calls.some(({ value }) => value === text);
    if (isUnread) return { text, tone, look: 'ghost', note: 'late' };
    return { text, tone, look: text === plan ? 'solid' : 'tint' };
  });
  const held = getHeldPosts(phone).map(({ text }) => text);
  const lost = findMissingPosts(history, phone).filter((post) => mark(post, false));
  for (const text of held) rows.push({ text: `${text} held`, tone: 'waiting' });
  for (const text of new Set(lost.map(({ value }) => value.text)))
    if (!held.includes(text)) rows.push({ text: `${text} lost`, tone: mark(lost, undefined), look: 'ghost' });
  const request = history.requests.find((other) => other.node === node && other.outcome !== 'ok');
  if (request) {
    const text = request.outcome === 'open' && !run.hasEnded ? 'waiting' : 'no answer';
    rows.push({ text, tone: 'waiting', look: 'ghost' });
  } else if (!hasCopy && !read) rows.push({ text: 'no copy', look: 'ghost' });
  else if (read && rows.length === 0) rows.push({ text: 'read nothing', look: 'ghost' });

  const { bubble, getRowPoint } = layOutChat(run, node);
  const tone = mark([...calls, ...lost], undefined);
  const marks: Mark[] = tone ? [{ type: 'body', node, tone }] : [];
  // A full chat needs the title's row. Its owner stands beside it anyway.
  const firstRow = rows.length < CHAT_ROWS ? 1 : 0;
  if (firstRow > 0)
    marks.push({
      type: 'text',
      node,
      at: getRowPoint(0),
      text: `${run.getName(node)}’s server`,
      size: 14,
      alt: '',
    });
  for (const [i, { note, ...token }] of rows.slice(0, CHAT_ROWS).entries()) {
    const row = firstRow + i;
    const width = note ? undefined : CHAT_WIDTH - 8;
    marks.push({ ...bubble, ...token, at: getRowPoint(row, 4 - CHAT_WIDTH / 2), align: 'start', width });
    if (note)
      marks.push({ type: 'text', node, at: getRowPoint(row, 37), text: note, size: 14, isLight: true });
  }
  return marks;
}

/** Draws a person, with the food that they choose once they have read the chat. */
function drawPerson(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { operations, requests } = run.history;
  const { drawOwner, besideOwner } = layOutChat(run, node);
  const owner = drawOwner(getMood(requests.find((call) => call.node === node && call.outcome !== 'ok')));
  const restaurant = findRestaurant(getPlan(operations, node));
  if (!restaurant) return owner;
  const { glyph } = restaurant;
  return [
    ...owner,
    { type: 'glyph', node, at: besideOwner(44), glyph, size: 40, alt: `chooses ${glyph}` },
    { type: 'text', node, at: besideOwner(44, 30), text: glyph, size: 15, isLight: true, alt: '' },
  ];
}

export const dinnerScene: Scene = {
  size: CHAT_SCENE_SIZE,
  maxBend: 10,

  place: () => placePhones('Bob', 'Ann', 'Cem'),

  draw(run) {
    const { view, at } = run;
    const marks = view.nodes.flatMap((phone) => [...drawPerson(run, phone), ...drawChat(run, phone)]);
    const node = getCoordinator(view)?.id;
    if (!node) return marks;
    const text = view.params.order === 'one copy' ? 'only copy' : 'sequencer';
    return [
      ...marks,
      { type: 'text', node, at: at(node, -58, 114), align: 'start', text, size: 15, isLight: true },
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    switch (kind) {
      case 'post':
        return { text: formatPost(body), tone: 'stored', look: 'solid', size: 15 };
      case 'request': {
        const { text } = 'post' in body ? body.post : body;
        return { text, tone: 'stored' };
      }
      case 'read':
        return { text: 'read' };
      case 'readReply':
        return { glyph: 'chat', text: 'chat' };
      case 'saved':
        return { text: 'saved' };
      case 'received':
        return null;
    }
  },

  // A post that is held back isn't acknowledged, so its author sends it again and again.
  omitRepetition(trace) {
    const delivered = new Set<string>();
    return trace.filter((entry) => {
      if (entry.type !== 'sent' && entry.type !== 'delivered') return true;
      const key = JSON.stringify([entry.to, entry.kind, entry.body]);
      if (delivered.has(key)) return false;
      if (entry.type === 'delivered') delivered.add(key);
      return true;
    });
  },

  describeEvent: (event) => describeScreenEvent(event, (name) => `${name}’s server`),
};
