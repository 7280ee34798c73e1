/** Idempotency keys. The service crashes between a charge and its key, so the phone's retry is charged too. */

import {
  choice,
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  invoke,
  link,
  ms,
  param,
  range,
  restart,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';
import { SERVER_ROLE } from '../types';

const receiptLinks = [{ from: 'till', to: 'phone' }] as const;

const BEYOND_THE_END_US = 60 * second;

const whenAtomic = { param: 'deduplication', is: 'with the work' };

export default defineScenario({
  protocol: 'payments',
  name: 'idempotency-keys',
  title: 'A payment that is sent twice',
  summary:
    'Nora’s phone asks the payment service to charge 10 dollars, with the key of her purchase. Messages take 50 ms, and a charge takes 80 ms. The phone tries again if no receipt has come after 300 ms. The service crashes right after its first charge, and restarts 100 ms later.',
  seed: 1,
  scene: 'payment',
  playbackUsPerSecond: 80 * ms,
  nodes: [
    { id: 'phone', role: 'app', label: 'Nora' },
    { id: 'till', role: SERVER_ROLE, label: 'Payments' },
  ],
  links: [link('phone', 'till', constantLatency(50 * ms))],
  workload: [{ id: 'nora-pays', at: 10 * ms, node: 'phone', op: { f: 'pay', value: 10 } }],
  script: [
    // The crash waits for the first charge, however late that is, and the restart waits for the crash.
    timedFault('crash', 0, BEYOND_THE_END_US, crash('till', { afterEffect: 1, on: 'bake 1' })),
    { when: { type: 'crashed', node: 'till' }, afterUs: 100 * ms, command: restart('till') },
    {
      id: 'receipts-lost',
      at: 0,
      durationUs: 0,
      command: { verb: 'rule', links: receiptLinks, rules: { loss: 1 } },
      endCommand: { verb: 'rule', links: receiptLinks, rules: { loss: 0 } },
    },
  ],
  stop: { atUs: 6 * second },
  primaryKnobs: ['crashes', 'retries', 'saves-key'],
  knobs: [
    choice('saves-key', 'Key is saved', param('deduplication'), {
      options: {
        never: 'never',
        'after the work': 'after charge',
        'before the work': 'before charge',
        'with the work': 'with charge',
      },
      help: 'If the service knows the key of a request, it charges nothing and only sends the receipt again.',
      default: 'after the work',
    }),
    slider('retries', 'Retries', param('retries'), range(0, 3, 1), {
      help: 'How often the phone tries again if no receipt has come.',
      default: 2,
    }),
    slider('no-receipts', 'Lose receipts for', durationOf('receipts-lost'), range(0, 1, 0.1, 's'), {
      help: 'How long all receipts get lost, from the start.',
      default: 0,
    }),
    toggle(
      'crashes',
      'Payments crashes',
      { ...durationOf('crash'), scale: BEYOND_THE_END_US },
      {
        default: true,
        healthy: false,
        help: 'Payments crashes once, right after its first charge, and restarts.',
      },
    ),
  ],
  actions: [{ id: 'pay', label: 'Pay again', command: invoke('phone', 'pay', 10) }],
  faultDefaults: { atUs: 100 * ms, downtimeUs: 200 * ms, delayUs: 150 * ms },
  spec: 'paid',
  explore: {
    maxLost: 1,
    maxDuplicated: 1,
    maxCrashes: 1,
    mayCrash: ['till'],
    depth: 60,
    states: 100_000,
    params: { retries: 1 },
  },
  checks: [
    { property: 'charged at most once', only: whenAtomic },
    { property: 'a receipt means a charge', only: whenAtomic },
  ],
});
