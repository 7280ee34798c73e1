/** Lays out a design's run. Each node has room for its fullest moment, so that nothing moves during a replay. */

import type { Mood, Point, Token } from '#/engine/contracts';
import { listParts } from '#/engine/designs/compile-flow';
import type { RunDescription } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import { listFacts, type Property } from '#/engine/designs/promises';
import type { Answer } from '#/engine/designs/schema';
import { createInitialState, type Execution, getFlow } from '#/engine/designs/state';
import { clamp, move } from '#/web/drawing/geometry';
import { getColours } from '#/web/stage/draw-marks';
import { layOutStage, MAX_COLUMNS, type NodeRequest, STAGE_WIDTH, type StagePlace } from './stage-layout';
import { getSpeech, type Speech } from './stage-speech';
import {
  type Block,
  fitGlyphLabel,
  fitLabel,
  fitToken,
  LINE_HEIGHT,
  stackBlocks,
  strikeOut,
  TEXT_SIZE,
  TOKEN_GAP,
  wrapBlocks,
} from './stage-text';
import { HARM, limitTokens, listPartTokens, type Moment } from './stage-tokens';
import { listTraces } from './stage-traces';
import { shorten, type Wording } from './stage-words';
import {
  assignLanes,
  describeWorker,
  type Lifetime,
  listLifetimes,
  type WorkerLine,
  type WorkerView,
} from './stage-workers';

export const PERSON_SIZE = 54;
export const TAIL_LENGTH = 8;
const LARGE_TOKEN_SIZE = 19;
const PADDING = 5;
const LID_HEIGHT = 24;
const MAX_FRAMES = 60;
const MAX_MEASUREMENTS = 300;
const MIN_WORKER_SIZE: Point = [105, 36];
/** A lower database has too flat a lid for its name. */
const MIN_CONTENT_HEIGHT = 52;
const TRACE_HEIGHT = 23;

export const ANSWERS: Readonly<Record<Answer, readonly [text: string, mood: Mood]>> = {
  ok: ['got “ok”', 'pleased'],
  refused: ['was refused', 'annoyed'],
  error: ['got an error', 'annoyed'],
  nothing: ['got no answer', 'annoyed'],
};

const LINE_STYLES: Readonly<Record<WorkerLine['kind'], { fill: string; glyph?: Token['glyph'] }>> = {
  name: { fill: '--ink-2' },
  key: { fill: '--ink', glyph: 'key' },
  value: { fill: '--blue-text' },
  lock: { fill: '--amber-text', glyph: 'lock' },
  wait: { fill: '--amber-text' },
  incident: { fill: '--ink' },
};

export interface StageSource extends Wording {
  /** Null shows the initial state. */
  readonly run: RunDescription | null;
  /** What the run breaks. Its last frame colours what this is about. */
  readonly broken?: Property | undefined;
}

export type Box = Pick<StagePlace, 'at' | 'size'>;

/** A place in a service, and the workers that take it in turn. */
export interface Lane extends Box {
  readonly lifetimes: readonly Lifetime[];
}

export interface StagePart extends StagePlace {
  readonly tokenSize: number;
  /** Only a service has any. */
  readonly lanes: readonly Lane[];
}

export interface Stage extends StageSource {
  readonly size: Point;
  readonly users: readonly StagePlace[];
  readonly parts: ReadonlyMap<string, StagePart>;
  /** The speech bubble of the last frame. */
  readonly bubble: (Speech & Box & { readonly block: Block; readonly isBeside: boolean }) | null;
}

interface PartRequest extends NodeRequest {
  readonly name: string;
  readonly fill: (place: StagePlace) => StagePart;
}

export const getPart = ({ parts }: Stage, name: string) => parts.get(name) as StagePart;

export const getWorkerPlace = (stage: Stage, worker: Execution) =>
  getPart(stage, getFlow(stage.program, worker).service).lanes.find(({ lifetimes }) =>
    lifetimes.some(({ execution }) => execution.serial === worker.serial),
  ) as Lane;

export function getMoment({ program, looks, run, broken }: StageSource, eventCount: number): Moment {
  const events = run?.events.slice(0, eventCount) ?? [];
  const state = events.at(-1)?.state ?? createInitialState(program);
  return { program, looks, events, state, broken: eventCount === run?.events.length ? broken : undefined };
}

/** Returns the worker that has a lane after this many events, if any. */
export function findWorker(source: StageSource, lifetimes: readonly Lifetime[], eventCount: number) {
  const lifetime = lifetimes.findLast(({ start }) => start <= eventCount);
  return (
    source.run && lifetime && { ...lifetime, ...describeWorker(source, source.run, lifetime, eventCount) }
  );
}

export const fitWorker = ({ lines }: Pick<WorkerView, 'lines'>, width: number): Block =>
  stackBlocks(
    lines.map(({ kind, text }) =>
      fitGlyphLabel(LINE_STYLES[kind].glyph, text, width - PADDING, LINE_STYLES[kind].fill),
    ),
    1,
  );

/** Returns what a part other than a service holds after this many events. */
export function getContents(source: StageSource, name: string, eventCount: number) {
  const moment = getMoment(source, eventCount);
  return { tokens: limitTokens(listPartTokens(moment, name)), traces: listTraces(moment, name) };
}

export function fitContents(
  { tokens, traces }: ReturnType<typeof getContents>,
  partWidth: number,
  size: number,
): Block {
  const width = partWidth - 2 * PADDING;
  const kept = tokens.map((token) => fitToken({ ...token, size }, width));
  const others = traces.map(({ label, texts }) => {
    const isPending = label === 'not committed';
    const tone = isPending ? 'waiting' : 'plain';
    const blocks = limitTokens(texts.map((text) => ({ text }))).map(({ text }) =>
      fitToken({ text, tone, look: 'ghost', size: TEXT_SIZE, height: TRACE_HEIGHT }, width),
    );
    return [
      fitLabel(`${label}:`, width, getColours(tone).text),
      ...(isPending ? blocks : blocks.map(strikeOut)),
    ];
  });
  return stackBlocks(
    [kept, ...others].map((blocks) => wrapBlocks(blocks, width)),
    TOKEN_GAP,
  );
}

/** Lists the parts other than services that a card or the broken promise uses. */
function listUsedParts({ program, broken }: StageSource): string[] {
  const { design, steps, flows, items } = program;
  const facts = typeof broken === 'object' ? listFacts(broken) : [];
  const used = new Set([
    ...steps.map(({ part }) => part),
    ...flows.map(({ on }) => on),
    ...facts.map((fact) => 'item' in fact && items.get(fact.item)?.store),
  ]);
  return listParts(design, 'database', 'cache', 'queue', 'outside').filter((name) => used.has(name));
}

/** Returns a part's label, and the room that its tokens leave above and below. A database's lid holds a short name. */
export function fitHeading({ design }: Program, name: string, width: number) {
  const label = fitLabel(
    design.reliable?.includes(name) ? `${name} (never fails)` : name,
    width - 2 * PADDING,
  );
  const isDatabase = design.parts[name] === 'database';
  const isBelowLid = isDatabase && (label.height > LINE_HEIGHT || label.width > 0.75 * width);
  const labelTop = isBelowLid ? LID_HEIGHT + 3 : 4;
  return {
    label,
    labelTop,
    above: labelTop + label.height + (isDatabase ? 7 : 3),
    below: isDatabase ? 12 : 6,
  };
}

/** Returns how many frames share a layout. An ordinary run has one, and a huge one is measured piece by piece. */
export const countFramesPerLayout = ({ design }: Program): number =>
  Math.min(MAX_FRAMES, Math.ceil(MAX_MEASUREMENTS / Object.keys(design.parts).length));

/** Measuring is slow, and most frames look alike. */
const listDistinct = <Value>(values: readonly Value[]): Value[] => [
  ...new Map(values.map((value) => [JSON.stringify(value), value])).values(),
];

function requestService(source: StageSource, name: string, frames: readonly number[]): PartRequest {
  const { program, run } = source;
  const all = listLifetimes(program, run?.events ?? [], name);
  function measure(width: number) {
    const room = Math.max(1, Math.floor((width - PADDING) / (MIN_WORKER_SIZE[0] + PADDING)));
    const lanes = assignLanes(all, room);
    const columns = clamp(lanes.length, 1, room);
    const laneWidth = (width - PADDING) / columns - PADDING;
    const texts = listDistinct(
      lanes.flatMap((lane) => frames.map((frame) => findWorker(source, lane, frame)?.lines ?? [])),
    );
    const laneHeight = Math.max(
      MIN_WORKER_SIZE[1],
      ...texts.map((lines) => fitWorker({ lines }, laneWidth).height + 2 * PADDING),
    );
    return { lanes, columns, laneWidth, laneHeight, above: fitHeading(program, name, width).above };
  }
  return {
    name,
    shape: 'box',
    // Three services leave no room for two workers side by side.
    weight: all.length > 1 && listParts(program.design, 'service').length < 3 ? 2 : 1,
    maxWidth: all.length > 1 ? STAGE_WIDTH : 240,
    getHeight(width) {
      const { lanes, columns, laneHeight, above } = measure(width);
      return above + Math.max(1, Math.ceil(lanes.length / columns)) * (laneHeight + PADDING);
    },
    fill(place) {
      const { lanes, columns, laneWidth, laneHeight, above } = measure(place.size[0]);
      const first = move(move(place.at, place.size, -0.5), [PADDING + laneWidth / 2, above + laneHeight / 2]);
      return {
        ...place,
        tokenSize: TEXT_SIZE,
        lanes: lanes.map((lifetimes, i) => ({
          lifetimes,
          at: move(first, [
            (i % columns) * (laneWidth + PADDING),
            Math.floor(i / columns) * (laneHeight + PADDING),
          ]),
          size: [laneWidth, laneHeight],
        })),
      };
    },
  };
}

function requestPart(source: StageSource, name: string, frames: readonly number[]): PartRequest {
  const kind = source.program.design.parts[name];
  const contents = listDistinct(frames.map((frame) => getContents(source, name, frame)));
  // A queue needs about 100 units, with one neighbour or with two.
  const queueWeight = listUsedParts(source).length > 2 ? 3 : 1.6;
  const getTokenSize = (width: number) =>
    source.looks &&
    contents.every((each) => fitContents(each, Infinity, LARGE_TOKEN_SIZE).width <= width - 2 * PADDING)
      ? LARGE_TOKEN_SIZE
      : TEXT_SIZE;
  return {
    name,
    shape: kind === 'database' ? 'database' : 'box',
    weight: kind === 'queue' ? queueWeight : 4,
    maxWidth: 350,
    getHeight(width) {
      const { above, below } = fitHeading(source.program, name, width);
      const size = getTokenSize(width);
      return (
        above +
        Math.max(MIN_CONTENT_HEIGHT, ...contents.map((each) => fitContents(each, width, size).height)) +
        below
      );
    },
    fill: (place) => ({ ...place, tokenSize: getTokenSize(place.size[0]), lanes: [] }),
  };
}

const requestUser = (name: string, maxWidth: number): NodeRequest => ({
  shape: 'none',
  weight: 1,
  maxWidth,
  getHeight: (width) =>
    PERSON_SIZE +
    PADDING +
    Math.max(...Object.values(ANSWERS).map(([text]) => fitLabel(`${name} ${text}`, width).height)),
});

/** A lone user's words stand beside that user if they fit. Any others get a band above all users. */
function fitSpeech(source: StageSource) {
  const speech = getSpeech(getMoment(source, source.run?.events.length ?? 0));
  if (!speech) return null;
  const { users } = source.program;
  // The bubble's tail can't tell users in several rows apart.
  const text =
    users.length > MAX_COLUMNS ? `${shorten(users[speech.user]?.name ?? '')}: ${speech.text}` : speech.text;
  const fitBubble = (width: number) => fitToken({ text, tone: HARM, look: 'solid', size: TEXT_SIZE }, width);
  const narrow = fitBubble((STAGE_WIDTH - PERSON_SIZE) / 2 - TAIL_LENGTH);
  const isBeside = users.length === 1 && narrow.height <= PERSON_SIZE + TAIL_LENGTH;
  return { ...speech, isBeside, block: isBeside ? narrow : fitBubble(STAGE_WIDTH) };
}

function placeBubble(
  speech: NonNullable<ReturnType<typeof fitSpeech>>,
  users: readonly StagePlace[],
): Stage['bubble'] {
  const { width, height } = speech.block;
  const [x] = (users[speech.user] as StagePlace).at;
  const side = x > STAGE_WIDTH / 2 ? -1 : 1;
  const at: Point = speech.isBeside
    ? [x + side * ((PERSON_SIZE + width) / 2 + TAIL_LENGTH), Math.max(height, PERSON_SIZE) / 2]
    : [clamp(x, width / 2, STAGE_WIDTH - width / 2), height / 2];
  return { ...speech, at, size: [width, height] };
}

/** @param firstFrame The number of events from which the layout is valid, for `countFramesPerLayout` more. */
export function createStage(source: StageSource, firstFrame = 0): Stage {
  const { program } = source;
  const length = Math.min(countFramesPerLayout(program), (source.run?.events.length ?? 0) - firstFrame) + 1;
  const frames = Array.from({ length }, (_, i) => firstFrame + i);
  const users = program.users.map(({ name }) => requestUser(name, STAGE_WIDTH / 2));
  const services = listParts(program.design, 'service').map((name) => requestService(source, name, frames));
  const others = listUsedParts(source).map((name) => requestPart(source, name, frames));
  const speech = fitSpeech(source);
  const { places, height } = layOutStage(
    [users, services, others],
    speech ? Math.max(0, speech.block.height + (speech.isBeside ? -PERSON_SIZE : TAIL_LENGTH)) : 0,
  );
  const parts = new Map(
    [...services, ...others].map(({ name, fill }, i) => [name, fill(places[users.length + i] as StagePlace)]),
  );
  // A lone user stands above the service that they ask.
  const asked = parts.get(program.flows.find(({ name }) => name === program.users[0]?.asks)?.service ?? '');
  const userPlaces = places.slice(0, users.length).map((place): StagePlace => {
    if (!asked || users.length > 1) return place;
    const margin = place.size[0] / 2;
    return { ...place, at: [clamp(asked.at[0], margin, STAGE_WIDTH - margin), place.at[1]] };
  });
  return {
    ...source,
    size: [STAGE_WIDTH, height],
    users: userPlaces,
    parts,
    bubble: speech && placeBubble(speech, userPlaces),
  };
}
