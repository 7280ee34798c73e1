import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const ignored = { type: 'count', status: 'wrong' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;

export default {
  safeRows: ['only-a'],
  steps: {
    'outlast-a-slow-clock': [
      { quote: 'In both cases', script: [set('skew', -210)], row: 'clocks', meter: ignored, is: [23, 27] },
      { quote: 'In both cases', script: [set('skew', 210)], row: 'clocks', meter: ignored, is: [23, 27] },
      { quote: 'over 200 ms', script: [set('skew', -180)], row: 'clocks', meter: ignored, is: [0, 0] },
      { quote: 'over 200 ms', script: [set('skew', 180)], row: 'clocks', meter: ignored, is: [0, 0] },
      {
        quote: 'ignores none on this fast link, because it reads no clock',
        row: 'versions',
        meter: ignored,
        is: [0, 0],
        without: { row: 'clocks' },
      },
    ],
    'beat-the-versions': [
      { quote: 'A quarter', row: 'versions', meter: ignored, is: [23, 27] },
      {
        quote: 'because the update comes too late',
        row: 'versions',
        meter: ignored,
        is: [23, 27],
        without: { script: [set('delay', 180)] },
      },
      {
        quote: 'because one replica gives out all versions',
        row: 'only-a',
        meter: ignored,
        is: [0, 0],
        without: { params: { roundRobin: true, checksVersions: false } },
      },
    ],
    'reject-ann': [
      {
        quote: 'because a lost “done” had left Ann with an old version. She must try again, but she knows it',
        row: 'only-a',
        meter: { type: 'count', status: 'error' },
        is: [5, 40],
        without: { script: [set('skew', 300), set('delay', 390)] },
      },
      {
        quote: 'ignores no write silently',
        script: [set('skew', -300), set('delay', 390), set('loss', 50)],
        row: 'only-a',
        meter: ignored,
        is: [0, 0],
      },
    ],
  },
} satisfies LessonClaims;
