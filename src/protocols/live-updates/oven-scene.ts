/** The scene of the oven camera: the pizza as it is now, opposite the picture that has reached Sam. */

import type { GlyphName, Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import type { ScreenState } from './roles';
import { measureOven, type OvenFacts } from './spec';
import type { UpdateMessages } from './types';

/** Playback fast-forwards from here until the pizza is done. */
const WATCHED_FIRST_US = 9_000_000;

/** By a picture's caption. The picture of an empty oven has none. */
const PIZZAS: Readonly<Record<string, GlyphName>> = {
  'pizza raw': 'raw-pizza',
  'pizza done': 'pizza',
  'pizza burnt': 'burnt-pizza',
};

const formatSeconds = (us: number): string => `${Math.floor(us / 1_000_000)} s`;

/** Returns the places of a node's name, and of the two lines about it: below it, or beside it on a phone. */
function getTextPlaces({ at, pick }: SceneRun, node: string): readonly [Point, Point, Point] {
  const dx = node === 'camera' ? 160 : -160;
  return pick(
    [at(node, 0, -66), at(node, 0, 118), at(node, 0, 146)],
    [
      at(node, 0, -42),
      at(node, dx, node === 'camera' ? -44 : 20),
      at(node, dx, node === 'camera' ? -18 : 46),
    ],
  );
}

/** The pizza is ground truth, so it doesn't fade when the camera is down. */
function drawOven(run: SceneRun, { isBurnt, isTakenOut, isDone, pizza, takenOutSecond }: OvenFacts): Mark[] {
  const { at, pick, mark, now } = run;
  const [nameAt, stateAt, timeAt] = getTextPlaces(run, 'camera');
  const doneness = isDone ? 'done' : 'raw';
  const state = isBurnt ? 'burnt' : doneness;
  const doneTone = isTakenOut ? 'ok' : 'waiting';
  const tone = mark(pizza, isDone ? doneTone : undefined);
  const time = isTakenOut ? `taken out at ${takenOutSecond} s` : `now, at ${formatSeconds(now)}`;
  return [
    { type: 'text', node: 'camera', at: nameAt, text: pick('Oven camera', 'Camera'), size: pick(19, 16) },
    {
      type: 'glyph',
      at: at('camera', 0, 14),
      glyph: PIZZAS[`pizza ${state}`] as GlyphName,
      size: pick(126, 82),
    },
    { type: 'text', at: stateAt, text: state, size: 24, tone },
    { type: 'text', at: timeAt, text: time, isLight: true },
  ];
}

function drawTablet(run: SceneRun, { screen, sighting, isBurnt, isTakenOut }: OvenFacts): Mark[] {
  const { view, at, pick } = run;
  const [nameAt, stateAt, timeAt] = getTextPlaces(run, 'tablet');
  const caption = (view.nodes[1] && getNodeState<ScreenState>(view.nodes[1])?.current?.text) ?? 'no picture';
  const glyph = PIZZAS[caption];
  const samAt = pick(at('tablet', 50, -134), at('tablet', 32, -94));
  const marks: Mark[] = [
    {
      type: 'person',
      at: samAt,
      name: 'Sam',
      mood: isBurnt && (isTakenOut || glyph === 'burnt-pizza') ? 'annoyed' : 'calm',
      size: pick(82, 62),
    },
    { type: 'text', at: nameAt, text: 'Sam’s tablet', size: pick(19, 16) },
    {
      type: 'glyph',
      at: at('tablet', 0, 14),
      glyph: glyph ?? 'pizza',
      count: glyph ? 1 : 0,
      size: pick(126, 82),
    },
    { type: 'text', at: stateAt, text: caption.replace('pizza ', ''), size: 24 },
  ];
  if (screen) {
    const tone = screen.age > 2 ? 'waiting' : undefined;
    marks.push({ type: 'text', at: timeAt, text: `picture is ${screen.age} s old`, isLight: !tone, tone });
  }
  if (sighting) {
    const bubbleAt = pick(at('tablet', -52, -134), at('tablet', 10, -150));
    marks.push({ type: 'token', at: bubbleAt, text: 'Take it out', tail: samAt });
  }
  return marks.map((own) => ({ ...own, node: 'tablet' }));
}

function drawLink(
  { view, hasEnded, now, pick }: SceneRun,
  { picture, bandwidth, missing }: OvenFacts,
): Mark[] {
  const count = hasEnded ? 0 : view.messages.filter(({ kind }) => kind === 'picture').length;
  const sent = view.nodes[0]?.status === 'running' ? picture : 0;
  const carried = view.links[0]?.cut ? 0 : bandwidth;
  const align = pick<'middle' | 'end'>('middle', 'end');
  const rates = { type: 'text', align, isLight: true } as const;
  const excess = sent > carried ? ({ tone: 'waiting', isLight: false } as const) : {};
  const counts = { type: 'text', size: pick(18, 15), tone: 'waiting' } as const;
  return [
    { ...rates, at: pick([380, 30], [354, 112]), text: `camera sends ${sent} kB/s`, ...excess },
    { ...rates, at: pick([380, 54], [354, 136]), text: `link carries ${carried} kB/s` },
    { ...counts, at: pick([380, 318], [92, 276]), text: count > 2 ? `${count} pictures on the way` : '' },
    {
      ...counts,
      at: pick([380, 344], [92, 298]),
      text: missing > 0 ? `${missing} dropped in ${formatSeconds(now)}` : '',
    },
  ];
}

export const ovenScene: Scene = {
  place: (pick) => ({
    camera: { at: pick([100, 184], [66, 74]), shape: 'box', size: pick([176, 184], [120, 124]) },
    tablet: { at: pick([660, 184], [294, 326]), shape: 'box', size: pick([176, 184], [120, 124]) },
  }),

  draw(run) {
    const facts = measureOven(run.history);
    return [...drawOven(run, facts), ...drawTablet(run, facts), ...drawLink(run, facts)];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<UpdateMessages>(message);
    if (kind !== 'picture') return { text: 'take it out' };
    return { glyph: PIZZAS[String(body.text)] ?? 'photo', size: 38 };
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
