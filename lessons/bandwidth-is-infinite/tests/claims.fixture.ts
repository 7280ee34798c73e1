import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const tooOld = { type: 'count', status: 'wrong', clients: 'Tablet' } as const;
const dropped = { type: 'count', status: 'error', clients: 'Buffer' } as const;

export default {
  safeRows: [],
  steps: {
    'no-capacity-to-spare': [
      { quote: 'Never', row: 'long', meter: tooOld, is: [100, 100] },
      {
        quote: 'but a long delay stays: a buffer empties only while the link has capacity to spare',
        row: 'long',
        meter: tooOld,
        is: [100, 100],
        without: { script: [set('size', 250), 20, set('size', 75)] },
      },
      {
        quote: 'so its picture is recent',
        row: 'short',
        meter: tooOld,
        is: [0, 0],
        without: { row: 'long' },
      },
    ],
    'short-is-not-enough': [
      { quote: 'Just as many', row: 'newest', meter: dropped, is: [75, 75], equals: 'short' },
      {
        quote: 'Both drop 75 of 100 pictures, because the link can’t carry more',
        row: 'short',
        meter: dropped,
        is: [75, 75],
        without: { script: [set('bandwidth', 100)] },
      },
      {
        quote: 'On this slow link, even two waiting pictures get too old',
        row: 'short',
        meter: tooOld,
        is: [100, 100],
        without: { script: [set('bandwidth', 75)] },
      },
      { quote: '“Newest only” stays recent', row: 'newest', meter: tooOld, is: [0, 0] },
    ],
    'slow-to-send': [
      {
        quote: 'gets old if it takes long to send',
        row: 'newest',
        meter: tooOld,
        is: [49, 68],
        without: { script: [set('bandwidth', 25)] },
      },
      {
        quote: 'or more bandwidth',
        script: [set('size', 150), set('bandwidth', 50)],
        row: 'newest',
        meter: tooOld,
        is: [0, 0],
      },
      {
        quote: 'which “Long buffer” adds on top',
        row: 'long',
        meter: tooOld,
        is: [100, 100],
        beats: 'newest',
      },
    ],
  },
} satisfies LessonClaims;
