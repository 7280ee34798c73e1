import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const stale = { type: 'count', status: 'wrong', clients: 'Reads' } as const;
const served = { type: 'count', status: 'right' } as const;
const writeWait = { type: 'wait', clients: 'Writes' } as const;
const setDelay = (value: number) => ({ type: 'set', slider: 'delay', value }) as const;
const delayUpdate = { type: 'act', action: 'delay-update' } as const;

export default {
  // Without read repair, none of them is linearizable.
  safeRows: [],
  steps: {
    'fresh-by-luck': [
      // Bob makes half of the reads, and the step's need shows that they are his.
      { quote: 'Only Bob', row: 'one', meter: stale, is: [50, 50] },
      {
        quote: 'Bob reads before the update arrives',
        script: [setDelay(230)],
        row: 'one',
        meter: stale,
        is: [50, 50],
        without: { script: [setDelay(220)] },
      },
      {
        quote: 'Ann is only lucky',
        script: [setDelay(370)],
        row: 'one',
        meter: stale,
        is: [50, 50],
        without: { script: [setDelay(430)] },
      },
      {
        quote: 'his old price isn’t stale, because Leo hasn’t heard “saved” yet',
        row: 'yours',
        meter: stale,
        is: [0, 0],
        without: { row: 'one' },
      },
      {
        quote: 'Leo waits for the longest round trip',
        row: 'yours',
        meter: writeWait,
        is: [660, 660],
        without: { row: 'one' },
      },
    ],
    'stale-despite-overlap': [
      { quote: 'W 3, R 1', row: 'yours', meter: stale, is: [50, 50], beats: 'two' },
      {
        quote: 'Leo’s writes time out, because they need every city',
        row: 'yours',
        meter: { type: 'count', status: 'unknown', clients: 'Writes' },
        is: [100, 100],
        without: { row: 'two' },
      },
      { quote: 'serves everybody', row: 'two', meter: served, is: [100, 100] },
      {
        quote: 'its quorums meet in Dublin',
        row: 'two',
        meter: served,
        is: [100, 100],
        without: {
          script: [
            { type: 'cut', link: 'york-singapore' },
            { type: 'crash', node: 'dublin' },
          ],
        },
      },
    ],
    'go-backwards': [
      {
        quote: 'Bob saw a price that Ann’s quorum didn’t have yet',
        row: 'two',
        meter: stale,
        isTotal: true,
        is: [1, 1],
        without: { script: [delayUpdate] },
      },
      { quote: 'From then on, every read', script: [setDelay(30)], row: 'two', meter: stale, is: [0, 0] },
    ],
  },
} satisfies LessonClaims;
