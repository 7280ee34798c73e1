import { definePlayground } from '#/course/author';
import { books } from '#/protocols/job-queue/running/books';
import curves from './curves.json' with { type: 'json' };

const extra = { type: 'gauge', gauge: 'extra', label: 'extra books', singular: 'extra book' } as const;
const rejected = {
  type: 'count',
  status: 'error',
  label: 'orders over our queue’s limit',
  singular: 'order over our queue’s limit',
} as const;
const cutA = [{ type: 'cut', link: 'queue-A' }, 2, { type: 'heal', link: 'queue-A' }] as const;

export default definePlayground({
  system: books,
  intro:
    'Workers A and B take orders for photo books from a queue, have each book printed, and then delete its job.',
  rows: [
    {
      id: 'timeout',
      label: 'Timeout only',
      rule: 'The queue hides a delivered job (dashed) until its delete or the timeout.',
      params: {},
    },
    {
      id: 'heartbeats',
      label: 'Heartbeats',
      rule: 'Each heartbeat that arrives in time starts the timeout again.',
      params: { hasHeartbeats: true },
    },
    {
      id: 'key',
      label: 'Idempotency key',
      rule: 'Workers send heartbeats, and the printer ignores a key that it knows.',
      params: { hasHeartbeats: true, isIdempotent: true },
    },
  ],
  sliders: ['work', 'timeout'],
  meters: [
    extra,
    { type: 'gauge', gauge: 'unprinted', label: 'orders in progress', singular: 'order in progress' },
    rejected,
  ],
  curves,
  steps: [
    {
      id: 'how-slow-is-too-slow',
      guess: {
        facts:
          'The visibility timeout is 2 s. A worker gets a job, works, sends “print”, waits for “ok”, and sends “delete”. Each message takes 0.2 s.',
        question: 'Which of these work times first makes “Timeout only” print extra books?',
        options: ['1.5 s', '2 s', '2.5 s'],
        answer: 0,
      },
      rows: ['timeout', 'heartbeats'],
      meters: [extra],
      controls: [{ type: 'slider', slider: 'work' }],
      text: 'Make the work slower, one stop at a time, until a book is printed twice.',
      hint: 'Set “Work takes” to 1.5 s, and wait for a few orders.',
      range: { slider: 'work', min: 1500 },
      needs: [
        { row: 'timeout', tag: 'wrong' },
        { row: 'heartbeats', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'work', value: 1500 }],
      conclusion:
        'Work of 1.5 s is already too slow, because the timeout must also cover the four messages. No worker has failed. “Heartbeats” prints no extra book, even if the work outlasts the timeout.',
    },
    {
      id: 'the-lost-delete',
      guess: {
        facts:
          'The work is quick again, and fits into the timeout. Suppose that 30 % of the messages between queue and workers get lost. Our workers never resend a delete.',
        question: 'How many extra books does “Heartbeats” print, compared with “Timeout only”?',
        options: ['None', 'Half as many', 'About as many'],
        answer: 2,
      },
      rows: ['timeout', 'heartbeats'],
      meters: [extra, rejected],
      controls: [{ type: 'slider', slider: 'loss' }],
      curve: {
        slider: 'loss',
        unit: 'per 100 orders. At high loss, few jobs reach a worker, and our full queue rejects orders',
      },
      text: 'Lose 30 % of the messages, and watch the deletes.',
      hint: 'Set “Messages lost” to 30 %, and wait until a delete gets lost. Far above that, few jobs reach a worker.',
      range: { slider: 'loss', min: 20, max: 50 },
      needs: [
        { row: 'heartbeats', tag: 'wrong' },
        { row: 'timeout', tag: 'wrong' },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
      conclusion:
        'Heartbeats protect a job only while it runs. If its delete gets lost, the finished job looks crashed, and runs again. With such quick work, both shops print about as many extra books.',
    },
    {
      id: 'only-with-key',
      rows: ['heartbeats', 'key'],
      meters: [extra],
      controls: [{ type: 'links' }],
      text: 'No worker is slow, and none crashes. Cut the right link at the right moment, so that “Heartbeats” prints an extra book.',
      hint: 'Cut the link between the queue and A while A works on a job. If A was idle, heal the link and try again.',
      needs: [
        { row: 'key', tag: 'ignored' },
        { row: 'heartbeats', tag: 'wrong', isSameRequest: true },
      ],
      misses: [
        {
          row: 'heartbeats',
          tag: 'held',
          text: 'A can’t reach the printer, so it prints nothing. It must print, without the queue hearing of it.',
        },
      ],
      solution: [...cutA, 0.75, ...cutA, 1.25, ...cutA],
      conclusion:
        'A printed the book, and no delete reached the queue in time. So the job ran twice in both shops. “Idempotency key” printed only one book, because its printer recognised the second request.',
    },
  ],
});
