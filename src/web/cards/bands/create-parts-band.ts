/** Draws stores, queues and outside services. Each has room for its fullest moment, so that nothing moves during a replay. */

import { listParts } from '#/engine/cards/compile-flow';
import type { Program } from '#/engine/cards/program';
import { listFacts } from '#/engine/cards/promises';
import type { NodePlace } from '#/engine/contracts';
import { move } from '#/web/drawing/geometry';
import { group, type Shape } from '#/web/drawing/shapes';
import { drawBody, getColours } from '#/web/stage/marks/draw-marks';
import { type Band, getMoment, type StageSource } from '../replay/stage-source';
import { getBottom, type NodeRequest, placeBand, WIRE_LENGTH } from './stage-layout';
import {
  type Block,
  fitLabel,
  fitToken,
  LINE_HEIGHT,
  stackBlocks,
  strikeOut,
  TEXT_SIZE,
  TOKEN_GAP,
  wrapBlocks,
} from './stage-text';
import { limitTokens, listPartTokens } from './stage-tokens';
import { listTraces } from './stage-traces';

const PADDING = 5;
const LID_HEIGHT = 24;
const MAX_FRAMES = 60;
const MAX_MEASUREMENTS = 300;
/** A lower database has too flat a lid for its name. */
const MIN_CONTENT_HEIGHT = 48;
const TRACE_HEIGHT = 23;

/** Returns what a part other than a service holds after this many events. */
export function getContents(source: StageSource, name: string, eventCount: number) {
  const moment = getMoment(source, eventCount);
  return { tokens: limitTokens(listPartTokens(moment, name)), traces: listTraces(moment, name) };
}

function fitContents({ tokens, traces }: ReturnType<typeof getContents>, partWidth: number): Block {
  const width = partWidth - 2 * PADDING;
  const kept = tokens.map((token) => fitToken({ ...token, size: TEXT_SIZE }, width));
  const others = traces.map(({ label, texts, isPending }) => {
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
function fitHeading({ design }: Program, name: string, width: number) {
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

function requestPart(source: StageSource, name: string, frames: readonly number[]): NodeRequest {
  const kind = source.program.design.parts[name];
  const contents = listDistinct(frames.map((frame) => getContents(source, name, frame)));
  // A queue needs about 100 units, with one neighbour or with two.
  const queueWeight = listUsedParts(source).length > 2 ? 2.7 : 1.6;
  return {
    shape: kind === 'database' ? 'database' : 'box',
    weight: kind === 'queue' ? queueWeight : 4,
    maxWidth: 374,
    getHeight(width) {
      const { above, below } = fitHeading(source.program, name, width);
      return (
        above +
        Math.max(MIN_CONTENT_HEIGHT, ...contents.map((each) => fitContents(each, width).height)) +
        below
      );
    },
  };
}

function drawPart(source: StageSource, name: string, place: NodePlace, eventCount: number): Shape[] {
  const [width, height] = place.size;
  const { label, labelTop, above, below } = fitHeading(source.program, name, width);
  const contents = fitContents(getContents(source, name, eventCount), width);
  return [
    ...drawBody(place, {}, false),
    group(move(place.at, [0, labelTop - height / 2]), label.shapes),
    group(move(place.at, [0, (above - below - contents.height) / 2]), contents.shapes),
  ];
}

/** @param firstFrame The number of events from which the layout is valid, for `countFramesPerLayout` more. */
export function createPartsBand(source: StageSource, firstFrame = 0): Band {
  const length =
    Math.min(countFramesPerLayout(source.program), (source.run?.events.length ?? 0) - firstFrame) + 1;
  const frames = Array.from({ length }, (_, i) => firstFrame + i);
  const names = listUsedParts(source);
  const placed = placeBand(
    names.map((name) => requestPart(source, name, frames)),
    WIRE_LENGTH,
  );
  const places = new Map(names.map((name, i) => [name, placed[i] as NodePlace]));
  return {
    height: getBottom(placed) + 2,
    edge: 0,
    places,
    draw: (eventCount) => [...places].flatMap(([name, place]) => drawPart(source, name, place, eventCount)),
  };
}
