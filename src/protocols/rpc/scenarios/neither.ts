/** A browser asks a payment service for one charge. Lessons pick from these knobs and actions. */

import {
  choice,
  constantLatency,
  defineScenario,
  duplicates,
  invoke,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const requestLink = { from: 'browser', to: 'payment' };
const replyLink = { from: 'payment', to: 'browser' };

export default defineScenario({
  protocol: 'rpc',
  checks: ['a receipt means a charge', 'declined means not charged'],
  name: 'neither',
  title: 'One charge, one link',
  summary:
    'A browser asks a payment service to charge 10, and waits 200 ms for a reply. The service writes each charge first, then sends a receipt. Each message takes 50 ms, and at first every reply is lost.',
  seed: 1,
  scene: 'charge',
  playbackUsPerSecond: 36 * ms,
  nodes: [
    { id: 'browser', role: 'client' },
    { id: 'payment', role: 'server' },
  ],
  links: [link('browser', 'payment', constantLatency(50 * ms))],
  workload: [{ id: 'charge', at: 10 * ms, node: 'browser', op: { f: 'charge', value: 10 } }],
  stop: { atUs: 6 * second },
  knobs: [
    slider('requests-lost', 'Requests lost', loss([requestLink]), range(0, 100, 5, '%'), { default: 0 }),
    slider('replies-lost', 'Replies lost', loss([replyLink]), range(0, 100, 5, '%'), { default: 100 }),
    slider('latency', 'Network delay', latency([requestLink, replyLink]), range(5, 400, 5, 'ms'), {
      help: 'How long a message takes, each way.',
      default: 50,
    }),
    slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), {
      help: 'How long the browser waits for a reply before it gives up.',
      default: 200,
    }),
    slider('retries', 'Retries', param('retries'), range(0, 3, 1), {
      help: 'How many times the browser asks again when no reply came.',
      default: 0,
    }),
    slider(
      'duplication',
      'Messages duplicated',
      duplicates([requestLink, replyLink]),
      range(0, 100, 5, '%'),
      {
        help: 'The network delivers some messages twice.',
        default: 0,
      },
    ),
    choice('account', 'Account', param('account'), {
      options: { open: 'has money', empty: 'is empty: every charge is declined' },
      default: 'open',
    }),
    choice('receipts', 'Receipt printer', param('receipts'), {
      options: { work: 'works', fail: 'fails after the charge is written' },
      default: 'work',
    }),
  ],
  primaryKnobs: ['replies-lost', 'timeout', 'retries'],
  actions: [{ id: 'charge', label: 'Charge 10 again', command: invoke('browser', 'charge', 10) }],
  faultDefaults: { atUs: 30 * ms, downtimeUs: 100 * ms, delayUs: 200 * ms },
  explore: {
    maxLost: 2,
    maxDuplicated: 1,
    maxCrashes: 1,
    mayCrash: ['payment'],
    depth: 40,
    states: 200_000,
    params: { account: 'either', receipts: 'either' },
  },
});
