import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import type { Script } from '#/engine/running/session';

const stale = { type: 'count', status: 'wrong', clients: 'Reads' } as const;
const served = { type: 'count', status: 'right' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const cut = { type: 'cut', link: 'york-singapore' } as const;
const delayUpdate = { type: 'act', action: 'delay-update' } as const;

/** A claim runs one row alone, and the sliders for W and R then set that row. So each claim names its quorums. */
const withQuorums = (w: number, r: number, ...script: Script) => ({
  script: [set('w', w), set('r', r), ...script],
});

export default {
  // Without read repair, none of them is linearizable.
  safeRows: [],
  steps: {
    'fresh-by-luck': [
      // Bob makes half of the reads, and the step's need shows that the stale ones are his.
      {
        quote: 'Only Bob',
        row: 'yours',
        ...withQuorums(1, 1, set('delay', 300)),
        meter: stale,
        is: [50, 50],
      },
      {
        quote: 'Bob reads before the update arrives',
        row: 'yours',
        ...withQuorums(1, 1, set('delay', 230)),
        meter: stale,
        is: [50, 50],
        without: withQuorums(1, 1, set('delay', 220)),
      },
      {
        quote: 'Ann is only lucky',
        row: 'yours',
        ...withQuorums(1, 1, set('delay', 430)),
        meter: stale,
        is: [100, 100],
      },
      {
        quote: 'Bob’s old price isn’t stale, because Leo hasn’t heard “saved” yet',
        row: 'yours',
        meter: stale,
        is: [0, 0],
        without: withQuorums(1, 1, set('delay', 300)),
      },
      {
        quote: 'Leo waits for the longest round trip',
        row: 'yours',
        meter: { type: 'wait', clients: 'Writes' },
        is: [660, 660],
      },
    ],
    'stale-despite-overlap': [
      { quote: 'W 3, R 1', row: 'yours', meter: stale, is: [50, 50] },
      {
        quote: 'writes time out, because they need every city',
        row: 'yours',
        meter: { type: 'count', status: 'unknown', clients: 'Writes' },
        is: [100, 100],
        without: withQuorums(2, 1, cut),
      },
      {
        quote: '“W 2, R 2” still works, through Dublin',
        row: 'yours',
        ...withQuorums(2, 2, cut),
        meter: served,
        is: [100, 100],
        without: withQuorums(2, 2, cut, { type: 'crash', node: 'dublin' }),
      },
    ],
    'go-backwards': [
      {
        quote: 'Bob saw a price that Ann’s quorum didn’t have yet',
        row: 'yours',
        ...withQuorums(2, 2, set('delay', 30), delayUpdate),
        meter: stale,
        isTotal: true,
        is: [1, 1],
        without: withQuorums(2, 2, delayUpdate),
      },
      // New York is far behind, and Leo still hears “saved”.
      {
        quote: 'From then on, every read in “W 2, R 2” finds his write',
        row: 'yours',
        ...withQuorums(2, 2, cut, set('delay', 300)),
        meter: stale,
        is: [0, 0],
        without: withQuorums(2, 1, cut, set('delay', 300)),
      },
    ],
  },
} satisfies LessonClaims;
