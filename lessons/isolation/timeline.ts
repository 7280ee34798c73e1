import { defineTimeline, ms } from '#/course/author';
import { isKitchenEmpty, isUpdateLost } from './conditions';

const rows = { type: 'delivered', kind: 'rows' } as const;
const commits = { type: 'persisted', key: 'commits' } as const;
const until = [
  { type: 'completed' },
  { type: 'delivered', kind: 'error' },
  { type: 'sent', kind: 'rollback' },
  { type: 'crashed' },
] as const;
const failures = [
  { on: { type: 'delivered', kind: 'error' }, label: 'aborted', tone: 'waiting' },
  { on: { type: 'timer fired', name: 'timeout' }, label: 'times out', tone: 'waiting' },
  { on: { type: 'timer fired', node: 'database' }, label: 'rolls back', tone: 'waiting' },
] as const;

/** Shows whether one sale commits while the other still relies on what it has read. */
const timeline = defineTimeline({
  lanes: { ann: 'Ann', database: 'Database', ben: 'Ben' },
  untilUs: 900 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'rows' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'commit' }, isDeciding: true },
    { on: { type: 'sent', kind: 'update' } },
    ...['select', 'updated', 'committed', 'error'].map(
      (kind) => ({ on: { type: 'sent', kind }, label: '' }) as const,
    ),
  ],
  bars: [{ from: rows, until, label: 'thinks it’s {value}', tone: 'stored' }],
  marks: [
    { on: rows, label: 'reads {value}', tone: 'stored' },
    { on: { ...commits, nth: 2 }, label: '1 again', tone: 'harm', when: [isUpdateLost] },
    { on: commits, label: 'counts {value}', tone: 'ok' },
    ...failures,
  ],
});

export default timeline;

/** Shows the same for the cooks: whether one signs off while the other still relies on a count of two. */
export const cooksTimeline = defineTimeline({
  ...timeline,
  untilUs: 750 * ms,
  bars: [
    ...['ann', 'ben'].map(
      (key) =>
        ({
          from: { ...rows, contains: { key, value: 0, version: 1 } },
          until,
          label: 'saw 1 cook',
          tone: 'ok',
        }) as const,
    ),
    { from: rows, until, label: 'saw 2 cooks', tone: 'stored' },
  ],
  marks: [
    { on: { ...commits, nth: 2 }, label: 'no cook', tone: 'harm', when: [isKitchenEmpty] },
    { on: commits, label: '1 cook', tone: 'ok' },
    ...failures,
  ],
});
