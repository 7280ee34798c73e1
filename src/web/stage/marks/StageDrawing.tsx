/** The part of the stage that changes only with an event, as SVG. */

import { memo, type ReactNode } from 'react';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { round, type Shape } from '#/web/drawing/shapes';
import { cx } from '#/web/ui';
import type { StageModel } from '../model/stage-model';
import type { Glides } from '../motion/glides';
import styles from '../Stage.module.css';
import type { PlacedMark } from './draw-marks';
import {
  drawBodies,
  drawCracks,
  drawLinks,
  drawStyledMark,
  drawTags,
  type StyledMark,
  styleMarks,
} from './draw-stage';

const isSameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** Most events change few marks, so the others are skipped. */
const Layer = memo(
  ({ shapes }: { shapes: readonly Shape[] }) => (
    <g>
      <SvgShapes shapes={shapes} />
    </g>
  ),
  isSameJson,
);

const SvgMark = memo(
  ({ isHidden, ...styled }: StyledMark & { isHidden: boolean }) => (
    <g opacity={isHidden ? 0 : undefined} transform={`translate(${styled.mark.at.map(round).join(' ')})`}>
      <SvgShapes shapes={drawStyledMark(styled)} />
    </g>
  ),
  isSameJson,
);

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
  const styledMarks = styleMarks(model);
  const markKeys = listMarkKeys(styledMarks.map(({ mark }) => mark));
  return (
    <svg className={cx(styles.drawing, className)} viewBox={`0 0 ${model.size.join(' ')}`} aria-hidden="true">
      <Layer shapes={[...drawLinks(model, showsAllLinks), ...drawCracks(model)]} />
      <Layer shapes={highlights} />
      <Layer shapes={drawBodies(model)} />
      {styledMarks.map(({ mark, isDown }, i) => (
        <SvgMark
          key={markKeys[i]}
          mark={mark}
          isDown={isDown}
          isHidden={mark.key !== undefined && glides?.has(mark.key) === true}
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
  return <Layer shapes={drawTags(model, isRepairable)} />;
}
