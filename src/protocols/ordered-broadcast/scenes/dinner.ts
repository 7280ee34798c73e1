/** The scene of the dinner plans: three chats, the restaurant that each reader goes to, and the anomalies so far. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { findMissingCause, findOrderConflict, findStaleRead } from '../anomalies';
import { getLastRead, getPlan } from '../dinner-plans';
import { formatPost, getCoordinator, getHeldPosts, getNodePosts } from '../posts';
import { findMissingPosts } from '../spec';
import type { BroadcastMessages } from '../types';
import { describeScreenEvent } from './describe-event';
import { CHAT_ROWS, layOutChat, placePhones } from './phone';

const RESTAURANTS = [
  { idea: 'Pizza?', glyph: 'pizza', wide: [62, 322], narrow: [28, 324] },
  { idea: 'Sushi?', glyph: 'sushi', wide: [698, 322], narrow: [28, 374] },
] as const;
const ANOMALIES = [
  ['reply first', findMissingCause],
  ['different orders', findOrderConflict],
  ['stale read', findStaleRead],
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
        size: bubble.size - run.pick(1, 0),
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

/** Draws each person on their phone, until they walk to a restaurant. */
function drawPeople(run: SceneRun): Mark[] {
  const { view, pick, getName } = run;
  const plans = view.nodes.map(({ id }) => getPlan(run.history.operations, id));
  return view.nodes.flatMap(({ id: node }, i): Mark[] => {
    const { portrait, titleAt, titleSize } = layOutChat(run, node);
    const name = getName(node);
    const calls = run.history.requests.filter((call) => call.node === node);
    const unanswered = calls.find(({ outcome }) => outcome !== 'ok');
    const person = { type: 'person', node, key: node, name, mood: getMood(unanswered) } as const;
    const title: Mark = { type: 'text', node, at: titleAt, text: name, size: titleSize };
    const restaurant = RESTAURANTS.find(({ idea }) => idea === plans[i]);
    if (!restaurant) return [title, { ...person, ...portrait }];
    const [x, y] = pick<Point>(restaurant.wide, restaurant.narrow);
    const seat = plans.slice(0, i).filter((plan) => plan === plans[i]).length;
    const seatX = x + pick((x < 380 ? 1 : -1) * (82 + 60 * seat), 50 + 50 * seat);
    return [
      title,
      { ...person, at: [seatX, y - 8], size: pick(62, 34) },
      {
        type: 'text',
        node,
        at: [seatX, y + pick(36, 17)],
        text: name,
        size: pick(16, 14),
        alt: `goes for ${restaurant.glyph}`,
      },
    ];
  });
}

export const dinnerScene: Scene = {
  place: (pick) => placePhones(pick, ['Bob', 'Ann', 'Cem']),

  draw(run) {
    const { view, history, at, pick } = run;
    const node = getCoordinator(view)?.id;
    const role = view.params.order === 'one copy' ? 'only copy' : 'sequencer';
    return [
      ...RESTAURANTS.map(
        ({ glyph, wide, narrow }): Mark => ({
          type: 'glyph',
          glyph,
          at: pick<Point>(wide, narrow),
          size: pick(96, 46),
        }),
      ),
      {
        type: 'text',
        at: pick([104, 18], [8, 201]),
        align: 'start',
        text: 'Anomalies:',
        alt: '',
        size: pick(16, 14),
        isLight: true,
      },
      ...ANOMALIES.map(([text, find], i): Mark => {
        const hasOccurred = find(history.operations) !== null;
        return {
          type: 'token',
          at: pick([252 + 148 * i, 18], [4, 225 + 26 * i]),
          align: pick('middle', 'start'),
          text,
          alt: hasOccurred ? `Anomaly: ${text}` : '',
          size: pick(16, 14),
          height: pick(29, 23),
          ...(hasOccurred ? { tone: 'waiting', look: 'solid' } : { tone: 'plain', look: 'ghost' }),
        };
      }),
      ...view.nodes.flatMap((phone) => drawChat(run, phone)),
      ...(node
        ? [
            {
              type: 'token',
              node,
              at: at(node, 0, pick(112, 94)),
              glyph: 'crown',
              text: role,
              size: 14,
              height: 24,
            } as const,
          ]
        : []),
      ...drawPeople(run),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    switch (kind) {
      case 'post':
        return { text: formatPost(body), tone: 'stored' };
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
