import { bothWays, cut, ms, registerHistory, type Variant } from '#/course/author';

export { default } from '#/protocols/register/scenarios/linearizability';

const replicaLinks = bothWays('A', 'B');

export const localReads: Variant = {};
export const leaderReads: Variant = { knobs: { reads: 'leader' } };
export const partitioned: Variant = {
  knobs: { reads: 'leader' },
  script: [{ at: 5 * ms, command: cut(replicaLinks) }],
};

export const earlyRead: Variant = { knobs: { reads: 'leader', 'bob-start': 0 } };
export const earlyLocalRead: Variant = { knobs: { 'bob-start': 0 } };
/** Bob's write starts first, but reaches A last. Alice reads after both writes have ended. */
export const earlyWrite: Variant = {
  ...earlyRead,
  workload: [
    { id: 'bob-writes', at: 0, node: 'bob', op: { f: 'write', value: 2 } },
    { id: 'alice-writes', at: 10 * ms, node: 'alice', op: { f: 'write', value: 1 } },
    { id: 'alice-reads', at: 220 * ms, node: 'alice', op: { f: 'read' } },
  ],
};

/** Two writes and two long reads that have a valid linearization. */
export const linearizableHistory = registerHistory(0, [
  ['Alice', 'write', 1, 0, 24],
  ['Alice', 'write', 2, 30, 70],
  ['Bob', 'read', 2, 16, 62],
  ['Carol', 'read', 1, 36, 56],
]);
/** Both writes have ended, but the reads disagree about which came last. */
export const nonLinearizableHistory = registerHistory(0, [
  ['Alice', 'write', 1, 0, 38],
  ['Bob', 'write', 2, 10, 46],
  ['Carol', 'read', 1, 56, 88],
  ['Alice', 'read', 2, 66, 100],
]);

/** Alice hears “done” at 125 ms, and the update reaches B only after every read. */
export const withReadAt = (startMs: number): Variant => ({
  knobs: { latency: 200, 'bob-start': startMs },
  workload: [
    { id: 'alice-writes', at: 85 * ms, node: 'alice', op: { f: 'write', value: 1 } },
    { id: 'bob-reads', at: 0, node: 'bob', op: { f: 'read' } },
  ],
});
