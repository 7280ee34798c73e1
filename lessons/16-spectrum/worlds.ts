import type { Authored, Question, World } from '#/scenarios';

type Subject = Extract<Authored<Question>, { kind: 'strongest-model' }>['subject'];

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
export const causesFirstFast: World = { knobs: { ...fast, promise: 'causes first' } };
export const noneFast: World = { knobs: { ...fast, promise: 'as it arrives' } };
/** Cem looks when everything has arrived. */
export const oneOrderLater: World = { knobs: { promise: 'by the first', 'cem-looks': 300 } };

const op = (process: string, type: string, value: string, start: number, end: number) => ({
  process,
  type,
  value,
  start,
  end,
});
/** Of a note that everybody can replace: what a read finds is the last that was written. */
const note = (...operations: ReturnType<typeof op>[]): Subject => ({
  object: 'register',
  initial: 'nothing',
  operations,
});

/** Cem’s note is old, and no order is broken. */
export const oldNote = note(
  op('Ann', 'write', 'Pizza?', 0, 10),
  op('Bob', 'read', 'Pizza?', 14, 22),
  op('Cem', 'read', 'nothing', 28, 36),
);

/** Cem reads the answer, and then the question that Bob had read before he answered. */
export const answerFirst = note(
  op('Ann', 'write', 'Pizza?', 0, 10),
  op('Bob', 'read', 'Pizza?', 14, 22),
  op('Bob', 'write', 'OK.', 26, 34),
  op('Cem', 'read', 'OK.', 38, 46),
  op('Cem', 'read', 'Pizza?', 50, 58),
);
