/** The scene of the dinner plans: three chats, the restaurant that each reader goes to, and the anomalies so far. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { listAnomalies } from '../anomalies';
import { getLastRead, getPlan } from '../dinner-plans';
import { formatPost, getCoordinator, getHeldPosts, getNodePosts } from '../posts';
import { findMissingPosts } from '../spec';
import type { BroadcastMessages } from '../types';
import { describeScreenEvent } from './describe-event';
import { CHAT_MAX_BEND, CHAT_ROWS, CHAT_SCENE_SIZE, layOutChat, placePhones } from './phone';

const RESTAURANTS = [
  { idea: 'Pizza?', glyph: 'pizza' },
  { idea: 'Sushi?', glyph: 'sushi' },
] as const;

function drawChat(run: SceneRun, phone: NodeView): Mark[] {
  const { history, view, mark, getName } = run;
  const node = phone.id;
  const { bubble, getRowPoint, drawPost } = layOutChat(run, node);
  const hasCopy = view.params.order !== 'one copy' || getCoordinator(view) === phone;
  const read = getLastRead(history.operations, node);
  const texts = hasCopy ? getNodePosts(phone).map(({ text }) => text) : (read ?? []);
  const rows = texts.map((text) => (row: number) => {
    const author = history.operations.find(({ value }) => value === text)?.node ?? node;
    const style =
      author === node ? ({ tone: 'stored', look: 'solid' } as const) : ({ look: 'tint' } as const);
    return drawPost(row, { author, text }, style);
  });
  const createNote =
    (text: string, style: object) =>
    (row: number): Mark[] => [{ ...bubble, at: getRowPoint(row), text, ...style }];

  // A chat only grows, so a read is its first rows, unless a disk was lost.
  if (read?.every((text, i) => text === texts[i]))
    rows.splice(read.length, 0, (row) => [
      {
        type: 'text',
        node,
        at: getRowPoint(row),
        size: bubble.size,
        isLight: true,
        text: read.length > 0 ? `${getName(node)} read to here` : `${getName(node)} read nothing`,
      },
    ]);
  const held = getHeldPosts(phone).map(({ text }) => text);
  const lost = findMissingPosts(history, phone).filter((post) => mark(post, false));
  for (const text of held) rows.push(createNote(`${text} held`, { tone: 'waiting' }));
  for (const text of new Set(lost.map(({ value }) => value.text)))
    if (!held.includes(text))
      rows.push(createNote(`${text} lost`, { tone: mark(lost, undefined), look: 'ghost' }));
  const request = history.requests.find((other) => other.node === node && other.outcome !== 'ok');
  if (request) {
    const text = request.outcome === 'open' && !run.hasEnded ? 'waiting' : 'no answer';
    rows.push(createNote(text, { tone: 'waiting', look: 'ghost' }));
  } else if (!hasCopy && !read) rows.push(createNote('no copy', { look: 'ghost' }));

  const tone = mark([...history.operations.filter((call) => call.node === node), ...lost], undefined);
  return [
    ...(tone ? [{ type: 'body', node, tone } as const] : []),
    ...rows.slice(0, CHAT_ROWS).flatMap((draw, row) => draw(row)),
  ];
}

/** Draws a person, with the food that they choose once they have read the chat. */
function drawPerson(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { operations, requests } = run.history;
  const { drawOwner, besideOwner } = layOutChat(run, node);
  const owner = drawOwner(getMood(requests.find((call) => call.node === node && call.outcome !== 'ok')));
  const glyph = RESTAURANTS.find(({ idea }) => idea === getPlan(operations, node))?.glyph;
  if (!glyph) return owner;
  return [
    ...owner,
    { type: 'glyph', node, at: besideOwner(44), glyph, size: 42, alt: `chooses ${glyph}` },
    { type: 'text', node, at: besideOwner(44, 30), text: glyph, size: 15, isLight: true, alt: '' },
  ];
}

function drawAnomalies({ history: { operations }, getName }: SceneRun): Mark[] {
  const texts = listAnomalies(operations, getName);
  if (texts.length === 0) return [];
  const getRowPoint = (row: number): Point => [400, 271 - 26 * (texts.length - row)];
  return [
    { type: 'text', at: getRowPoint(0), text: 'Anomalies', size: 15, isLight: true, alt: '' },
    ...texts.map(
      (text, i): Mark => ({
        type: 'token',
        at: getRowPoint(i + 1),
        text,
        alt: `Anomaly: ${text}`,
        size: 14,
        width: 114,
        height: 23,
        tone: 'waiting',
        look: 'solid',
      }),
    ),
  ];
}

export const dinnerScene: Scene = {
  size: CHAT_SCENE_SIZE,
  maxBend: CHAT_MAX_BEND,

  place: () => placePhones('Bob', 'Ann', 'Cem'),

  draw(run) {
    const { view, at } = run;
    const marks = [
      ...view.nodes.flatMap((phone) => [...drawPerson(run, phone), ...drawChat(run, phone)]),
      ...drawAnomalies(run),
    ];
    const node = getCoordinator(view)?.id;
    if (!node) return marks;
    const text = view.params.order === 'one copy' ? 'only copy' : 'sequencer';
    return [
      ...marks,
      { type: 'text', node, at: at(node, -59, 122), align: 'start', text, size: 15, tone: 'stored' },
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    switch (kind) {
      case 'post':
        return { text: formatPost(body), tone: 'stored', size: 15 };
      case 'request':
        return { text: 'post' in body ? body.post.text : body.text };
      case 'read':
        return { text: 'read' };
      case 'readReply':
        return { glyph: 'chat', text: 'chat', tone: 'stored' };
      case 'saved':
        return { text: 'saved', tone: 'ok' };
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
