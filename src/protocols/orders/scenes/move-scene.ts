/** A kitchen moves: each phone's cached address, between the address book and the two streets. */

import type { Mark, NodePlace, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import type { AppState } from '../app';
import { countMisdirected, getRecorded } from '../order-outcomes';
import type { OrdersDisk, OrdersMessages } from '../types';
import { createMarks, drawTimer, findNode } from './order-marks';

const PHONES = ['nora', 'ben', 'ivy'];
const STREETS = ['old', 'new'];

const getDisk = (run: SceneRun, node: string) => getNodeDisk<OrdersDisk>(findNode(run, node));
const getCachedAddress = (run: SceneRun, node: string) =>
  getNodeState<AppState>(findNode(run, node))?.addressCache.address;
const getListedAddress = (run: SceneRun) => getDisk(run, 'book').address ?? 'old';

function drawPhone(run: SceneRun, node: string): Mark[] {
  const { pick, getName } = run;
  const { text, token } = createMarks(run, node);
  const address = getCachedAddress(run, node);
  const isStale = address === 'old' && getDisk(run, 'old')['moved at'] !== undefined;
  const oldAddressTone = isStale ? 'waiting' : 'stored';
  const tone = address === 'new' ? 'ok' : oldAddressTone;
  const size = pick(16, 14);
  return [
    ...(address ? drawTimer(run, node, 'address expiry') : []),
    text([0, pick(-20, -17)], getName(node), { size: pick(18, 16) }),
    address
      ? token([0, 9], getName(address), { tone, size, look: 'solid', alt: `has cached ${getName(address)}` })
      : token([0, 9], 'no copy', { size: 14, look: 'ghost' }),
  ];
}

function drawBook(run: SceneRun): Mark[] {
  const { pick, getName } = run;
  const { text, glyph, token } = createMarks(run, 'book');
  const address = getListedAddress(run);
  const tone = address === 'new' ? 'ok' : 'stored';
  return [
    glyph(pick([0, -50], [-120, 0]), 'book', pick(44, 38)),
    text(pick([0, -12], [-44, -10]), getName('book')),
    text(
      pick([0, 12], [-44, 11]),
      formatCount(getRecorded(run.history, 'address looked up').length, 'lookup'),
      { size: 14, isLight: true },
    ),
    token(pick([0, 44], [76, 0]), `Sam: ${getName(address)}`, { tone, look: 'solid', size: 15 }),
  ];
}

const hasSamMoved = ({ history }: SceneRun) =>
  getEffects(history, 'moved at').length + getEffects(history, 'address').length > 0;

/** Returns who is at a street. The disk tells, so that it stays true while the node is down. */
function getOccupant(run: SceneRun, node: string) {
  const movedAt = getDisk(run, 'old')['moved at'];
  if (node === 'new') return hasSamMoved(run) ? (['chef', 'Sam'] as const) : (['door', 'empty'] as const);
  if (movedAt === undefined) return ['chef', hasSamMoved(run) ? 'Leo' : 'Sam'] as const;
  const isClosing = findNode(run, node)?.timers.some(({ name }) => name === 'close');
  return isClosing || (!findNode(run, node)?.state && run.now < movedAt + Number(run.params.gracePeriodUs))
    ? (['chef', 'draining'] as const)
    : (['scissors', 'Hairdresser'] as const);
}

function drawStreet(run: SceneRun, node: string): Mark[] {
  const { pick, history, mark } = run;
  const { text, glyph, person, token } = createMarks(run, node);
  const [drawing, occupant] = getOccupant(run, node);
  const pizzas = getEffects(history, 'ledger').filter((effect) => effect.node === node);
  const isClosed = drawing === 'scissors';
  const [count, tone] = isClosed
    ? [
        formatCount(countMisdirected(history), 'order'),
        mark(getRecorded(history, 'order misdirected'), 'waiting' as const),
      ]
    : [formatCount(pizzas.length, 'pizza'), mark(pizzas, 'plain' as const)];
  const x = pick(34, 28);
  const oldStreetTone = isClosed || occupant === 'draining' ? 'waiting' : 'stored';
  const streetTone = node === 'new' ? 'ok' : oldStreetTone;
  return [
    ...(isClosed ? [{ type: 'body', node, tone: 'waiting' } as const] : []),
    drawing === 'chef'
      ? person([-54, 0], occupant === 'Sam' ? 'Sam' : 'Leo', 'calm', pick(80, 58))
      : glyph([pick(-56, -54), 0], drawing, pick(68, 50)),
    token([x, pick(-34, -27)], run.getName(node), { tone: streetTone, look: 'solid', size: pick(16, 14) }),
    text([x, 3], occupant, { size: pick(18, 16) }),
    text([x, pick(34, 27)], count, { tone, size: pick(20, 17) }),
  ];
}

export const moveScene: Scene = {
  place(pick) {
    const phone = (at: Point): NodePlace => ({ at, shape: 'circle', size: pick([92, 92], [80, 80]) });
    const street = (at: Point): NodePlace => ({ at, shape: 'box', size: pick([196, 124], [170, 96]) });
    return {
      book: { at: pick([70, 190], [180, 30]), shape: 'box', size: pick([128, 160], [290, 50]) },
      nora: phone(pick([300, 62], [50, 178])),
      ben: phone(pick([300, 190], [180, 178])),
      ivy: phone(pick([300, 318], [310, 178])),
      old: street(pick([656, 92], [89, 349])),
      new: street(pick([656, 288], [271, 349])),
    };
  },

  draw: (run) => [
    ...drawBook(run),
    ...PHONES.filter((phone) => findNode(run, phone)).flatMap((phone) => drawPhone(run, phone)),
    ...STREETS.flatMap((street) => drawStreet(run, street)),
    {
      type: 'text',
      at: run.pick([8, 362], [6, 76]),
      text: run.pick('Ring: time until the copy expires', 'Ring: time left'),
      size: 14,
      align: 'start',
      isLight: true,
      tone: 'plain',
    },
  ],

  isIdleLink(a, b, run) {
    const [phone, other] = PHONES.includes(a) ? [a, b] : [b, a];
    return PHONES.includes(phone) && STREETS.includes(other) && getCachedAddress(run, phone) !== other;
  },

  drawMessage(message, { getName }) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    if (kind === 'lookup') return { text: 'Sam?', size: 14 };
    if (kind === 'address')
      return {
        text: getName(body.address ?? ''),
        tone: body.address === 'new' ? 'ok' : 'stored',
        look: 'solid',
        size: 14,
      };
    if (kind === 'order') return { text: 'order', tone: 'stored', size: 14 };
    return kind === 'confirmation'
      ? { glyph: 'pizza', size: 42 }
      : { text: 'not here', tone: 'waiting', size: 14 };
  },

  describeEvent({ trigger, entries, getName }) {
    const name = getName(trigger.node as string);
    const sent = entries.find((entry) => entry.type === 'sent');
    if (trigger.type === 'timer fired') {
      if (trigger.name === 'close') return `The hairdresser takes over ${name}.`;
      if (trigger.name === 'address expiry') return `${name} forgets the address.`;
      if (!sent) return null;
      return sent.kind === 'lookup'
        ? `${name} wants to order, and asks where Sam is.`
        : `${name} orders from ${getName(sent.to)}.`;
    }
    if (trigger.type !== 'delivered') return null;
    const { kind, body } = asMessage<OrdersMessages>(trigger);
    if (kind === 'address') return `${name} keeps “${getName(body.address ?? '')}”, counting from now.`;
    if (kind !== 'order') return null;
    return sent?.kind === 'wrong address'
      ? 'The hairdresser gets the order.'
      : `${name} bakes for ${getName(trigger.from)}.`;
  },
};
