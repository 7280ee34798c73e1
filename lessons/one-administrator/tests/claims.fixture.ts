import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const meter = { type: 'count', status: 'wrong' } as const;
const setUpdated = (value: number) => ({ type: 'set', slider: 'updated', value }) as const;
const lateRollback = [setUpdated(5), 7, setUpdated(4)];

export default {
  safeRows: ['expand'],
  steps: {
    halfway: [
      { quote: '40 %', row: 'switch', meter, is: [40, 40] },
      {
        quote: 'because Sam reads only one name. At worst, it loses 40 % with our five phones',
        script: [setUpdated(2)],
        row: 'switch',
        meter,
        is: [40, 40],
        without: { row: 'expand' },
      },
      {
        quote: 'loses addresses until all phones agree',
        script: [setUpdated(4)],
        row: 'switch',
        meter,
        is: [20, 20],
        without: { script: [setUpdated(5)] },
      },
      { quote: '“Expand only” loses none', row: 'expand', meter, isTotal: true, is: [0, 0] },
    ],
    'the-last-old-phone': [
      {
        quote: '1 phone',
        script: [setUpdated(3), 7, setUpdated(4)],
        row: 'count',
        meter,
        is: [20, 20],
        without: { script: [setUpdated(3)] },
        condition: 'With a shorter countdown',
      },
      {
        quote: 'With a shorter countdown, it would fail sooner',
        script: [setUpdated(3)],
        row: 'count',
        meter,
        is: [0, 0],
        without: { params: { dualReadUs: 3_500_000 } },
      },
      {
        quote: 'because the last old phone pauses for longer than Sam waits',
        row: 'count',
        meter,
        is: [20, 20],
        without: { params: { dualReadUs: 5_500_000 } },
      },
      { quote: 'doesn’t remove the name while a phone runs old code', row: 'check', meter, is: [0, 0] },
    ],
    'roll-back': [
      {
        quote: 'harmless while Sam reads both names, but not after he has removed “address”',
        script: lateRollback,
        row: 'check',
        meter,
        is: [20, 20],
        without: { script: [setUpdated(5), 3, setUpdated(4)] },
      },
      { quote: 'A phone’s rollback is harmless', script: lateRollback, row: 'expand', meter, is: [0, 0] },
      { quote: 'easy to undo', row: 'check', meter, is: [0, 0] },
    ],
  },
} satisfies LessonClaims;
