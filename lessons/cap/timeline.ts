import { defineTimeline, ms, run } from '#/course/author';

const REPLICAS = ['A', 'B', 'C'];
/** A machine that has crashed since its request ignores the answer, so the answer's arrival proves nothing. */
const cash = { type: 'completed', contains: true } as const;

/** Shows whether the news of the first withdrawal reaches the other replica before its customer does. */
export default defineTimeline({
  lanes: { alice: 'Alice', A: 'A', C: 'C', B: 'B', bob: 'Bob' },
  untilUs: 220 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'replicate', from: 'A', to: 'B' }, isDeciding: true },
    { on: { type: 'sent', kind: 'replicate' } },
    { on: { type: 'sent', kind: 'cas', from: 'bob' }, isDeciding: true },
    { on: { type: 'sent', kind: 'cas' } },
    { on: { type: 'sent', kind: 'answer' }, label: '' },
    { on: { type: 'sent', kind: 'rejection' }, label: '' },
    { on: { type: 'sent', kind: 'query' }, label: 'check' },
    { on: { type: 'sent', kind: 'store' } },
    { on: { type: 'sent', kind: 'value' }, label: '' },
    { on: { type: 'sent', kind: 'stored' }, label: '' },
  ],
  bars: REPLICAS.flatMap((node) => [
    { from: { type: 'started', node }, until: [], label: '$100', tone: 'plain' },
    { from: { type: 'persisted', node, contains: 40 }, until: [], label: '$40', tone: 'stored' },
  ]),
  marks: [
    { on: { ...cash, nth: 2 }, label: 'gets $60 too', tone: 'harm', when: [run.counts('paid', 120)] },
    { on: { type: 'completed', observation: 'error' }, label: 'error', tone: 'failed' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
    { on: cash, label: 'gets $60', tone: 'ok' },
    { on: { ...cash, contains: false }, label: '“only $40 left”' },
  ],
});
