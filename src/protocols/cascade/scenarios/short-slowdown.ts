/**
 * The shop of `cascading` with little traffic and a short run, so that a drag can simulate it on every frame. Calls
 * arrive at equal intervals: among so few, a chance burst could start a storm, or a lull could end one.
 */

import { defineScenario, ms, range, second, slider } from '#/engine/scenario/builders';
import cascading from './cascading';

export default defineScenario({
  ...cascading,
  name: 'short-slowdown',
  title: 'Four tiers and two slow seconds',
  summary:
    'Users send 10 calls per second through web, orders and stock to a database that can handle 17. A service that gets no answer within 400 ms tries again, up to twice. From 1 s to 3 s the database is three times slower.',
  scene: 'light-chain',
  params: {
    ...cascading.params,
    arrivals: 'regular',
    callsPerSecond: 10,
    workers: 8,
    databaseWorkUs: Math.round(second / 17),
    workDistribution: 'constant',
    queueCapacity: 10,
    budgetBurst: 3,
  },
  stop: { atUs: 10 * second },
  script: cascading.script?.map((slowdown) => ({ ...slowdown, at: second, durationUs: 2 * second })),
  knobs: [
    slider(
      'slowdown',
      'Database slower',
      { scripted: 'slow-database', adjusts: 'value' },
      range(1, 4, 0.5, '×'),
      {
        help: 'How many times as long the database takes for a request, from 1 s to 3 s.',
        default: 3,
        healthy: 1,
      },
    ),
    ...cascading.knobs.filter(({ id }) => ['retries', 'timeout', 'order'].includes(id)),
  ],
  primaryKnobs: ['slowdown', 'retries'],
  playbackUsPerSecond: 1250 * ms,
  faultDefaults: { atUs: 5 * second, downtimeUs: 2 * second, delayUs: 200 * ms },
});
