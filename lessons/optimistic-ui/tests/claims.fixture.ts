import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const falseLabels = { type: 'gauge', gauge: 'mislabelled' } as const;
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;
const closeOnTheTrain = [set('delay', 550), 3, set('closed', 1)] as const;
const forgetsAnswers = { params: { savesAnswers: false } } as const;

export default {
  safeRows: ['same-answer'],
  steps: {
    'slow-answers': [
      { quote: 'All', row: 'guess', meter: falseLabels, is: [100, 100] },
      {
        quote: 'but “Give up” calls each “not sent”, because the round trip is longer than its timeout',
        script: [set('delay', 950)],
        row: 'guess',
        meter: falseLabels,
        is: [100, 100],
        without: { params: { timeoutUs: 2_000_000 } },
      },
      {
        quote: 'says “sending” until the answer comes, and posts each comment once',
        script: [set('delay', 950)],
        row: 'retry',
        meter: { type: 'count', status: 'right' },
        is: [100, 100],
      },
    ],
    'no-then-yes': [
      {
        quote: 'On reopening',
        script: [...closeOnTheTrain, 3, set('closed', 0)],
        row: 'retry',
        meter: falseLabels,
        isTotal: true,
        is: [1, 2],
        without: { script: closeOnTheTrain },
      },
      {
        quote: 'shows no false label, because its server remembers a “no”',
        row: 'same-answer',
        meter: falseLabels,
        isTotal: true,
        is: [0, 0],
        without: forgetsAnswers,
      },
    ],
    'three-labels': [
      {
        quote: '“Give up” guessed',
        script: [set('loss', 100)],
        row: 'guess',
        meter: falseLabels,
        is: [100, 100],
      },
      {
        quote: '“Keep trying” had its retry refused',
        row: 'retry',
        meter: falseLabels,
        isTotal: true,
        is: [1, 3],
      },
      {
        quote: 'told the truth, because its server checks the key first',
        row: 'same-answer',
        meter: falseLabels,
        isTotal: true,
        is: [0, 0],
        without: forgetsAnswers,
      },
    ],
  },
} satisfies LessonClaims;
