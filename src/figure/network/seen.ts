/** What the places of nodes depend on beside the scenario. */

import type { NodeId } from '#/sim';
import type { Run } from '../run';

/** The nodes with a queue: they are drawn as boxes, and need the room for it. Of one that is down nobody can say. */
export function servedIn(run: Run): ReadonlySet<NodeId> {
  const { nodes } = run.scenario;
  const roles = new Set(nodes.filter((n) => run.gauge?.(n.id as NodeId)).map((n) => n.role));
  return new Set(nodes.filter((n) => roles.has(n.role)).map((n) => n.id as NodeId));
}

/** How far away the knob puts the one who moves on a map, in km; undefined without a map. */
export const kmIn = (run: Run): number | undefined =>
  run.scenario.map ? Number(run.knob(run.scenario.map.knob)) : undefined;
