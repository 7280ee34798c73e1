/** Runs of the `caches` scenario with exact timing, which the lesson draws and the tests count. */

import { bothWays, constantLatency, delay, inFlight, message, ms, second } from '#/engine/scenario/builders';
import type { Variant } from '#/engine/scenario/builders/authored';
import type { Invalidation } from './types';

/** Long enough for a miss and its query. */
export const STEP_US = 500 * ms;

/** Returns the run in which each of the four steps happens within `STEP_US` of its time. */
export function createRace(
  at: Record<'read' | 'set' | 'write' | 'delete', number>,
  design: Invalidation,
): Variant {
  const secondStep =
    design === 'delete first' ? message('admin', 'database', 'write') : message('admin', 'cache', 'delete');
  return {
    knobs: { design, pause: 0 },
    params: { resendUs: 5 * second },
    workload: [
      { at: at.read, node: 'web', op: { f: 'read' } },
      { at: Math.min(at.write, at.delete), node: 'admin', op: { f: 'change', value: 12 } },
    ],
    script: [
      inFlight(delay(message('web', 'cache', 'set'), at.set - at.read - 400 * ms)),
      inFlight(delay(secondStep, Math.abs(at.write - at.delete) - 100 * ms)),
    ],
  };
}

type Defence = 'none' | 'coalescing' | 'leases';

/** Returns 300 ms of steady reads on an empty cache, which takes 200 ms to refill. */
export const createStampede = (readsPerSecond: number, defence: Defence, connections: number): Variant => ({
  knobs: {
    pause: 0,
    design: defence === 'leases' ? 'leases' : 'write first',
    coalesces: defence === 'coalescing',
  },
  params: {
    crowdSize: Math.ceil((3 * readsPerSecond) / 10),
    crowdGapUs: second / readsPerSecond,
    // Four messages take the other 4 ms. The set arrives just before a get that is due at the same time.
    queryUs: 196 * ms - 1,
    connections,
  },
  rules: bothWays('web', 'cache', 'database').map((link) => ({ ...link, rules: constantLatency(ms) })),
  workload: [{ at: 0, node: 'web', op: { f: 'stream' } }],
});
