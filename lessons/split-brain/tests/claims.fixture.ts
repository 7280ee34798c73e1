import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const twice = { type: 'gauge', gauge: 'double' } as const;
const refused = { type: 'gauge', gauge: 'refused' } as const;
const setFreeze = (value: number) => [{ type: 'set', slider: 'freeze', value }] as const;
/** Two guests want each table, so this means every table. */
const ALL = [50, 50] as const;
const NONE = [0, 0] as const;

export default {
  safeRows: ['full-fence'],
  steps: {
    'freeze-within-the-lease': [
      {
        quote: 'About 1.2 s',
        script: setFreeze(1000),
        row: 'no-fence',
        meter: twice,
        isTotal: true,
        is: NONE,
      },
      {
        quote: 'a freeze of 1.2 s is enough, because A’s work has already used part of its lease',
        row: 'no-fence',
        meter: twice,
        is: ALL,
        without: { params: { checkToWriteUs: 0 } },
        condition: 'With these times',
      },
      { quote: 'refuses A’s late booking', row: 'full-fence', meter: refused, is: ALL },
      {
        quote: 'only Bob gets the table',
        row: 'full-fence',
        meter: { type: 'count', status: 'error', clients: 'Nora' },
        is: [100, 100],
      },
    ],
    'the-gap-in-the-write-fence': [
      { quote: '1.2 s to 1.8 s', script: setFreeze(1200), row: 'write-fence', meter: twice, is: ALL },
      { quote: '1.2 s to 1.8 s', script: setFreeze(1800), row: 'write-fence', meter: twice, is: ALL },
      {
        quote: 'long freezes hides the bug',
        script: setFreeze(2000),
        row: 'write-fence',
        meter: twice,
        isTotal: true,
        is: NONE,
      },
      {
        quote: 'has no such gap, because B’s read already saves the higher token',
        row: 'full-fence',
        meter: twice,
        isTotal: true,
        is: NONE,
        without: { row: 'write-fence' },
      },
    ],
    'fence-an-empty-table': [
      {
        quote: 'The price is an empty table',
        script: [...setFreeze(2400), { type: 'set', slider: 'loss', value: 100 }],
        row: 'full-fence',
        meter: { type: 'gauge', gauge: 'empty' },
        is: ALL,
        without: { row: 'no-fence' },
      },
      { quote: 'the double bookings of “No fence”', row: 'no-fence', meter: twice, is: ALL },
    ],
  },
} satisfies LessonClaims;
