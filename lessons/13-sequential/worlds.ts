import type { Authored, Check, Question, World } from '#/scenarios';

type Subject = Extract<Authored<Question>, { kind: 'strongest-model' }>['subject'];

export const nobody: World = {};
export const lisbon: World = { knobs: { order: 'by the last' } };
export const oslo: World = { knobs: { order: 'by the first' } };
export const nobodyNear: World = { knobs: { latency: 5 } };
export const nobodyLater: World = { knobs: { gap: 40 } };
export const lisbonLater: World = { knobs: { order: 'by the last', gap: 40 } };
export const lisbonNear: World = { knobs: { order: 'by the last', latency: 5 } };

const shows = (node: string, name: string) =>
  ({ type: 'persisted', node, key: 'screen', holding: name }) as const;

/** Whose name a screen shows first. */
export const first = (node: string, name: 'Ann' | 'Ben'): Authored<Check> => ({
  earlier: shows(node, name),
  later: shows(node, name === 'Ann' ? 'Ben' : 'Ann'),
});

const op = (process: string, type: string, value: string, start: number, end: number) => ({
  process,
  type,
  value,
  start,
  end,
});
const drawn = (...operations: ReturnType<typeof op>[]): Subject => ({
  object: 'register',
  initial: 'nobody',
  operations,
});

/** Oslo’s screen is late, and catches up. */
export const late = drawn(
  op('Ben', 'write', 'Ben', 0, 10),
  op('Lisbon', 'read', 'Ben', 14, 22),
  op('Oslo', 'read', 'nobody', 28, 36),
  op('Oslo', 'read', 'Ben', 44, 52),
);

/** Each screen shows both names, in an order of its own. */
export const twoOrders = drawn(
  op('Ann', 'write', 'Ann', 0, 10),
  op('Ben', 'write', 'Ben', 4, 14),
  op('Oslo', 'read', 'Ann', 18, 26),
  op('Lisbon', 'read', 'Ben', 20, 28),
  op('Oslo', 'read', 'Ben', 40, 48),
  op('Lisbon', 'read', 'Ann', 42, 50),
);
