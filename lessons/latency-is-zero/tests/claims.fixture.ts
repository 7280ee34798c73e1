import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const wait = { type: 'wait' } as const;
const incomplete = { type: 'count', status: 'error' } as const;
const repeats = { type: 'gauge', gauge: 'repeats' } as const;

export default {
  safeRows: ['sequential', 'parallel', 'batched', 'hedged'],
  steps: {
    'how-far-is-too-far': [
      {
        quote: 'About 8,000 km',
        script: [set('distance', 6800)],
        row: 'sequential',
        meter: wait,
        is: [876, 876],
      },
      {
        quote: 'passes 1 s near 8,000 km, because it pays for a whole round trip per dish',
        row: 'sequential',
        meter: wait,
        is: [1080, 1080],
        without: { row: 'batched' },
      },
      {
        quote: 'stays under 250 ms even in Sydney',
        script: [set('distance', 17_000)],
        row: 'batched',
        meter: wait,
        is: [230, 230],
      },
    ],
    'every-message-is-a-risk': [
      { quote: 'About 70', row: 'parallel', meter: incomplete, is: [61, 80] },
      {
        quote: 'About 70 “Parallel” menus stay incomplete, because all 24 messages must arrive',
        row: 'parallel',
        meter: incomplete,
        is: [61, 80],
        without: { row: 'batched' },
      },
      { quote: 'about 10 of its menus fail', row: 'batched', meter: incomplete, is: [4, 16] },
    ],
    'needless-hedge': [
      {
        quote: 'gives a menu a second chance',
        script: [set('loss', 30)],
        row: 'hedged',
        meter: incomplete,
        is: [17, 35],
        without: { row: 'batched' },
      },
      {
        quote: 'But if a normal answer takes longer than the timer, every request goes out twice',
        script: [set('distance', 17_000)],
        row: 'hedged',
        meter: repeats,
        is: [100, 100],
        without: { params: { hedgeUs: 250_000 } },
      },
      {
        quote: 'only unlucky requests repeat',
        script: [set('loss', 5)],
        row: 'hedged',
        meter: repeats,
        is: [4, 16],
      },
    ],
  },
} satisfies LessonClaims;
