/** A web server pauses between its query and its set, while the price changes. */

import {
  crash,
  durationOf,
  invoke,
  ms,
  pause,
  range,
  resume,
  slider,
  timedFault,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/cache-aside/scenarios/caches';

export default scenario;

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

/** The shop without its scripted pause. Each Live puzzle adds a slider of its own. */
export const shop = {
  ...scenario,
  script: [],
  knobs: scenario.knobs.filter(({ id }) => id !== 'pause'),
  primaryKnobs: ['visitors', 'design', 'coalesces'],
  stop: { atUs: 2500 * ms },
  faultDefaults: { atUs: 100 * ms, downtimeUs: 500 * ms, delayUs: 100 * ms },
};

export const visit = (atMs: number) => ({ at: atMs * ms, node: 'web', op: { f: 'read' } });

/** A read races with a price change, and then one more visitor or a crowd comes. */
export const createPriceChange = (next: 'read' | 'crowd') =>
  ({
    ...shop,
    faultDefaults: { ...shop.faultDefaults, delayUs: 150 * ms },
    workload: [visit(100)],
    // The later calls follow the first read, so that a slow link can't make it miss the $10.
    script: [
      timedFault('pause', 310 * ms, 200 * ms, pause('web')),
      { when: { type: 'sent', kind: 'row' }, afterUs: 60 * ms, command: invoke('admin', 'change', 12) },
      { when: { type: 'completed', node: 'web' }, afterUs: 230 * ms, command: invoke('web', next) },
    ],
    knobs: [
      ...shop.knobs,
      slider('pause', 'Web pauses', durationOf('pause'), range(0, 400, 50, 'ms'), { default: 0 }),
    ],
  }) as const;

/** The web server pauses just before its query's result arrives, at 500 ms. One more visitor comes afterwards. */
export const withPause = (pauseMs: number): Variant => ({
  knobs: { pause: 0 },
  workload: [visit(100), { at: 650 * ms, node: 'admin', op: { f: 'change', value: 12 } }, visit(1000)],
  script: [
    { at: 500 * ms - 1, command: pause('web') },
    { at: (500 + pauseMs) * ms, command: resume('web') },
  ],
});
