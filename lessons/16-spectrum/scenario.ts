import { threeChats } from '#/catalogue/ordered-broadcast/systems/three-chats';
import { adapt, registerHistory, type Variant } from '#/course/author';

const appendToChat = (node: string, value: string) => ({ node, op: { f: 'append', value } });
const readChat = (node: string) => ({ node, op: { f: 'get' } });

export default adapt(threeChats, {
  name: 'spectrum',
  title: 'One chat, four promises',
  summary:
    'Ann, Bob and Cem plan their dinner in a chat. Each of them uses a server nearby. Ann writes “Pizza?”, and Bob writes “Sushi?” at the same time. Ann looks at the chat and writes “OK.” Then Bob and Cem look.',
  compressIdleTime: false,
  primaryKnobs: ['promise', 'bob-to-cem', 'cem-looks'],
  verdicts: [
    { model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' },
    { model: 'sequential', yes: 'Sequential', no: 'Not sequential' },
    { property: 'no answer comes alone', yes: 'Causal', no: 'Not causal' },
  ],
  summarizer: 'chatting',
  explore: {
    ...{ depth: 80, states: 200_000 },
    workload: [
      { at: 0, ...appendToChat('Ann', 'Pizza?') },
      { at: 0, ...readChat('Ann') },
      { at: 0, ...appendToChat('Ann', 'OK.') },
      { at: 0, ...appendToChat('Bob', 'Sushi?') },
      { at: 0, ...readChat('Cem') },
    ],
  },
});

export const ORDERS = ['one copy', 'by the first', 'causes first', 'as it arrives'] as const;
/** The properties that the three anomalies violate, starting with the anomaly that most models allow. */
export const PROMISES = ['nobody sees an old chat', 'all see one order', 'no answer comes alone'] as const;

export const oneCopy: Variant = {};
export const oneOrder: Variant = { knobs: { promise: 'by the first' } };
export const causesFirst: Variant = { knobs: { promise: 'causes first' } };
export const none: Variant = { knobs: { promise: 'as it arrives' } };

/** Speeds up the slow link, so that all messages are fast. */
const fastLink = { 'bob-to-cem': 30 };
export const oneCopyFast: Variant = { knobs: fastLink };
export const noneFast: Variant = { knobs: { ...fastLink, promise: 'as it arrives' } };
/** Cem reads after all messages have arrived. */
export const oneOrderLater: Variant = { knobs: { promise: 'by the first', 'cem-looks': 300 } };

/** Cem's read is stale, but violates no ordering. */
export const oldNote = registerHistory('nothing', [
  ['Ann', 'write', 'Pizza?', 0, 10],
  ['Bob', 'read', 'Pizza?', 14, 22],
  ['Cem', 'read', 'nothing', 28, 36],
]);

/** Cem reads the answer first, then the question that Bob had read before answering. */
export const answerFirst = registerHistory('nothing', [
  ['Ann', 'write', 'Pizza?', 0, 10],
  ['Bob', 'read', 'Pizza?', 14, 22],
  ['Bob', 'write', 'OK.', 26, 34],
  ['Cem', 'read', 'OK.', 38, 46],
  ['Cem', 'read', 'Pizza?', 50, 58],
]);
