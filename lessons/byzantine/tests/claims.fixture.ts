import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const split = { type: 'gauge', gauge: 'split' } as const;
const refused = { type: 'gauge', gauge: 'refused' } as const;
const overruled = { type: 'gauge', gauge: 'overruled' } as const;
const right = { type: 'count', status: 'right' } as const;
const letALie = { type: 'set', slider: 'liar', value: 1 } as const;
const setDelay = (value: number) => ({ type: 'set', slider: 'delay', value }) as const;
const threeServers = { params: { hasFourthServer: false } };
const ALL = [99, 101] as const;
/** Two orders in three say “pay”. */
const ALL_PAYMENTS = [65, 68] as const;

export default {
  safeRows: [],
  steps: {
    'outvote-every-lie': [
      { quote: 'Never', row: 'four', meter: overruled, is: ALL },
      { quote: 'Each of A’s lies splits “Three servers”', row: 'three', meter: split, is: ALL },
      {
        quote: 'C never follows the lie, because the reports of B and D outvote it',
        row: 'four',
        meter: overruled,
        is: ALL,
        without: threeServers,
      },
      { quote: 'the honest servers agree on every order', row: 'four', meter: split, is: [0, 0] },
    ],
    'miss-the-deadline': [
      {
        quote: 'Three, signed',
        script: [letALie, setDelay(95)],
        row: 'signed',
        meter: split,
        is: ALL,
        without: { script: [letALie, setDelay(70)] },
      },
      {
        quote: 'With all reports late',
        script: [letALie, setDelay(95)],
        row: 'four',
        meter: split,
        is: [0, 0],
      },
      {
        quote: 'never pay, because two missing reports outvote even an honest A',
        script: [setDelay(95)],
        row: 'four',
        meter: refused,
        is: ALL_PAYMENTS,
        without: { script: [setDelay(70)] },
      },
      {
        quote: 'If only some reports are late, “Four servers” can split too',
        // The slider delays all reports. To its receiver, a report on a cut link is the same as a late one.
        script: [letALie, { type: 'cut', link: 'B-C' }],
        row: 'four',
        meter: split,
        is: ALL_PAYMENTS,
      },
    ],
    'split-without-a-liar': [
      {
        quote: 'Two cut links can break “Four servers”',
        script: [
          { type: 'cut', link: 'A-C' },
          { type: 'cut', link: 'B-C' },
        ],
        row: 'four',
        meter: split,
        is: ALL_PAYMENTS,
      },
      { quote: 'One can split “Three servers”', row: 'three', meter: split, is: ALL_PAYMENTS },
      {
        quote: '“Four servers” all pay, because two good versions outvote a bad one',
        row: 'four',
        meter: right,
        is: ALL,
        without: threeServers,
      },
      { quote: 'two good versions outvote a bad one', script: [letALie], row: 'four', meter: right, is: ALL },
    ],
  },
} satisfies LessonClaims;
