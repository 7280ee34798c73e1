import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const PAYMENT = 'the payment';
const STARTED = 'the “started” flag';
const LOCK = 'the lock';
const skip = { ack: true, stop: true } as const;
const doneWords = { action: 'report “done”' };

export default defineBrief({
  id: 'stop-the-zombie',
  replaces: ['never-ship-twice'],
  title: 'Never pay it twice',
  situation:
    'Nora’s $10 refund waits in a log’s unfinished part, the backlog. Your consumer pays it by saving a payment. If the consumer is slow to report “done”, a second try starts beside the first.',
  rules: 'Nora must be paid exactly once, even if two tries run at the same time.',
  concept: 'Idempotent consumer',
  hints: [
    'A try can pause after any check, for longer than any lock lasts. What can still say no when its payment arrives?',
    'Let the database check for a payment in the same step as it saves one. Report “done” after that.',
  ],
  system: {
    parts: { Shop: 'service', Consumer: 'service', Backlog: 'queue', Database: 'database', Cache: 'cache' },
    items: {
      [PAYMENT]: { in: 'Database' },
      [STARTED]: { in: 'Database' },
      [LOCK]: { in: 'Cache' },
    },
    users: [{ name: 'Nora', asks: 'refund' }],
  },
  looks: {
    [PAYMENT]: { glyph: 'coin', values: { 1: '$10 paid', 2: '2 × $10' } },
    [STARTED]: { glyph: 'document', values: { 1: 'started' } },
    [LOCK]: { glyph: 'lock', values: { 1: 'locked' } },
  },
  flows: [
    {
      name: 'consume',
      service: 'Consumer',
      on: 'Backlog',
      trigger: 'For each waiting refund',
      words: { actor: 'the consumer', start: 'get Nora’s refund from the log' },
      slots: 4,
      start: ['check', 'pay', 'ack'],
      cards: [
        {
          id: 'check',
          text: 'Look for a payment. If there is one, report “done” and stop',
          code: 'SELECT 1 FROM payments WHERE refund = :id;\n-- If found: acknowledge, and stop.',
          steps: [{ read: PAYMENT }, when(PAYMENT, 'present', skip)],
          words: [
            { action: 'look for a payment to Nora', otherwise: 'there is none', found: 'she has been paid' },
            doneWords,
          ],
        },
        {
          id: 'pay',
          text: 'Pay $10',
          code: 'INSERT INTO payments VALUES (:id, 10);',
          steps: [{ change: PAYMENT, by: 1 }],
          words: [{ action: 'pay Nora $10' }],
        },
        {
          id: 'ack',
          isRequired: true,
          text: 'Report “done” (acknowledge)',
          code: '-- Commit the offset to the broker.',
          steps: [{ ack: true }],
          words: [doneWords],
        },
        {
          id: 'lock',
          text: 'Lock the refund for 30 s. If it is already locked, stop',
          code: '-- In the cache: SET :id 1 NX EX 30\n-- If refused: stop.',
          steps: [{ write: LOCK, only: 'absent', expires: true }, when('last', 'refused', { stop: true })],
          words: [{ action: 'lock the refund for 30 s', otherwise: 'the refund is already locked' }],
        },
        {
          id: 'pay-if',
          text: 'Pay $10, unless the payment already exists',
          code: '-- With a unique index on refund:\nINSERT INTO payments VALUES (:id, 10)\nON CONFLICT (refund) DO NOTHING;',
          steps: [{ write: PAYMENT, only: 'absent' }],
          words: [{ action: 'pay Nora $10', otherwise: 'the payment already exists' }],
        },
        {
          id: 'claim',
          text: 'Mark the refund as started. If it already was, report “done” and stop',
          code: 'INSERT INTO started VALUES (:id)\nON CONFLICT DO NOTHING;\n-- If no row was added: acknowledge, and stop.',
          steps: [{ write: STARTED, only: 'absent' }, when('last', 'refused', skip)],
          words: [
            { action: 'mark the refund as started', otherwise: 'the mark is already there' },
            doneWords,
          ],
        },
      ],
    },
    {
      name: 'refund',
      service: 'Shop',
      on: 'request',
      trigger: 'When Nora asks for a refund',
      words: { actor: 'the shop', start: 'ask for a refund' },
      cards: [
        {
          id: 'append',
          text: 'Append the refund, and tell Nora',
          code: 'log.append(refund)\nreply("ok")',
          steps: [{ publish: 'Backlog' }, { reply: 'ok' }],
          words: [{ action: 'add the refund to the log' }, { action: 'promise Nora her refund' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: [{ item: PAYMENT, is: 2 }] },
      harm: 'Nora gets two payments',
      reaction: { says: 'You only owed me $10!' },
      reason: '“Pay $10” always pays, even if Nora has just been paid.',
      cases: [
        {
          cards: ['lock', 'check', 'pay'],
          reason:
            'The first try lost its lock before its payment was saved. So the second try took a new lock, and both paid.',
        },
        {
          cards: ['check', 'pay'],
          reason: 'Looking and paying are two steps, and another payment was saved between them.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: PAYMENT, is: 'present' }),
      harm: 'Nora gets no payment',
      reaction: { says: 'Where is my refund?' },
      reason:
        'The consumer reported “done” while no payment was saved, and the log won’t offer the refund again.',
    },
  ],
  rematch: {
    attack: { kind: 'slow', user: 'Nora', before: ['pay-if', 'pay'] },
    safeguards: ['pay-if'],
    caption: 'The slow try wants to pay too. But the payment already exists, so nothing changes.',
    ending: [{ item: PAYMENT, is: 1 }],
    headline: 'Two tries run at once, and Nora is paid only once',
  },
  reasons: [
    { text: 'The database checks for a payment and saves it in one step' },
    {
      text: 'The log stops the slow try before it starts another',
      rebuttal: 'The log can’t stop the consumer. The slow try goes on with the refund in its memory.',
    },
    {
      text: 'Looking for a payment before paying is enough by itself',
      rebuttal: 'The first design did that. Both tries found no payment, and both paid.',
    },
    {
      text: 'Reporting “done” last means that a refund arrives only once',
      rebuttal: 'Until the log hears “done”, it can offer the refund again.',
    },
  ],
  explanation:
    'The database checks and saves in one step, so it refuses the second payment, however late that arrives. “Done” comes after the payment, so a try that fails is repeated.',
  production:
    'Keep each refund’s ID for as long as the log can deliver it again. This covers only work in that database: a call to a bank needs an idempotency key.',
});
