/**
 * A remote procedure call from a browser to a payment service, with every fault enabled. Used by the Lab
 * and embeds, not by a lesson.
 */

import { duplicates, invoke, link, loss, ms, param, range, second, slider } from '#/engine/scenario/builders';

const requestLink = { from: 'browser', to: 'payment' };
const replyLink = { from: 'payment', to: 'browser' };
const percentRange = range(0, 100, 5, '%');

export default {
  protocol: 'rpc',
  kinds: { charge: { noun: 'charge request' } },
  checks: ['a receipt means a charge', 'declined means not charged'],
  name: 'call',
  title: 'A call and its answer',
  term: 'Remote procedure calls',
  summary:
    'A browser asks a payment service to charge 10 and waits 200 ms for a receipt; it asks once more if none comes. Messages take 20 to 60 ms each way.',
  seed: 3,
  scene: 'charge',
  nodes: [
    { id: 'browser', role: 'client' },
    { id: 'payment', role: 'server' },
  ],
  links: [link('browser', 'payment')],
  params: { retries: 1 },
  workload: [{ id: 'charge', at: 10 * ms, node: 'browser', op: { f: 'charge', value: 10 } }],
  stop: { atUs: 3 * second },
  playbackUsPerSecond: 33 * ms,
  knobs: [
    slider(
      'latency',
      'Latency, each way',
      { latency: 'uniform', links: [requestLink, replyLink] },
      range(2, 400, 2, 'ms'),
      { default: 40 },
    ),
    slider('timeout', 'Browser timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 }),
    slider('loss', 'Messages lost', loss([requestLink, replyLink]), percentRange, { default: 0 }),
    slider('retries', 'Retries after a timeout', param('retries'), range(0, 3, 1), { default: 1 }),
    slider('work', 'Work before an answer', param('workUs'), range(0, 500, 10, 'ms'), {
      default: 0,
    }),
    slider('duplication', 'Messages duplicated', duplicates([requestLink, replyLink]), percentRange, {
      default: 0,
    }),
  ],
  actions: [{ id: 'charge', label: 'Charge 10 again', command: invoke('browser', 'charge', 10) }],
  explore: {
    maxLost: 1,
    maxDuplicated: 1,
    maxCrashes: 1,
    mayCrash: ['payment'],
    depth: 60,
    states: 200_000,
    params: { retries: 1 },
  },
} as const;
