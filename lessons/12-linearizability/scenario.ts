import { twoCopies } from '#/catalogue/register/systems/two-copies';
import { adapt, cut, drawn, ms, type World, ways } from '#/course/author';

export default adapt(twoCopies, {
  name: 'linearizability',
  title: 'One value, two copies',
  summary:
    'A and B each keep a copy of one value, 0 at first. Alice writes 1 through A, which answers at once and then sends an update to B. Bob reads through B. The update takes 80 ms.',
  front: ['bob-start', 'latency', 'reads'],
  until: { type: 'completed', nth: 2 },
  opening: { atUs: 5 * ms },
  verdicts: [{ model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' }],
  explore: { depth: 60, states: 200_000, params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0 } },
});

const between = ways('A', 'B');

export const ownCopy: World = {};
export const throughA: World = { knobs: { reads: 'leader' } };
export const cutOff: World = { knobs: { reads: 'leader' }, script: [{ at: 5 * ms, command: cut(between) }] };
/** Bob starts while Alice’s write is still running. */
export const besideTheWrite: World = { knobs: { 'bob-start': 20 } };
export const beforeTheWrite: World = { knobs: { 'bob-start': 0 } };
export const afterTheUpdate: World = { knobs: { 'bob-start': 120 } };

/** A read that runs beside a write may return either value. */
export const besideAWrite = drawn(0, [
  ['Alice', 'write', 1, 0, 40],
  ['Bob', 'read', 0, 6, 16],
  ['Carol', 'read', 1, 12, 26],
]);
/** Once one reader has seen the new value, no later read may return the old one. */
export const newThenOld = drawn(0, [
  ['Alice', 'write', 1, 0, 40],
  ['Carol', 'read', 1, 4, 14],
  ['Bob', 'read', 0, 20, 32],
]);
/** Nobody knows what became of the write; the reads show that it took effect, and when at the earliest. */
export const unanswered = drawn(0, [
  ['Alice', 'write', 1, 0, null],
  ['Bob', 'read', 0, 8, 20],
  ['Carol', 'read', 0, 16, 34],
  ['Bob', 'read', 1, 40, 52],
]);
/** Two writes and two long reads, with an order that fits. */
export const pointsFit = drawn(0, [
  ['Alice', 'write', 1, 0, 24],
  ['Alice', 'write', 2, 34, 70],
  ['Bob', 'read', 2, 16, 62],
  ['Carol', 'read', 1, 28, 50],
]);
/** The same, but Bob has his answer before Carol asks. */
export const noPoints = drawn(0, [
  ['Alice', 'write', 1, 0, 20],
  ['Alice', 'write', 2, 26, 80],
  ['Bob', 'read', 2, 32, 46],
  ['Carol', 'read', 1, 54, 70],
]);
/** One reader is behind, one is not, and one looks as if she were. */
export const whoIsBehind = drawn(0, [
  ['Alice', 'write', 1, 0, 12],
  ['Bob', 'read', 1, 16, 26],
  ['Alice', 'write', 2, 20, 40],
  ['Carol', 'read', 1, 34, 48],
  ['Alice', 'write', 3, 52, 64],
  ['Bob', 'read', 1, 70, 82],
  ['Carol', 'read', 2, 60, 74],
]);
