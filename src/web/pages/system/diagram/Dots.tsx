/** The calls under way, as dots on their arrows. One dot stands for many calls. */

import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Replay, Traffic } from '#/course/system/replay';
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

function getPointAt(points: readonly Point[], share: number): Point {
  const position = share * (points.length - 1);
  const from = points[Math.floor(position)] as Point;
  const to = points[Math.ceil(position)] as Point;
  const rest = position % 1;
  return { x: from.x + (to.x - from.x) * rest, y: from.y + (to.y - from.y) * rest };
}

export function Dots({
  arrows,
  replay,
  playhead,
}: {
  arrows: readonly Arrow[];
  replay: Replay;
  playhead: Playhead;
}) {
  const timeS = useStore(playhead, (state) => state.timeS);
  const flightS = FLIGHT_S * getSpeed(replay);
  const flows = useMemo(
    () => arrows.map(({ id, points }) => ({ points, dots: listDots(replay.traffic[id] ?? [], flightS) })),
    [arrows, replay, flightS],
  );
  // One path of round dots for each type, so that a frame changes three attributes.
  const paths = { call: '', retry: '', failure: '' };
  for (const { points, dots } of flows)
    for (const { sentS, type } of dots) {
      if (sentS > timeS || sentS < timeS - flightS) continue;
      const { x, y } = getPointAt(points, Math.min(1, (timeS - sentS) / flightS));
      paths[type] += `M${x.toFixed(1)} ${y.toFixed(1)}h0`;
    }
  return (
    <svg className={styles.dots} aria-hidden="true">
      <path className={styles.call} d={paths.call} />
      <path className={styles.retry} d={paths.retry} />
      <path className={styles.retryHole} d={paths.retry} />
      <path className={styles.failure} d={paths.failure} />
    </svg>
  );
}
