/** A client and a service that slows down, so that the queue fills and retries add to the load. */

import { QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import {
  choice,
  constantLatency,
  invoke,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
  toChoiceOptions,
  toggle,
} from '#/engine/scenario/builders';
import { DISTRIBUTIONS } from '../workload';

export default {
  protocol: 'service',
  name: 'service',
  title: 'A service and its queue',
  term: 'Queueing',
  summary:
    'Fifteen calls per second, at random, go to a service of two workers, each of which takes 80 ms on average. The client waits 400 ms, then tries again, twice at most. After five seconds the service takes twice as long, for three seconds.',
  seed: 24,
  nodes: [
    { id: 'client', role: 'client' },
    { id: 'service', role: 'service' },
  ],
  links: [link('client', 'service', constantLatency(5 * ms))],
  script: [
    {
      id: 'slow-service',
      label: 'the service slowed down',
      at: 5 * second,
      durationUs: 3 * second,
      command: set('slowdown', 2),
      endCommand: set('slowdown', 1),
    },
  ],
  stop: { atUs: 15 * second },
  playbackUsPerSecond: 500_000,
  knobs: [
    slider('rate', 'Calls per second', param('callsPerSecond'), range(0, 60, 1), { default: 15 }),
    slider('workers', 'Workers', param('workers'), range(1, 8, 1), { default: 2 }),
    slider('queue-capacity', 'Room in the queue', param('queueCapacity'), range(0, 100, 1), { default: 20 }),
    slider('timeout', 'Client timeout', param('timeoutUs'), range(50, 2000, 50, 'ms'), { default: 400 }),
    slider('retries', 'Retries', param('retries'), range(0, 5, 1), { default: 2 }),
    choice('backoff', 'Pause before a retry', param('backoff'), {
      options: toChoiceOptions(BACKOFF_KINDS),

      default: 'full jitter',
    }),
    toggle('budget', 'One retry in ten calls, no more', param('budget'), {
      help: 'Ten may be saved up; a call whose retry is not in the budget is given up.',
      default: false,
    }),
    toggle('breaker', 'Circuit breaker', param('breaker'), {
      help: 'Opens when 10 of the last 20 tries failed; after a second it lets two probes through.',
      default: false,
    }),
    slider('deadline', 'Deadline of a call, 0 for none', param('deadlineUs'), range(0, 2000, 100, 'ms'), {
      default: 0,
    }),
    toggle('shed-expired', 'Reject requests past their deadline', param('shedsExpired'), {
      default: false,
    }),
    choice('order', 'Order of the queue', param('order'), {
      options: toChoiceOptions(QUEUE_ORDERS),

      default: 'first in, first out',
    }),
    slider('heavy', 'Calls for heavy work', param('heavyPercent'), range(0, 50, 1, '%'), {
      help: 'It takes ten times as long.',
      default: 0,
    }),
    choice('layout', 'Whose the workers are', param('layout'), {
      options: { shared: 'shared by all work', split: 'split: one for heavy work' },
      default: 'shared',
    }),
    choice('arrivals', 'Calls come', param('arrivals'), {
      options: { open: 'at random, whatever happens', closed: 'from users who wait and think' },
      default: 'open',
    }),
    choice('shape', 'How long work takes', param('workDistribution'), {
      options: toChoiceOptions(DISTRIBUTIONS),

      default: 'exponential',
    }),
  ],
  actions: [
    { id: 'slow', label: 'Make the service 3× slower', command: set('slowdown', 3) },
    { id: 'restore', label: 'Restore the service', command: set('slowdown', 1) },
    { id: 'call', label: 'Call once', command: invoke('client', 'call') },
  ],
} as const;
