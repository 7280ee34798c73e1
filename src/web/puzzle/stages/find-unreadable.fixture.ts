/**
 * The rules for a frame that stands still. They read the shapes that its SVG and its canvas paint.
 * - Every text has a contrast of 4.5:1, in both themes.
 * - No flag's line, balloon's tail or crack crosses a text, and no label or flag hides a cut.
 * - A label is nearer to its message than to any other message or mark.
 * - A message that the key moment's sentence names has a label, and so has a lost one.
 */

import { extent, least } from 'd3-array';
import { clamp, findCrossing, getDistance, interpolate, move, type Segment } from '#/web/drawing/geometry';
import { type Box, crosses, getBoxGap } from '#/web/drawing/place-labels';
import { listSegments, listTexts, measureContrasts } from '#/web/drawing/read-shapes.fixture';
import { group, type Shape } from '#/web/drawing/shapes';
import { describeMark } from '#/web/stage/marks/draw-marks';
import { drawBodies, drawCracks, drawStyledMark, drawTags, styleMarks } from '#/web/stage/marks/draw-stage';
import { getMarkBox } from '#/web/stage/marks/mark-boxes';
import { placeTags } from '#/web/stage/marks/place-tags';
import type { Crack, StageModel } from '#/web/stage/model/stage-model';

const MIN_CONTRAST = 4.5;
/** In stage units. The eye can't compare gaps that differ by less. */
const GAP_TOLERANCE = 2;
/** A tag may stand on this much of a crack's end, if that is longer than five times that. */
const CRACK_END = 15;

type NamedBox = Box & { readonly name: string };

/** What is drawn between the scene and the tags. */
export interface Messages {
  readonly shapes: readonly Shape[];
  /** A label follows its message. */
  readonly boxes: readonly NamedBox[];
  /** What the frame says beside them. */
  readonly sentence?: string | undefined;
}

const isLabel = (box: NamedBox | undefined) => box?.name.startsWith('label') === true;
const shrink = ({ at, size }: Box, by: number): Box => ({ at, size: move(size, [by, by], -1) });
const getQuoted = ({ name }: NamedBox) => name.slice(name.indexOf('“') + 1, -1);

function findLabelProblems(model: StageModel, { boxes, sentence }: Messages): string[] {
  const messages = boxes.filter((box) => !isLabel(box));
  const marks = model.marks.flatMap((mark) => {
    const box = getMarkBox(mark);
    return box ? { ...box, name: `${mark.type} “${describeMark(mark)}”` } : [];
  });
  const strays = boxes.flatMap((label, i) => {
    if (!isLabel(label)) return [];
    const owner = boxes[i - 1] as NamedBox;
    // An equal message has the same label.
    const others = [...messages.filter(({ name }) => name !== owner.name), ...marks];
    const nearest = least(others, (other) => getBoxGap(label, other));
    return nearest && getBoxGap(label, nearest) < getBoxGap(label, owner) - GAP_TOLERANCE
      ? `${label.name} is nearer to ${nearest.name}`
      : [];
  });
  const labelled = boxes.filter(isLabel).map(getQuoted);
  const bare = messages.filter(
    (message) =>
      message.name.startsWith('lost') ||
      (message.name.startsWith('message') &&
        sentence?.toLowerCase().includes(getQuoted(message).toLowerCase())),
  );
  return [
    ...strays,
    ...bare.filter((box) => !labelled.includes(getQuoted(box))).map(({ name }) => `${name} has no label`),
  ];
}

function findHiddenCracks(model: StageModel, { boxes }: Messages): string[] {
  const covers: (NamedBox & { readonly crack?: Crack })[] = [
    ...boxes.filter(isLabel),
    ...placeTags(model).map((tag) => ({ ...tag, name: `tag “${tag.text}”` })),
  ];
  return model.cracks.flatMap((crack) => {
    const { line, links } = crack;
    const share = CRACK_END / getDistance(...line);
    const getPart = (from: number, to: number): Segment => [
      interpolate(line, clamp(from)),
      interpolate(line, clamp(to)),
    ];
    const middle = share < 0.2 ? getPart(share, 1 - share) : line;
    // Its own tag only makes it look shorter, unless it stands where the crack cuts a link.
    const [first = 0.5, last = 0.5] = extent(links, ({ segment }) => findCrossing(line, segment));
    const core = getPart(first - share, last + share);
    return covers
      .filter((box) => crosses(box.crack === crack ? core : middle, shrink(box, 4)))
      .map(({ name }) => `${name} hides a cut`);
  });
}

/** @param speech A person's reaction, whose last shape is its tail. */
export function findUnreadable(model: StageModel, messages: Messages, speech: readonly Shape[]): string[] {
  const styled = styleMarks(model);
  const drawAt = (mark: (typeof styled)[number], skipped = 0) =>
    group(mark.mark.at, drawStyledMark(mark).slice(skipped));
  const tags = drawTags(model, true);
  const shapes = [...drawBodies(model), ...styled.map((mark) => drawAt(mark)), ...messages.shapes, ...tags];
  const texts = listTexts(shapes);
  const isPath = ({ type }: Shape) => type === 'path';
  const findCrossed = (name: string, lines: readonly Shape[], crossable = texts) => {
    const segments = listSegments(lines);
    return crossable
      .filter((text) => segments.some((segment) => crosses(segment, shrink(text, 2))))
      .map(({ text }) => `${name} crosses “${text}”`);
  };
  const balloons = styled.filter(({ mark }) => mark.type === 'token' && mark.tail);
  return [
    ...measureContrasts([...shapes, ...speech], '--well')
      .filter(({ ratio }) => !(ratio >= MIN_CONTRAST))
      .map(({ text, ratio }) => `“${text}” has a contrast of ${ratio.toFixed(1)}`),
    ...findCrossed('a leader line', tags.filter(isPath)),
    // A balloon's first shape is its body.
    ...findCrossed('a tail', [...balloons.map((mark) => drawAt(mark, 1)), ...speech.filter(isPath).slice(1)]),
    // The tags are opaque.
    ...findCrossed('a crack', drawCracks(model), texts.slice(0, texts.length - listTexts(tags).length)),
    ...findHiddenCracks(model, messages),
    ...findLabelProblems(model, messages),
  ];
}
