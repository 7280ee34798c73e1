import { definePlayground, second } from '#/course/author';
import { herd } from '#/protocols/service/running/herd/herd';

export default definePlayground({
  system: herd,
  rows: [
    {
      id: 'fixed',
      label: 'Fixed',
      rule: 'After each failed call, a phone waits exactly 1 s. The cap doesn’t apply.',
      params: { backoff: 'fixed', backoffBaseUs: second },
    },
    {
      id: 'doubling',
      label: 'Doubling',
      rule: 'After a failed call, a phone waits 1 s, then 2 s, and so on, up to the cap.',
      params: { backoff: 'exponential', backoffBaseUs: second },
    },
    {
      id: 'jitter',
      label: 'Jitter',
      rule: 'A retry waits a random part of 2 s, then of 4 s, and so on, up to the cap.',
      params: { backoff: 'full jitter', backoffBaseUs: 2 * second },
    },
  ],
  sliders: ['cap', 'first'],
  meters: [
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
    { type: 'gauge', gauge: 'calls', label: 'calls' },
    { type: 'gauge', gauge: 'outage', label: 'reconnect time' },
  ],
  steps: [
    {
      id: 'flood-without-a-crash',
      text: 'Make the “Fixed” phones flood the service, without a crash or a restart.',
      hint: 'Cut the link for about 2 s, and then heal it.',
      conclusion: 'A network fault is enough. Phones that lose their link together return as a crowd.',
      needs: [{ row: 'fixed', tag: 'no crash' }],
      solution: [{ type: 'cut', link: 'phones-service' }, 2, { type: 'heal', link: 'phones-service' }],
    },
    {
      id: 'cap-the-jitter',
      text: 'Make the retries of “Jitter” flood the service, with a cap under 2 s.',
      hint: 'Set “Cap on waits” to 500 ms, and press “Drop all phones”.',
      conclusion: 'The cap also limits the jitter, so a low cap keeps the crowd together.',
      needs: [{ row: 'jitter', tag: 'low cap' }],
      solution: [
        { type: 'set', slider: 'cap', value: 500 },
        { type: 'act', action: 'drop' },
      ],
    },
    {
      id: 'return-without-a-flood',
      text: 'Make all phones reconnect, so that they flood “Fixed”, but never “Jitter”.',
      hint: 'Crash the service, and restart it after about 5 s. A longer outage is gentler.',
      conclusion: 'Random waits spread the crowd. The price: a phone may wait as long as the cap.',
      needs: [
        { row: 'jitter', tag: 'calm return' },
        { row: 'fixed', tag: 'was flooded', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'service' }, 5, { type: 'restart', node: 'service' }],
    },
  ],
});
