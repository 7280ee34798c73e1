import { defineTimeline, ms, run } from '#/course/author';
import { posted } from './comment';

const until = [{ type: 'crashed' }] as const;
const ends = (observation: 'value' | 'timeout') =>
  ({ type: 'completed', node: 'phone', observation }) as const;

/** Shows the phone's label above what friends see at the same moment. */
export default defineTimeline({
  lanes: { phone: 'Phone', server: 'Server' },
  untilUs: 2000 * ms,
  arrows: [
    { on: { type: 'sent', from: 'phone' } },
    { on: { type: 'sent', from: 'server' }, isDeciding: true },
  ],
  bars: [
    { from: { type: 'invoked', node: 'phone' }, until, label: '“sending”', tone: 'waiting' },
    { from: ends('timeout'), until, label: '“not sent”', tone: 'failed' },
    { from: ends('value'), until, label: '“sent”', tone: 'ok' },
    { from: { type: 'late' }, until, label: '“sent”', tone: 'ok' },
    { from: posted, until: [], label: 'friends see it', tone: 'stored' },
  ],
  marks: [
    { on: { ...posted, nth: 1 }, label: 'posts it', tone: 'stored' },
    { on: posted, label: 'posts it again', tone: 'harm', when: [run.violates('shown at most once')] },
    { on: ends('timeout'), label: 'gives up', tone: 'failed' },
  ],
});
