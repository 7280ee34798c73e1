import { definePlayground } from '#/course/author';
import { createPrices } from '#/protocols/register/running/prices';
import curves from './curves.json' with { type: 'json' };

const stale = {
  type: 'count',
  status: 'wrong',
  label: 'stale reads',
  singular: 'stale read',
  clients: 'Reads',
} as const;
const unconfirmed = {
  type: 'count',
  status: 'unknown',
  label: 'unconfirmed writes',
  singular: 'unconfirmed write',
  clients: 'Writes',
} as const;
const writeWait = { type: 'wait', label: 'until “saved”', clients: 'Writes' } as const;
const cut = [{ type: 'cut', link: 'york-singapore' }] as const;

const ONE_COPY = {
  id: 'one',
  label: 'W 1, R 1',
  rule: 'A write waits for no other city, and a read uses only its own city’s copy.',
  params: { writeQuorum: 1, readQuorum: 1 },
};
const YOURS = {
  id: 'yours',
  label: 'W {w}, R {r} (yours)',
  rule: 'A write waits for W copies, and a read for R, counting the local copy.',
  params: {},
  ownSliders: ['w', 'r'],
};

export default definePlayground({
  system: createPrices(3),
  intro: 'Leo keeps changing a price in Singapore, while Bob reads it in Dublin, and Ann in New York.',
  rows: [
    ONE_COPY,
    {
      id: 'two',
      label: 'W 2, R 2',
      rule: 'A write and a read each wait for one more city.',
      params: { writeQuorum: 2, readQuorum: 2 },
    },
    YOURS,
  ],
  sizes: {
    label: 'Replicas',
    own: 3,
    larger: [
      {
        size: 5,
        system: createPrices(5),
        rows: [
          ONE_COPY,
          {
            id: 'three',
            label: 'W 3, R 3',
            rule: 'A write and a read each wait for two more cities: a majority of the five.',
            params: { writeQuorum: 3, readQuorum: 3 },
          },
          YOURS,
        ],
      },
    ],
  },
  sliders: ['delay', 'w', 'r'],
  meters: [stale, writeWait, { type: 'wait', label: 'for a read', clients: 'Reads' }],
  curves,
  steps: [
    {
      id: 'fresh-by-luck',
      guess: {
        facts:
          'Suppose that an update takes 300 ms to Dublin, and 320 ms to New York. Bob reads 224 ms after each write begins, and Ann 448 ms after.',
        question: 'Who gets stale prices from “W 1, R 1”?',
        options: ['Only Bob', 'Only Ann', 'Both', 'Neither'],
        answer: 0,
      },
      rows: ['one', 'yours'],
      meters: [stale, writeWait, unconfirmed],
      controls: [{ type: 'slider', slider: 'delay' }],
      curve: { slider: 'delay', unit: 'per 100 reads or writes, and the average wait' },
      text: 'Raise the delay to 300 ms, and watch what Bob and Ann read.',
      hint: 'Drag “Delay to Singapore” to about 300 ms.',
      range: { slider: 'delay', min: 230, max: 370 },
      needs: [
        { row: 'one', node: 'bob', tag: 'wrong' },
        { row: 'yours', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 300 }],
      conclusion:
        'Bob reads before the update arrives. Ann is only lucky. In “W 3, R 1”, Bob’s old price isn’t stale, because Leo hasn’t heard “saved” yet: Leo waits for the longest round trip.',
    },
    {
      id: 'stale-despite-overlap',
      guess: {
        facts:
          'Only the link Singapore–New York is cut. An unconfirmed write isn’t undone. A read also counts as stale if an earlier read showed a newer price.',
        question: 'Both designs have overlapping quorums. Which gives stale reads?',
        options: ['W 2, R 2', 'W 3, R 1', 'Both', 'Neither'],
        answer: 1,
      },
      rows: ['two', 'yours'],
      meters: [stale, unconfirmed],
      controls: [
        { type: 'fault', label: 'Cut Singapore–New York', repairLabel: 'Heal the link', changes: cut },
      ],
      text: 'Cut the link, and watch Leo’s writes and Ann’s reads.',
      hint: 'Leave the link cut, until Leo has changed the price twice.',
      needs: [
        { row: 'yours', tag: 'stale despite overlap' },
        { row: 'two', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: cut,
      conclusion:
        'In “W 3, R 1”, writes time out, because they need every city. Overlap doesn’t protect unconfirmed writes: Bob sees them, and then Ann doesn’t. “W 2, R 2” still works, through Dublin.',
    },
    {
      id: 'go-backwards',
      rows: ['two', 'yours'],
      meters: [stale],
      controls: [
        { type: 'slider', slider: 'delay' },
        { type: 'action', action: 'delay-update' },
      ],
      text: 'In “W 2, R 2”, show Ann an older price than Bob saw. A message between Dublin and New York takes 40 ms.',
      hint: 'Bob must hear from Singapore first, and Ann from Dublin. Set the delay to 30 ms, and then delay Leo’s next update.',
      needs: [{ row: 'two', node: 'ann', tag: 'stale despite overlap' }],
      misses: [
        {
          row: 'two',
          node: 'ann',
          tag: 'right',
          text: 'While Leo’s update is delayed, only Bob may hear from Singapore first. From Singapore, New York is 20 ms further than Dublin.',
        },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 30 },
        { type: 'act', action: 'delay-update' },
      ],
      conclusion:
        'Bob saw a price that Ann’s quorum didn’t have yet. That race is possible only before Leo hears “saved”. From then on, every read in “W 2, R 2” finds his write, or a newer one.',
    },
  ],
});
