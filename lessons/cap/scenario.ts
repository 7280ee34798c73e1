import { bothWays, crash, cut, heal, ms, type ScriptItem, type Variant } from '#/course/author';
import { partitionLinks, withdrawal } from '#/protocols/register/scenarios/cap';

export { default } from '#/protocols/register/scenarios/cap';

const FAULT_AT_US = 15_000;
const cutLinks = (links: typeof partitionLinks): ScriptItem => ({ at: FAULT_AT_US, command: cut(links) });
const majority = { policy: 'majority', cut: 0 };

/** The default: any replica may approve, and B is cut off for the whole run. */
export const anyReplica: Variant = {};
export const noPartition: Variant = { knobs: { cut: 0 } };
export const bCrashed: Variant = { script: [{ at: FAULT_AT_US, command: crash('B') }] };
export const byMajority: Variant = { knobs: { policy: 'majority' } };

const bobOnlyWorkload = [{ id: 'bob-withdraws', at: 120 * ms, node: 'bob', op: withdrawal }];

/** B is cut off forever. */
export const withPartition = (policy: string, hasAliceWithdrawn: boolean): Variant => ({
  knobs: { cut: 0 },
  params: { policy },
  script: [cutLinks(partitionLinks)],
  ...(!hasAliceWithdrawn && { workload: bobOnlyWorkload }),
});

export const readBalance = { f: 'read' };
/** Exhaustive exploration preserves the order of each client's calls and ignores their times. */
const createCalls = (node: string, ...ops: (typeof readBalance)[]) => ops.map((op, at) => ({ at, node, op }));
export const withMixedWorkload = (policy: string, extraParams: Variant['params'] = {}): Variant => ({
  params: { policy, ...extraParams },
  workload: [
    ...createCalls('alice', withdrawal, readBalance),
    ...createCalls('bob', readBalance, withdrawal),
  ],
});

/** Only A approves withdrawals, but B answers reads from its copy. */
export const readReplica = (op: typeof readBalance): Variant => ({
  ...withPartition('leader', true),
  params: { policy: 'leader', followerReads: true },
  workload: [
    { at: 10 * ms, node: 'alice', op: withdrawal },
    { at: 120 * ms, node: 'bob', op },
  ],
});

/** Bob reads the balance after Alice's withdrawal has ended. */
const readDuringCut = (links: typeof partitionLinks): Variant => ({
  knobs: majority,
  script: [cutLinks(links)],
  workload: [
    { id: 'alice-withdraws', at: 10 * ms, node: 'alice', op: withdrawal },
    { id: 'bob-reads', at: 300 * ms, node: 'bob', op: readBalance },
  ],
});
export const readWithoutB = readDuringCut(partitionLinks);
export const readWithoutC = readDuringCut(bothWays('C', 'A', 'B'));
/** B has missed the withdrawal. Then A is cut off instead, and both customers read the balance. */
export const readsAfterCutMoves: Variant = {
  knobs: majority,
  script: [
    cutLinks(partitionLinks),
    { at: 280 * ms, command: heal(partitionLinks) },
    { at: 280 * ms, command: cut(bothWays('A', 'B', 'C')) },
  ],
  workload: [
    { id: 'alice-withdraws', at: 10 * ms, node: 'alice', op: withdrawal },
    { id: 'bob-reads', at: 300 * ms, node: 'bob', op: readBalance },
    { id: 'alice-reads', at: 300 * ms, node: 'alice', op: readBalance },
  ],
};
/** B and C are a majority without the leader. Bob reads the balance, and then tries to withdraw. */
export const withoutLeader: Variant = {
  knobs: majority,
  script: [cutLinks(bothWays('A', 'B', 'C'))],
  workload: [
    { id: 'bob-reads', at: 20 * ms, node: 'bob', op: readBalance },
    { id: 'bob-withdraws', at: 400 * ms, node: 'bob', op: withdrawal },
  ],
};
export const localReadWithoutB: Variant = { ...readWithoutB, knobs: { cut: 0 } };
