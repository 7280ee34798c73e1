// biome-ignore-all lint/nursery/noInlineStyles: the positioned elements are never prerendered.
/** Draws the live stage: its SVG, what moves, and a text alternative. Gestures come from the caller. */

import { type DOMAttributes, type MouseEvent, type ReactNode, useMemo } from 'react';
import type { Point } from '#/engine/contracts';
import { formatNode } from '#/engine/scenario/labels';
import type { Layout } from '#/engine/scenario/scenes';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import type { Shape } from '#/web/drawing/shapes';
import { isAtStop } from '#/web/player';
import { cx } from '#/web/ui';
import { useRun, useRunState } from '../run';
import { describeMark } from './draw-marks';
import { createQueueDrawer, type Motion } from './draw-motion';
import { MotionCanvas } from './MotionCanvas';
import styles from './Stage.module.css';
import { StageDrawing, StageTags } from './StageDrawing';
import { createStageModel, formatLink, joins, type StageLink, type StageModel } from './stage-model';
import { usePosition } from './use-position';

/** How the stage fits its parent. */
export interface StageFit {
  readonly layout: Layout;
  /** CSS pixels per stage unit. */
  readonly scale: number;
}

/** Returns the model at the cursor, and re-renders when it changes. */
export function useStageModel(layout: Layout): StageModel {
  const run = useRun();
  const position = usePosition();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the model is read from the run at this position.
  return useMemo(() => createStageModel(run, layout), [run, layout, position]);
}

/** Returns the CSS position of a point, for a child of `StageView`. */
export const toPixels = ([x, y]: Point, scale: number) => ({ left: x * scale, top: y * scale });

/** Returns the pointer's place in stage units. Only for the events of `StageView`'s `handlers`. */
export function toStagePoint({ currentTarget, clientX, clientY }: MouseEvent, { size }: StageModel): Point {
  const frame = currentTarget.firstElementChild as Element;
  const { left, top, width } = frame.getBoundingClientRect();
  const unit = width / size[0] || 1;
  return [(clientX - left) / unit, (clientY - top) / unit];
}

/** Lists the nodes and faults as text, for screen readers. */
function StageText({ model: { nodes, links, marks, note, view } }: { model: StageModel }) {
  const run = useRun();
  const describe = (node: string | undefined, name?: string) =>
    marks
      .flatMap((mark) => (mark.node === node ? describeMark(mark) : []))
      .filter((text) => text && text.toLowerCase() !== name?.toLowerCase());
  function describeLink(link: StageLink): string {
    const [cut, otherCut] = view.links.filter((direction) => direction.cut && joins(link, direction));
    if (!cut) return link.tag && `${formatLink(run, link)}: ${link.tag}`;
    // The arrow on the tag of a one-way cut means nothing without the drawing.
    const way = otherCut ? '' : ` only towards ${formatNode(run.scenario, cut.to)}`;
    return `${formatLink(run, link)}: cut${way}`;
  }
  const lines = [
    ...nodes.map(({ id, tag }) => {
      const name = formatNode(run.scenario, id);
      return `${name}: ${[...(tag ? [tag.text] : []), ...describe(id, name)].join(', ')}`;
    }),
    describe(undefined).join(', '),
    ...links.map(describeLink),
    note,
  ];
  return (
    <p className="visually-hidden" data-part="stage-text">
      {lines.filter(Boolean).join('. ')}
    </p>
  );
}

interface StageViewProps {
  fit: StageFit;
  model: StageModel;
  motion: Motion;
  /** Drawn above the links and below the nodes. */
  highlights?: readonly Shape[];
  /** Drawn above everything else. */
  foreground?: readonly Shape[] | undefined;
  /** Draws the quiet links too. */
  showsAllLinks?: boolean;
  /** Draws a Repair tag on each crack. */
  isRepairable?: boolean;
  /** Listen on the whole stage, including the margin around the drawing. */
  handlers?: DOMAttributes<HTMLDivElement>;
  className?: string | undefined;
  /** An HTML overlay. Position its elements absolutely, with `toPixels`. */
  children?: ReactNode;
}

export function StageView({
  fit: { layout, scale },
  model,
  motion,
  highlights = [],
  foreground,
  showsAllLinks = false,
  isRepairable = false,
  handlers,
  className,
  children,
}: StageViewProps) {
  const run = useRun();
  const { size } = model;
  const drawQueues = useMemo(() => createQueueDrawer(run, layout), [run, layout]);
  const focus = useRunState((s) => (isAtStop(s) ? run.narrationStops[s.narrationStop]?.pointsAt : undefined));
  return (
    <>
      <div className={cx(styles.stage, className)} data-part="stage" data-layout={layout} {...handlers}>
        <div className={styles.frame} style={{ width: size[0] * scale, height: size[1] * scale }}>
          <StageDrawing model={model} focus={focus} highlights={highlights} showsAllLinks={showsAllLinks} />
          {model.scene.drawQueues && <MotionCanvas draw={drawQueues} scale={scale} size={size} />}
          <MotionCanvas draw={motion.draw} scale={scale} size={size} />
          <svg className={styles.drawing} viewBox={`0 0 ${size.join(' ')}`} aria-hidden="true">
            <StageTags model={model} isRepairable={isRepairable} />
            {foreground && <SvgShapes shapes={foreground} />}
          </svg>
          {children}
        </div>
      </div>
      <StageText model={model} />
    </>
  );
}
