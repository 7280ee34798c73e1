import { definePlayground, ms } from '#/course/author';
import { charges } from '#/protocols/orders/running/streams';
import curves from './curves.json' with { type: 'json' };

const paidTwice = { type: 'gauge', gauge: 'doubled', label: 'paid twice' } as const;
const noAnswer = { type: 'gauge', gauge: 'unknown', label: 'with no answer' } as const;
const paid = { type: 'gauge', gauge: 'silentDone', label: 'paid, with no answer' } as const;

const loseHalf = {
  controls: [{ type: 'slider', slider: 'loss' }],
  curve: { slider: 'loss', unit: 'per 100 payments in random runs, so they can be a few off' },
  hint: 'Set “Messages lost” to exactly 50 %.',
  range: { slider: 'loss', min: 50, max: 50 },
  solution: [{ type: 'set', slider: 'loss', value: 50 }],
} as const;

export default definePlayground({
  system: charges,
  intro: 'Nora’s browser asks a service to charge $10, and waits for a receipt.',
  rows: [
    {
      id: 'once',
      label: 'Short timeout',
      rule: 'The browser asks once, and waits 200 ms for a receipt.',
      params: {},
    },
    {
      id: 'wait',
      label: 'Long timeout',
      rule: 'The browser asks once, and waits 500 ms for a receipt.',
      params: { timeoutUs: 500 * ms },
    },
    {
      id: 'again',
      label: 'Retry',
      rule: 'With no receipt after 200 ms, the browser retries once, and waits another 200 ms.',
      params: { sends: 'with retries' },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [paidTwice, paid, noAnswer],
  curves,
  steps: [
    {
      ...loseHalf,
      id: 'two-silences',
      guess: {
        facts: 'Suppose the network loses half of all requests, and half of all receipts.',
        question: 'In 100 payments, how often does Nora get charged and get no answer?',
        options: ['About 25 times', 'About 50 times', 'About 75 times'],
        answer: 0,
      },
      rows: ['once', 'wait'],
      meters: [paid, { type: 'count', status: 'unknown', label: 'with no answer, in all' }],
      text: 'Set the loss to 50 %, and watch what is charged under each “no answer”.',
      needs: [
        { row: 'wait', tag: 'silent-once' },
        { row: 'wait', tag: 'two-silences', isSameRequest: true },
      ],
      conclusion:
        'About 75 payments get no answer. In about 25 of them, only the receipt got lost, so Nora has paid. The long timeout doesn’t help, because a lost message never arrives.',
    },
    {
      ...loseHalf,
      id: 'count-the-double-charges',
      guess: {
        facts:
          'Half of all messages still get lost, so Nora is charged with no answer 25 times in 100. Now her browser retries once.',
        question: 'In 100 payments, how often does Nora pay twice?',
        options: ['Never', 'About 12 times', 'About 25 times'],
        answer: 1,
      },
      rows: ['once', 'again'],
      meters: [paidTwice, noAnswer],
      text: 'Set the loss to 50 %, and watch for a charge of $20.',
      needs: [{ row: 'again', tag: 'extra' }],
      conclusion:
        'A retry gets Nora more receipts. Its price: about 25 retries repeat a payment that was already charged, and half of them arrive. The service charges again, because it can’t recognise a retry.',
    },
    {
      id: 'only-waiting',
      rows: ['wait', 'again'],
      meters: [paidTwice],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Now no message gets lost. Make “Retry” pay twice anyway, while “Long timeout” gets its receipt.',
      hint: 'Set “Delay” to 150 ms. The receipt then comes after 300 ms, between the two timeouts.',
      needs: [
        { row: 'again', tag: 'wrong' },
        { row: 'wait', tag: 'right', isSameRequest: true },
      ],
      // One payment can be under way when the delay changes, and get its receipt sooner than all later ones.
      count: 2,
      misses: [
        { row: 'wait', tag: 'unknown', text: 'Now the receipt is too late for “Long timeout” as well.' },
        { row: 'again', tag: 'right', text: 'The receipt still comes before “Retry” asks again.' },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 150 }],
      conclusion:
        '“Retry” paid twice, because a late receipt looks like a lost one. A longer timeout helps only with late messages. Retrying a payment is safe only if the service recognises the retry.',
    },
  ],
});
