import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const DONE = 'the “done” flag';
const CLAIM = 'the claim';
const print = { call: 'print', at: 'Printer' };
const skip = { ack: true, stop: true } as const;
const deleteWords = { action: 'delete the job' };

export default defineBrief({
  id: 'print-one-book',
  replaces: ['survive-the-worker'],
  title: 'Let a job survive its worker',
  situation:
    'A job prints Ann’s book. The queue offers it again until a worker deletes (acknowledges) it. The printer ignores a request whose ID it has seen before.',
  rules:
    'Ann must get exactly one book, even if a worker crashes or is slow. Only a printed job may be marked as done.',
  concept: 'Idempotent job',
  hints: [
    'A job that is deleted early can be lost. A job that is deleted late can run twice. Which of these can you make harmless?',
    'Only the printer knows whether it has printed. Give it the same ID on every try, and delete the job last.',
  ],
  system: {
    parts: { Shop: 'service', Worker: 'service', Queue: 'queue', Database: 'database', Printer: 'outside' },
    items: { [DONE]: { in: 'Database' }, [CLAIM]: { in: 'Database' } },
    users: [{ name: 'Ann', asks: 'order' }],
  },
  looks: {
    [DONE]: { glyph: 'receipt', values: { 1: 'done' } },
    [CLAIM]: { glyph: 'lock', values: { 1: 'claimed' } },
    print: { glyph: 'book', values: { 0: 'no book', 1: '1 book', 2: '2 books' } },
  },
  flows: [
    {
      name: 'job',
      service: 'Worker',
      on: 'Queue',
      trigger: 'For each job',
      words: { actor: 'the worker', start: 'pick up the job' },
      slots: 4,
      start: ['ack', 'refund'],
      cards: [
        {
          id: 'ack',
          isRequired: true,
          text: 'Delete the job',
          code: 'queue.delete(job)',
          steps: [{ ack: true }],
          words: [deleteWords],
        },
        {
          id: 'refund',
          text: 'Print the book',
          code: 'printer.print(book)',
          steps: [print],
          words: [{ action: 'print Ann’s book' }],
        },
        {
          id: 'check',
          text: 'If the job is marked as done, delete it and stop',
          code: 'if (db.isDone(job.id)) return queue.delete(job)',
          steps: [{ read: DONE }, when(DONE, 'present', skip)],
          words: [
            { action: 'check the job', otherwise: 'it isn’t marked as done', found: 'it is marked as done' },
            deleteWords,
          ],
        },
        {
          id: 'done',
          text: 'Mark the job as done',
          code: 'db.markDone(job.id)',
          steps: [{ write: DONE }],
          words: [{ action: 'mark the job as done' }],
        },
        {
          id: 'refund-job',
          text: 'Print the book, with the job’s ID',
          code: 'printer.print(book, { key: job.id })',
          steps: [{ ...print, key: 'request' }],
          words: [
            {
              action: 'print Ann’s book with the job’s ID',
              otherwise: 'the printer has seen that ID, and ignores it',
            },
          ],
        },
        {
          id: 'refund-random',
          text: 'Print the book, with a unique random ID',
          code: 'printer.print(book, { key: randomId() })',
          steps: [print],
          words: [{ action: 'print Ann’s book with a new random ID' }],
        },
        {
          id: 'claim',
          text: 'Claim the job. If it is already claimed, delete it and stop',
          code: 'if (!db.insertClaim(job.id))\n  return queue.delete(job)',
          steps: [{ write: CLAIM, only: 'absent' }, when('last', 'refused', skip)],
          words: [{ action: 'claim the job', otherwise: 'the job is already claimed' }, deleteWords],
        },
      ],
    },
    {
      name: 'order',
      service: 'Shop',
      on: 'request',
      trigger: 'When Ann orders a book',
      words: { actor: 'the shop', start: 'order a book' },
      cards: [
        {
          id: 'enqueue',
          text: 'Add the job, and tell Ann',
          code: 'queue.add({ book })\nreply("ok")',
          steps: [{ publish: 'Queue' }, { reply: 'ok' }],
          words: [{ action: 'add the job to the queue' }, { action: 'confirm Ann’s order' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { effect: 'print', atMost: 1 },
      harm: 'Ann gets two books',
      reaction: { says: 'I only ordered one!' },
      reason: 'The printer got two calls, and couldn’t tell that they were the same book.',
      cases: [
        {
          cards: ['refund-random'],
          reason: 'A random ID is new on every call, so the printer saw two different books.',
        },
        {
          cards: ['check', 'refund', 'done'],
          reason:
            'The second try checked before “done” was saved. Your database can’t know what the printer has printed.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { effect: 'print' }),
      harm: 'Ann never gets her book',
      reaction: { says: 'Where is my book?' },
      reason: 'The job was deleted before the printer had printed, and the queue won’t offer it again.',
    },
    {
      promise: {
        never: [
          { item: DONE, is: 'present' },
          { effect: 'print', times: 'never' },
        ],
      },
      harm: 'Marked as done, but not printed',
      reaction: { says: 'Done? I see no book!' },
      reason:
        'The database says “done” while there is no book. If the worker stops here, any code that trusts the mark skips the job.',
    },
  ],
  rematch: {
    attack: { kind: 'crash', user: 'Ann', after: ['refund-job', 'ack'] },
    safeguards: ['refund-job'],
    caption: 'The job comes back, with the same ID. The printer knows that ID, and ignores the repeat.',
    ending: [{ effect: 'print', times: 'once' }],
    headline: 'The worker crashes, and Ann gets exactly one book',
  },
  reasons: [
    {
      text: 'Deleting the job last means that it runs only once',
      rebuttal: 'If a worker crashes before it deletes the job, the job runs again.',
    },
    { text: 'The job may run twice, but the printer knows its ID' },
    {
      text: 'The queue never gives a job to two workers at a time',
      rebuttal: 'If a worker is slow, the queue offers its job to another worker.',
    },
    {
      text: 'A new worker continues at the step where the old one crashed',
      rebuttal: 'The new worker knows nothing of the old one. It starts at the first card.',
    },
  ],
  explanation:
    'The job stays in the queue until the printer has answered, so a crash can’t lose it. It may run twice, but every try sends the same idempotency key, and the printer prints once.',
  production:
    'Limit the tries, and set aside a job that always fails. Check how long the printer remembers a key: a later try would print again.',
});
