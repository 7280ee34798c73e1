/** The part of the stage that changes only with an event, as SVG. */

import { memo, type ReactNode } from 'react';
import type { Mark, Point } from '#/engine/contracts';
import { getCurvePoint, getDirection, getNormal, move } from '#/web/drawing/geometry';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { curvePath, path, round, type Shape, zigzagPath } from '#/web/drawing/shapes';
import { textWidth } from '#/web/drawing/text-metrics';
import { cx } from '#/web/ui';
import { drawBody, drawMark, drawTag } from './draw-marks';
import styles from './Stage.module.css';
import { type Crack, joins, type StageLink, type StageModel } from './stage-model';

/** Keeps a tag of this text inside the stage. */
function keepInside([x, y]: Point, text: string, [width, height]: Point): Point {
  const half = textWidth(text, 14, true) / 2 + 10;
  return [Math.min(width - half, Math.max(half, x)), Math.min(height - 13, Math.max(13, y))];
}

/** Returns the place of a crack's button: at its upper or left end. */
export function getCrackHandle({ line }: Crack, size: Point): Point {
  const [x, y] = getDirection(line);
  const isFirst = Math.abs(y) > 0.4 ? y > 0 : x > 0;
  return keepInside(line[isFirst ? 0 : 1], 'was cut', size);
}

function drawLink({ segment, bend, isCut, isLossy, delayUs }: StageLink): Shape {
  const dash = isCut ? ([1, 8] as const) : isLossy ? ([9, 8] as const) : undefined;
  const isSlow = delayUs > 0 && !isCut;
  return path(curvePath(segment, bend), {
    stroke: isSlow ? '--amber' : '--edge',
    width: 2.5,
    dash,
    opacity: isSlow ? 0.9 : 0.55,
  });
}

function drawLinkTag({ segment, bend, outward, tag }: StageLink, size: Point): Shape {
  const normal = getNormal(segment);
  // Beside the link, clear of its messages. These are wider than tall, so a steep link needs more room.
  const distance = 54 + Math.abs(normal[0]) * (textWidth(tag, 14, true) / 2 + Math.abs(bend) / 1.5);
  const at = move(
    getCurvePoint(segment, bend, 0.5),
    normal,
    (bend === 0 ? outward : Math.sign(bend)) * (distance - Math.abs(bend) / 2.4),
  );
  return drawTag(tag, keepInside(at, tag, size), 'plain');
}

function drawCrack({ line, isPast }: Crack): readonly Shape[] {
  const d = zigzagPath(line);
  if (isPast) return [path(d, { stroke: '--ink-3', width: 2, dash: [3, 6] })];
  return [path(d, { stroke: '--well', width: 14 }), path(d, { stroke: '--ink', width: 3.5 })];
}

const isSameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** Most events change few marks, so the others are skipped. */
const Layer = memo(
  ({ shapes, className }: { shapes: readonly Shape[]; className?: string | undefined }) => (
    <g className={className}>
      <SvgShapes shapes={shapes} />
    </g>
  ),
  isSameJson,
);

const PlacedMark = memo(
  ({
    mark,
    className,
  }: {
    mark: Exclude<Mark, { type: 'body' | 'timer' }>;
    className: string | undefined;
  }) => (
    <g
      className={cx(
        className,
        mark.key !== undefined && styles.gliding,
        mark.type === 'arrow' && styles.arrow,
      )}
      transform={`translate(${mark.at.map(round).join(' ')})`}
    >
      <SvgShapes shapes={drawMark(mark)} />
    </g>
  ),
  isSameJson,
);

interface StageDrawingProps {
  model: StageModel;
  /** The nodes that a caption is about. The others are faded. */
  focus?: readonly string[] | undefined;
  /** Draws the quiet links too. */
  showsAllLinks?: boolean;
  /** Drawn above the links and below the nodes. */
  highlights?: readonly Shape[];
  className?: string | undefined;
  children?: ReactNode;
}

export function StageDrawing({
  model,
  focus,
  showsAllLinks,
  highlights = [],
  className,
  children,
}: StageDrawingProps) {
  const { size, nodes, links, cracks, marks, view, scene, sceneRun } = model;
  const isBusy = (link: StageLink) =>
    view.messages.some((message) => joins(link, message) && scene.drawMessage(message, sceneRun));
  const shownLinks = links.filter(
    (link) => !link.isQuiet || showsAllLinks || link.delayUs > 0 || isBusy(link),
  );
  const isFaded = (node: string | undefined) =>
    node !== undefined && focus !== undefined && !focus.includes(node);
  const isDown = (node: string | undefined) =>
    nodes.some(({ id, status }) => id === node && status !== 'running');
  return (
    <svg className={cx(styles.drawing, className)} viewBox={`0 0 ${size.join(' ')}`} aria-hidden="true">
      <Layer shapes={[...shownLinks.map(drawLink), ...cracks.flatMap(drawCrack)]} />
      <Layer shapes={highlights} />
      {nodes.map(({ id, place, status }) => {
        const body = marks.findLast((mark) => mark.type === 'body' && mark.node === id);
        const shapes = drawBody(place, body?.type === 'body' ? body : {}, status !== 'running');
        return <Layer key={id} shapes={shapes} className={isFaded(id) ? styles.faded : undefined} />;
      })}
      {marks.map(
        (mark, i) =>
          'at' in mark && (
            <PlacedMark
              key={mark.key ?? i}
              // The text of a solid body must stay readable on the grey one of a node that is down.
              mark={
                mark.type === 'text' && mark.isInverse && isDown(mark.node)
                  ? { ...mark, isInverse: false }
                  : mark
              }
              className={cx((isFaded(mark.node) || isDown(mark.node)) && styles.faded)}
            />
          ),
      )}
      {children}
    </svg>
  );
}

/**
 * Draws the labels of faults, which belong above what moves.
 * @param isRepairable Draws a Repair button on each crack.
 */
export function StageTags({ model, isRepairable = false }: { model: StageModel; isRepairable?: boolean }) {
  const { size, nodes, links, cracks, note } = model;
  const tags = [
    ...links.flatMap((link) =>
      link.tag && (!link.isQuiet || link.delayUs > 0) ? drawLinkTag(link, size) : [],
    ),
    ...nodes.flatMap(({ tag, place }) =>
      tag
        ? drawTag(tag.text, keepInside(move(place.at, [0, -place.size[1] / 2]), tag.text, size), tag.look)
        : [],
    ),
    ...cracks.flatMap((crack) => {
      const at = getCrackHandle(crack, size);
      if (crack.isPast) return drawTag('was cut', at, 'plain');
      return isRepairable ? drawTag('Repair', at, 'plum') : [];
    }),
    ...(note ? [drawTag(note, keepInside([0, 0], note, size), 'plain')] : []),
  ];
  return <Layer shapes={tags} />;
}
