/** A job that takes 4 s, in a queue whose visibility timeout is 3 s. */

import {
  bothWays,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';

const latency = constantLatency(400 * ms);

export default defineScenario({
  protocol: 'job-queue',
  name: 'job-queues',
  title: 'One order, one slow job',
  summary:
    'A queue holds the job for Ann’s photo book. A worker renders the book for 4 s, sends it to the printer, and deletes the job. The queue hides the job for 3 s after each delivery. Messages take 400 ms.',
  seed: 1,
  scene: 'book',
  nodes: [
    { id: 'queue', role: 'queue', label: 'Queue' },
    { id: 'A', role: 'worker', label: 'Worker A' },
    { id: 'B', role: 'worker', label: 'Worker B' },
    { id: 'printer', role: 'printer', label: 'Printer' },
  ],
  links: ['A', 'B'].flatMap((id) => [link('queue', id, latency), link(id, 'printer', latency)]),
  workload: [{ id: 'ann-orders', at: 300 * ms, node: 'queue', op: { f: 'enqueue' } }],
  stop: { atUs: 20 * second },
  // The longest timeout, and a whole job.
  gracePeriodUs: 20 * second,
  faultDefaults: { atUs: 2 * second, downtimeUs: 3 * second, delayUs: second },
  playbackUsPerSecond: 650 * ms,
  tryStartUs: 300 * ms,
  primaryKnobs: ['work', 'timeout', 'heartbeats', 'key'],
  knobs: [
    slider('timeout', 'Visibility timeout', param('visibilityTimeoutUs'), range(2, 10, 1, 's'), {
      help: 'How long the queue hides the job after a delivery or a heartbeat.',
      default: 3,
    }),
    slider('lost', 'Messages lost', loss(bothWays('queue', 'A', 'B')), range(0, 60, 10, '%'), {
      help: 'Between the queue and the workers.',
      default: 0,
    }),
    toggle('heartbeats', 'Heartbeats', param('hasHeartbeats'), {
      help: 'Once per second, a worker that has the job asks the queue to start the timeout again.',
      default: false,
    }),
    toggle('key', 'Idempotency key', param('isIdempotent'), {
      help: 'The printer remembers the order’s number, and ignores a second request for it.',
      default: false,
    }),
    slider('work', 'Work takes', param('workUs'), range(1, 6, 1, 's'), {
      help: 'How long a worker needs to render the book.',
      default: 4,
    }),
    toggle('poison', 'Poison message', param('isPoison'), {
      help: 'One of Ann’s photos is corrupt, so the work always ends in an error.',
      default: false,
    }),
    toggle('dlq', 'Dead-letter queue', param('hasDeadLetters'), {
      help: 'When the third delivery times out, the queue sets the job aside.',
      default: false,
    }),
  ],
  checks: [
    'no job is lost',
    { property: 'no book is printed twice', only: { param: 'isIdempotent', is: true } },
  ],
});
