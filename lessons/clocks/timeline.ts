import { defineTimeline, ms, not, now } from '#/course/author';
import { isOffDiscarded } from './conditions';

const counts = now.params({ timestamps: 'counter' });
/** A replica passes a write on as soon as it has stamped it. */
const stamps = (contains: string) => ({ type: 'sent', kind: 'gossip', contains, nth: 1 }) as const;

/** Shows that “off” really comes after “on”, beside the timestamps that may say the opposite. */
export default defineTimeline({
  lanes: { ann: 'Ann', A: 'A', B: 'B' },
  untilUs: 560 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'write' }, isDeciding: true },
    { on: { type: 'sent', kind: 'gossip' }, label: '' },
    { on: { type: 'sent', kind: 'done' } },
    { on: { type: 'sent', kind: 'rejected' }, label: '' },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'store', contains: 'on' },
      until: [],
      label: 'lamp on',
      tone: 'stored',
    },
    {
      from: { type: 'persisted', key: 'store', contains: 'off' },
      until: [],
      label: 'lamp off',
      tone: 'plain',
    },
  ],
  marks: [
    {
      on: stamps('off'),
      label: 'off {l:ms}: loses',
      tone: 'harm',
      when: [isOffDiscarded, not(counts)],
    },
    ...['on', 'off'].flatMap((value) => [
      { on: stamps(value), label: `“${value}” gets v{c}`, when: [counts] },
      { on: stamps(value), label: `${value} {l:ms}` },
    ]),
    { on: { type: 'sent', kind: 'rejected' }, label: 'rejects it', tone: 'plain' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
  ],
});
