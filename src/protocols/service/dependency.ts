/**
 * The dependency role: a downstream service that heavy requests must query. The calling worker is blocked
 * until it replies, or `lookupTimeoutUs` has passed. It can be slow but has unlimited capacity, so all queueing
 * happens in the caller. Without a node of this role, the service does heavy work itself.
 */

import type { NodeId } from '#/engine/sim';
import type { Lookup, ServiceContext, ServiceRole } from './types';
import { createDistribution, sampleDurationUs } from './workload';

export interface DependencyState {
  received: number;
  answered: number;
}

/** Sends a query to the dependency. Returns false if the scenario has none. */
export function sendLookup(ctx: ServiceContext, lookup: Lookup): boolean {
  const [target] = ctx.nodes('dependency');
  if (target === undefined) return false;
  ctx.send(target, 'lookup', lookup);
  return true;
}

export const dependency: ServiceRole<DependencyState> = {
  init: (): DependencyState => ({ received: 0, answered: 0 }),
  onMessage(ctx, state, { from, kind, body }) {
    if (kind !== 'lookup') return;
    const { workUs, workDistribution, heavyFactor } = ctx.params;
    const meanUs = Math.round(workUs * heavyFactor);
    const requestNumber = ++state.received;
    ctx.after(
      `work ${requestNumber}`,
      sampleDurationUs(ctx, createDistribution(workDistribution, meanUs), requestNumber),
      {
        from,
        body,
      },
    );
  },
  onTimer(ctx, state, { data }) {
    const { from, body } = data as { from: NodeId; body: Lookup };
    state.answered++;
    ctx.send(from, 'found', body);
  },
  describe: ({ received, answered }: DependencyState) => ({
    label: `${received - answered} at work`,
    facts: [{ name: 'answered', value: String(answered) }],
  }),
};
