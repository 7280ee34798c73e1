import { defineTimeline, second } from '#/course/author';
import { phoneGets, trackerLearns } from './conditions';

const STATUSES = ['on its way', 'nearby', 'at the door'];

/** Shows that the tracker sends all the time, although what it knows changes three times at most. */
const timeline = defineTimeline({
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

export default timeline;

const poll = { type: 'sent', kind: 'question' } as const;

/** Shows each of a few polls, and whether one reaches the tracker while it knows “nearby”. */
export const everyPoll = defineTimeline({
  ...timeline,
  arrows: [
    { on: { type: 'sent', kind: 'answer', contains: 'nearby' }, label: '', isDeciding: true },
    { on: { type: 'sent' }, label: '' },
  ],
  bars: [trackerLearns, phoneGets].flatMap((learns) => [
    { from: learns('nearby'), until: [], label: 'nearby', tone: 'ok' },
    { from: learns('at the door'), until: [], label: 'at the door', tone: 'plain' },
  ]),
  marks: [
    { on: poll, label: 'asks' },
    { on: { type: 'sent', kind: 'report' }, label: '“{text}”' },
  ],
});
