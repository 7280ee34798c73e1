import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const DONE = 'the “done” flag';
const CLAIM = 'the claim';
const refund = { call: 'refund', at: 'Bank' };
const skip = { ack: true, stop: true } as const;

export default defineBrief({
  id: 'survive-the-worker',
  title: 'Let a job survive its worker',
  situation:
    'A job refunds $10 to Nora. The queue offers it again until a worker acknowledges it, and workers can crash or be slow. The bank ignores a call whose reference it has seen before. Nora must get exactly one refund.',
  task: 'Change the cards until the lab can’t break them.',
  concept: 'Late ack, idempotent job',
  hints: [
    'A job that is acknowledged early can be lost. A job that is acknowledged late can run twice. Which of these can you make harmless?',
    'Only the bank knows whether it has paid. Give it the same reference on every try, and acknowledge last.',
  ],
  system: {
    parts: { Shop: 'service', Worker: 'service', Queue: 'queue', Database: 'database', Bank: 'outside' },
    items: { [DONE]: { in: 'Database' }, [CLAIM]: { in: 'Database' } },
    users: [{ name: 'Nora', asks: 'return' }],
  },
  looks: {
    [DONE]: { glyph: 'receipt', values: { 1: 'done' } },
    [CLAIM]: { glyph: 'lock', values: { 1: 'claimed' } },
    refund: { glyph: 'banknote' },
  },
  flows: [
    {
      name: 'job',
      service: 'Worker',
      on: 'Queue',
      trigger: 'For each job',
      slots: 4,
      start: ['ack', 'refund'],
      cards: [
        {
          id: 'ack',
          isRequired: true,
          text: 'Acknowledge the job',
          code: 'queue.ack(job)',
          steps: [{ ack: true }],
        },
        { id: 'refund', text: 'Refund $10', code: 'bank.refund(10)', steps: [refund] },
        {
          id: 'check',
          text: 'If the job is marked as done, acknowledge and stop',
          code: 'if (db.isDone(job.id)) return queue.ack(job)',
          steps: [{ read: DONE }, when(DONE, 'present', skip)],
        },
        { id: 'done', text: 'Mark the job as done', code: 'db.markDone(job.id)', steps: [{ write: DONE }] },
        {
          id: 'refund-job',
          text: 'Refund $10, quoting the job’s ID',
          code: 'bank.refund(10, { key: job.id })',
          steps: [{ ...refund, key: 'request' }],
        },
        {
          id: 'refund-random',
          text: 'Refund $10, quoting a unique random ID',
          code: 'bank.refund(10, { key: randomId() })',
          steps: [refund],
        },
        {
          id: 'claim',
          text: 'Claim the job. If it is already claimed, acknowledge and stop',
          code: 'if (!db.insertClaim(job.id))\n  return queue.ack(job)',
          steps: [{ write: CLAIM, only: 'absent' }, when('last', 'refused', skip)],
        },
      ],
    },
    {
      name: 'return',
      service: 'Shop',
      on: 'request',
      trigger: 'When Nora asks for a refund',
      cards: [
        {
          id: 'enqueue',
          text: 'Add the job, and tell Nora',
          code: 'queue.add({ refund: 10 })\nreply("ok")',
          steps: [{ publish: 'Queue' }, { reply: 'ok' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { effect: 'refund', atMost: 1 },
      harm: 'Nora is refunded twice',
      reason: 'The bank got two calls, and couldn’t tell that they were the same refund.',
      cases: [
        {
          cards: ['refund-random'],
          reason: 'A random ID is new on every call, so the bank saw two different refunds.',
        },
        {
          cards: ['check', 'refund', 'done'],
          reason:
            'The second try checked before “done” was saved. Your database can’t know what the bank has paid.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { effect: 'refund' }),
      harm: 'Nora never gets her refund',
      reason: 'The job was acknowledged before the bank had paid, and the queue won’t offer it again.',
    },
  ],
  explanation:
    'The job stays in the queue until the bank has answered, so a crash can’t lose it. It may run twice, but every try quotes the same idempotency key, and the bank pays once.',
  production:
    'Limit the tries, and move a job that always fails to a dead-letter queue. So never mark a job as done before the bank answers. Check how long the bank remembers a key: a later try would pay again.',
});
