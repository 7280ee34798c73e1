/** The scene of Nora's trip: the site's votes and log, the locked room and seat, and who has them in the end. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, RequestRecord } from '#/engine/sim';
import type { CoordinatorState } from './coordinator';
import { isAborted } from './spec';
import { type BookingDisk, type BookingMessages, type BookingParams, SOLD_OUT } from './types';

const ITEMS = [
  { node: 'hotel', name: 'room', glyph: 'bed' },
  { node: 'airline', name: 'seat', glyph: 'seat' },
] as const;
type Item = (typeof ITEMS)[number];

const getNode = ({ view }: SceneRun, id: string) => view.nodes.find((node) => node.id === id) as NodeView;
const getDisk = (run: SceneRun, id: string) => getNodeDisk<BookingDisk>(getNode(run, id));
const findRequest = ({ history }: SceneRun, id: string) => history.requests.find(({ node }) => node === id);
const ITEM_SIZE = 40;
const getItemPoint = ({ at }: SceneRun, { node }: Item) => at(node, 0, 11);

function drawTimer(run: SceneRun, node: string, name: string): Mark[] {
  const timer = getNode(run, node).timers.find((candidate) => candidate.name === name);
  return timer ? [{ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt }] : [];
}

function drawSite(run: SceneRun): Mark[] {
  const { at } = run;
  const node = 'site';
  const votes = getNodeState<CoordinatorState>(getNode(run, node))?.votes ?? {};
  const { log } = getDisk(run, node);
  const isDecided = log === 'commit' || log === 'abort';
  const pips = ITEMS.map((item, i): Mark => {
    const vote = votes[item.node];
    return {
      type: 'token',
      node,
      text: vote,
      size: 15,
      width: 34,
      height: 24,
      at: at(node, (i - 0.5) * 37, 1),
      ...(vote ? { look: 'tint', tone: vote === 'yes' ? 'ok' : 'plain' } : { look: 'ghost' }),
      alt: vote ? `the ${item.node} voted ${vote}` : '',
    };
  });
  return [
    { type: 'text', node, at: at(node, 0, -24), text: 'Site', size: 17 },
    ...pips,
    { type: 'text', node, at: at(node, 0, 24), text: 'votes', size: 15, isLight: true, alt: '' },
    ...drawTimer(run, node, 'timeout'),
    // The log is on disk, so it doesn't fade with a crashed site.
    { type: 'text', at: at(node, 98, -36), text: 'Site’s log', isLight: true, alt: '' },
    {
      type: 'token',
      size: 15,
      width: 88,
      height: 28,
      at: at(node, 98, -10),
      ...(isDecided ? { text: log, tone: 'stored', look: 'tint' } : { text: 'undecided', look: 'ghost' }),
      alt: `Site’s log: ${isDecided ? log : 'no decision'}`,
    },
  ];
}

function drawParticipant(run: SceneRun, item: Item): Mark[] {
  const { at, mark, history, view } = run;
  const { node, glyph, name } = item;
  const { status, buyer } = getDisk(run, node);
  const writes = getEffects(history, 'status').filter((write) => write.node === node);
  const isFull = node === 'hotel' && getRunParams<BookingParams>(view).isFirstSoldOut;
  const isLocked = status === 'prepared';
  const tone = status === 'committed' ? 'ok' : mark(writes, isLocked ? 'waiting' : undefined);
  const isGone = isFull || buyer !== undefined;
  const unlockedText = status === 'committed' ? `${name} booked` : status;
  const text = isLocked ? `${name} locked` : unlockedText;
  const marks: (Mark | false)[] = [
    tone !== undefined && { type: 'body', node, tone },
    { type: 'text', node, at: at(node, 0, -18), text: run.getName(node), size: 16 },
    {
      type: 'glyph',
      node,
      glyph,
      size: ITEM_SIZE,
      count: isGone ? 0 : 1,
      at: getItemPoint(run, item),
      alt: isGone ? `no ${name} left` : '',
    },
    isLocked && { type: 'glyph', node, glyph: 'lock', size: 26, at: at(node, 16, 16) },
    text !== undefined && { type: 'text', node, at: at(node, 0, 58), text, tone },
  ];
  return [...marks.filter((shown) => shown !== false), ...drawTimer(run, node, 'give-up')];
}

/** Returns what a customer says about a request. */
function describeAnswer(request: RequestRecord): { text: string; tone: SceneTone } {
  if (request.outcome === 'open') return { text: 'Waiting…', tone: 'waiting' };
  if (request.outcome === 'unknown') return { text: 'No answer', tone: 'failed' };
  if (request.outcome === 'ok') return { text: 'Booked', tone: 'ok' };
  return { text: request.observation?.value === SOLD_OUT ? 'Sold out' : 'Aborted', tone: 'failed' };
}

/** Nora is no node: she stands beside the site, with what she has of her trip, and what she lacks. */
function drawNora(run: SceneRun): Mark[] {
  const { mark } = run;
  const at: Point = [114, 60];
  const trip = findRequest(run, 'site');
  const answer = trip && describeAnswer(trip);
  const statuses = ITEMS.map(({ node }) => getDisk(run, node).status);
  const harm = mark(trip, undefined);
  const missing = ITEMS.filter((_, i) => harm && statuses[i] !== 'committed' && statuses[i] !== 'prepared');
  const parts = ITEMS.flatMap((item, i): Mark[] => {
    const status = statuses[i];
    const isBooked = status === 'committed';
    const slot: Point = [24 + 42 * i, 60];
    const glyph = { type: 'glyph', glyph: item.glyph, size: ITEM_SIZE } as const;
    return [
      ...(missing.includes(item)
        ? [{ ...glyph, at: slot, count: 0, tone: harm, alt: `Nora has no ${item.name}` }]
        : []),
      // It waits behind the participant's own drawing, so that it glides to Nora with the commit.
      ...(isBooked || status === 'prepared'
        ? [
            {
              ...glyph,
              key: item.name,
              at: isBooked ? slot : getItemPoint(run, item),
              alt: isBooked ? `Nora has a ${item.name}` : '',
            },
          ]
        : []),
    ];
  });
  // Nora holds what was booked, so she sees the gap beside it.
  const hasHalfATrip = statuses.includes('committed') && statuses.some(isAborted);
  const mood = hasHalfATrip ? 'upset' : getMood(trip);
  const title = missing[0] ? `no ${missing.length > 1 ? 'trip' : missing[0].name}` : 'her trip';
  const tray: Mark[] = [
    { type: 'token', at: [45, 60], width: 88, height: 48 },
    { type: 'text', at: [45, 96], text: title, tone: missing[0] && harm, isLight: !missing[0], alt: '' },
  ];
  return [
    ...(missing[0] || statuses.includes('committed') ? tray : []),
    { type: 'person', at, name: 'Nora', mood, size: 50 },
    { type: 'arrow', at: [at[0] + 34, 58], to: run.at('site', -50, 6) },
    { type: 'text', at: [at[0], at[1] + 36], text: 'Nora', size: 16 },
    ...(answer
      ? [
          {
            type: 'token',
            at: [120, 15],
            tail: at,
            text: hasHalfATrip ? 'Half a trip?' : answer.text,
            tone: mark(trip, answer.tone),
          } as const,
        ]
      : []),
    ...parts,
  ];
}

function drawBen(run: SceneRun): Mark[] {
  const { at, mark, history } = run;
  const node = 'ben';
  const purchase = findRequest(run, node);
  const isDown = run.view.nodes.some(({ id, status }) => id === node && status === 'crashed');
  const answer = purchase && !(isDown && purchase.outcome === 'open') ? describeAnswer(purchase) : undefined;
  const marks: (Mark | false)[] = [
    {
      type: 'person',
      node,
      at: at(node),
      name: 'Ben',
      mood: getMood(purchase),
      size: 52,
    },
    { type: 'text', node, at: at(node, 0, 37), text: 'Ben', size: 16 },
    answer !== undefined && {
      type: 'token',
      node,
      text: run.hasEnded && purchase?.outcome === 'open' ? 'Is it free or not?' : answer.text,
      tail: at(node),
      at: at(node, 10, -50),
      tone: mark(getEffects(history, 'buyer'), answer.tone),
    },
    purchase?.outcome === 'ok' && {
      type: 'glyph',
      node,
      glyph: 'seat',
      size: 44,
      alt: 'has the seat',
      at: at(node, -46, 4),
    },
  ];
  return marks.filter((shown) => shown !== false);
}

function describeSiteEvent({ trigger, entries }: SceneEvent): string | null {
  const sent = entries.find((entry) => entry.type === 'sent');
  if (trigger.type === 'timer fired')
    return trigger.name === 'timeout'
      ? 'The site lacks a vote, and aborts.'
      : `The site sends “${sent?.kind}” to the airline.`;
  if (trigger.type !== 'delivered' || trigger.kind !== 'vote') return null;
  return sent
    ? `The site decides to ${sent.kind}, and tells the hotel.`
    : `The site gets the ${trigger.from}’s vote.`;
}

function describeEvent(event: SceneEvent): string | null {
  const { trigger, entries, after } = event;
  if (trigger.node === 'site') return describeSiteEvent(event);
  const item = ITEMS.find(({ node }) => node === trigger.node);
  if (trigger.type === 'timer fired' && item)
    return trigger.name === 'give-up'
      ? `The ${item.node} gives up, and unlocks the ${item.name}.`
      : `The ${item.node} asks for the decision.`;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<BookingMessages>(trigger);
  if (kind === 'result') return body.isBooked ? 'Ben gets the seat.' : 'Ben hears “sold out”.';
  if (!item) return null;
  const { node, name } = item;
  const isLocked = getNodeDisk<BookingDisk>(after.nodes.find(({ id }) => id === node)).status === 'prepared';
  if (kind === 'purchase') return isLocked ? 'The seat is locked, so Ben has to wait.' : null;
  if (!entries.some(({ type }) => type === 'persisted'))
    return `The ${node} has already finished, and ignores this.`;
  if (kind === 'prepare')
    return isLocked
      ? `The ${node} locks the ${name}, and votes yes.`
      : `The ${node} has no ${name} left, and votes no.`;
  return kind === 'commit' ? `The ${node} books the ${name} for Nora.` : `The ${node} aborts Nora’s booking.`;
}

export const bookingScene: Scene = {
  size: [448, 260],
  maxBend: 12,
  place: () => ({
    site: { at: [232, 52], shape: 'circle', size: [84, 84] },
    hotel: { at: [60, 184], shape: 'circle', size: [76, 76] },
    airline: { at: [388, 184], shape: 'circle', size: [76, 76] },
    ben: { at: [206, 213], shape: 'none', size: [48, 48] },
  }),

  draw: (run) => [
    ...drawNora(run),
    ...drawSite(run),
    ...ITEMS.flatMap((item) => drawParticipant(run, item)),
    ...drawBen(run),
  ],

  drawMessage(message): Token {
    const { kind, body } = asMessage<BookingMessages>(message);
    switch (kind) {
      case 'prepare':
        return { text: kind, tone: 'stored' };
      case 'vote':
        return { text: body, tone: body === 'yes' ? 'ok' : 'plain', look: 'solid' };
      case 'commit':
      case 'abort':
        return { text: kind, tone: 'stored', look: 'solid', size: 17 };
      case 'inquiry':
        return { text: 'any news?', tone: 'waiting' };
      case 'purchase':
        return { text: 'buy seat' };
      case 'result':
        return body.isBooked ? { glyph: 'seat', size: 28 } : { text: SOLD_OUT };
    }
  },

  describeEvent,
};
