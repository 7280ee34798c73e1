import { defineTimeline, ms } from '#/course/author';
import { commits, hasWaited, isKitchenEmpty, isUpdateLost, readOf } from './conditions';

const rows = { type: 'delivered', kind: 'rows' } as const;
const until = [
  { type: 'completed' },
  { type: 'delivered', kind: 'error' },
  { type: 'sent', kind: 'rollback' },
  { type: 'crashed' },
  // A client's only note says that it ignores late rows.
  { type: 'note' },
] as const;
const done = {
  from: { type: 'completed', outcome: 'ok' },
  until: [{ type: 'crashed' }],
  label: 'done',
  tone: 'plain',
} as const;
const counts = [
  { on: { ...commits, nth: 2 }, label: '1 again', tone: 'harm', when: [isUpdateLost] },
  { on: commits, label: 'counts {value}', tone: 'ok' },
] as const;
const failures = [
  { on: { type: 'delivered', kind: 'error' }, label: 'aborted', tone: 'failed' },
  { on: { type: 'timer fired', name: 'timeout' }, label: 'times out', tone: 'failed' },
  { on: { type: 'timer fired', node: 'database' }, label: 'rolls back', tone: 'failed' },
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
  bars: [{ from: rows, until, label: 'thinks it’s {value}', tone: 'stored' }, done],
  marks: [{ on: rows, label: 'reads {value}', tone: 'stored' }, ...counts, ...failures],
});

export default timeline;

/** Adds Ann's lock, and Ben's wait for it. It fits only runs in which Ann commits. */
export const lockTimeline = defineTimeline({
  ...timeline,
  untilUs: 1120 * ms,
  bars: [
    ...timeline.bars,
    {
      from: { type: 'sent', kind: 'updated', to: 'ann' },
      until: [commits],
      label: 'Ann’s lock',
      tone: 'waiting',
    },
  ],
  marks: [
    {
      on: { type: 'delivered', kind: 'update', from: 'ben' },
      label: 'Ben waits',
      tone: 'waiting',
      when: [hasWaited],
    },
    // A paused client gets its answer late, so the read is marked where it happens.
    { on: readOf('ann'), label: 'Ann reads {value}', tone: 'stored' },
    ...counts,
  ],
});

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
    done,
  ],
  marks: [
    { on: { ...commits, nth: 2 }, label: 'no cook', tone: 'harm', when: [isKitchenEmpty] },
    { on: commits, label: '1 cook', tone: 'ok' },
    ...failures,
  ],
});
