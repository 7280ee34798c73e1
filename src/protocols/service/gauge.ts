/** How full a service is: its workers, and what waits before them, whatever compartments there are. */

import type { View } from '#/sim';
import { type GaugeOf, gaugeOf, type WorkerState } from '../gauge';
import type { Compartment } from '../policies/bulkhead';
import { policyOf, type ServerState } from './server';

/** Each worker of a compartment: those that a dependency keeps waiting come first. */
function workersOf({ pools, askers }: ServerState, of: Compartment, count: number): WorkerState[] {
  const jobs = Object.keys(pools[of].working);
  const held = jobs.filter((id) => askers[id]?.heavy).length;
  return Array.from({ length: Math.max(count, jobs.length) }, (_, i) =>
    i < held ? 'held' : i < jobs.length ? 'working' : 'idle',
  );
}

/** Compartments that a new layout lacks are there until they have finished what they have. */
function crewOf(state: ServerState, view: View): (WorkerState | null)[] {
  const used: readonly Compartment[] = view.params.layout === 'split' ? ['quick', 'heavy'] : ['all'];
  const groups = (['all', 'quick', 'heavy'] as const)
    .map((of) => workersOf(state, of, used.includes(of) ? policyOf(view, of).workers : 0))
    .filter((group) => group.length > 0);
  return groups.flatMap((group, i) => (i === 0 ? group : [null, ...group]));
}

export const serviceGauge: GaugeOf = (view, id) => {
  const { nodes, params } = view;
  const node = nodes.find((n) => n.id === id);
  if (node?.role !== 'service' || node.state === null) return null;
  const state = node.state as unknown as ServerState;
  // Split, there are two compartments, each with as much room as the whole.
  const room = (params.room as number) * (params.layout === 'split' ? 2 : 1);
  const gauge = gaugeOf(Object.values(state.pools), params.workers as number, room);
  // Where others keep workers waiting, it matters what each of them does.
  return nodes.some(({ role }) => role === 'dependency') ? { ...gauge, crew: crewOf(state, view) } : gauge;
};
