import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const PAID = 'the “paid” flag';
const STARTED = 'the “started” flag';
const charge = { call: 'charge', at: 'Provider' };
const sendReceipt = { reply: 'ok', stop: true } as const;
const isPaid = { item: PAID, is: 'present' };
const receiptWords = { action: 'send Nora the receipt' };

export default defineBrief({
  id: 'pay-after-a-reload',
  isOptional: true,
  title: 'Pay once, also after a reload',
  situation:
    'An outside provider charges Nora’s card, once per <Term name="idempotency key">key</Term>. Without a receipt, she may reload the page and pay again.',
  rules:
    'Nora must never pay twice, even after a reload. A receipt means that her order is marked as paid, and that mark means that she was charged.',
  concept: 'One idempotency key per order',
  hints: [
    'Only the provider knows whether it has charged. What stays the same when Nora reloads the page?',
    'Use the order’s ID as the key. Charge first, then mark the order, and send the receipt last.',
  ],
  system: {
    parts: { Payments: 'service', Database: 'database', Provider: 'outside' },
    items: { [PAID]: { in: 'Database' }, [STARTED]: { in: 'Database' } },
    users: [{ name: 'Nora', asks: 'pay', retries: 'new key' }],
  },
  looks: {
    [PAID]: { glyph: 'receipt', values: { 1: 'paid' } },
    [STARTED]: { glyph: 'lock', values: { 1: 'started' } },
    charge: { glyph: 'banknote', values: { 0: 'nothing paid', 1: 'paid once', 2: 'paid twice' } },
  },
  flows: [
    {
      name: 'pay',
      service: 'Payments',
      on: 'request',
      trigger: 'When Nora presses Pay',
      words: { actor: 'Payments', start: 'press Pay', retry: 'press Pay again, after reloading the page' },
      slots: 4,
      start: ['page-key', 'receipt', 'mark'],
      cards: [
        {
          id: 'page-key',
          text: 'Charge $10, with the key that the page made',
          code: 'provider.charge(10, { key: request.key })',
          steps: [{ ...charge, key: 'request' }],
          words: [
            {
              action: 'charge Nora $10 with the page’s key',
              otherwise: 'the provider has already charged that key',
            },
          ],
        },
        {
          id: 'receipt',
          isRequired: true,
          text: 'Send the receipt',
          code: 'reply(receipt)',
          steps: [{ reply: 'ok' }],
          words: [receiptWords],
        },
        {
          id: 'mark',
          isRequired: true,
          text: 'Mark the order as paid',
          code: 'db.markPaid(order.id)',
          steps: [{ write: PAID }],
          words: [{ action: 'mark the order as paid' }],
        },
        {
          id: 'check',
          text: 'If the order is marked as paid, send the receipt and stop',
          code: 'if (db.isPaid(order.id))\n  return reply(receipt)',
          steps: [{ read: PAID }, when(PAID, 'present', sendReceipt)],
          words: [
            {
              action: 'check the order',
              otherwise: 'it isn’t marked as paid',
              found: 'it is marked as paid',
            },
            receiptWords,
          ],
        },
        {
          id: 'order-key',
          text: 'Charge $10, with the order’s ID as key',
          code: 'provider.charge(10, { key: order.id })',
          steps: [{ ...charge, key: 'user' }],
          words: [
            {
              action: 'charge Nora $10 with the order’s ID',
              otherwise: 'the provider has already charged that ID',
            },
          ],
        },
        {
          id: 'random-key',
          text: 'Charge $10, with a random key from the server',
          code: 'provider.charge(10, { key: randomId() })',
          steps: [charge],
          words: [{ action: 'charge Nora $10 with a new random key' }],
        },
        {
          id: 'claim',
          text: 'Mark the payment as started. If it already was, send the receipt and stop',
          code: 'if (!db.insertStarted(order.id))\n  return reply(receipt)',
          steps: [{ write: STARTED, only: 'absent' }, when('last', 'refused', sendReceipt)],
          words: [
            { action: 'mark the payment as started', otherwise: 'the mark is already there' },
            receiptWords,
          ],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { effect: 'charge', atMost: 1 },
      harm: 'Nora pays twice',
      reaction: { says: 'I only ordered once!' },
      reason: 'The two calls had different keys, so the provider saw two different payments.',
      cases: [
        {
          cards: ['check', 'page-key', 'mark'],
          reason: 'The retry found no “paid” flag yet, and the reload had made a new key.',
        },
      ],
    },
    {
      promise: inTheEnd([isPaid], { effect: 'charge' }),
      harm: 'Marked as paid, but never charged',
      reaction: { says: 'Wait, was that free?' },
      reason: '“Paid” was saved before the provider had confirmed a charge.',
    },
    {
      promise: inTheEnd([{ told: 'ok' }], isPaid),
      harm: 'A receipt for an unpaid order',
      reaction: { says: 'But I have a receipt!' },
      reason: 'The receipt went out before “paid” was saved, so Nora stopped trying.',
    },
  ],
  rematch: {
    attack: { kind: 'crash', user: 'Nora', after: ['order-key', 'page-key'] },
    safeguards: ['order-key'],
    caption: 'The retry has the same key, even after the reload. So the provider doesn’t charge again.',
    ending: [{ effect: 'charge', times: 'once' }, { told: 'ok' }],
    headline: 'A crash and a reload, and Nora pays only once',
  },
  reasons: [
    { text: 'The provider sees the same key on every try' },
    {
      text: 'The “paid” flag stops every second charge',
      rebuttal: 'A crash can come after the charge, and before the flag is saved.',
    },
    {
      text: 'Payments calls the provider only once',
      rebuttal: 'After a crash, the retry calls the provider again.',
    },
    {
      text: 'A crash undoes the unfinished charge',
      rebuttal: 'The provider is another company. Your crash undoes nothing there.',
    },
  ],
  explanation:
    'The order’s ID outlives a reload, so every try has the same key, and the provider charges once. The receipt comes after the charge and its record, so Nora’s retry finishes what a failure has left.',
  production:
    'Providers remember a decline too, so add a payment number to the key, and raise it only after a declined charge. If Nora gives up, her order may stay unpaid, so compare the provider’s records with yours.',
});
