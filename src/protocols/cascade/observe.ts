/** What can be read from a view of the whole chain, but no single tier knows. */

import { getNodeState } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { second } from '#/engine/units';
import type { ClientState } from './client';
import type { Job, TierState } from './tier';
import type { CascadeParams } from './types';

/** Returns the requests per second that the database can serve at its current speed. */
export const getCapacity = (
  node: NodeView,
  { databaseWorkers, databaseWorkUs, slowdown }: CascadeParams,
): number =>
  node.status === 'running'
    ? Math.round((databaseWorkers * second) / (databaseWorkUs * slowdown * node.slowdown))
    : 0;

/** Returns whether every caller of a job, up to the user, is still waiting for it. */
export function isAwaited(view: View, job: Job): boolean {
  const node = view.nodes.find(({ id }) => id === job.from);
  const callerJob = node?.role === 'tier' ? getNodeState<TierState>(node)?.pool.running[job.call] : undefined;
  const caller = node?.role === 'client' ? getNodeState<ClientState>(node)?.calls[job.call] : callerJob;
  if (!caller?.isAwaitingReply || caller.attempts !== job.attempt) return false;
  return callerJob === undefined || isAwaited(view, callerJob);
}
