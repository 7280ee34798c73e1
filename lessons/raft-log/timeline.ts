import { defineTimeline, ms } from '#/course/author';
import { isStale } from './conditions';

const wins = { type: 'persisted', key: 'leaderships' } as const;
const winMark = { on: wins, label: 'wins term {term}' } as const;
const hearsSaved = {
  on: { type: 'completed', op: 'alice-writes', outcome: 'ok' },
  label: 'hears “saved”',
  tone: 'ok',
} as const;
const bobHears = (contains: string | number) =>
  ({ type: 'completed', node: 'bob', outcome: 'ok', contains }) as const;
const copiesPizza = { type: 'sent', kind: 'AppendEntries', contains: 'pizza' } as const;

const writesLog = { type: 'persisted', key: 'log' } as const;
const noPizza = { until: [], label: 'no pizza', tone: 'plain' } as const;
const leadsBar = {
  from: wins,
  until: [{ type: 'persisted', key: 'term and vote' }, { type: 'crashed' }],
  label: 'leads term {term}',
  tone: 'stored',
  endLabel: 'steps down',
} as const;

const readMarks = [
  { on: bobHears(0), label: '“no order”', tone: 'harm', when: [isStale] },
  { on: bobHears(0), label: '“no order”' },
  { on: bobHears('pizza'), label: 'sees the pizza', tone: 'ok' },
] as const;

/** Shows which servers have the pizza when an election is won, and whose vote decided it. */
export const pizzaTimeline = defineTimeline({
  lanes: { alice: 'Alice', S1: 'S1', S2: 'S2', S3: 'S3' },
  untilUs: 760 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'request' } },
    { on: { type: 'sent', kind: 'answer' }, label: '' },
    { on: copiesPizza, repeats: 'none' },
    { on: { ...copiesPizza, contains: 'sushi' }, repeats: 'none' },
    { on: { type: 'sent', kind: 'redirect' } },
    { on: { type: 'sent', kind: 'RequestVote' } },
    { on: { type: 'sent', kind: 'Vote' }, isDeciding: true },
  ],
  bars: [
    { from: { ...writesLog, contains: 'pizza' }, until: [], label: 'has pizza', tone: 'stored' },
    { from: { ...writesLog, append: false }, ...noPizza },
    { from: { type: 'started', node: 'S3' }, ...noPizza },
  ],
  marks: [hearsSaved, winMark],
});

/** The same without Alice, who isn't on the stage. */
export const voteTimeline = defineTimeline({
  ...pizzaTimeline,
  lanes: { S1: 'S1', S2: 'S2', S3: 'S3' },
  marks: [winMark],
});

/** Shows whether S1 still believes that it leads when Bob asks, and which leader has saved the order. */
export const leaderTimeline = defineTimeline({
  lanes: { bob: 'Bob', S1: 'S1', S2: 'S2', S3: 'S3', alice: 'Alice' },
  untilUs: 810 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'request' } },
    { on: { type: 'sent', kind: 'redirect' } },
    { on: { type: 'sent', kind: 'answer', to: 'bob' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'answer' }, label: '' },
    { on: copiesPizza },
    { on: { type: 'sent', kind: 'RequestVote' } },
    { on: { type: 'sent', kind: 'Vote' }, label: '' },
  ],
  bars: [leadsBar],
  marks: [hearsSaved, ...readMarks],
});
