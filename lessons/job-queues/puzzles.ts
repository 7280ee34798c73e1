import { definePuzzles, goal, ms, not, now, run, say, second } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const hasNoOverlap = run.counts('overlaps', 0);

export default definePuzzles(
  {
    kind: 'break',
    id: 'two-books',
    title: 'Print twice, one worker at a time',
    rules:
      'A worker takes Ann’s job from a <Term name="job queue">queue</Term>, works for 2.5 s, prints her book, and deletes the job. The queue gives the job out again after 2 s without a <Term>heartbeat</Term> (♥). Get two books printed, with never two workers at once. You may delay heartbeats and deletes.',
    concept: 'Redelivery',
    hints: [
      'How does the queue learn that the job is done?',
      'Keep the job hidden while a worker has it. Let the time run out after the book is printed.',
    ],
    scenario,
    variant: {
      knobs: { heartbeats: true, timeout: 2 },
      params: { workUs: 2500 * ms },
      workload: [{ at: 0, node: 'queue', op: { f: 'enqueue' } }],
    },
    network: {
      holds: ['heartbeat', 'delete'],
      keepsLatest: ['heartbeat', 'delete'],
      untilUs: 8 * second,
      opening: ['wait', 'wait'],
    },
    goals: [
      goal('Ann gets 2 books', 'Ann didn’t get 2 books', run.counts('books', 2)),
      goal('A and B never work at once', 'A and B worked at once', hasNoOverlap),
    ],
    outcomes: [
      {
        when: [run.counts('books', { atLeast: 2 }), hasNoOverlap],
        decidedBy: [
          { type: 'sent', kind: 'delete' },
          { type: 'delivered', kind: 'delete' },
        ],
        text: 'A finished job was given out again: {books} books',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'I ordered only ONE!' },
      },
      {
        when: [run.counts('books', { atLeast: 2 })],
        text: '{books} books, but A and B overlapped',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'I ordered only ONE!' },
      },
      {
        when: [not(hasNoOverlap)],
        text: 'A and B had the job at once',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Two workers for one book?' },
      },
      {
        when: [run.counts('books', 1), now.stores('queue', 'job', 'deleted')],
        decidedBy: [{ type: 'delivered', kind: 'delete' }],
        text: 'The queue knows the job is done: 1 book',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'One book, as I ordered.' },
      },
      {
        when: [run.counts('books', 1)],
        text: '1 book, but the queue doesn’t know that yet',
        status: 'degraded',
      },
    ],
    explanations: [
      say(
        'Worker A printed the book, but its “delete” didn’t arrive in time, so the queue gave the job out again. Printing and deleting are two steps, and no heartbeat closes the gap between them. The printer needs an idempotency key.',
      ),
    ],
    deadEnds: [
      say('Both workers have the job now: no heartbeat kept it hidden.', not(hasNoOverlap)),
      say('The job is deleted, so no worker will get it again.', now.stores('queue', 'job', 'deleted')),
      say('No heartbeat arrived in time. The job is visible, so the other worker will start too early.'),
    ],
    fix: { variant: { knobs: { key: true } } },
  },
  brief,
);
