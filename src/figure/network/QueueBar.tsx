/**
 * Under the box of a node, how full it is: its queue as a bar, or, where that is the point, each of its workers.
 * The digits of the queue are in the words below.
 */

import type { Gauge } from '#/protocols';
import type { NodeId } from '#/sim';
import { cx } from '#/ui';
import { useRun } from '../run';
import type { NodePlace } from './layout';
import css from './QueueBar.module.css';

const HEIGHT = 10;
const GAP = 6;
/** Between two pools; how wide a worker is where there is room; and how wide so that the sign for "waits" can be seen. */
const APART = 10;
const WORKER = 16;
const ROOM_FOR_SIGN = 8;
/** All workers together may stand out from under their box by so much. */
const MOST_WIDTH = 150;

export function QueueBar({ node, place }: { node: NodeId; place: NodePlace }) {
  const run = useRun();
  const gauge = run.gauge?.(node);
  const { across, up } = place;
  const at = { x: -across, y: up + GAP, height: HEIGHT, rx: 2 };
  if (gauge?.workerStates) return <Crew node={node} crew={gauge.workerStates} y={at.y} />;
  const share = gauge && gauge.queueCapacity > 0 ? Math.min(1, gauge.waiting / gauge.queueCapacity) : 0;
  return (
    <g data-gauge={node}>
      <rect className={css.frame} {...at} width={2 * across} />
      {share > 0 && <rect className={css.full} {...at} width={2 * across * share} data-fill="waiting" />}
    </g>
  );
}

interface CrewProps {
  node: NodeId;
  crew: NonNullable<Gauge['workerStates']>;
  y: number;
}

/** A box for each worker: empty, at work, or kept waiting, with the sign for a pause. */
function Crew({ node, crew, y }: CrewProps) {
  const pools = crew.filter((worker) => worker === null).length;
  const workers = crew.length - pools;
  const each = Math.min(WORKER, (MOST_WIDTH - pools * APART) / workers);
  const across = each - (each > 6 ? 2 : 1);
  let left = -(workers * each + pools * APART) / 2 - each;
  return (
    <g data-gauge={node}>
      {crew.map((worker, i) => {
        left += worker === null ? APART : each;
        if (worker === null) return null;
        const middle = left + across / 2;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: workers have no names, only places.
          <g key={i} className={cx(css.worker, css[worker])} data-worker={worker}>
            <rect x={left} y={y} width={across} height={HEIGHT} rx={1.5} />
            {worker === 'blocked' && across >= ROOM_FOR_SIGN && (
              <path d={`M${middle - 2} ${y + 2.5}v5M${middle + 2} ${y + 2.5}v5`} />
            )}
          </g>
        );
      })}
    </g>
  );
}
