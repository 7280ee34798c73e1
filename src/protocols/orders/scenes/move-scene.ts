/** A kitchen moves: each phone's cached address, between the address book and the two streets. */

import type { Mark, NodePlace, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount, formatDuration } from '#/engine/text';
import type { AppState } from '../app';
import { countMisdirected, getOrderHistories, getRecorded } from '../order-outcomes';
import type { OrdersDisk, OrdersMessages } from '../types';
import { createMarks, drawTimer, findNode, getCustomerMood } from './order-marks';

const PHONES = ['nora', 'ben', 'ivy'];
const STREETS = ['old', 'new'];
/** A street's name. */
const SIGN = { size: 15, width: 58, height: 22, look: 'solid' } as const;

const getDisk = (run: SceneRun, node: string) => getNodeDisk<OrdersDisk>(findNode(run, node));
const getCachedAddress = (run: SceneRun, node: string) =>
  getNodeState<AppState>(findNode(run, node))?.addressCache.address;
const getListedAddress = (run: SceneRun) => getDisk(run, 'book').address ?? 'old';

const getStreetTone = (street: string | null) => (street === 'new' ? 'ok' : 'stored');

/** A lone customer has room for a face, and for words that say what the address is. */
function drawPhone(run: SceneRun, node: string): Mark[] {
  const { getName, history, params, view } = run;
  const { text, person, token } = createMarks(run, node);
  const address = getCachedAddress(run, node);
  const drawAddress = (y: number) =>
    address
      ? token([0, y], getName(address), {
          ...SIGN,
          tone: getStreetTone(address),
          alt: `has cached ${getName(address)}`,
        })
      : token([0, y], '?', { ...SIGN, look: 'ghost', alt: 'has cached nothing' });
  const timer = address ? drawTimer(run, node, 'address expiry') : [];
  if (getRoleNodes(view, 'app').length > 1)
    return [...timer, text([0, -15], getName(node), { size: 15 }), drawAddress(6)];
  const caption = { size: 15, isLight: true };
  return [
    ...timer,
    person([0, -9], getName(node), getCustomerMood(getOrderHistories(history)), 44),
    text([0, 22], getName(node), { size: 15 }),
    ...(address
      ? [drawAddress(60), text([0, 84], `kept for ${formatDuration(Number(params.addressTtlUs))}`, caption)]
      : [text([0, 54], 'asks first', { ...caption, alt: 'has cached nothing' })]),
  ];
}

function drawBook(run: SceneRun): Mark[] {
  const { getName, history } = run;
  const { text, glyph, token } = createMarks(run, 'book');
  const address = getListedAddress(run);
  const lookups = getRecorded(history, 'address looked up').length;
  return [
    text([0, -40], 'Address', { size: 15 }),
    text([0, -23], 'book', { size: 15 }),
    glyph([0, 4], 'book', 36),
    token([0, 37], getName(address), {
      ...SIGN,
      tone: getStreetTone(address),
      alt: `lists ${getName(address)}`,
    }),
    text([-34, 68], formatCount(lookups, 'lookup'), { size: 15, align: 'start', isLight: true }),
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
    ? (['chef', 'still open'] as const)
    : (['scissors', 'Hairdresser'] as const);
}

function drawStreet(run: SceneRun, node: string): Mark[] {
  const { history, mark } = run;
  const { text, glyph, person, token } = createMarks(run, node);
  const [drawing, occupant] = getOccupant(run, node);
  const pizzas = getEffects(history, 'ledger').filter((effect) => effect.node === node);
  const isClosed = drawing === 'scissors';
  const misdirected = countMisdirected(history);
  const [count, tone] = isClosed
    ? [
        formatCount(misdirected, 'order'),
        mark(
          getRecorded(history, 'order misdirected'),
          misdirected > 0 ? ('failed' as const) : ('plain' as const),
        ),
      ]
    : [formatCount(pizzas.length, 'pizza'), mark(pizzas, 'plain' as const)];
  // A result counts the pizzas of both kitchens, so those of the closed one stay in sight.
  const hasPast = isClosed && pizzas.length > 0;
  const lift = hasPast ? 15 : 0;
  return [
    drawing === 'chef'
      ? person([0, -7], occupant === 'Sam' ? 'Sam' : 'Leo', 'calm', 38)
      : glyph([0, -9 - lift / 3], drawing, 36 - (2 * lift) / 3),
    token([0, -41], run.getName(node), { ...SIGN, tone: getStreetTone(node) }),
    text([0, 22 - lift], occupant, { size: 14, isLight: true }),
    text([0, 41 - 1.1 * lift], count, { tone, size: 15 }),
    ...(hasPast
      ? [text([0, 42], `${formatCount(pizzas.length, 'pizza')} before`, { size: 14, isLight: true })]
      : []),
  ];
}

export const moveScene: Scene = {
  size: [420, 240],
  maxBend: 20,
  place(_pick, nodes) {
    const phones = nodes.filter(({ role }) => role === 'app');
    const diameter = phones.length > 1 ? 64 : 72;
    const phone = (row: number): NodePlace => ({
      at: [193, (240 * (row + 0.5)) / phones.length],
      shape: 'circle',
      size: [diameter, diameter],
    });
    const street = (at: Point): NodePlace => ({ at, shape: 'box', size: [104, 112] });
    return {
      book: { at: [37, 120], shape: 'box', size: [70, 108] },
      ...Object.fromEntries(phones.map(({ id }, row) => [id, phone(row)])),
      old: street([366, 58]),
      new: street([366, 182]),
    };
  },

  draw: (run) => [
    ...drawBook(run),
    ...PHONES.filter((phone) => findNode(run, phone)).flatMap((phone) => drawPhone(run, phone)),
    ...STREETS.flatMap((street) => drawStreet(run, street)),
  ],

  isIdleLink(a, b, run) {
    const [phone, other] = PHONES.includes(a) ? [a, b] : [b, a];
    if (!PHONES.includes(phone) || !STREETS.includes(other)) return false;
    return (getCachedAddress(run, phone) ?? getListedAddress(run)) !== other;
  },

  drawMessage(message, { getName }) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    if (kind === 'lookup') return { text: 'where?', size: 14 };
    if (kind === 'address')
      return {
        text: getName(body.address ?? ''),
        tone: getStreetTone(body.address),
        look: 'solid',
        size: 14,
      };
    if (kind === 'order') return { text: 'order', tone: 'stored', size: 14 };
    return kind === 'confirmation'
      ? { glyph: 'pizza', size: 28 }
      : { text: 'not here', tone: 'failed', size: 14 };
  },

  describeEvent({ trigger, entries, getName }) {
    const name = getName(trigger.node as string);
    const sent = entries.find((entry) => entry.type === 'sent');
    if (trigger.type === 'timer fired') {
      if (trigger.name === 'close') return `The hairdresser takes over ${name}.`;
      if (trigger.name === 'address expiry') return `${name} forgets the address.`;
      if (!sent) return null;
      return sent.kind === 'lookup'
        ? `${name} asks where to order.`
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
