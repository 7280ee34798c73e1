import { threeChats } from '#/catalogue/ordered-broadcast/systems/three-chats';
import { adapt, drawn, type World } from '#/course/author';

const says = (node: string, value: string) => ({ node, op: { f: 'append', value } });
const looks = (node: string) => ({ node, op: { f: 'get' } });

export default adapt(threeChats, {
  name: 'spectrum',
  title: 'One chat, four promises',
  summary:
    'Ann, Bob and Cem plan their dinner in a chat. Each of them uses a server nearby. Ann writes “Pizza?”, and Bob writes “Sushi?” at the same time. Ann looks at the chat and writes “OK.” Then Bob and Cem look.',
  fold: false,
  front: ['promise', 'bob-to-cem', 'cem-looks'],
  verdicts: [
    { model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' },
    { model: 'sequential', yes: 'Sequential', no: 'Not sequential' },
    { property: 'no answer comes alone', yes: 'Causal', no: 'Not causal' },
  ],
  teller: 'chatting',
  explore: {
    ...{ depth: 80, states: 200_000 },
    workload: [
      { at: 0, ...says('Ann', 'Pizza?') },
      { at: 0, ...looks('Ann') },
      { at: 0, ...says('Ann', 'OK.') },
      { at: 0, ...says('Bob', 'Sushi?') },
      { at: 0, ...looks('Cem') },
    ],
  },
});

export const ORDERS = ['one copy', 'by the first', 'causes first', 'as it arrives'] as const;
/** The three surprises as promises that a run breaks, from the one that most rules allow. */
export const PROMISES = ['nobody sees an old chat', 'all see one order', 'no answer comes alone'] as const;

export const oneCopy: World = {};
export const oneOrder: World = { knobs: { promise: 'by the first' } };
export const causesFirst: World = { knobs: { promise: 'causes first' } };
export const none: World = { knobs: { promise: 'as it arrives' } };

/** All messages are fast. */
const fast = { 'bob-to-cem': 30 };
export const oneCopyFast: World = { knobs: fast };
export const noneFast: World = { knobs: { ...fast, promise: 'as it arrives' } };
/** Cem looks when everything has arrived. */
export const oneOrderLater: World = { knobs: { promise: 'by the first', 'cem-looks': 300 } };

/** Cem’s note is old, and no order is broken. */
export const oldNote = drawn('nothing', [
  ['Ann', 'write', 'Pizza?', 0, 10],
  ['Bob', 'read', 'Pizza?', 14, 22],
  ['Cem', 'read', 'nothing', 28, 36],
]);

/** Cem reads the answer, and then the question that Bob had read before he answered. */
export const answerFirst = drawn('nothing', [
  ['Ann', 'write', 'Pizza?', 0, 10],
  ['Bob', 'read', 'Pizza?', 14, 22],
  ['Bob', 'write', 'OK.', 26, 34],
  ['Cem', 'read', 'OK.', 38, 46],
  ['Cem', 'read', 'Pizza?', 50, 58],
]);
