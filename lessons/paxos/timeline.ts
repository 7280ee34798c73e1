import { defineTimeline, ms } from '#/course/author';
import { acceptance, isSoldTwice } from './conditions';

const learns = { type: 'completed', outcome: 'ok' } as const;
const getsSeat = ['Ann', 'Bob'].map((name) => ({ ...learns, node: name.toLowerCase(), contains: name }));

/** Shows which reaches the acceptors first: Ann's name, or Bob's question. */
export default defineTimeline({
  lanes: { ann: 'Ann', S1: 'Servers', S2: 'Servers', S3: 'Servers', bob: 'Bob' },
  untilUs: 450 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'accept', message: 1 }, isDeciding: true },
    { on: { type: 'sent', kind: 'promise', to: 'bob', message: 1 }, isDeciding: true },
    { on: { type: 'sent', kind: 'rejection' } },
    { on: { type: 'sent' }, label: '' },
  ],
  bars: [
    { from: acceptance('Ann'), until: [], label: '“Ann”', tone: 'stored' },
    { from: acceptance('Bob'), until: [], label: '“Bob”', tone: 'stored' },
  ],
  marks: [
    { on: { type: 'invoked' }, label: 'asks' },
    ...getsSeat.flatMap(
      (on) =>
        [
          { on, label: 'gets the seat', tone: 'harm', when: [isSoldTwice] },
          { on, label: 'gets the seat' },
        ] as const,
    ),
    { on: learns, label: '“taken”' },
  ],
});
