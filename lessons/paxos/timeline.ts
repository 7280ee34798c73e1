import { defineTimeline, ms } from '#/course/author';
import { isSoldTwice } from './conditions';

const learns = { type: 'completed', outcome: 'ok' } as const;
const getsSeat = ['Ann', 'Bob'].map((name) => ({ ...learns, node: name.toLowerCase(), contains: name }));

/** Shows which reaches the acceptors first: Ann's name, or Bob's question. */
export default defineTimeline({
  lanes: { ann: 'Ann', S1: 'S1', S2: 'S2', S3: 'S3', bob: 'Bob' },
  untilUs: 450 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'accept', contains: 1 }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'prepare', contains: 2 }, label: '' },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'accepted', contains: 'Ann' },
      until: [],
      label: '“Ann”',
      tone: 'stored',
    },
    {
      from: { type: 'persisted', key: 'accepted', contains: 'Bob' },
      until: [],
      label: '“Bob”',
      tone: 'plain',
    },
  ],
  marks: [
    { on: { type: 'invoked' }, label: 'asks' },
    { on: { type: 'sent', kind: 'promise', to: 'bob', contains: null }, label: '“no value”' },
    ...['ann', 'bob'].map(
      (from) =>
        ({
          on: { type: 'sent', kind: 'accept', from, nth: 1 },
          label: 'sends “{value}”',
          tone: 'stored',
        }) as const,
    ),
    { on: { type: 'sent', kind: 'rejection', contains: 1 }, label: 'rejects #1', tone: 'waiting' },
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
