import { defineTimeline, second } from '#/course/author';
import { phoneGets } from './conditions';

const STATUSES = ['on its way', 'nearby', 'at the door'];

/** Shows that the tracker sends all the time, although what it knows changes three times at most. */
export default defineTimeline({
  lanes: { courier: 'Courier', tracker: 'Tracker', phone: 'Nora' },
  untilUs: 61 * second,
  arrows: [
    { on: { type: 'sent', kind: 'report' }, label: '' },
    { on: { type: 'sent', kind: 'change' }, label: 'push', isDeciding: true },
    // Only an answer with news contains `true`.
    { on: { type: 'sent', kind: 'answer', contains: true }, label: '', isDeciding: true },
    { on: { type: 'sent', to: 'phone' }, label: '' },
  ],
  bars: [
    { from: { type: 'started', node: 'tracker' }, until: [], label: 'no news', tone: 'plain' },
    { from: { type: 'persisted', key: 'latest' }, until: [], label: '{text}', tone: 'stored' },
  ],
  marks: [
    ...STATUSES.map(
      (status) => ({ on: { ...phoneGets(status), nth: 1 }, label: `“${status}”`, tone: 'ok' }) as const,
    ),
    {
      on: { type: 'delivered', kind: 'answer', message: 1, contains: null },
      label: '“not yet”',
    },
  ],
});
