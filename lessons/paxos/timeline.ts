import { defineTimeline, ms } from '#/course/author';
import { isSoldTwice } from './conditions';

const learns = { type: 'completed', outcome: 'ok' } as const;
const getsSeat = ['Ann', 'Bob'].map((name) => ({ ...learns, node: name.toLowerCase(), contains: name }));

/** Shows which reaches the acceptors first: Ann's name, or Bob's question. */
export default defineTimeline({
  lanes: { ann: 'Ann', S1: 'S1', S2: 'S2', S3: 'S3', bob: 'Bob' },
  untilUs: 450 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'accept', contains: { n: 1, value: 'Ann' } }, isDeciding: true },
    { on: { type: 'sent', kind: 'prepare', contains: { n: 2 } }, isDeciding: true },
    { on: { type: 'sent', kind: 'prepare' } },
    { on: { type: 'sent', kind: 'promise' } },
    { on: { type: 'sent', kind: 'accept' } },
    { on: { type: 'sent', kind: 'accepted' }, label: '' },
    { on: { type: 'sent', kind: 'rejection' } },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'accepted', contains: 'Ann' },
      until: [],
      label: 'Ann',
      tone: 'stored',
    },
    { from: { type: 'persisted', key: 'accepted', contains: 'Bob' }, until: [], label: 'Bob', tone: 'plain' },
  ],
  marks: [
    ...getsSeat.flatMap(
      (on) =>
        [
          { on, label: 'gets the seat', tone: 'harm', when: [isSoldTwice] },
          { on, label: 'gets the seat', tone: 'ok' },
        ] as const,
    ),
    { on: learns, label: '“taken”' },
  ],
});
