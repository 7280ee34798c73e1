import { defineTimeline, ms } from '#/course/author';
import { isHalfBooked } from './conditions';

const status = { type: 'persisted', key: 'status' } as const;
const givesUp = { ...status, contains: 'gave up' } as const;

/** Shows that a lock lasts from a yes vote until the site's decision arrives, and that Ben waits for it. */
export default defineTimeline({
  lanes: { hotel: 'Hotel', site: 'Site', airline: 'Airline', ben: 'Ben' },
  untilUs: 1800 * ms,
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
    { from: { type: 'invoked', node: 'ben' }, until: [{ type: 'completed' }], label: 'waits', tone: 'plain' },
  ],
  marks: [
    { on: { type: 'persisted', key: 'log', contains: 'commit' }, label: 'logs “commit”', tone: 'stored' },
    { on: { type: 'persisted', key: 'log', contains: 'abort' }, label: 'logs “abort”', tone: 'stored' },
    { on: givesUp, label: 'gives up', tone: 'harm', when: [isHalfBooked] },
    { on: givesUp, label: 'gives up' },
  ],
});
