/** Messages between lanes: their lines, a cross where one was lost, and the heads of those on their way. */

import { memo, useRef } from 'react';
import type { Micros } from '#/sim';
import { cx } from '#/ui';
import { useRunState } from '../../run';
import type { Arrow, XY } from '../events/arrows';
import type { RelationOf } from '../events/causal-relation';
import { ArrowMark, DenseArrows } from '../events/MessageArrows';
import type { Axis } from './axis';
import styles from './Lanes.module.css';
import { tenths, useFrames } from './use-frames';

interface MessagesProps {
  arrows: readonly Arrow[];
  crowded: boolean;
  viewport: Axis;
  elapsedClip: string;
  relationOf: RelationOf;
  plain?: boolean;
}

export const Lines = memo(function Lines({
  arrows,
  crowded,
  viewport,
  elapsedClip,
  relationOf,
  plain,
}: MessagesProps) {
  if (crowded) return <DenseArrows arrows={arrows} />;
  return arrows.map((arrow) => (
    <ArrowMark
      key={arrow.entry}
      arrow={arrow}
      relation={relationOf(arrow.entry, arrow.endEntry)}
      edge={viewport.right}
      elapsedClip={elapsedClip}
      plain={plain}
    />
  ));
});

type Shape = Arrow['shape'];

/** From its middle. */
const SHAPES: Readonly<Record<Shape, string>> = {
  square: 'm-6 -6h12v12h-12z',
  circle: 'm-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0z',
  diamond: 'm-7 0l7 -6l7 6l-7 6z',
  hexagon: 'm-7 0l3.5 -6h7l3.5 6l-3.5 6h-7z',
};

/** On the line that is drawn for it, which bends with the time scale and not with time. */
function heightAt([x1, y1]: XY, [x2, y2]: XY, x: number): number {
  const share = x2 <= x1 ? 1 : Math.min(1, Math.max(0, (x - x1) / (x2 - x1)));
  return y1 + (y2 - y1) * share;
}

/** All heads of a shape are one path: however many there are, a frame writes no more than that. */
export function Heads({ arrows, viewport }: Pick<MessagesProps, 'arrows' | 'viewport'>) {
  const at = useRunState((s) => s.at);
  const group = useRef<SVGGElement>(null);
  const moving = arrows.filter(({ ahead }) => ahead !== null);
  const shapes = [...new Set(moving.map(({ shape }) => shape))];
  const pathAt = (x: number, shape: Shape): string => {
    let d = '';
    for (const { shape: own, points, ahead } of moving) {
      if (own !== shape) continue;
      d += `M${x} ${tenths(heightAt(points.at(-1) as XY, ahead as XY, x))}${SHAPES[shape]}`;
    }
    return d;
  };
  // By whole pixels: nobody sees less, and many frames then have nothing to write.
  let drawn = { x: Number.NaN, paths: [] as readonly string[] };
  const pathsAt = (t: Micros): readonly string[] => {
    const x = Math.round(Math.min(viewport.right, Math.max(viewport.left, viewport.x(t))));
    if (x !== drawn.x) drawn = { x, paths: shapes.map((shape) => pathAt(x, shape)) };
    return drawn.paths;
  };
  useFrames((t, write) => {
    const heads = group.current?.children;
    pathsAt(t).forEach((path, i) => {
      write(heads?.[i], 'd', path);
    });
  });
  const now = pathsAt(at);
  return (
    <g ref={group} className={styles.heads} data-arrowheads={moving.length}>
      {shapes.map((shape, i) => (
        <path key={shape} className={cx(styles[shape])} d={now[i]} />
      ))}
    </g>
  );
}
