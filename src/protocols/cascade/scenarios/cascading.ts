/**
 * Users and a chain of four services. The database can handle 83 requests per second and gets 50, a
 * utilization of 60 %, until it slows down for ten seconds.
 */

import {
  choice,
  constantLatency,
  defineScenario,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
  toggle,
} from '#/engine/scenario/builders';
import { capitalize } from '#/engine/text';

const chain = ['users', 'web', 'orders', 'stock', 'database'] as const;

export const chainNodes = chain.map((id, i) => ({
  id,
  label: capitalize(id),
  role: i === 0 ? 'client' : 'tier',
}));

export default defineScenario({
  protocol: 'cascade',
  name: 'cascading',
  title: 'Four tiers and a database that slows down',
  summary:
    'Users send 50 calls per second to web. Web calls orders, orders calls stock, and stock calls the database. A service that gets no answer within 400 ms tries again, up to twice. The database can handle 83 requests per second. From 6 s to 16 s it is three times slower.',
  seed: 24,
  nodes: chainNodes,
  scene: 'chain',
  links: chain.slice(1).map((id, i) => link(chain[i] as string, id, constantLatency(500))),
  params: {
    callsPerSecond: 50,
    userTimeoutUs: 3_000_000,
    workers: 40,
    workUs: 2_000,
    databaseWorkers: 1,
    databaseWorkUs: 12_000,
    timeoutStepUs: 0,
    backoffBaseUs: 80_000,
    backoff: 'full jitter',
  },
  stop: { atUs: 38_000_000 },
  // Long enough for every job in the queues to be replaced.
  gracePeriodUs: 10 * second,
  script: [
    {
      id: 'slow-database',
      label: 'the database slowed down',
      at: 6_000_000,
      durationUs: 10_000_000,
      command: set('slowdown', 3),
      endCommand: set('slowdown', 1),
    },
  ],
  knobs: [
    slider(
      'slowdown',
      'Database slower',
      { scripted: 'slow-database', adjusts: 'value' },
      range(1, 10, 0.5, '×'),
      {
        help: 'How many times as long the database takes for a request.',
        default: 3,
        healthy: 1,
      },
    ),
    slider('retries', 'Retries', param('retries'), range(0, 4, 1), {
      help: 'How often each service tries again when it gets no answer.',
      default: 2,
    }),
    slider('rate', 'Calls per second', param('callsPerSecond'), range(0, 100, 1), { default: 50 }),
    slider('timeout', 'Timeout', param('timeoutUs'), range(50, 4000, 50, 'ms'), {
      help: 'How long each service waits for an answer.',
      default: 400,
    }),
    toggle('budget', 'Retry budget', param('budget'), {
      help: 'Each service may send one retry for every ten requests. It can save up a hundred.',
      default: false,
    }),
    slider('queue-capacity', 'Room in each queue', param('queueCapacity'), range(0, 1000, 1), {
      default: 50,
    }),
    choice('order', 'Queue order', param('order'), {
      options: { 'first in, first out': 'oldest first', 'last in, first out': 'newest first' },
      default: 'first in, first out',
    }),
    slider('user-retries', 'Retries of the users', param('userRetries'), range(0, 4, 1), {
      default: 0,
    }),
  ],
  primaryKnobs: ['slowdown', 'retries', 'budget'],
  actions: [
    {
      // Sheds all load: the queues are so full of retries that shedding only some of it for 5 s would not
      // drain them.
      id: 'shed-load',
      label: 'Reject every call for 5 seconds',
      command: set('rejectsAll', true),
      followUps: [{ afterUs: 5_000_000, command: set('rejectsAll', false) }],
    },
  ],
  playbackUsPerSecond: second,
  // After the slowdown, when a restart can show whether it breaks the feedback loop.
  faultDefaults: { atUs: 20 * second, downtimeUs: 5 * second, delayUs: 100 * ms },
});
