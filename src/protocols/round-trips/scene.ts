/** The scene of the menu: the wire grows with the distance, dishes fill the phone, and two bars split the wait. */

import { getMood } from '#/engine/contracts/mood';
import type { GlyphName, Mark, Point, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { formatCount } from '#/engine/text';
import type { MenuMessages, PhoneState } from './roles';
import {
  describeLocation,
  FAST_THRESHOLD_MS,
  formatLoadTime,
  getDistanceKm,
  measureMenu,
  SLOW_THRESHOLD_MS,
} from './spec';

type MenuFacts = ReturnType<typeof measureMenu>;

/** All tries share one scale, so that they can be compared. The longest distance nearly fills it. */
const FULL_BAR_MS = 2_500;
const MAX_WAITS = 10;
/** Playback fast-forwards between the first round trips and the last. */
const WATCHED_FIRST_US = 880_000;
const WATCHED_LAST_US = 180_000;
const SHORT_WATCHED_US = 100_000;

const WIRE_Y = 98;
const PLACES_Y = 159;

const MIDDLE_X = 210;

/** From the middle to either end. Even in London, the wire has room for a message. */
const getHalfSpan = (km: number) => Math.round(76 + 0.0047 * Math.min(km, 20_000));

/** Picks the drawing of a dish by its number. */
export const getDishGlyph = (dish: number) => ['dish', 'pizza', 'sushi', 'taco'][dish % 4] as GlyphName;

function drawPhone(run: SceneRun, { all, ms, involved }: MenuFacts): Mark[] {
  const { view, at, mark, history } = run;
  const mood = getMood(history.requests.at(-1));
  const dishes = (view.nodes[0] && getNodeState<PhoneState>(view.nodes[0])?.dishes) ?? [];
  const columns = Math.max(3, Math.ceil(Math.sqrt(0.75 * all)));
  const step = 66 / columns;
  const top = (1 - Math.ceil(all / columns)) / 2;
  const slots = Array.from({ length: all }, (_, i): Mark => {
    const isLoaded = dishes.includes(i + 1);
    return {
      type: 'glyph',
      at: at('phone', step * ((i % columns) - (columns - 1) / 2), step * (top + Math.floor(i / columns))),
      glyph: getDishGlyph(i + 1),
      size: 0.85 * step,
      count: Number(isLoaded),
      tone: isLoaded ? undefined : mark(involved, undefined),
      alt: i === 0 ? `${dishes.length} of ${formatCount(all, 'dish', 'dishes')}` : '',
    };
  });
  const marks: Mark[] = [
    {
      type: 'person',
      at: at('phone', 0, -72),
      name: 'Nora',
      mood: mood === 'pleased' && ms > SLOW_THRESHOLD_MS ? 'annoyed' : mood,
      size: 48,
    },
    ...slots,
  ];
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawServer({ view, at }: SceneRun, { requests }: MenuFacts): Mark[] {
  const isWorking = Boolean(view.nodes[1]?.timers.length);
  const marks: Mark[] = [
    { type: 'text', at: at('server', 0, -25), text: 'Server', size: 15 },
    { type: 'text', at: at('server', 0, 0), text: String(requests), size: 24 },
    {
      type: 'text',
      at: at('server', 0, 24),
      text: requests === 1 ? 'request' : 'requests',
      size: 15,
      isLight: true,
    },
    ...(isWorking ? [{ type: 'body', node: 'server', tone: 'stored' } as const] : []),
  ];
  return marks.map((own) => ({ ...own, node: 'server' }));
}

function drawBars(
  { hasEnded }: SceneRun,
  { ms, workMs, faultFreeMs, isOnlyTravel, outcome }: MenuFacts,
): Mark[] {
  // A wait that never ends has no length to split.
  if (hasEnded && outcome !== 'ok') return [];
  const [left, fullWidth] = [104, 240];
  const drawBar = (row: number, label: string, barMs: number, tone: SceneTone): Mark[] => {
    const y = 205 + 22 * row;
    const width = Math.max(2, (fullWidth * Math.min(barMs, FULL_BAR_MS)) / FULL_BAR_MS);
    const text = barMs > FULL_BAR_MS ? 'off the scale' : undefined;
    const bar = { type: 'token', at: [left, y], align: 'start', height: 17, size: 14 } as const;
    return [
      { type: 'text', at: [left - 10, y], text: label, align: 'end', size: 15, isLight: true },
      { ...bar, width: fullWidth, look: 'tint' },
      { ...bar, width, look: 'solid', tone, text },
      { type: 'text', at: [left + fullWidth + 8, y], text: formatLoadTime(barMs), align: 'start', tone },
    ];
  };
  return [
    ...drawBar(
      0,
      isOnlyTravel || (outcome === 'ok' && ms === faultFreeMs) ? 'travel' : 'travel, faults',
      ms - workMs,
      'waiting',
    ),
    ...drawBar(1, 'server work', workMs, 'stored'),
  ];
}

const getVisitPoint = (i: number): Point => [44 + 83 * (i % 5), 182 + 34 * Math.floor(i / 5)];

/** Draws a dot for each answer under its menu's wait. A late answer is large and amber. */
function drawAnswers({ history, getRecentEntries, now }: SceneRun): Mark[] {
  const answers = getRecentEntries(now).filter(
    (entry) => entry.type === 'delivered' && entry.kind === 'answer',
  );
  const visits = history.requests.filter(({ outcome }) => outcome === 'ok' || outcome === 'open');
  return visits.slice(-MAX_WAITS).flatMap(({ startedAt, endedAt }, visit) => {
    const [x, y] = getVisitPoint(visit);
    const own = answers.filter(({ at }) => at > startedAt && at <= (endedAt ?? now));
    const step = Math.min(10, 60 / own.length);
    return own.map(({ at }, i): Mark => {
      const isLate = at - startedAt > 1000 * SLOW_THRESHOLD_MS;
      return {
        type: 'token',
        at: [x + step * (i - (own.length - 1) / 2), y + 16],
        look: 'solid',
        size: isLate ? 9 : 4,
        tone: isLate ? 'waiting' : 'stored',
      };
    });
  });
}

/** Draws the wait of each recent visit, for a run in which the menu is opened again and again. */
function drawWaits({ waitsMs, outcome }: MenuFacts): Mark[] {
  const visits = waitsMs.map((ms): Token => {
    const text = formatLoadTime(ms);
    if (ms > SLOW_THRESHOLD_MS) return { text, tone: 'waiting', look: 'solid' };
    return { text, tone: ms > FAST_THRESHOLD_MS ? 'waiting' : 'ok' };
  });
  if (outcome === 'open') visits.push({ text: 'waiting', tone: 'waiting', look: 'tint' });
  return visits.slice(-MAX_WAITS).map((visit, i) => ({
    ...visit,
    type: 'token',
    at: getVisitPoint(i),
    size: 15,
    width: 67,
    height: 20,
  }));
}

const formatLatency = ({ oneWayMs }: MenuFacts) => `${formatLoadTime(oneWayMs)} each way`;

function drawOneVisit(run: SceneRun, facts: MenuFacts): Mark[] {
  const wait = run.hasEnded && facts.outcome !== 'ok' ? 'Menu incomplete' : `Her wait: ${facts.wait}`;
  // The captions stay on the stage, however far apart the two ends are.
  const dx = Math.min(135, getHalfSpan(facts.km));
  const [serverX] = run.at('server');
  return [
    { type: 'text', node: 'server', at: [serverX, PLACES_Y], text: 'London' },
    {
      type: 'text',
      node: 'phone',
      at: [MIDDLE_X + dx, PLACES_Y],
      text: `Nora ${describeLocation(facts.km)}`,
    },
    { type: 'text', node: 'phone', at: [MIDDLE_X + dx, PLACES_Y + 19], text: wait },
    ...drawBars(run, facts),
    {
      type: 'text',
      at: [Math.max(62, serverX), PLACES_Y + 19],
      text: formatLatency(facts),
      size: 15,
      isLight: true,
    },
  ];
}

const drawVisits = (run: SceneRun, facts: MenuFacts): Mark[] => [
  {
    type: 'text',
    node: 'phone',
    at: [4, 12],
    text: `Server in London, Nora ${describeLocation(facts.km)}`,
    align: 'start',
  },
  { type: 'text', node: 'phone', at: [10, PLACES_Y], text: 'Her waits (a dot is an answer)', align: 'start' },
  ...drawWaits(facts),
  ...drawAnswers(run),
  { type: 'text', at: [4, 32], text: formatLatency(facts), align: 'start', size: 15, isLight: true },
];

export const menuScene: Scene = {
  size: [420, 238],
  maxBend: 18,
  place(_pick, _nodes, view) {
    const dx = getHalfSpan(getDistanceKm(view));
    return {
      phone: { at: [MIDDLE_X + dx, WIRE_Y], shape: 'box', size: [74, 96] },
      server: { at: [MIDDLE_X - dx, WIRE_Y], shape: 'box', size: [74, 80] },
    };
  },

  draw(run) {
    const facts = measureMenu(run.history);
    const outcomeTone = facts.outcome === 'ok' && facts.isOnlyRequest ? 'ok' : undefined;
    const tone = facts.ms > SLOW_THRESHOLD_MS ? 'waiting' : outcomeTone;
    return [
      ...(tone ? [{ type: 'body', node: 'phone', tone } as const] : []),
      ...drawPhone(run, facts),
      ...drawServer(run, facts),
      ...(facts.isOnlyRequest ? drawOneVisit : drawVisits)(run, facts),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<MenuMessages>(message);
    const { from, count } = body;
    const batch = `dish ${from}–${from + count - 1}`;
    if (kind === 'request') return { text: count > 1 ? `${batch}?` : `dish ${from}?`, size: 15 };
    if (count > 1) return { text: batch, tone: 'stored', look: 'solid', size: 15 };
    return { glyph: getDishGlyph(from), size: 30 };
  },

  omitRepetition(trace) {
    const lastUs = trace.at(-1)?.at ?? 0;
    return trace.filter(({ at, type }) => {
      const isLast = at > lastUs - WATCHED_LAST_US && type !== 'delivered';
      return at < WATCHED_FIRST_US || isLast || type === 'command';
    });
  },
};

/** For slow playback, which has time for only one long round trip or a few short ones. */
export const shortMenuScene: Scene = {
  ...menuScene,
  omitRepetition: (trace) =>
    trace.filter((entry) => !('copy' in entry) || entry.nth === 1 || entry.at < SHORT_WATCHED_US),
};
