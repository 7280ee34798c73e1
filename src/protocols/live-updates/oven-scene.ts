/** The scene of the oven camera: the pizza as it is now, opposite the picture that has reached Sam. */

import type { GlyphName, Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { second } from '#/engine/units';
import type { ScreenState } from './roles';
import { measureOven, type OvenFacts } from './spec';
import type { UpdateMessages } from './types';

/** Playback fast-forwards from here until the pizza is done. */
const WATCHED_FIRST_US = 9_000_000;

const DOTS_PER_ROW = 12;
/** Of the bar that shows what the camera sends, inside what the link can carry. */
const GAUGE_WIDTH = 150;

/** By a picture's caption. The picture of an empty oven has none. */
const PIZZAS: Readonly<Record<string, GlyphName>> = {
  'pizza raw': 'raw-pizza',
  'pizza done': 'pizza',
  'pizza burnt': 'burnt-pizza',
};

const formatSeconds = (us: number): string => `${Math.floor(us / second)} s`;

/** The pizza is ground truth, so it doesn't fade when the camera is down. */
function drawOven(run: SceneRun, { isBurnt, isTakenOut, isDone, pizza, takenOutSecond }: OvenFacts): Mark[] {
  const { at, mark, now } = run;
  const doneness = isDone ? 'done' : 'raw';
  const state = isBurnt ? 'burnt' : doneness;
  const doneTone = isTakenOut ? 'ok' : 'waiting';
  const tone = mark(pizza, isDone ? doneTone : undefined);
  const time = isTakenOut ? `taken out at ${takenOutSecond} s` : `now, at ${formatSeconds(now)}`;
  return [
    { type: 'text', node: 'camera', at: at('camera', 0, -35), text: 'Camera' },
    {
      type: 'glyph',
      at: at('camera', 0, 10),
      glyph: PIZZAS[`pizza ${state}`] as GlyphName,
      size: 66,
    },
    { type: 'text', at: at('camera', 0, 66), text: state, size: 18, tone },
    { type: 'text', at: [6, 212], align: 'start', text: time, isLight: true },
  ];
}

function drawTablet(run: SceneRun, { screen, sighting, isBurnt, isTakenOut }: OvenFacts): Mark[] {
  const { view, at } = run;
  const caption = (view.nodes[1] && getNodeState<ScreenState>(view.nodes[1])?.current?.text) ?? 'no picture';
  const glyph = PIZZAS[caption];
  const samAt = at('tablet', 20, -82);
  const isSaved = isTakenOut && !isBurnt;
  const restingMood = isSaved ? 'pleased' : 'calm';
  const marks: Mark[] = [
    {
      type: 'person',
      at: samAt,
      name: 'Sam',
      mood: isBurnt && (isTakenOut || glyph === 'burnt-pizza') ? 'annoyed' : restingMood,
      size: 56,
    },
    { type: 'text', at: at('tablet', 0, -35), text: 'Tablet' },
    {
      type: 'glyph',
      at: at('tablet', 0, 10),
      glyph: glyph ?? 'pizza',
      count: glyph ? 1 : 0,
      size: 66,
    },
    { type: 'text', at: at('tablet', 0, 66), text: caption.replace('pizza ', ''), size: 18 },
  ];
  if (screen) {
    const tone = screen.age > 2 ? 'waiting' : undefined;
    marks.push({
      type: 'text',
      at: [354, 212],
      align: 'end',
      text: `picture is ${screen.age} s old`,
      isLight: !tone,
      tone,
    });
  }
  // Once he holds a burnt pizza, or sees the empty oven, these words no longer fit.
  if (sighting && glyph && !(isBurnt && isTakenOut)) {
    const bubbleAt = at('tablet', -62, -88);
    marks.push({ type: 'token', at: bubbleAt, text: 'Take it out', tail: samAt });
  }
  return marks.map((own) => ({ ...own, node: 'tablet' }));
}

function drawLink({ view }: SceneRun, { picture, bandwidth, missing }: OvenFacts): Mark[] {
  const inFlight = view.messages.filter(({ kind }) => kind === 'picture').length;
  // A delay keeps one more picture on its way for each second, but those aren't in a queue.
  const queued = inFlight - Math.ceil((view.links[0]?.rules.delayUs ?? 0) / second);
  const backlog = queued > 2 ? queued : 0;
  const sent = view.nodes[0]?.status === 'running' ? picture : 0;
  const carried = view.links[0]?.cut ? 0 : bandwidth;
  const rates = { type: 'text', align: 'start', size: 15, isLight: true } as const;
  const excess = sent > carried ? ({ tone: 'waiting', isLight: false } as const) : {};
  const counts = { type: 'text', size: 15, tone: 'waiting' } as const;
  const bar = { type: 'token', at: [6, 31], align: 'start' } as const;
  const getWidth = (rate: number) => Math.max(2, (GAUGE_WIDTH * rate) / Math.max(1, sent, carried));
  return [
    { ...bar, width: getWidth(carried), height: 16 },
    { ...bar, width: getWidth(sent), height: 9, look: 'solid', tone: sent > carried ? 'waiting' : 'stored' },
    { ...rates, at: [6, 12], text: `camera sends ${sent} kB/s`, ...excess },
    { ...rates, at: [6, 50], text: `link can carry ${carried} kB/s` },
    { ...counts, at: [180, 67], text: backlog > 0 ? `${backlog} pictures behind` : '' },
    {
      type: 'dots',
      at: [114, 82],
      items: Array.from({ length: Math.min(backlog, 2 * DOTS_PER_ROW) }, () => ({
        tone: 'waiting',
        look: 'solid',
      })),
      size: 9,
      step: [12, 0],
      rows: { length: DOTS_PER_ROW, step: [0, 12] },
    },
    {
      ...counts,
      at: [180, 186],
      text: missing > 0 ? `${missing} dropped` : '',
      tone: 'failed',
    },
  ];
}

export const ovenScene: Scene = {
  size: [360, 226],
  maxBend: 10,
  place: () => ({
    camera: { at: [52, 122], shape: 'box', size: [92, 100] },
    tablet: { at: [308, 122], shape: 'box', size: [92, 100] },
  }),

  draw(run) {
    const facts = measureOven(run.history);
    return [...drawOven(run, facts), ...drawTablet(run, facts), ...drawLink(run, facts)];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<UpdateMessages>(message);
    if (kind !== 'picture') return { text: 'take it out' };
    return { glyph: PIZZAS[String(body.text)] ?? 'photo', size: 32 };
  },

  // The pictures are a stream. Only its start matters, and the time from “done” until Sam sees that.
  omitRepetition(trace) {
    const done = trace.find(
      (entry) => entry.type === 'sent' && asMessage<UpdateMessages>(entry).body?.text === 'pizza done',
    );
    const seen = trace.find((entry) => entry.type === 'persisted');
    const isDecisive = (at: number) =>
      at >= (done?.at ?? 0) && at <= (seen?.at ?? (done?.at ?? 0) + 10_000_000);
    return trace.filter((entry) => {
      if (!('copy' in entry)) return true;
      return (
        entry.type === 'sent' &&
        entry.kind === 'picture' &&
        (entry.at < WATCHED_FIRST_US || isDecisive(entry.at))
      );
    });
  },
};
