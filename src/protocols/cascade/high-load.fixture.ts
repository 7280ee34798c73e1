/**
 * A cascading failure: four tiers, two thousand calls per second, and a database that slows down for ten
 * seconds. Its two million events test what happens to a run that is too long to retain.
 */

import { QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import {
  choice,
  constantLatency,
  link,
  param,
  range,
  second,
  set,
  slider,
  toChoiceOptions,
  toggle,
} from '#/engine/scenario/builders';
import { chainNodes } from './scenarios/cascading';

const chain = ['users', 'web', 'orders', 'stock', 'database'] as const;

export default {
  protocol: 'cascade',
  name: 'cascading-high-load',
  title: 'Four tiers and a slow database',
  summary:
    'Two thousand calls per second come to the first of four tiers, each of which calls the next, and tries again twice. After ten seconds the database, which can do 3,333 requests per second, takes three times as long, for ten seconds.',
  seed: 24,
  nodes: chainNodes,
  links: chain.slice(1).map((id, i) => link(chain[i] ?? '', id, constantLatency(500))),
  script: [
    {
      id: 'slow-database',
      label: 'the database slowed down',
      at: 10 * second,
      durationUs: 10 * second,
      command: set('slowdown', 3),
      endCommand: set('slowdown', 1),
    },
  ],
  stop: { atUs: 60 * second },
  // Long enough for every job in the queues to be replaced.
  gracePeriodUs: 5 * second,
  playbackUsPerSecond: 1_000_000,
  knobs: [
    slider('rate', 'Calls per second', param('callsPerSecond'), range(0, 4000, 100), { default: 2000 }),
    slider('timeout', 'Database timeout', param('timeoutUs'), range(10, 500, 10, 'ms'), {
      help: 'Each tier further up waits 100 ms longer, and users a second.',
      default: 50,
    }),
    slider('retries', 'Retries at each tier', param('retries'), range(0, 4, 1), { default: 2 }),
    slider('user-retries', 'Retries of the users', param('userRetries'), range(0, 4, 1), {
      default: 0,
    }),
    choice('backoff', 'Pause before a retry', param('backoff'), {
      options: toChoiceOptions(BACKOFF_KINDS),

      default: 'exponential',
    }),
    toggle('budget', 'Each tier: one retry in ten calls, no more', param('budget'), {
      help: 'A hundred may be saved up; a call whose retry is not in the budget has failed.',
      default: false,
    }),
    toggle('breaker', 'Each tier: a circuit breaker', param('breaker'), {
      help: 'Opens when 50 of the last 100 tries failed; after a second it lets five probes through.',
      default: false,
    }),
    slider('deadline', 'Deadline of a call, 0 for none', param('deadlineUs'), range(0, 5000, 100, 'ms'), {
      default: 0,
    }),
    toggle('propagate-deadline', 'Requests say how long their caller waits', param('propagatesDeadline'), {
      default: false,
    }),
    toggle('shed-expired', 'Tiers reject late requests', param('shedsExpired'), {
      help: 'They can only know that a request is late if it says how long its caller waits.',
      default: false,
    }),
    slider('queue-capacity', 'Room in each queue', param('queueCapacity'), range(0, 2000, 10), {
      default: 500,
    }),
    choice('order', 'Queue order', param('order'), {
      options: toChoiceOptions(QUEUE_ORDERS),

      default: 'first in, first out',
    }),
    slider('workers', 'Workers of each tier but the last', param('workers'), range(10, 500, 10), {
      default: 240,
    }),
    choice('arrivals', 'Calls come', param('arrivals'), {
      options: { open: 'at random, whatever happens', closed: 'from a thousand users who wait and think' },
      default: 'open',
    }),
    slider(
      'slowdown',
      'Database slowdown',
      { scripted: 'slow-database', adjusts: 'value' },
      range(1, 10, 0.5, '×'),
      {
        help: 'How many times as long the database takes for a request, from 10 s to 20 s.',
        default: 3,
        healthy: 1,
      },
    ),
  ],
  actions: [
    { id: 'slow', label: 'Make the database 3× slower', command: set('slowdown', 3) },
    { id: 'restore', label: 'Restore the database', command: set('slowdown', 1) },
  ],
} as const;
