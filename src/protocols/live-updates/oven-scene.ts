/** The scene of the oven camera: the pizza as it is now, opposite the picture that has reached Sam. */

import type { GlyphName, Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { second } from '#/engine/units';
import type { ScreenState } from './roles';
import { measureOven, type OvenFacts } from './spec';
import { EMPTY_CAPTION, SHORT_CAPTIONS, type UpdateMessages } from './types';

/** Playback fast-forwards from here until the pizza is done. */
const WATCHED_FIRST_US = 9_000_000;

const DOTS_PER_ROW = 14;
/** Of the bar that shows what the camera sends, inside what the link can carry. */
const GAUGE_WIDTH = 150;
const LINK_MIDDLE: Point = [200, 118];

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
    { type: 'text', at: [6, 208], align: 'start', text: time, isLight: true },
  ];
}

/** Returns the picture on the tablet. Once the oven is empty, it is the last one of the pizza, with its age on arrival. */
function getPicture({ view, now, getRecentEntries }: SceneRun, { screen }: OvenFacts) {
  const caption = view.nodes[1] && getNodeState<ScreenState>(view.nodes[1])?.current?.text;
  if (!caption || !screen) return undefined;
  if (caption !== EMPTY_CAPTION) return { caption, age: screen.age, isPast: false };
  return getRecentEntries(now)
    .flatMap((entry) => {
      if (entry.type !== 'delivered') return [];
      const { kind, body } = asMessage<UpdateMessages>(entry);
      if (kind !== 'picture' || body.text === EMPTY_CAPTION) return [];
      return { caption: String(body.text), age: Math.round((entry.at - body.at) / second), isPast: true };
    })
    .at(-1);
}

function drawTablet(run: SceneRun, facts: OvenFacts): Mark[] {
  const { at } = run;
  const { sighting, isBurnt, isTakenOut } = facts;
  const picture = getPicture(run, facts);
  const caption = picture?.caption ?? 'no picture';
  const glyph = PIZZAS[caption];
  const samAt = at('tablet', 0, -77);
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
    ...(glyph ? [{ type: 'glyph', at: at('tablet', 0, 10), glyph, size: 66 } as const] : []),
    { type: 'text', at: at('tablet', 0, 66), text: SHORT_CAPTIONS[caption] ?? caption, size: 18 },
  ];
  if (picture) {
    const tone = picture.age > 2 ? 'waiting' : undefined;
    marks.push({
      type: 'text',
      at: [394, 208],
      align: 'end',
      text: `picture ${picture.isPast ? 'was' : 'is'} ${picture.age} s old`,
      isLight: !tone,
      tone,
    });
  }
  // Once he holds a burnt pizza, these words no longer fit.
  if (sighting && glyph && !(isBurnt && isTakenOut)) {
    const bubbleAt = at('tablet', -88, -92);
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
  const tone = sent > carried ? 'waiting' : 'stored';
  const [x, y] = LINK_MIDDLE;
  const label = { type: 'text', size: 15 } as const;
  const gauge = { type: 'token', at: [x - GAUGE_WIDTH / 2, y + 34], align: 'start' } as const;
  const getWidth = (rate: number) => Math.max(2, (GAUGE_WIDTH * rate) / Math.max(1, sent, carried));
  return [
    { ...gauge, width: getWidth(carried), height: 14 },
    { ...gauge, width: getWidth(sent), height: 8, look: 'solid', tone },
    { ...label, at: [x, y + 54], text: `camera sends ${sent} kB/s`, tone },
    { ...label, at: [x, y + 71], text: `link can carry ${carried} kB/s`, isLight: true },
    {
      ...label,
      at: [106, y - 62],
      align: 'start',
      text: backlog > 0 ? `${backlog} pictures behind` : '',
      tone: 'waiting',
    },
    {
      type: 'dots',
      at: [111, y - 33],
      items: Array.from({ length: Math.min(backlog, 2 * DOTS_PER_ROW) }, () => ({
        tone: 'waiting',
        look: 'solid',
      })),
      size: 9,
      step: [12, 0],
      rows: { length: DOTS_PER_ROW, step: [0, -12] },
    },
    {
      ...label,
      at: [x, y + 90],
      text: missing > 0 ? `${missing} dropped` : '',
      tone: 'failed',
    },
  ];
}

export const ovenScene: Scene = {
  size: [400, 218],
  maxBend: 10,
  place: () => ({
    camera: { at: [52, 118], shape: 'box', size: [92, 100] },
    tablet: { at: [348, 118], shape: 'box', size: [92, 100] },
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
