import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const forged = { type: 'gauge', gauge: 'forged' } as const;
const rejected = { type: 'gauge', gauge: 'rejected' } as const;
const failed = { type: 'gauge', gauge: 'failed' } as const;
const read = { type: 'gauge', gauge: 'read' } as const;
const late = { type: 'gauge', gauge: 'late' } as const;

export default {
  safeRows: ['certificate'],
  steps: {
    'flip-any-bit': [
      { quote: '3 in 8', row: 'encrypted', meter: forged, is: [37, 38] },
      { quote: 'Three flips give a valid amount', row: 'encrypted', meter: forged, is: [37, 38] },
      {
        quote: 'A format check misses them',
        row: 'encrypted',
        meter: rejected,
        is: [62, 63],
      },
      {
        quote: 'Sam rejects all 8, because he notices any change',
        row: 'mac',
        meter: rejected,
        is: [99, 101],
        without: { row: 'encrypted' },
      },
    ],
    'count-the-errors': [
      { quote: '+ certificate check', row: 'certificate', meter: failed, is: [49, 51], beats: 'mac' },
      { quote: 'the phone shows no error', row: 'mac', meter: failed, is: [0, 0] },
      { quote: 'Sam bakes forged orders', row: 'mac', meter: forged, is: [49, 51] },
      {
        quote: 'each fake key causes an error',
        row: 'certificate',
        meter: failed,
        is: [49, 51],
        without: { row: 'mac' },
      },
      { quote: 'the attack fails', row: 'certificate', meter: forged, is: [0, 0] },
    ],
    'bake-too-late': [
      { quote: 'can’t stop a delay', row: 'certificate', meter: late, is: [99, 101], equals: 'plain' },
      {
        quote: 'but they keep the order secret',
        row: 'certificate',
        meter: read,
        is: [0, 0],
        without: { row: 'plain' },
      },
      { quote: 'the router reads the card number', row: 'plain', meter: read, is: [99, 101] },
    ],
  },
} satisfies LessonClaims;
