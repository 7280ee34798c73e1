import type { LessonClaims } from '#/course/playground/check-truth.fixture';

const doubleTerms = { type: 'gauge', gauge: 'doubleTerms' } as const;
const leaderless = { type: 'gauge', gauge: 'leaderless' } as const;
const ruined = { type: 'ruined' } as const;
const cutAll = ['S1-S2', 'S1-S3', 'S2-S3'].map((link) => ({ type: 'cut', link }) as const);
const repair = { type: 'repair' } as const;

export default {
  safeRows: ['raft'],
  steps: {
    'two-leaders-stay': [
      { quote: 'Two', row: 'alone', meter: { type: 'count', status: 'wrong' }, is: [100, 100] },
      {
        quote: 'keeps two leaders on a healthy network, because neither sees a higher term',
        row: 'alone',
        meter: ruined,
        isTotal: true,
        is: [100, 100],
        // In a second cut, the only follower starts a higher term.
        without: { script: [...cutAll, 4, repair, 4, ...cutAll, 4, repair] },
      },
      {
        quote: 'elected no leader while the links were cut',
        script: cutAll,
        row: 'raft',
        meter: leaderless,
        is: [100, 100],
      },
      {
        quote: 'has a single leader again',
        row: 'raft',
        meter: { type: 'count', status: 'right' },
        is: [100, 100],
      },
    ],
    'lose-the-crown': [
      { quote: 'About 30 %', row: 'raft', meter: leaderless, is: [18, 42] },
      {
        quote: 'Our timeouts last only a few heartbeats',
        row: 'raft',
        meter: leaderless,
        is: [18, 42],
        without: { params: { heartbeatUs: 200_000 } },
      },
      {
        quote: 'because votes get lost too',
        row: 'raft',
        meter: leaderless,
        is: [18, 42],
        without: { row: 'alone' },
      },
      { quote: 'behaves the same', row: 'memory', meter: leaderless, is: [18, 42], equals: 'raft' },
      { quote: 'no term has two leaders', row: 'raft', meter: doubleTerms, is: [0, 0] },
    ],
    'vote-twice': [
      { quote: 'voted again in the same term', row: 'memory', meter: doubleTerms, isTotal: true, is: [1, 1] },
      {
        quote: 'no term has two leaders, because a server saves its vote',
        row: 'raft',
        meter: doubleTerms,
        isTotal: true,
        is: [0, 0],
        without: { row: 'memory' },
      },
    ],
  },
} satisfies LessonClaims;
