import { definePlayground, second } from '#/course/author';
import { herd } from '#/protocols/service/running/herd/herd';
import curves from './curves.json' with { type: 'json' };

const rejected = {
  type: 'gauge',
  gauge: 'rejected',
  label: 'calls rejected',
  singular: 'call rejected',
} as const;
const latest = {
  type: 'gauge',
  gauge: 'latest',
  label: 'calls rejected this time',
  singular: 'call rejected this time',
} as const;
const outage = { type: 'gauge', gauge: 'outage', label: 'to reconnect' } as const;
const crash = { type: 'crash', node: 'service' } as const;
const STILL_CROWDED =
  'If a card counts 5 rejections or more, let all phones reconnect. Then try again, with widely spread first calls.';

export default definePlayground({
  system: herd,
  intro: 'Twenty phones get live scores from one service, and call it again when they lose their connection.',
  rows: [
    {
      id: 'fixed',
      label: 'Fixed wait',
      rule: 'Each retry waits exactly 1 s.',
      params: { backoff: 'fixed', backoffBaseUs: second },
    },
    {
      id: 'doubling',
      label: 'Exponential backoff',
      rule: 'Retries wait exactly 1 s, 2 s…, up to the cap.',
      params: { backoff: 'exponential', backoffBaseUs: second },
    },
    {
      id: 'jitter',
      label: 'Full jitter',
      rule: 'Retries wait a random part of 2 s, 4 s…, up to the cap.',
      params: { backoff: 'full jitter', backoffBaseUs: 2 * second },
    },
  ],
  sliders: ['crowd', 'cap', 'first'],
  meters: [rejected, { type: 'gauge', gauge: 'calls', label: 'calls sent', singular: 'call sent' }, outage],
  curves,
  steps: [
    {
      id: 'twice-the-crowd',
      guess: {
        facts:
          'The service has room for 5 calls. If 10 phones reconnect together, it rejects 5 calls from “Fixed wait”. Those phones retry, and get in.',
        question: 'With twice as many phones, how many calls does it reject?',
        options: ['Twice as many', '3 times as many', '6 times as many'],
        answer: 2,
      },
      rows: ['fixed', 'jitter'],
      meters: [{ ...rejected, label: 'calls rejected in 10 drops', singular: 'call rejected in 10 drops' }],
      controls: [{ type: 'slider', slider: 'crowd' }],
      curve: { slider: 'crowd', unit: 'per 100 s, in which the phones are dropped 10 times' },
      text: 'Drop 10 phones at a time, and then all 20.',
      hint: 'Drag the slider to 20 phones, and wait for the next drop. It comes within 10 s.',
      range: { slider: 'crowd', min: 20 },
      needs: [{ row: 'fixed', tag: 'later wave' }],
      // Only a drop of all phones has two later waves.
      count: 2,
      solution: [{ type: 'set', slider: 'crowd', value: 20 }],
      conclusion:
        'With 20 phones, each drop costs “Fixed wait” 15 + 10 + 5 rejections, because the rejected phones return together. “Full jitter” has about 15: nearly all of its retries get in.',
    },
    {
      id: 'return-without-a-flood',
      guess: {
        facts:
          'A drop of all 20 phones costs “Full jitter” about 15 rejections. Now the service crashes for 6 s, so every phone’s first call times out.',
        question: 'After the restart, how many calls from “Full jitter” are rejected?',
        options: ['Almost none', 'About 15 again', 'About 30'],
        answer: 0,
      },
      rows: ['fixed', 'jitter'],
      meters: [latest, outage],
      controls: [
        { type: 'fault', label: 'Crash the service', repairLabel: 'Restart the service', changes: [crash] },
      ],
      text: 'Crash the service, and restart it after about 6 s.',
      hint: 'Keep the service down for about 6 s. Then restart it, and wait until all phones are back.',
      needs: [
        { row: 'jitter', tag: 'spread return' },
        { row: 'fixed', tag: 'was flooded', isSameRequest: true },
      ],
      misses: [
        {
          row: 'jitter',
          tag: 'first wave',
          text: 'The service was back before the first calls failed. Let all phones reconnect, and then try a longer outage.',
        },
      ],
      solution: [crash, 6, { type: 'restart', node: 'service' }],
      conclusion:
        '“Full jitter” returns with almost no rejections, because its retries spread out during the outage. Its limit is that backoff begins only after a failed call. “Fixed wait” still returns in waves.',
    },
    {
      id: 'spread-the-first-calls',
      rows: ['fixed', 'jitter'],
      meters: [latest, outage],
      controls: [
        { type: 'slider', slider: 'cap' },
        { type: 'slider', slider: 'first' },
        { type: 'action', action: 'drop' },
      ],
      text: 'Now there is no outage to spread the crowd. Drop all phones, and keep both designs under 5 rejected calls.',
      hint: 'Set “First call’s jitter” to 4 s. Once all phones are online, press “Drop all phones”.',
      needs: [
        { row: 'jitter', tag: 'spread return' },
        { row: 'fixed', tag: 'few rejected', isSameRequest: true },
      ],
      misses: [
        {
          row: 'jitter',
          tag: 'first wave',
          text: 'Those were first calls, and they arrived together. The cap limits only the retries.',
        },
        { row: 'jitter', tag: 'was flooded', text: STILL_CROWDED },
        { row: 'fixed', tag: 'was flooded', text: STILL_CROWDED },
      ],
      solution: [
        { type: 'set', slider: 'first', value: 4 },
        { type: 'act', action: 'drop' },
      ],
      conclusion:
        'Almost no call was rejected, because jitter spread out the first calls, before any backoff began. Its price is that a phone waits even when the service has room. Use jitter for retries too.',
    },
  ],
});
