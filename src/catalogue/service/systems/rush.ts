/** A hundred phones lose their connection in the same moment, and all of them want it back. */

import {
  choice,
  faults,
  lengthOf,
  link,
  ms,
  param,
  range,
  second,
  set,
  slider,
  steady,
  toNodes,
} from '#/course/author';
import { service } from '../defaults';

export const rush = {
  ...service,
  seed: 24,
  nodes: [
    { id: 'phones', role: 'client', x: 18, y: 50 },
    { id: 'service', role: 'service', x: 82, y: 50 },
  ],
  links: [link('phones', 'service', steady(5 * ms))],
  params: {
    callsPerSecond: 0,
    workers: 1,
    workUs: 10_000,
    workShape: 'constant',
    room: 10,
    timeoutUs: 5_000_000,
    retries: 2_000,
    retryCapUs: 1_600_000,
  },
  workload: [{ id: 'reconnect', at: 200 * ms, node: 'phones', op: { f: 'reconnect' } }],
  stop: { atUs: 12 * second },
  script: [
    {
      id: 'service-down',
      at: 200 * ms,
      lastsUs: 0,
      command: set('refusesAll', true),
      ends: set('refusesAll', false),
    },
  ],
  faults: faults(toNodes, 'cut', 'mend', 'rule', 'set', 'invoke'),
  knobs: [
    choice('wait', 'Wait', param('backOff'), {
      of: { fixed: 'fixed', exponential: 'doubling', 'full jitter': 'random' },
      help: 'How long a phone waits before it tries again.',
      default: 'exponential',
    }),
    slider('first-wait', 'First wait', param('retryPauseUs'), range(100, 800, 100, 'ms'), {
      help: 'How long a phone waits before its second try.',
      default: 200,
    }),
    slider('phones', 'Phones', param('users'), range(10, 150, 10), { default: 100 }),
    slider('down', 'Service down', lengthOf('service-down'), range(0, 5, 1, 's'), {
      help: 'How long the service rejects every call.',
      default: 0,
    }),
  ],
  actions: [],
  kinds: {
    request: { short: 'REQ', shape: 'square', words: 'call' },
    answer: { short: 'ANS', shape: 'circle', words: 'answer' },
    refusal: { short: 'REF', shape: 'diamond', words: 'refusal' },
  },
  moments: {},
} as const;
