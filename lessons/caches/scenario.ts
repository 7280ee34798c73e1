/** A web server pauses between its query and its set, while the price changes. */

import { crash, ms, type Variant } from '#/course/author';
import scenario from '#/protocols/cache-aside/scenarios/caches';

export default scenario;

export const staleSet: Variant = {};
export const noPause: Variant = { knobs: { pause: 0 } };
export const leases: Variant = { knobs: { design: 'leases' } };

const visitTimesMs = [2200, 2700, 3200, 3700, 4200];
export const expiresAfterOneVisitor: Variant = {
  knobs: { ttl: 1 },
  workload: [
    ...(scenario.workload ?? []).filter(({ id }) => id !== 'crowd-reads'),
    ...visitTimesMs.map((atMs) => ({ at: atMs * ms, node: 'web', op: { f: 'read' } })),
  ],
};

/** A crowd finds the entry missing. */
const crowd = { pause: 0, visitors: 20 };
export const crowdWithLeases: Variant = {
  knobs: { ...crowd, design: 'leases' },
  workload: scenario.workload?.filter(({ id }) => id === 'crowd-reads'),
};
export const cacheDown: Variant = {
  ...crowdWithLeases,
  script: [{ at: 2000 * ms, command: crash('cache') }],
};

export const cacheDownSmallCrowd: Variant = { ...cacheDown, knobs: { ...cacheDown.knobs, visitors: 12 } };
export const cacheDownMediumCrowd: Variant = { ...cacheDown, knobs: { ...cacheDown.knobs, visitors: 16 } };
export const bothDown: Variant = {
  script: ['cache', 'database'].map((node) => ({ at: 2000 * ms, command: crash(node) })),
};
