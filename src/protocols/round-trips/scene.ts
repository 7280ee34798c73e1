/** The scene of the menu: dishes fill the phone, and two bars split the wait into travel and server work. */

import { getMood } from '#/engine/contracts/mood';
import type { GlyphName, Mark, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { formatCount, formatNumber } from '#/engine/text';
import type { MenuMessages, PhoneState } from './roles';
import { describeLocation, formatLoadTime, measureMenu, SLOW_THRESHOLD_MS } from './spec';

type MenuFacts = ReturnType<typeof measureMenu>;

/** All tries share one scale, so that they can be compared. The longest pull would make the story's bar tiny. */
const FULL_BAR_MS = 7_000;
const MAX_WAITS = 10;
/** Playback fast-forwards between the first round trips and the last. */
const WATCHED_FIRST_US = 880_000;
const WATCHED_LAST_US = 180_000;

const getDishGlyph = (dish: number) => ['dish', 'pizza', 'sushi', 'taco'][dish % 4] as GlyphName;

function drawPhone(run: SceneRun, { all, km, ms, involved }: MenuFacts): Mark[] {
  const { view, at, pick, mark, history } = run;
  const mood = getMood(history.requests.at(-1));
  const dishes = (view.nodes[0] && getNodeState<PhoneState>(view.nodes[0])?.dishes) ?? [];
  const columns = Math.max(3, Math.ceil(Math.sqrt(0.75 * all)));
  const step = pick(150, 102) / columns;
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
    { type: 'text', at: at('phone', 0, pick(-132, -114)), text: 'Nora', size: 19 },
    { type: 'text', at: at('phone', 0, pick(130, 112)), text: describeLocation(km), isLight: true },
    {
      type: 'person',
      at: pick(at('phone', 134, -96), at('phone', 94, -106)),
      name: 'Nora',
      mood: mood === 'pleased' && ms > SLOW_THRESHOLD_MS ? 'annoyed' : mood,
      size: pick(84, 64),
    },
    ...slots,
  ];
  return marks.map((own) => ({ ...own, node: 'phone' }));
}

function drawServer({ view, at, pick }: SceneRun, { km, requests }: MenuFacts): Mark[] {
  const isWorking = Boolean(view.nodes[1]?.timers.length);
  const distance = `${formatNumber(Math.round(km))} km${pick(' away', '')}`;
  const marks: Mark[] = [
    { type: 'text', at: at('server', 0, pick(-84, -70)), text: pick('London server', 'London'), size: 19 },
    { type: 'text', at: at('server', 0, -12), text: String(requests), size: pick(44, 34) },
    { type: 'text', at: at('server', 0, 24), text: requests === 1 ? 'request' : 'requests', isLight: true },
    { type: 'text', at: at('server', 0, pick(82, 68)), text: distance, isLight: true },
    ...(isWorking ? [{ type: 'body', node: 'server', tone: 'stored' } as const] : []),
  ];
  return marks.map((own) => ({ ...own, node: 'server' }));
}

function drawBars({ pick }: SceneRun, { ms, workMs, isOnlyTravel }: MenuFacts): Mark[] {
  const [left, fullWidth] = pick([150, 510], [112, 176]);
  const drawBar = (row: number, label: string, barMs: number, tone: SceneTone): Mark[] => {
    const y = pick(326, 328) + pick(32, 40) * row;
    const width = Math.max(2, (fullWidth * Math.min(barMs, FULL_BAR_MS)) / FULL_BAR_MS);
    const text = barMs > FULL_BAR_MS ? 'off the scale' : undefined;
    return [
      { type: 'text', at: [left - 10, y], text: label, align: 'end', isLight: true },
      { type: 'token', at: [left, y], align: 'start', width, height: 22, look: 'solid', tone, text },
      { type: 'text', at: [left + width + 8, y], text: formatLoadTime(barMs), align: 'start', tone },
    ];
  };
  return [
    ...drawBar(0, isOnlyTravel ? 'travel' : 'travel, faults', ms - workMs, 'waiting'),
    ...drawBar(1, 'server work', workMs, 'stored'),
  ];
}

/** Draws the wait of each recent visit, for a run in which the menu is opened again and again. */
function drawWaits({ pick }: SceneRun, { waitsMs, outcome }: MenuFacts): Mark[] {
  const visits = waitsMs.map((ms): Token => {
    const text = formatLoadTime(ms);
    return ms > SLOW_THRESHOLD_MS ? { text, tone: 'waiting', look: 'solid' } : { text, tone: 'ok' };
  });
  if (outcome === 'open') visits.push({ text: 'waiting', tone: 'waiting', look: 'tint' });
  return visits.slice(-MAX_WAITS).map((visit, i) => ({
    ...visit,
    type: 'token',
    at: pick([47 + 74 * i, 342], [38 + 71 * (i % 5), 328 + 40 * Math.floor(i / 5)]),
    size: 15,
    width: 67,
    height: 32,
  }));
}

/** Parallel messages cover each other, so their number is written beside the link. */
function drawMessageCount({ view, hasEnded, pick }: SceneRun): Mark[] {
  const { length } = view.messages;
  const text = `${length} messages at once`;
  return length > 1 && !hasEnded ? [{ type: 'text', at: pick([400, 262], [240, 270]), text }] : [];
}

export const menuScene: Scene = {
  place: (pick) => ({
    phone: { at: pick([110, 152], [62, 150]), shape: 'box', size: pick([170, 224], [116, 184]) },
    server: { at: pick([664, 152], [312, 150]), shape: 'box', size: pick([130, 124], [84, 96]) },
  }),

  draw(run) {
    const facts = measureMenu(run.history);
    const outcomeTone = facts.outcome === 'ok' ? 'ok' : undefined;
    const tone = facts.ms > SLOW_THRESHOLD_MS ? 'waiting' : outcomeTone;
    return [
      ...(tone ? [{ type: 'body', node: 'phone', tone } as const] : []),
      ...drawPhone(run, facts),
      ...drawServer(run, facts),
      ...(facts.isOnlyRequest ? drawBars(run, facts) : drawWaits(run, facts)),
      ...drawMessageCount(run),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<MenuMessages>(message);
    const { from, count } = body;
    if (kind === 'request') return { text: count > 1 ? `all ${count}?` : `dish ${from}?`, size: 18 };
    if (count > 1) return { text: `${count} dishes`, tone: 'stored', look: 'solid', size: 20 };
    return { glyph: getDishGlyph(from), size: 46 };
  },

  omitRepetition(trace) {
    const lastUs = trace.at(-1)?.at ?? 0;
    return trace.filter(({ at, type }) => {
      const isLast = at > lastUs - WATCHED_LAST_US && type !== 'delivered';
      return at < WATCHED_FIRST_US || isLast || type === 'command';
    });
  },
};
