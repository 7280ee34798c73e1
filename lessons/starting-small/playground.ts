import { definePlayground } from '#/course/author';
import { createStore } from '#/protocols/checkout/running/store/store';
import curves from './curves.json' with { type: 'json' };

const lost = {
  type: 'gauge',
  gauge: 'lost',
  label: 'paid, not shipped',
} as const;
const doubled = {
  type: 'gauge',
  gauge: 'doubled',
  label: 'double charges',
  singular: 'double charge',
} as const;
const errors = { type: 'gauge', gauge: 'errors', label: 'errors shown', singular: 'error shown' } as const;
const loss = { type: 'slider', slider: 'loss' } as const;
const setLoss = [{ type: 'set', slider: 'loss', value: 30 }] as const;

export default definePlayground({
  system: createStore({ lossyService: 'payments', dashboard: false }),
  intro: 'For each order, one of a shop’s four workers calls Payments, and then the warehouse.',
  rows: [
    {
      id: 'original',
      label: 'No timeout',
      rule: 'A worker sends each call once, and waits for its answer without a limit.',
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
      label: 'Retry, no key',
      rule: 'After a timeout of 1 s, a worker retries the charge once, without a key.',
      params: { timeouts: true },
    },
    {
      id: 'key',
      label: 'Retry with key',
      rule: 'A worker retries the charge once, with a key. More retries follow in the background.',
      params: { timeouts: true, deduplicates: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [lost, doubled, errors],
  curves,
  steps: [
    {
      id: 'count-the-last-sales',
      guess: {
        facts:
          'Suppose that 30 % of the messages to and from Payments get lost. Each order needs two of them: a charge and its receipt.',
        question: 'Of the next 100 orders, how many does “No timeout” ship?',
        options: ['Fewer than 20', 'About 50', 'About 70'],
        answer: 0,
      },
      rows: ['original', 'timeout'],
      meters: [lost, { type: 'count', status: 'right', label: 'orders shipped', singular: 'order shipped' }],
      controls: [loss],
      text: 'Lose 30 % of the messages, and watch the workers.',
      hint: 'Set the loss to 30 %, and wait until only “Timeout” still ships orders.',
      range: { slider: 'loss', min: 20, max: 50 },
      needs: [
        { row: 'original', tag: 'exhausted' },
        { row: 'timeout', tag: 'right', isSameRequest: true },
      ],
      count: 3,
      solution: setLoss,
      conclusion:
        'Four lost messages stopped “No timeout” for good. “Timeout” goes on selling, because it frees its workers. In both, a lost receipt leaves a paid order unshipped, and a shop that sells more risks more.',
    },
    {
      id: 'retry-before-key',
      guess: {
        facts:
          'To finish more orders, a team adds only a retry. Suppose that 30 % of the charges and 30 % of the receipts get lost.',
        question: 'Of 100 customers, how many does “Retry, no key” charge twice?',
        options: ['None', '10 to 15', '20 to 30', '40 to 50'],
        answer: 1,
      },
      rows: ['retry', 'key'],
      meters: [doubled],
      controls: [loss],
      curve: { slider: 'loss', unit: 'per 100 customers. At a high loss, few charges arrive at all' },
      text: 'Lose 30 % of the messages, until a customer pays twice.',
      hint: 'Set the loss to 30 %. A receipt must get lost, and the retry must arrive, so it can take a moment.',
      range: { slider: 'loss', min: 20, max: 50 },
      needs: [{ row: 'retry', tag: 'paid-twice' }],
      solution: setLoss,
      conclusion:
        'At 30 % loss, 10 to 15 in 100 pay twice: their receipt is lost, and the retry arrives too. “Retry with key” charges nobody twice, because Payments recognises the repeat. Release keys before retries.',
    },
    {
      id: 'find-the-next-call',
      rows: ['retry', 'key'],
      meters: [lost, doubled],
      controls: [loss, { type: 'links' }],
      text: '“Retry with key” has all three releases. What should its team fix next? Make it keep a customer’s money, and never ship the lamp.',
      hint: 'All three releases were about the call to Payments. Let that call work, and cut the shop’s other link.',
      needs: [{ row: 'key', tag: 'lost' }],
      misses: [
        {
          row: 'key',
          tag: 'unknown',
          text: 'It repeats each unknown charge until it has a receipt, so that order isn’t lost. Does it repeat every call?',
        },
      ],
      solution: [{ type: 'cut', link: 'shop-warehouse' }],
      followUp: {
        text: 'Did the releases help at all? Repair that link. Then make “Retry, no key” lose a paid order that “Retry with key” ships.',
        hint: 'With both links repaired, lose 50 % of the messages until “Retry, no key” loses an order. Then set the loss to 0 %.',
        needs: [
          { row: 'retry', tag: 'lost' },
          { row: 'key', tag: 'right', isSameRequest: true },
        ],
        misses: [
          {
            row: 'key',
            tag: 'unknown',
            text: '“Retry with key” keeps asking. When “Retry, no key” has lost another order, let all messages through again.',
          },
        ],
        solution: [
          { type: 'heal', link: 'shop-warehouse' },
          { type: 'set', slider: 'loss', value: 50 },
          10,
          { type: 'set', slider: 'loss', value: 0 },
        ],
      },
      conclusion:
        'The three releases made one call safe: with them, no lost charge or receipt loses an order, or charges twice. The call to the warehouse is still sent only once, so fix that call next.',
    },
  ],
});
