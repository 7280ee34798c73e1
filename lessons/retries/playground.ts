import { definePlayground, second } from '#/course/author';
import { herd } from '#/protocols/service/running/herd/herd';

export default definePlayground({
  system: herd,
  rows: [
    {
      id: 'fixed',
      label: 'Fixed',
      rule: 'After each failed call, a phone waits exactly 1 s.',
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
      rule: 'After a failed call, a phone waits for a random part of 2 s, then of 4 s, and so on, up to the cap.',
      params: { backoff: 'full jitter', backoffBaseUs: 2 * second },
    },
  ],
  sliders: ['cap', 'first'],
  meters: [
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
    { type: 'gauge', gauge: 'calls', label: 'sent' },
    { type: 'gauge', gauge: 'outage', label: 'last outage' },
  ],
  goals: [
    {
      id: 'wave-despite-jitter',
      text: 'The “Jitter” phones retry at random times. Make all 20 hit their service at the same moment anyway.',
      hint: 'Press “Drop all phones”. A phone waits only after a call has failed.',
      conclusion: 'Jitter between retries can’t spread the first calls. They need jitter of their own.',
      needs: [{ row: 'jitter', tag: 'wave' }],
      solution: [{ type: 'act', action: 'drop' }],
    },
    {
      id: 'cap-the-jitter',
      text: 'Lower the cap to under 2 s, and make the retries of “Jitter” flood the service too.',
      hint: 'Set the cap to 500 ms, and press “Drop all phones”.',
      conclusion: 'The cap also limits the jitter, so a low cap keeps the crowd together.',
      needs: [{ row: 'jitter', tag: 'low cap' }],
      solution: [
        { type: 'set', slider: 'cap', value: 500 },
        { type: 'act', action: 'drop' },
      ],
    },
    {
      id: 'return-without-a-flood',
      text: 'Find an outage that floods “Fixed”, but after which all “Jitter” phones return without one rejected call.',
      hint: 'A longer outage is gentler. Crash the service, and restart it after about 6 s.',
      conclusion: 'Random waits spread the crowd. The price: phones wait although the service has room.',
      needs: [
        { row: 'jitter', tag: 'calm return' },
        { row: 'fixed', tag: 'was flooded', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'service' }, 6, { type: 'restart', node: 'service' }],
    },
  ],
});
