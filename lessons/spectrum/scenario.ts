import { registerHistory, type Variant } from '#/course/author';

export { default } from '#/protocols/ordered-broadcast/scenarios/spectrum';

export const withModel = (consistency: string): Variant => ({ knobs: { consistency } });

export const noModel: Variant = {};
export const causal = withModel('causal');

/** Speeds up the slow link, so that all messages are fast. */
export const fastLink = { 'bob-to-cem': 30 };
export const noModelFast: Variant = { knobs: fastLink };

/** Cem's read is stale, but violates no ordering. */
export const staleRead = registerHistory('nothing', [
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
