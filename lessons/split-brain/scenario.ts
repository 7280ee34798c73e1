/** A partition leaves a leader on each side, and each gives away the last table. */

import { bothWays, constantLatency, crash, cut, heal, ms, second, type Variant } from '#/course/author';

export { default } from '#/protocols/lease/scenarios/split-brain';

export const splitBrain: Variant = {};
export const majority: Variant = { knobs: { majority: true } };
export const slowTakeover: Variant = { knobs: { takeover: 5 } };

const aroundB = { at: second, command: cut(bothWays('B', 'A', 'C')) };
const booksAt = (noraUs: number, bobUs: number) => [
  { id: 'nora-books', at: noraUs, node: 'nora', op: { f: 'book', value: 'Nora' } },
  { id: 'bob-books', at: bobUs, node: 'bob', op: { f: 'book', value: 'Bob' } },
];
const bobFirst = booksAt(3200 * ms, 2500 * ms);
export const followerCutOff: Variant = { knobs: { partition: 0 }, script: [aroundB], workload: bobFirst };
export const followerCutOffWithMajority: Variant = {
  ...followerCutOff,
  knobs: { partition: 0, majority: true },
};
export const leaderCutOffWithMajority: Variant = { ...majority, workload: bobFirst };
export const majorityAndCrash: Variant = { ...majority, script: [{ at: 500 * ms, command: crash('C') }] };

export const followerCutOffAndCrash: Variant = {
  ...followerCutOffWithMajority,
  script: [aroundB, { at: second, command: crash('C') }],
};

/** A partition around A that never ends. */
const aroundA = { at: second, command: cut(bothWays('A', 'B', 'C')) };
export const leaderStaysCutOff: Variant = { knobs: { partition: 0, majority: true }, script: [aroundA] };

/** Just after a heartbeat has arrived, so that the silence starts with the partition. */
const CUT_US = 1050 * ms;

/**
 * Nora books at the start of a partition around A, and Bob asks B much later. B takes over if the partition lasts
 * longer than 1.65 s, because it then swallows the last heartbeat that could arrive in time.
 */
export const withPartition = (seconds: number): Variant => ({
  knobs: { partition: 0, takeover: 1.9 },
  params: { heartbeatUs: 300 * ms },
  rules: bothWays('A', 'B', 'C').map((link) => ({ ...link, rules: constantLatency(100 * ms) })),
  script: [
    { ...aroundA, at: CUT_US },
    { at: CUT_US + seconds * second, command: heal(bothWays('A', 'B', 'C')) },
  ],
  workload: booksAt(CUT_US, CUT_US + 4 * second),
});
