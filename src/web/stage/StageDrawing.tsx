/** The part of the stage that changes only with an event, as SVG. */

import { memo, type ReactNode } from 'react';
import { getNearestPoint } from '#/web/drawing/place-labels';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { curvePath, path, polylinePath, round, type Shape, zigzagPath } from '#/web/drawing/shapes';
import { cx } from '#/web/ui';
import { drawBody, drawFlag, drawMark, drawTag, type PlacedMark } from './draw-marks';
import type { Glides } from './glides';
import { placeTags } from './place-tags';
import styles from './Stage.module.css';
import { type Crack, joins, type StageLink, type StageModel } from './stage-model';

const FADED_OPACITY = 0.42;

function drawLink({ segment, bend, isCut, isLossy, delayUs }: StageLink, isIdle: boolean): Shape {
  const curve = curvePath(segment, bend);
  if (isCut) return path(curve, { stroke: '--plum', width: 3, dash: [1, 8], opacity: 0.9 });
  const dash = isLossy ? ([9, 8] as const) : undefined;
  if (delayUs > 0 || isLossy) return path(curve, { stroke: '--plum', width: 2.5, dash, opacity: 0.9 });
  return path(curve, { stroke: '--edge', width: 2.5, opacity: isIdle ? 0.14 : 0.55 });
}

function drawCrack({ line, phase }: Crack): readonly Shape[] {
  const d = zigzagPath(line);
  if (phase !== 'present') return [path(d, { stroke: '--ink-3', width: 2, dash: [3, 6] })];
  return [path(d, { stroke: '--well', width: 14 }), path(d, { stroke: '--plum', width: 3.5 })];
}

const isSameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** Most events change few marks, so the others are skipped. */
const Layer = memo(
  ({ shapes, opacity }: { shapes: readonly Shape[]; opacity?: number | undefined }) => (
    <g opacity={opacity}>
      <SvgShapes shapes={shapes} />
    </g>
  ),
  isSameJson,
);

const SvgMark = memo(
  ({ mark, opacity }: { mark: PlacedMark; opacity: number | undefined }) => (
    <g opacity={opacity} transform={`translate(${mark.at.map(round).join(' ')})`}>
      <SvgShapes shapes={drawMark(mark)} />
    </g>
  ),
  isSameJson,
);

/** Returns the marks that have a place, faded if their node is down. */
export function styleMarks({ marks, nodes }: StageModel) {
  return marks
    .filter((mark) => 'at' in mark)
    .map((mark) => {
      const isDown = nodes.some(({ id, status }) => id === mark.node && status !== 'running');
      return {
        // The text of a solid body must stay readable on the grey one of a node that is down.
        mark: mark.type === 'text' && mark.isInverse && isDown ? { ...mark, isInverse: false } : mark,
        opacity: isDown ? FADED_OPACITY : undefined,
      };
    });
}

/**
 * Returns a React key for each mark. One without a key of its own is known by its place. By its index, a new mark would
 * rewrite the elements of all that follow it.
 */
function listMarkKeys(marks: readonly PlacedMark[]): readonly string[] {
  const counts = new Map<string, number>();
  return marks.map(({ key, type, at }) => {
    const name = key ?? `${type} ${at}`;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return `${name} ${count}`;
  });
}

interface StageDrawingProps {
  model: StageModel;
  /** Their marks are hidden, because the canvas draws them. */
  glides?: Glides;
  /** Draws the quiet links too. */
  showsAllLinks?: boolean;
  /** Drawn above the links and below the nodes. */
  highlights?: readonly Shape[];
  className?: string | undefined;
  children?: ReactNode;
}

export function StageDrawing({
  model,
  glides,
  showsAllLinks,
  highlights = [],
  className,
  children,
}: StageDrawingProps) {
  const { size, nodes, links, cracks, marks, view, scene, sceneRun } = model;
  const isBusy = (link: StageLink) =>
    view.messages.some((message) => joins(link, message) && scene.drawMessage(message, sceneRun));
  const linkShapes = links
    .filter((link) => !link.isQuiet || showsAllLinks || link.delayUs > 0 || isBusy(link))
    .map((link) => drawLink(link, (scene.isIdleLink?.(link.a, link.b, sceneRun) ?? false) && !isBusy(link)));
  const styledMarks = styleMarks(model);
  const markKeys = listMarkKeys(styledMarks.map(({ mark }) => mark));
  return (
    <svg className={cx(styles.drawing, className)} viewBox={`0 0 ${size.join(' ')}`} aria-hidden="true">
      <Layer shapes={[...linkShapes, ...cracks.flatMap(drawCrack)]} />
      <Layer shapes={highlights} />
      {nodes.map(({ id, place, status }) => {
        const body = marks.findLast((mark) => mark.type === 'body' && mark.node === id);
        const shapes = drawBody(place, body?.type === 'body' ? body : {}, status !== 'running');
        return <Layer key={id} shapes={shapes} />;
      })}
      {styledMarks.map(({ mark, opacity }, i) => (
        <SvgMark
          key={markKeys[i]}
          mark={mark}
          opacity={mark.key !== undefined && glides?.has(mark.key) ? 0 : opacity}
        />
      ))}
      {children}
    </svg>
  );
}

/**
 * Draws the flags of faults, which belong above what moves.
 * @param isRepairable Draws a Repair button on each crack.
 */
export function StageTags({ model, isRepairable = false }: { model: StageModel; isRepairable?: boolean }) {
  const shown = placeTags(model).filter(({ look }) => isRepairable || look !== 'button');
  const tags = [
    ...shown.flatMap(({ anchor, ...box }) =>
      anchor
        ? path(polylinePath([anchor, getNearestPoint(box, anchor)]), { stroke: '--edge', width: 1 })
        : [],
    ),
    ...shown.map(({ text, at, look }) =>
      look === 'button' ? drawTag(text, at, 'plum') : drawFlag(text, at, look),
    ),
  ];
  return <Layer shapes={tags} />;
}
