import { definePlayground } from '#/course/author';
import { createStore } from '#/protocols/checkout/running/store/store';

export default definePlayground({
  system: createStore({ lossyService: 'payments', dashboard: false }),
  rows: [
    {
      id: 'original',
      label: 'Original',
      rule: 'A worker sends each call once, and waits for its answer without a timeout.',
      params: {},
    },
    {
      id: 'timeout',
      label: 'Timeout',
      rule: 'A worker sends each call once, and gives up after 1 s.',
      params: { timeouts: true, tries: 1 },
    },
    {
      id: 'retry',
      label: 'Retry',
      rule: 'After a timeout of 1 s, a worker retries the charge once, without a key.',
      params: { timeouts: true },
    },
    {
      id: 'key',
      label: 'Key + retry',
      rule: 'A charge has a key. If its retry fails, more follow in the background.',
      params: { timeouts: true, deduplicates: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'lost', label: 'lost' },
    { type: 'gauge', gauge: 'doubled', label: 'paid twice' },
    { type: 'gauge', gauge: 'errors', label: 'saw an error' },
  ],
  steps: [
    {
      id: 'timeout-does-worse',
      text: 'Make “Timeout” lose a paid order, with no lost message and no crash.',
      hint: 'Set “Payments takes” to 1100 ms, which is longer than the timeout.',
      conclusion: '“Original” shipped this order. Measure a call before you choose its timeout.',
      needs: [
        { row: 'timeout', tag: 'impatient' },
        { row: 'original', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 1100 }],
    },
    {
      id: 'retry-fills-the-pool',
      text: 'Make “Retry” run out of workers, while “Timeout” still has one free.',
      hint: 'Crash Payments, and count the busy workers in both shops.',
      conclusion: 'A retry keeps its worker busy for longer, so the same fault needs more workers.',
      needs: [
        { row: 'retry', tag: 'crowded-out' },
        { row: 'timeout', tag: 'admitted', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'payments' }],
    },
    {
      id: 'only-with-a-key',
      text: 'Make “Timeout” lose an order that “Retry” charges twice.',
      hint: 'Set “Loss (Payments)” to 30 %, and wait until a receipt gets lost.',
      conclusion: 'With a key, the same retry was safe. It cost this customer time, but no money.',
      needs: [
        { row: 'key', tag: 'repeated' },
        { row: 'timeout', tag: 'lost', isSameRequest: true },
        { row: 'retry', tag: 'paid-twice', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
    },
  ],
});
