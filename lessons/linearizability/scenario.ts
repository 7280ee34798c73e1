import { bothWays, cut, ms, registerHistory, type Variant } from '#/course/author';

export { default } from '#/protocols/register/scenarios/linearizability';

const replicaLinks = bothWays('A', 'B');

export const localReads: Variant = {};
export const leaderReads: Variant = { knobs: { reads: 'leader' } };
export const partitioned: Variant = {
  knobs: { reads: 'leader' },
  script: [{ at: 5 * ms, command: cut(replicaLinks) }],
};

/** Two writes and two long reads that have a valid linearization. */
export const linearizableHistory = registerHistory(0, [
  ['Alice', 'write', 1, 0, 24],
  ['Alice', 'write', 2, 34, 70],
  ['Bob', 'read', 2, 16, 62],
  ['Carol', 'read', 1, 28, 50],
]);
/** Like `linearizableHistory`, but Bob's read returns before Carol's starts. */
export const nonLinearizableHistory = registerHistory(0, [
  ['Alice', 'write', 1, 0, 20],
  ['Alice', 'write', 2, 26, 80],
  ['Bob', 'read', 2, 32, 46],
  ['Carol', 'read', 1, 54, 70],
]);
