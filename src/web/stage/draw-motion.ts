/** Draws what moves, as a pure function of the run and the time: messages, timers, clock hands and ripples. */

import { groups, sort } from 'd3-array';
import type { Point, Token } from '#/engine/contracts';
import type { QueueMark } from '#/engine/contracts/scene';
import { findLossTime, findPendingLossTime } from '#/engine/presentation/read-trace';
import type { Layout } from '#/engine/presentation/scenes';
import {
  type Entry,
  type EntryOf,
  getClockReadings,
  type MessageName,
  type MessageView,
  type Micros,
  type View,
} from '#/engine/sim';
import { clamp, getDirection, getDistance, getNormal, move } from '#/web/drawing/geometry';
import type { Box } from '#/web/drawing/place-labels';
import {
  arcPath,
  circlePath,
  getCirclePoint,
  group,
  path,
  polylinePath,
  type Shape,
} from '#/web/drawing/shapes';
import type { Player } from '#/web/player';
import { EFFECT_MS } from '#/web/player';
import { drawMark, drawTokens, getBodyPath, getColours, measureToken } from './draw-marks';
import { drawLostMessage, drawMessage, type MessageDrawing } from './draw-message';
import { getThinning } from './frame-monitor';
import { getWireMargin, hasTimer, listSceneBoxes } from './mark-boxes';
import { createTrack, getHalfExtent, placeFlights, type Surroundings, type Track } from './place-flights';
import { placeTags } from './place-tags';
import { findRoute, hasLongSetup, type Route, STREAM_WIDTH, type StageModel } from './stage-model';

/** The flight of a dot in a stream, at normal speed. */
const STREAM_FLIGHT_MS = 600;
/** A stream is thinned per direction, kind of dot and interval. The first dots of each stay, so nothing rare is lost. */
const THINNING_INTERVALS_PER_FLIGHT = 3;
const MIN_DOTS_PER_INTERVAL = 2;
/** From the middle of a crack to that of a message that it has stopped. */
const CRACK_MARGIN = 12;
const MAX_LANE = 28;
/** A message waits at its sender for this long, or for this share of its flight, so that the sender's change shows first. */
const DEPARTURE_MS = 160;
const MAX_DEPARTURE_SHARE = 0.2;
const STREAK_LENGTH = 36;
/** With more messages in flight, equal ones are drawn as copies, without labels. */
const CROWD_SIZE = 24;
const RIPPLE_MS = 550;
/** How far a ripple spreads from its node. Further out, it would cross the node's labels. */
const RIPPLE_REACH = 10;
const RIPPLE_WIDTH = 4;
/** A timer's arc turns amber below this share. */
const TIMER_WARNING = 0.3;

export interface PlacedMessage {
  readonly message: MessageView;
  readonly at: Point;
}

type Loss = MessageName & Pick<EntryOf<'dropped'>, 'at' | 'reason' | 'progress'>;
type PlacedFlight = ReturnType<typeof placeFlights>[number];

export interface Motion {
  /** The visible messages. Empty for a stream. */
  placeMessages(now: Micros): readonly PlacedMessage[];
  /** The room that messages, lasting losses and their labels take, each with its text or kind. */
  listBoxes(now: Micros): readonly (Box & { readonly name: string })[];
  /** @param thinning Draws one in this many dots of a dense stream. By default, it follows the frame rate. */
  draw(now: Micros, thinning?: number): readonly Shape[];
}

const getMessageKey = ({ from, to, kind, nth }: Omit<MessageName, 'copy'>): string =>
  `${from} ${to} ${kind} ${nth}`;

/** In a stream, opposite messages pass each other. */
function getLane({ link }: Route, token: Token): number {
  const { width, height } = measureToken(token);
  const [x, y] = getDirection(link.segment);
  // A wide message needs more room on a steep link.
  const reach = Math.abs(x) * Math.min(13, height / 2 + 1) + y ** 4 * Math.min(MAX_LANE, width / 2);
  return Math.max(reach, Math.min(13, height / 2 + 1));
}

/** Returns the distance from a message's middle to just ahead of it. */
const getReach = ({ link }: Route, size: Point): number =>
  6 + getHalfExtent(size, getDirection(link.segment));

/** The simulator loses a message halfway, which on a cut link is where it reaches the crack. */
function toDrawnProgress(route: Route, progress: number, size: Point): number {
  const { crackAt, link } = route;
  if (crackAt === null) return progress;
  const reach = getReach(route, size);
  return Math.min(1, 2 * progress) * Math.max(crackAt / 2, crackAt - reach / getDistance(...link.segment));
}

/**
 * A lost thing hops back, tumbles and fades. `age` goes from 0 to 1.
 * @param constrain Keeps it from falling through something.
 */
export const drawFall = (
  shapes: readonly Shape[],
  from: Point,
  side: number,
  age: number,
  constrain = (point: Point) => point,
): Shape =>
  group(constrain(move(from, [22 * side * age, 130 * age * age - 40 * age])), shapes, {
    rotation: 45 * side * age,
    opacity: clamp(1.6 * (1 - age)),
  });

const CROSS_GAP = 6;
const CROSS = [path('M-7-7L7 7M7-7L-7 7', { stroke: '--ink-2', width: 3 })];

/** Draws the trace behind a message, which shows its direction in a frame that stands still. */
function drawStreak({ track, distance, at, lane, scale }: PlacedFlight, fill: string): Shape[] {
  const length = Math.min(STREAK_LENGTH, distance - track.start);
  if (length <= track.halfLength) return [];
  const end = track.route.getPoint((distance - length) / track.length, lane / 2);
  const [normal, half] = [getNormal([end, at]), scale * Math.min(7, track.halfWidth)];
  return [path(polylinePath([move(at, normal, half), end, move(at, normal, -half)]), { fill, opacity: 0.3 })];
}

/** The length of a clock's hand, as a share of its dial's size. */
const HAND_LENGTH = 0.33;

/** Returns the tip of each clock's hand, by node. */
export const placeHands = ({ marks, view }: StageModel, now: Micros) =>
  marks.flatMap((mark) => {
    const node = view.nodes.find(({ id }) => id === mark.node);
    if (mark.type !== 'dial' || !node) return [];
    const { wall } = getClockReadings(node, { from: view.at, at: now });
    return { node: node.id, at: getCirclePoint(mark.at, HAND_LENGTH * mark.size, wall / mark.periodUs) };
  });

/** The clocks whose hands can be dragged: all, none, or that of one node. */
export type TurnableClocks = boolean | string;

export const canTurnClock = (turnable: TurnableClocks, node: string) =>
  turnable === true || turnable === node;

/** @param turnableClocks These get a handle on their hand. */
export function drawTimersAndDials(
  { marks, nodes, view, turned }: StageModel,
  now: Micros,
  turnableClocks: TurnableClocks = false,
): Shape[] {
  return marks.flatMap((mark): Shape[] => {
    const node = nodes.find(({ id }) => id === mark.node);
    if (!node) return [];
    if (mark.type === 'timer' && node.status === 'running') {
      const left = clamp((mark.dueAt - now) / mark.fullUs);
      const stroke = left < TIMER_WARNING ? '--amber' : '--ink-3';
      const d = arcPath(node.place.at, node.place.size[0] / 2 + 6, 0, left);
      return left > 0.004 ? [path(d, { stroke, width: 6 })] : [];
    }
    const nodeView = view.nodes.find(({ id }) => id === mark.node);
    if (mark.type !== 'dial' || !nodeView) return [];
    const radius = HAND_LENGTH * mark.size;
    // The clocks stand still while a hand is held, so that it stays under the pointer.
    const shownAt = turned?.at ?? now;
    const trueTurns = shownAt / mark.periodUs;
    const isHeld = turned?.node === node.id;
    const offsetUs = isHeld
      ? turned.offsetUs
      : getClockReadings(nodeView, { from: view.at, at: now }).wall - now;
    const wall = shownAt + offsetUs;
    const turns = wall / mark.periodUs;
    const getHand = (at: number) => polylinePath([mark.at, getCirclePoint(mark.at, radius, at)]);
    const digits: Shape = {
      type: 'text',
      text: String(Math.round(wall / 1000)),
      size: 0.18 * mark.size,
      isBold: true,
      at: getCirclePoint(mark.at, 0.22 * mark.size, turns + 0.5),
      align: 'middle',
      fill: '--ink',
    };
    const handle = circlePath(getCirclePoint(mark.at, radius, turns), 2.5 + mark.size / (isHeld ? 14 : 24));
    const hands = [
      ...(mark.hasDigits ? [digits] : []),
      path(`${arcPath(mark.at, radius, trueTurns, turns)}L${mark.at.join(' ')}z`, {
        fill: '--amber',
        opacity: 0.35,
      }),
      path(getHand(trueTurns), { stroke: '--ink-3', width: 1.5, dash: [2, 4] }),
      path(getHand(turns), { stroke: '--ink', width: 2 + mark.size / 50 }),
      path(circlePath(mark.at, 2 + mark.size / 40), { fill: '--ink' }),
      ...(canTurnClock(turnableClocks, node.id) ? [path(handle, { fill: '--plum' })] : []),
    ];
    return [group([0, 0], hands, { opacity: node.status === 'crashed' ? 0.3 : 1 })];
  });
}

interface StreamDot {
  readonly sentAt: Micros;
  readonly flightUs: Micros;
  readonly route: Route;
  readonly lane: number;
  /** How far it is ahead halfway, as a share of the way, so that dots that leave together don't form a line. */
  readonly lead: number;
  /** How many equal dots left on its route before it, in the same thinning interval. */
  readonly rank: number;
  /** The share of the way at which it is lost, or 1. */
  endsAt: number;
}

/**
 * Returns a function that draws a sample of the messages that were sent lately. Their real flight is too short to
 * see. Each call reads only the entries that are new since the last.
 */
function createStream(player: Player, model: StageModel, getRoute: (entry: MessageName) => Route | null) {
  const { scene, sceneRun, view } = model;
  const baseFlightUs = (STREAM_FLIGHT_MS * player.scenario.playbackUsPerSecond) / 1000;
  const width = scene.streamWidth ?? STREAM_WIDTH;
  const hasDelay = model.links.some(({ delayUs }) => delayUs > 0);
  const batches = new Map<string, { token: Token; dots: StreamDot[] }>();
  const byMessage = new Map<string, { size: Point; dot: StreamDot }>();
  const intervalUs = baseFlightUs / THINNING_INTERVALS_PER_FLIGHT;
  const dotCounts = new Map<string, number>();
  // Reading starts with a whole interval, so that a dot has the same rank in the next model.
  const firstInterval = Math.floor((view.at - (hasDelay ? 2 : 1) * baseFlightUs) / intervalUs);
  let last = { id: -1, at: firstInterval * intervalUs - 1 };

  function add(entry: Entry): void {
    if ((entry.type !== 'sent' && entry.type !== 'dropped') || entry.nth % (scene.sampleEvery ?? 1) !== 0)
      return;
    if (entry.type === 'dropped') {
      const lost = byMessage.get(getMessageKey(entry));
      if (lost) lost.dot.endsAt = toDrawnProgress(lost.dot.route, Math.min(entry.progress, 0.7), lost.size);
      return;
    }
    const [token, route] = [scene.drawMessage(entry, sceneRun), getRoute(entry)];
    if (!token || !route) return;
    const flightUs = baseFlightUs + Math.min(route.link.delayUs, baseFlightUs);
    const lane =
      token.glyph || token.text ? getLane(route, token) : 7 + (((entry.nth * 7) % 11) * width) / 10;
    // From a quarter on, a dot would overshoot.
    const maxLead = Math.min(0.24, width / 2 / getDistance(...route.link.segment));
    const lead = (((entry.nth * 4) % 9) / 4 - 1) * maxLead;
    const key = `${token.tone} ${token.look} ${token.size} ${token.glyph} ${token.text}`;
    const interval = `${key} ${entry.from} ${entry.to} ${Math.floor(entry.at / intervalUs)}`;
    const rank = dotCounts.get(interval) ?? 0;
    dotCounts.set(interval, rank + 1);
    // A dot may reach a crack before the trace says that its message is lost.
    const { width: tokenWidth, height } = measureToken(token);
    const size: Point = [tokenWidth, height];
    const endsAt = toDrawnProgress(route, 1, size);
    const dot = { sentAt: entry.at, flightUs, route, lane, lead, rank, endsAt };
    if (!batches.has(key)) batches.set(key, { token, dots: [] });
    batches.get(key)?.dots.push(dot);
    byMessage.set(getMessageKey(entry), { size, dot });
  }

  return (now: Micros, thinning: number): readonly Shape[] => {
    const entries = player.entriesSince(last.at);
    for (const entry of entries) if (entry.id > last.id) add(entry);
    last = entries.at(-1) ?? last;
    // Sorted, so that the order doesn't depend on when reading began.
    return [...batches.keys()].sort().flatMap((key) => {
      const { token, dots } = batches.get(key) as { token: Token; dots: StreamDot[] };
      const points: Point[] = [];
      for (const { sentAt, flightUs, route, lane, lead, rank, endsAt } of dots) {
        if (rank >= MIN_DOTS_PER_INTERVAL && rank % thinning !== 0) continue;
        const progress = (now - sentAt) / flightUs;
        if (progress < 0 || progress >= 1) continue;
        const flown = Math.min(progress, endsAt);
        const point = route.getPoint(flown + 4 * lead * flown * (endsAt - flown), lane);
        const fallen = progress > endsAt ? move(point, [0, 200], (progress - endsAt) ** 2) : point;
        points.push(route.clampToCrack(fallen, CRACK_MARGIN));
      }
      return drawTokens(points, token);
    });
  };
}

/** Equal glyphs become copies, because a crowd of paths takes most of a frame to paint. */
function drawQueueMarks(marks: readonly QueueMark[]): Shape[] {
  return groups(marks, ({ at, ...look }) => JSON.stringify(look)).flatMap(([key, equal]): Shape[] => {
    const mark = equal[0] as QueueMark;
    const shapes = drawMark(mark);
    const points = equal.map(({ at }) => at);
    const isSingleGlyph = mark.type === 'glyph' && shapes.length === 1;
    return isSingleGlyph
      ? [{ type: 'copies', points, shapes, size: [mark.size + 2, mark.size + 2], key }]
      : points.map((at) => group(at, shapes));
  });
}

/** Returns a function that draws the scene's queues at the cursor. Its result is the same array until they change. */
export function createQueueDrawer(player: Player, layout: Layout): () => readonly Shape[] {
  let last: { readonly view: View; readonly shapes: readonly Shape[] } | undefined;
  return () => {
    const view = player.view();
    if (last?.view === view) return last.shapes;
    const previous = last;
    const marks = player.scene.drawQueues?.(player.sceneRun(layout)) ?? [];
    last = { view, shapes: drawQueueMarks(marks) };
    // On a slow CPU, reading and painting don't fit into one frame.
    return (previous && player.store.getState().mode === 'playing' ? previous : last).shapes;
  };
}

export interface MotionOptions {
  readonly turnableClocks?: TurnableClocks;
  /** Shows the last loss on each link crossed out, for a frame on which playback stays. */
  readonly keepsLosses?: boolean;
}

/** Finds the ways of messages and their labels through one drawing of the scene, each when it is first needed. */
export function createTrackFinder(model: StageModel) {
  const routes = new Map<string, Route | null>();
  const getRoute = (ref: MessageName) => {
    const key = `${ref.from} ${ref.to}`;
    if (!routes.has(key)) routes.set(key, findRoute(model, ref));
    return routes.get(key) ?? null;
  };
  const tracks = new Map<string, Track>();
  let surroundings: Surroundings | undefined;
  function getTrack(name: MessageName, route: Route, token: Token, draw: (token: Token) => MessageDrawing) {
    const key = `${name.from} ${name.to} ${draw === drawMessage} ${JSON.stringify(token)}`;
    surroundings ??= { size: model.size, obstacles: listSceneBoxes(model), tags: placeTags(model) };
    if (!tracks.has(key))
      tracks.set(
        key,
        createTrack(
          route,
          draw(token),
          [
            getWireMargin(model.marks, name.from, route.getPoint(0, 0)),
            getWireMargin(model.marks, name.to, route.getPoint(1, 0)),
          ],
          surroundings,
        ),
      );
    return tracks.get(key) as Track;
  }

  return { getRoute, getTrack };
}

/**
 * Prepares the motion between the model's event and the next. Most of that is finding tracks, so events that share a
 * drawing should share its track finder.
 */
export function createMotion(
  player: Player,
  model: StageModel,
  { turnableClocks = false, keepsLosses = false }: MotionOptions = {},
  { getRoute, getTrack } = createTrackFinder(model),
): Motion {
  const { scene, sceneRun, view, nodes } = model;
  const usPerMs = player.scenario.playbackUsPerSecond / 1000;
  const { hasEnded } = sceneRun;
  const isStream = scene.sampleEvery !== undefined;
  const drawStream = isStream && !hasEnded ? createStream(player, model, getRoute) : null;

  const commands = player.recording.pinnedTrace;
  const shown = sort(isStream ? [] : view.messages, ({ arrivesAt }) => arrivesAt).flatMap((message) => {
    const [token, route] = [scene.drawMessage(message, sceneRun), getRoute(message)];
    if (!token || !route || (hasEnded && message.status === 'in flight')) return [];
    const lostAt = findPendingLossTime(commands, message);
    return { message, token, lostAt, track: getTrack(message, route, token, drawMessage) };
  });
  const isCrowded = shown.length > CROWD_SIZE;
  const flights = shown.map((flight, i) => {
    // Different messages that leave together take turns with the sides of their wire.
    const isCompanion = ({ message, track }: typeof flight) =>
      track.route === flight.track.route &&
      track !== flight.track &&
      message.leftAt === flight.message.leftAt;
    const earlier = isCrowded ? [] : shown.slice(0, i);
    const isRepeat = earlier.some(({ track }) => track === flight.track);
    const isStopping = flight.message.status !== 'in flight' || flight.track.route.crackAt !== null;
    return { ...flight, isRepeat, isStopping, side: earlier.filter(isCompanion).length };
  });
  function getDistanceFlown({ message, track, lostAt }: (typeof shown)[number], now: Micros): number {
    const { status, leftAt, arrivesAt } = message;
    const { route, start, end, length, body } = track;
    if (status !== 'in flight') return start + Math.min(0.85, message.progress) * (end - start);
    const flightUs = Math.max(1, lostAt === null ? arrivesAt - leftAt : 2 * (lostAt - leftAt));
    const waitUs = Math.min(DEPARTURE_MS * usPerMs, MAX_DEPARTURE_SHARE * flightUs);
    // It makes up for the wait in the first half, because the simulator loses a message halfway.
    const elapsedUs = Math.min(now - leftAt, ((now - leftAt - waitUs) * flightUs) / (flightUs - 2 * waitUs));
    const flown = clamp(elapsedUs / flightUs);
    if (route.crackAt === null) return start + flown * (end - start);
    return Math.max(start, length * toDrawnProgress(route, flown, body.size));
  }

  const since = view.at - EFFECT_MS * usPerMs;
  const recent: readonly Entry[] = isStream
    ? player.pinnedEntries().filter(({ at }) => at >= since)
    : sceneRun.getRecentEntries(EFFECT_MS * usPerMs);
  const findSent = (name: MessageName) => {
    const key = getMessageKey(name);
    return player
      .trace()
      .findLast((other): other is EntryOf<'sent'> => other.type === 'sent' && getMessageKey(other) === key);
  };
  const findToken = (name: MessageName) => {
    const sent = findSent(name);
    return sent ? scene.drawMessage(sent, sceneRun) : null;
  };
  /** Lists the recent losses, and those that a cut is about to cause, at the times at which the timeline has them. */
  function listLosses(): Loss[] {
    const recorded = recent
      .filter((entry) => entry.type === 'dropped')
      .map((entry) => {
        const sent = entry.reason === 'cut' ? findSent(entry) : undefined;
        return { ...entry, at: (sent && findLossTime(commands, sent, 'cut', entry.at)) ?? entry.at };
      });
    const pending = shown.flatMap(({ message, lostAt }): Loss[] =>
      lostAt === null ? [] : [{ ...message, at: lostAt, reason: 'cut', progress: 0.5 }],
    );
    return [...recorded, ...pending];
  }
  const placeLoss = (entry: Loss) => {
    const [token, route] = [findToken(entry), getRoute(entry)];
    if (!token || !route) return [];
    const isAtCrack = entry.reason === 'cut' && Math.abs(entry.progress - 0.5) < 0.01;
    const { body } = drawMessage(token);
    const progress = isAtCrack ? toDrawnProgress(route, entry.progress, body.size) : entry.progress;
    const from = route.getPoint(clamp(progress, 0.1, 0.9), 0);
    const direction = getDirection([route.getPoint(0, 0), route.getPoint(1, 0)]);
    const side = direction[0] < 0 ? 1 : -1;
    // The message would hide a cross in its middle for half of its fall.
    const ahead = move(from, direction, getReach(route, body.size) + CROSS_GAP);
    const constrain = isAtCrack ? (point: Point) => route.clampToCrack(point, CRACK_MARGIN) : undefined;
    return [
      {
        startsAt: entry.at,
        shapes: body.shapes,
        from,
        ahead,
        side,
        constrain,
        reason: entry.reason,
      },
    ];
  };
  const falls = keepsLosses ? [] : listLosses().flatMap(placeLoss);
  function listLastingLosses() {
    if (isStream || !(keepsLosses || hasEnded) || hasLongSetup(player)) return [];
    const losses = player.trace().filter((entry) => entry.type === 'dropped');
    // A learner's drops explain the result, so they stay at the end of a try.
    if (!keepsLosses) return losses.filter(({ reason }) => reason === 'dropped manually');
    const latest = groups(losses, (loss) => getRoute(loss)?.link).flatMap(([, onLink]) => {
      // A crack already shows what a cut link does.
      const last = onLink.findLast((loss) => loss.reason !== 'cut' && findToken(loss));
      // A message that a crashed node has lost would cover that node.
      return last ? { ...last, progress: 0.5 } : [];
    });
    // Beside other losses, those that a crash explains would only bury the last frame.
    return losses.length > 1 ? latest.filter(({ reason }) => reason !== 'receiver down') : latest;
  }
  const drops = listLastingLosses().flatMap((loss) => {
    const [token, route] = [findToken(loss), getRoute(loss)];
    if (!token || !route) return [];
    const track = getTrack(loss, route, token, drawLostMessage);
    const progress = toDrawnProgress(route, clamp(loss.progress, 0.3, 0.7), track.body.size);
    return {
      message: null,
      token,
      track,
      side: 0,
      isRepeat: false,
      isStopping: true,
      distance: progress * track.length,
    };
  });

  const listFlights = (now: Micros) => flights.filter(({ lostAt }) => lostAt === null || now <= lostAt);
  const placeAll = (now: Micros) =>
    placeFlights([
      ...drops,
      ...(isCrowded ? [] : listFlights(now)).map((flight) => ({
        ...flight,
        distance: getDistanceFlown(flight, now),
      })),
    ]);
  /** A crowd keeps right, and doesn't queue. */
  const placeCrowd = (now: Micros) =>
    (isCrowded ? listFlights(now) : []).map((flight) => {
      const { route, length, halfWidth } = flight.track;
      return { ...flight, at: route.getPoint(getDistanceFlown(flight, now) / length, halfWidth) };
    });
  function drawMessages(now: Micros): readonly Shape[] {
    const placed = placeAll(now);
    return [
      ...groups(placeCrowd(now), ({ track }) => track).map(
        ([{ body }, equal]): Shape => ({
          type: 'copies',
          points: equal.map(({ at }) => at),
          shapes: body.shapes,
          size: move(body.size, [4, 4]),
          key: `message ${JSON.stringify(equal[0]?.token)}`,
        }),
      ),
      ...placed.flatMap((flight) =>
        flight.message?.status === 'in flight' && !flight.isRepeat
          ? drawStreak(flight, getColours(flight.token.tone).shape)
          : [],
      ),
      ...placed.flatMap(({ track, labelBox }) =>
        labelBox ? group(labelBox.at, track.label?.shapes ?? []) : [],
      ),
      ...placed.map(({ at, track, scale }) => group(at, track.body.shapes, { scale })),
    ];
  }

  const arrivals = recent.flatMap((entry) => {
    const place = nodes.find(({ id }) => id === entry.node)?.place;
    const token =
      entry.type === 'delivered' && !player.isRoutine(entry) ? scene.drawMessage(entry, sceneRun) : null;
    if (!place || !(token || entry.type === 'crashed' || entry.type === 'restarted')) return [];
    // It would look like a part of the timer's ring.
    if (hasTimer(model.marks, String(entry.node))) return [];
    const room = Math.min(
      ...place.at.map((at, i) => Math.min(at, (model.size[i] ?? 0) - at) - (place.size[i] ?? 0) / 2),
    );
    const reach = Math.min(RIPPLE_REACH, room - RIPPLE_WIDTH / 2);
    return [{ startsAt: entry.at, place, reach, stroke: getColours(token?.tone).shape }];
  });
  // One per node is enough, and in heavy traffic more would pile up.
  const ripples = [...new Map(arrivals.map((ripple) => [ripple.place, ripple])).values()];

  return {
    placeMessages: (now) =>
      [...placeAll(now), ...placeCrowd(now)].flatMap(({ message, at }) => (message ? { message, at } : [])),
    listBoxes: (now) =>
      placeAll(now).flatMap(({ token, at, size, labelBox }) => {
        const name = token.text ?? token.glyph ?? 'dot';
        return [
          { name: `message “${name}”`, at, size },
          ...(labelBox ? [{ name: `label “${name}”`, ...labelBox }] : []),
        ];
      }),
    draw(now, thinning = getThinning(player)) {
      const getAge = (startsAt: Micros, durationMs: number) =>
        hasEnded ? 1 : (now - startsAt) / (durationMs * usPerMs);
      return [
        ...(thinning > 1 || keepsLosses ? [] : ripples).flatMap(({ startsAt, place, reach, stroke }) => {
          const age = getAge(startsAt, RIPPLE_MS);
          return age < 1
            ? path(getBodyPath(place, reach * (0.25 + 0.75 * Math.sqrt(clamp(age)))), {
                stroke,
                width: RIPPLE_WIDTH,
                opacity: 0.5 * (1 - age),
              })
            : [];
        }),
        ...drawTimersAndDials(model, now, turnableClocks),
        ...(drawStream?.(now, thinning) ?? []),
        ...falls.flatMap(({ startsAt, shapes, from, ahead, side, constrain, reason }) => {
          const age = clamp(getAge(startsAt, EFFECT_MS));
          if (age === 1 || now < startsAt) return [];
          const hasCross = reason === 'lost' || reason === 'dropped manually';
          return [
            ...(hasCross ? [group(ahead, CROSS, { opacity: clamp(3 * (1 - age)) })] : []),
            drawFall(shapes, from, side, age, constrain),
          ];
        }),
        ...drawMessages(now),
      ];
    },
  };
}
