/** Describes a node's clock at the cursor. All times are in microseconds. */

import { getClockReadings, type NodeView } from '#/engine/sim';
import { formatSkew } from './format-names';

/** `from` is the time of the view, and `at` a later time before the next event. */
interface Interval {
  readonly from: number;
  readonly at: number;
}

/** Whether a clock is wrong, or about to be. */
export const isClockSkewed = (node: NodeView, at: number): boolean =>
  node.wall !== at || node.driftPpm !== 0 || node.slew !== undefined;

/** Returns "right", or for example "off by +12 ms, drifting by 200 ppm". */
export function formatClock(node: NodeView, interval: Interval): string {
  const { wall, slewLeft } = getClockReadings(node, interval);
  const skew = Math.round(wall - interval.at);
  return [
    skew === 0 ? 'right' : `off by ${formatSkew(skew)}`,
    node.driftPpm !== 0 && `drifting by ${node.driftPpm} ppm`,
    slewLeft !== 0 && `being slewed by ${formatSkew(slewLeft)} more`,
  ]
    .filter(Boolean)
    .join(', ');
}
