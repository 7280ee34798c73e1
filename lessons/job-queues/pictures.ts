import { crash, ms, numbers, pause, resume, run, second } from '#/course/author';
import { control, formatCount, type PictureRun, picture, type Wording } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { cutOff, deleteLost } from './scenario';

const book = { type: 'persisted', key: 'books' } as const;
const expiry = { type: 'timer fired', name: 'visibility' } as const;

const getWorkBands = (facts: PictureRun) =>
  ['A', 'B'].map((node) => ({
    text: 'renders',
    tone: 'stored' as const,
    from: { type: 'delivered', kind: 'job', to: node } as const,
    until: facts.find({ type: 'crashed', node })
      ? ({ type: 'crashed', node } as const)
      : ({ type: 'timer fired', name: 'work', node } as const),
  }));

const markBooks = (facts: PictureRun) =>
  facts.effects('books').map((effect, i) => ({
    at: { ...book, nth: i + 1 },
    icon: 'parcel' as const,
    tone: facts.mark(effect, 'ok'),
  }));

export const timeout = picture.timeline({
  variant: { knobs: { timeout: 10 }, script: [{ at: 4 * second, command: crash('A') }] },
  lanes: ['queue', 'A', 'B', 'printer'],
  messages: { job: 'job', print: 'print', delete: 'delete' },
  isToScale: true,
  from: 0,
  until: 17 * second,
  bands: (facts) => [
    {
      text: 'hidden',
      from: { type: 'sent', kind: 'job' },
      until: expiry,
    },
    ...getWorkBands(facts),
  ],
  marks: markBooks,
  verdict: (facts) => [
    `One book, after ${facts.number('waitSeconds')} s.`,
    'Worker B is idle, but can’t get the job until the timeout runs out.',
    'neutral',
  ],
  caption: 'The job survives the crash, but stays hidden for the whole 10 s.',
  checks: [{ expect: numbers({ books: 1, waitMs: 15_100 }) }],
});

export const slowWorker = picture.timeline({
  controls: { heartbeats: control.toggle('Heartbeats', true) },
  variant: ({ heartbeats }) => ({ knobs: { heartbeats, work: 6 } }),
  lanes: ['queue', 'A', 'B', 'printer'],
  messages: { job: 'job', heartbeat: '♥', print: 'print', delete: 'delete' },
  bands: getWorkBands,
  marks: markBooks,
  verdict: (facts): Wording =>
    facts.number('books') > 1
      ? [`One order, ${facts.number('books')} books.`, 'The timeout runs out while A is working.']
      : ['One order, one book.', 'Each heartbeat starts the 3 s again.'],
  caption:
    'The work takes 6 s, and the timeout is 3 s. Heartbeats keep the job hidden. Switch them off, and B gets it too.',
  checks: [
    { at: { heartbeats: true }, expect: numbers({ books: 1 }) },
    { at: { heartbeats: false }, expect: numbers({ books: { atLeast: 2 } }) },
  ],
});

export const missingDelete = picture.timeline({
  variant: { ...deleteLost, knobs: { heartbeats: true, timeout: 2 }, params: { workUs: 2500 * ms } },
  lanes: ['queue', 'A', 'B', 'printer'],
  messages: { job: 'job', print: 'print', delete: 'delete' },
  bands: getWorkBands,
  marks: markBooks,
  verdict: () => [
    'One worker at a time, and still two books.',
    'The queue never learns that A has finished.',
  ],
  caption: 'Every heartbeat arrives (they aren’t drawn). Only the first “delete” doesn’t.',
  checks: [{ expect: numbers({ books: 2, overlaps: 0 }) }],
});

const DESIGNS = {
  short: {},
  long: { timeout: 10 },
  heartbeats: { heartbeats: true },
  key: { heartbeats: true, key: true },
};
const FAULTS = { slow: [], cut: cutOff.script ?? [], lost: deleteLost.script ?? [] };
const property = 'no book is printed twice';

export const designs = picture.grid({
  rows: {
    short: 'Timeout of 3 s',
    long: 'Timeout of 10 s',
    heartbeats: 'Heartbeats',
    key: 'Heartbeats and a key',
  },
  columns: {
    slow: { label: 'The job is slow', property },
    cut: { label: 'Worker A can’t reach the queue', property },
    lost: { label: 'The “delete” is lost', property },
  },
  start: ['key', 'lost'],
  variant: ({ row, column }) => ({ knobs: DESIGNS[row], script: FAULTS[column] }),
  lanes: ['queue', { node: 'A', label: 'A' }, { node: 'B', label: 'B' }, 'printer'],
  messages: { job: 'job', print: 'print', delete: 'delete' },
  marks: markBooks,
  verdict(facts, { column }) {
    if (facts.number('ignored') > 0)
      return ['Two runs, one book.', 'The printer knows the key, and ignores the repeat.'];
    if (facts.number('books') === 1)
      return ['One run, one book.', 'The job stays hidden until A deletes it.'];
    return [
      `One order, ${facts.number('books')} books.`,
      column === 'slow'
        ? 'The timeout runs out while A is working.'
        : 'Worker A prints the book, but the queue never learns that.',
    ];
  },
  caption:
    'Pick a cell to see its run (heartbeats aren’t drawn). Only the idempotency key gives one book in all three cases.',
  checks: [
    { at: { row: 'key' }, expect: numbers({ books: 1 }) },
    { at: { row: ['long', 'heartbeats'], column: 'slow' }, expect: numbers({ books: 1 }) },
    {
      at: { row: ['short', 'long', 'heartbeats'], column: ['cut', 'lost'] },
      expect: numbers({ books: { atLeast: 2 } }),
    },
  ],
});

const getNode = (view: View, id: string) => view.nodes.find((node) => node.id === id);
const isCommitted = (view: View) => getNode(view, 'database')?.durable.order === true;

export const commitRace = picture.interleaving({
  extraScenario: 'enqueue-before-commit',
  actors: [
    { label: 'App', icon: 'store' },
    { label: 'Worker', icon: 'server' },
  ],
  steps: {
    IN: { actor: 0, label: 'INSERT the order', word: 'order' },
    EN: { actor: 0, label: 'enqueue the job', word: 'job' },
    CO: { actor: 0, label: 'COMMIT', word: 'commit', after: ['IN'] },
    RE: { actor: 1, label: 'read the order', word: 'read', after: ['EN'] },
  },
  start: 'IN EN RE CO',
  stepUs: 2 * second,
  variant: (at) => ({
    workload: [
      { at: at.IN, node: 'database', op: { f: 'insert' } },
      { at: at.EN, node: 'queue', op: { f: 'enqueue' } },
      { at: at.CO, node: 'database', op: { f: 'commit' } },
    ].sort((a, b) => a.at - b.at),
    script: [
      { at: ms, command: pause('A') },
      { at: at.RE, command: resume('A') },
    ],
  }),
  describe({ tag, before }) {
    if (tag === 'IN') return { text: 'only this transaction sees it' };
    if (tag === 'EN') return { text: 'workers see the job immediately' };
    if (tag === 'CO') return { text: 'workers see the order' };
    return isCommitted(before)
      ? { text: 'found: prints the book', tone: 'ok' }
      : { text: 'not found: drops the job', tone: 'harm' };
  },
  state: {
    label: 'Order',
    read: ({ after }) => [
      isCommitted(after) ? { text: 'committed', tone: 'stored' } : { text: 'uncommitted', look: 'hole' },
    ],
  },
  harm: 'No book',
  verdict: (facts, { order }) =>
    facts.number('books') === 0
      ? ['Ann has an order, and gets no book.', 'The worker reads before the commit.']
      : [
          'Ann gets her book.',
          order.includes('CO EN')
            ? 'The job doesn’t exist until the order is committed.'
            : 'The commit was faster than the worker, this time.',
        ],
  caption: 'Reorder the steps. If the app enqueues before it commits, the result depends on who is faster.',
  checks: [
    { at: { order: 'IN EN RE CO' }, expect: [run.violates('no job is lost')] },
    {
      at: { order: ['IN EN CO RE', 'IN CO EN RE'] },
      expect: [run.hasStatus('ok'), ...numbers({ books: 1 })],
    },
  ],
});

export const poison = picture.timeline({
  controls: { deadLetters: control.toggle('Dead-letter queue') },
  variant: ({ deadLetters }) => ({ knobs: { poison: true, dlq: deadLetters, work: 1 } }),
  lanes: ['queue', 'A', 'B'],
  messages: { job: 'job' },
  isToScale: true,
  from: 0,
  until: 19 * second,
  marks: [{ at: { type: 'timer fired', name: 'work' }, icon: 'wrong', tone: 'failed' }],
  bands: [{ text: 'dead letter', from: { type: 'persisted', key: 'job', contains: 'dead letter' } }],
  verdict: (facts, { deadLetters }) =>
    deadLetters
      ? [
          `Set aside after ${formatCount(facts.number('deliveries'), 'delivery', 'deliveries')}.`,
          'The job waits for a person, and the workers are free.',
        ]
      : ['The job comes back for ever.', 'Each worker fails, and the timeout brings the job back.'],
  caption: 'Every run of this job ends in an error. Only a limit on deliveries stops the loop.',
  checks: [
    {
      at: { deadLetters: false },
      expect: [run.violates('the job leaves the queue'), ...numbers({ deliveries: { atLeast: 6 } })],
    },
    { at: { deadLetters: true }, expect: [run.hasStatus('degraded'), ...numbers({ deliveries: 3 })] },
  ],
});
