import { defineTimeline, ms, run, second } from '#/course/author';
import { isHalfBooked } from './conditions';

const status = { type: 'persisted', key: 'status' } as const;
const benAsks = { type: 'invoked', node: 'ben' } as const;
const givesUp = { ...status, contains: 'gave up' } as const;

/** Shows that a lock lasts from a yes vote until the site's decision arrives, and that Ben waits for it. */
const timeline = defineTimeline({
  lanes: { hotel: 'Hotel', site: 'Site', airline: 'Airline', ben: 'Ben' },
  untilUs: 2750 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'prepare' } },
    ...['commit', 'abort'].flatMap(
      (kind) =>
        [
          { on: { type: 'sent', kind, to: 'airline' }, isDeciding: true },
          { on: { type: 'sent', kind }, label: '' },
        ] as const,
    ),
    { on: { type: 'sent', kind: 'vote' }, isDeciding: true },
    { on: { type: 'sent', kind: 'inquiry', from: 'airline' } },
    { on: { type: 'sent', kind: 'purchase' } },
    { on: { type: 'sent', kind: 'result' } },
  ],
  bars: [
    { from: { ...status, contains: 'prepared' }, until: [status], label: 'locked', tone: 'waiting' },
    { from: benAsks, until: [{ type: 'completed' }], label: 'waits', tone: 'waiting' },
  ],
  marks: [
    { on: { type: 'persisted', key: 'log', contains: 'commit' }, label: 'logs “commit”', tone: 'stored' },
    { on: { type: 'persisted', key: 'log', contains: 'abort' }, label: 'logs “abort”', tone: 'stored' },
    { on: givesUp, label: 'gives up', tone: 'harm', when: [isHalfBooked] },
    { on: givesUp, label: 'gives up' },
  ],
});

export default timeline;

const isAnsweredSoon = run.counts('purchaseUs', { atLeast: 1, atMost: second - 1 });

/** Adds whether Nora gets the seat, and how long Ben waits. That is marked as he asks, which is always on the axis. */
export const noraAndBen = defineTimeline({
  ...timeline,
  untilUs: 1900 * ms,
  marks: [
    ...timeline.marks,
    { on: { ...status, node: 'airline', contains: 'committed' }, label: 'Nora’s seat', tone: 'ok' },
    { on: { ...status, node: 'hotel', contains: 'committed' }, label: 'Nora’s room', tone: 'ok' },
    { on: { ...status, node: 'hotel', contains: 'aborted' }, label: 'no trip for Nora', tone: 'failed' },
    { on: benAsks, label: 'under 1 s', when: [isAnsweredSoon] },
    { on: benAsks, label: 'over 1 s', tone: 'waiting' },
  ],
});
