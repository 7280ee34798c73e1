/** The calls under way, as dots on their arrows. One dot stands for many calls. */

import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import type { FaultReplay, Traffic } from '#/course/system/replay';
import { circlePath, path, type Shape } from '#/web/drawing/shapes';
import { useShapeCanvas } from '#/web/stage/motion/use-shape-canvas';
import { getSpeed, type Playhead } from '../use-playhead';
import styles from './Diagram.module.css';
import type { Arrow, Point } from './layout-diagram';

/** The real time that a dot takes along its arrow. */
const FLIGHT_S = 0.9;
const MAX_DOTS_PER_ARROW = 9;

interface Dot {
  readonly sentS: number;
  readonly type: 'call' | 'retry' | 'failure';
}

const LOOKS: Readonly<Record<Dot['type'], Shape>> = {
  call: path(circlePath([0, 0], 4), { fill: '--blue' }),
  retry: path(circlePath([0, 0], 3.5), { fill: '--well', stroke: '--amber', width: 3 }),
  failure: path('M-4 -4h8v8h-8z', { fill: '--vermilion' }),
};

/** Emits more dots for more calls, but not in proportion, so that both a trickle and a storm can be seen. */
function listDots(traffic: readonly Traffic[], flightS: number): Dot[] {
  const dots: Dot[] = [];
  const owed = { dots: 0.5, retries: 0.5, failures: 0.5 };
  for (const [second, { count, retries, failures }] of traffic.entries()) {
    const rate = Math.min(MAX_DOTS_PER_ARROW, Math.sqrt(count) * 0.7) / flightS;
    for (owed.dots += rate; owed.dots >= 1; owed.dots--) {
      owed.retries += retries / count;
      owed.failures += failures / count;
      let type: Dot['type'] = owed.failures >= 1 ? 'failure' : 'call';
      if (owed.retries >= 1) type = 'retry';
      owed.retries %= 1;
      owed.failures %= 1;
      dots.push({ sentS: second + 1 - (owed.dots - 1) / rate, type });
    }
  }
  return dots;
}

function getPointAt(points: readonly Point[], share: number): [number, number] {
  const position = share * (points.length - 1);
  const from = points[Math.floor(position)] as Point;
  const to = points[Math.ceil(position)] as Point;
  const rest = position % 1;
  return [from.x + (to.x - from.x) * rest, from.y + (to.y - from.y) * rest];
}

interface DotsProps {
  layout: { readonly arrows: readonly Arrow[]; readonly width: number; readonly height: number };
  /** CSS pixels per unit of the layout. */
  scale: number;
  replay: FaultReplay;
  playhead: Playhead;
}

/** Paints on a canvas, because a change to the DOM on each frame makes a slow CPU walk the whole page. */
export const Dots = memo(function Dots({
  layout: { arrows, width, height },
  scale,
  replay,
  playhead,
}: DotsProps) {
  const { props, paint } = useShapeCanvas([width, height], scale);
  const flightS = FLIGHT_S * getSpeed(replay);
  const flows = useMemo(
    () => arrows.map(({ id, points }) => ({ points, dots: listDots(replay.traffic[id] ?? [], flightS) })),
    [arrows, replay, flightS],
  );
  function draw(timeS: number): Shape[] {
    const flying = flows.flatMap(({ points, dots }) =>
      dots
        .filter(({ sentS }) => sentS <= timeS && sentS >= timeS - flightS)
        .map(({ sentS, type }) => ({ type, at: getPointAt(points, Math.min(1, (timeS - sentS) / flightS)) })),
    );
    return Object.entries(LOOKS).flatMap(([key, look]): Shape[] => {
      const points = flying.filter(({ type }) => type === key).map(({ at }) => at);
      return points.length > 0
        ? [{ type: 'copies', key: `system ${key}`, shapes: [look], size: [10, 10], points }]
        : [];
    });
  }
  // Setting up a canvas is slow, so that waits for the first dot, and stays out of the frame in which a run appears.
  const hasDrawn = useRef(false);
  useLayoutEffect(() => {
    function update(): void {
      const shapes = draw(playhead.getState().timeS);
      hasDrawn.current ||= shapes.length > 0;
      if (hasDrawn.current) paint(shapes);
    }
    update();
    return playhead.subscribe(update);
  });
  return <canvas {...props} className={styles.dots} />;
});
