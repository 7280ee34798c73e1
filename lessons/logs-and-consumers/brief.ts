import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const PAYMENTS = 'the payment count';
const OFFSET = 'the saved offset';
const LOCK = 'the lock';
const pay = { change: PAYMENTS, by: 1 } as const;
const save = { write: OFFSET, value: 7 };
const advance = { ...save, only: 'higher' } as const;
const skip = { ack: true, stop: true } as const;

export default defineBrief({
  id: 'stop-the-zombie',
  replaces: ['never-ship-twice'],
  title: 'Never pay it twice',
  situation:
    'Nora’s refund is #6 in a list, the log. Your database keeps the next number to pay: the offset. If your worker doesn’t report “done” in time, a second worker gets the same refund.',
  rules: 'Nora must be paid exactly once, even if two workers get her refund.',
  concept: 'Idempotent consumer',
  hints: [
    'A worker can pause after any check, for longer than any lock lasts. Who can still say no when its payment arrives?',
    'Let the database check the offset in the same step as the payment. Report “done” after that.',
  ],
  system: {
    parts: { Shop: 'service', Worker: 'service', Log: 'queue', Database: 'database', Cache: 'cache' },
    items: {
      [PAYMENTS]: { in: 'Database', start: 0 },
      [OFFSET]: { in: 'Database', start: 6 },
      [LOCK]: { in: 'Cache' },
    },
    users: [{ name: 'Nora', asks: 'refund' }],
  },
  looks: {
    [PAYMENTS]: { glyph: 'coin', values: { 0: '0 payments', 1: '1 payment', 2: '2 payments' } },
    [OFFSET]: { glyph: 'book', values: { 6: 'offset 6', 7: 'offset 7' } },
    [LOCK]: { glyph: 'lock', values: { 1: 'locked' } },
  },
  flows: [
    {
      name: 'consume',
      service: 'Worker',
      on: 'Log',
      trigger: 'For each refund in the log',
      slots: 4,
      start: ['check', 'pay', 'ack'],
      cards: [
        {
          id: 'check',
          text: 'Read the offset. If it is 7, report “done” and stop',
          code: 'SELECT pos FROM offsets;\n-- If 7: acknowledge, and stop.',
          steps: [{ read: OFFSET }, when(OFFSET, 7, skip)],
        },
        {
          id: 'pay',
          text: 'Pay and save offset 7 together',
          code: 'BEGIN;\nUPDATE offsets SET pos = 7;\nINSERT INTO payments VALUES (:refund);\nCOMMIT;',
          steps: [{ transaction: [save, pay] }],
        },
        {
          id: 'ack',
          isRequired: true,
          text: 'Report “done” (acknowledge)',
          code: '-- Commit the offset to the broker.',
          steps: [{ ack: true }],
        },
        {
          id: 'lock',
          text: 'Lock the refund for 30 s. If it is already locked, stop',
          code: '-- In the cache: SET :refund 1 NX EX 30\n-- If refused: stop.',
          steps: [{ write: LOCK, only: 'absent', expires: true }, when('last', 'refused', { stop: true })],
        },
        {
          id: 'pay-if',
          text: 'Pay and save offset 7 together, if it is still 6',
          code: 'BEGIN;\nUPDATE offsets SET pos = 7 WHERE pos = 6;\n-- Only if a row changed:\nINSERT INTO payments VALUES (:refund);\nCOMMIT;',
          steps: [{ transaction: [advance, when('last', 'ok', pay)] }],
        },
        {
          id: 'claim',
          text: 'Save offset 7, if it is still 6. Otherwise report “done” and stop',
          code: 'UPDATE offsets SET pos = 7 WHERE pos = 6;\n-- If no row changed: acknowledge, and stop.',
          steps: [advance, when('last', 'refused', skip)],
        },
      ],
    },
    {
      name: 'refund',
      service: 'Shop',
      on: 'request',
      trigger: 'When Nora asks for a refund',
      cards: [
        {
          id: 'append',
          text: 'Append the refund, and tell Nora',
          code: 'log.append(refund)\nreply("ok")',
          steps: [{ publish: 'Log' }, { reply: 'ok' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: [{ item: PAYMENTS, is: 2 }] },
      harm: 'Nora gets two payments',
      reason:
        '“Pay and save offset 7 together” pays whatever the offset is by then, even if the refund is already paid.',
      cases: [
        {
          cards: ['lock', 'check', 'pay'],
          reason:
            'The lock was gone before the first worker’s payment was saved. Nothing stopped that payment, and a second worker paid too.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: PAYMENTS, isNot: 0 }),
      harm: 'Nora gets no payment',
      reason:
        'A worker reported “done” while no payment was saved, and the log won’t offer the refund again.',
    },
  ],
  goodEnding: { facts: [{ item: PAYMENTS, is: 1 }], text: 'Nora is paid only once' },
  reasons: [
    { text: 'The database checks the offset in the same step as it pays' },
    {
      text: 'The log stops the slow worker before it starts another',
      rebuttal: 'The log can’t stop a worker. A slow worker goes on with the refund in its memory.',
    },
    {
      text: 'Saving the offset with the payment is enough by itself',
      rebuttal: 'The first design did that too, and both workers paid.',
    },
    {
      text: 'Reporting “done” last means that a refund arrives only once',
      rebuttal: 'Until the log hears “done”, it can offer the refund again.',
    },
  ],
  explanation:
    'The offset and the payment are committed together, so the saved offset proves that the work is done. A second worker has to wait for the row that the first is writing, and then sees the new offset.',
  production:
    'Keep one offset per partition, and handle its messages in order. This covers only work in that database: a call to a bank needs an idempotency key.',
});
