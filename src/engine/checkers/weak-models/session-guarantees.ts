/**
 * The four session guarantees of Terry and others (1994), after the formalization of Viotti and Vukolić (2016).
 *
 * For read-your-writes and monotonic reads, a read returns the last write, in an arbitration order, among those
 * visible to it. Each process has an order of its own for each key, as in PRAM, which therefore implies both.
 * The order respects each writer's program order; otherwise, a read of a value that the client itself had
 * overwritten could be explained by swapping its writes. For the same reason, read-your-writes also puts the
 * process's write after the writes to its key that it had read.
 */

import { buildCausalOrder, formatReader, getReader, getReaderSession, splitBySession } from './causal-models';
import { at, type Execution, INITIAL, restrict, UNDECIDED } from './execution';
import {
  type Assignment,
  getEffectiveOps,
  keepUnsplit,
  type ModelDefinition,
  toHistoryIndices,
  type Witness,
} from './model-definition';
import { type OrderEdge, PartialOrder } from './partial-order';

/** Returns, for each key and each process that reads it, that process's reads and all writes of the key. */
const splitByKeyAndSession = (execution: Execution): readonly Execution[] =>
  execution.writes.flatMap((_, key) =>
    splitBySession(restrict(execution, (op) => at(execution.ops, op).key === key)),
  );

/** Builds program order, without reads-from edges. */
const buildProgramOrder = (subExecution: Execution, readsFrom: Int32Array): PartialOrder =>
  new PartialOrder(subExecution, readsFrom, () => false);

/** Returns, for each process that reads, its order of the writes to the keys that it reads, key after key. */
function buildArbitrationWitness(
  assignments: readonly Assignment[],
  buildOrder: (subExecution: Execution, readsFrom: Int32Array) => PartialOrder,
): Witness {
  const orders = new Map<string, number[]>();
  for (const assignment of assignments) {
    const { subExecution, readsFrom } = assignment;
    const process = getReader(subExecution);
    const writes = buildOrder(subExecution, readsFrom).sortTopologically(
      getEffectiveOps(assignment, 'writes'),
    );
    orders.set(process, [...(orders.get(process) ?? []), ...toHistoryIndices(subExecution, writes)]);
  }
  return [...orders].map(([process, order]) => ({ process, order }));
}

function buildMonotonicReadsOrder(subExecution: Execution, readsFrom: Int32Array): PartialOrder {
  const order = buildProgramOrder(subExecution, readsFrom);
  for (const session of subExecution.sessions) {
    let previousRead = -1;
    for (const op of session) {
      if (order.conflict) return order;
      const source = at(subExecution.ops, op).isRead ? at(readsFrom, op) : UNDECIDED;
      if (source === UNDECIDED) continue;
      if (previousRead !== -1) {
        const previousSource = at(readsFrom, previousRead);
        const justification: OrderEdge[] = [
          { from: previousSource, to: previousRead, kind: 'read', impliedByRead: -1 },
          { from: previousRead, to: op, kind: 'program', impliedByRead: -1 },
        ];
        if (source === INITIAL) order.reportInitialRead(previousSource, op, justification);
        else if (source !== previousSource)
          order.addEdge(previousSource, source, 'write-order', op, justification);
      }
      if (source !== INITIAL) previousRead = op;
    }
  }
  return order;
}

/** Monotonic reads: a process's reads of a key never go backwards in its arbitration order. */
export const monotonicReads: ModelDefinition = {
  model: 'monotonic-reads',
  okReason: 'The reads of a process never go back. Each process may order concurrent writes in its own way.',
  formatViolation: () => 'This is against monotonic reads',
  split: splitByKeyAndSession,
  check: (subExecution, readsFrom) => buildMonotonicReadsOrder(subExecution, readsFrom).conflict,
  buildWitness: (_, assignments) => buildArbitrationWitness(assignments, buildMonotonicReadsOrder),
};

/** For each writer session, the read that observed its latest write so far. */
type LatestReads = Map<number, number>;

/** Returns the session's last write to `key` at or before `lastOp`, or -1. */
function findLastWrite(subExecution: Execution, key: number, lastOp: number): number {
  for (let id = lastOp; id !== -1; id = at(subExecution.previous, id)) {
    const { isRead, key: opKey } = at(subExecution.ops, id);
    if (!isRead && opKey === key) return id;
  }
  return -1;
}

const createProgramStep = (from: number, to: number): OrderEdge => ({
  from,
  to,
  kind: 'program',
  impliedByRead: -1,
});

function buildMonotonicWritesOrder(subExecution: Execution, readsFrom: Int32Array): PartialOrder {
  const order = buildProgramOrder(subExecution, readsFrom);
  const latestReads: LatestReads = new Map();
  for (const read of getReaderSession(subExecution)) {
    const source = at(subExecution.ops, read).isRead ? at(readsFrom, read) : UNDECIDED;
    if (source === UNDECIDED) continue;
    const { key } = at(subExecution.ops, read);
    for (const [session, earlierRead] of latestReads) {
      const latestWrite = at(readsFrom, earlierRead);
      if (source !== INITIAL && at(subExecution.ops, source).session !== session) continue;
      // A read of the initial value after a read of the same key violates monotonic reads, not this model, so
      // only the writer's earlier writes count.
      const missedWrite = findLastWrite(
        subExecution,
        key,
        source === INITIAL ? at(subExecution.previous, latestWrite) : latestWrite,
      );
      if (missedWrite === -1) continue;
      const justification: OrderEdge[] = [
        ...(missedWrite === latestWrite ? [] : [createProgramStep(missedWrite, latestWrite)]),
        { from: latestWrite, to: earlierRead, kind: 'read', impliedByRead: -1 },
        createProgramStep(earlierRead, read),
      ];
      if (source === INITIAL) order.reportInitialRead(missedWrite, read, justification);
      else if (source < missedWrite) order.addEdge(missedWrite, source, 'write-order', read, justification);
      if (order.conflict) return order;
    }
    if (source === INITIAL) continue;
    const { session } = at(subExecution.ops, source);
    const previousRead = latestReads.get(session);
    if (previousRead === undefined || at(readsFrom, previousRead) < source) latestReads.set(session, read);
  }
  return order;
}

/**
 * Monotonic writes: a process that observes a write also observes its writer's earlier writes.
 *
 * A single read cannot violate this, and in Viotti and Vukolić's form no read/write history can. So we
 * consider all reads of a process together, and assume that observed writes stay visible. The violation is a
 * read of a writer's later write, followed by a read that misses one of its earlier writes.
 */
export const monotonicWrites: ModelDefinition = {
  model: 'monotonic-writes',
  okReason:
    'No process saw a later write and then, in its reads taken together, a key as it was before an earlier write of the same process.',
  formatViolation: (subExecution) =>
    `This is against monotonic writes (Terry and others 1994), which one read alone cannot show, but the reads of ${formatReader(subExecution)} together do`,
  split: splitBySession,
  check: (subExecution, readsFrom) => buildMonotonicWritesOrder(subExecution, readsFrom).conflict,
  /** Any order of the writes that respects program order is a witness. */
  buildWitness: (execution, assignments) => {
    const observedWrites = new Set(
      assignments.flatMap(({ subExecution, readsFrom }) =>
        [...readsFrom].filter((w) => w >= 0).map((w) => at(subExecution.ops, w).index),
      ),
    );
    const undecidedReadsFrom = new Int32Array(execution.ops.length).fill(UNDECIDED);
    const completedWrites = getEffectiveOps(
      { subExecution: execution, readsFrom: undecidedReadsFrom },
      'writes',
    );
    const openWrites = execution.ops.flatMap((op, id) =>
      op.isOpen && observedWrites.has(op.index) ? [id] : [],
    );
    return [
      {
        process: null,
        order: toHistoryIndices(
          execution,
          buildProgramOrder(execution, undecidedReadsFrom).sortTopologically([
            ...completedWrites,
            ...openWrites,
          ]),
        ),
      },
    ];
  },
};

function buildReadYourWritesOrder(subExecution: Execution, readsFrom: Int32Array): PartialOrder {
  const order = buildCausalOrder(subExecution, readsFrom);
  for (const session of subExecution.sessions) {
    let lastOwnWrite = -1;
    for (const op of session) {
      if (order.conflict) return order;
      if (!at(subExecution.ops, op).isRead) {
        if (!at(subExecution.ops, op).isOpen) lastOwnWrite = op;
        continue;
      }
      const source = at(readsFrom, op);
      if (lastOwnWrite === -1 || source === UNDECIDED || source === lastOwnWrite) continue;
      if (source === INITIAL) order.reportInitialRead(lastOwnWrite, op);
      else order.addEdge(lastOwnWrite, source, 'write-order', op);
    }
  }
  return order;
}

/**
 * Read your writes: a read returns the process's own last write to the key, or a later one in its
 * arbitration order.
 */
export const readYourWrites: ModelDefinition = {
  model: 'read-your-writes',
  okReason:
    'Every process sees what it has written itself, or a later write. Each process may order concurrent writes in its own way.',
  formatViolation: () => 'This is against read your writes',
  split: splitByKeyAndSession,
  check: (subExecution, readsFrom) => buildReadYourWritesOrder(subExecution, readsFrom).conflict,
  buildWitness: (_, assignments) => buildArbitrationWitness(assignments, buildReadYourWritesOrder),
};

/**
 * Writes follow reads: in one order of all writes, each write comes after the writes that its process had
 * read. Other processes need not observe both (that would be causal consistency), so only a cycle violates
 * this.
 */
export const writesFollowReads: ModelDefinition = {
  model: 'writes-follow-reads',
  okReason:
    'In one order of all writes, each write comes after what its process had read before. Textbooks often also require that a process that sees the later write sees the earlier one. Here, only the causal models check that.',
  formatViolation: () =>
    'This is against writes follow reads: no order of the writes puts each after what its process had read before',
  split: keepUnsplit,
  check: (execution, readsFrom) => buildCausalOrder(execution, readsFrom).conflict,
  buildWitness: (_, assignments) =>
    assignments.map((assignment) => ({
      process: null,
      order: toHistoryIndices(
        assignment.subExecution,
        buildCausalOrder(assignment.subExecution, assignment.readsFrom).sortTopologically(
          getEffectiveOps(assignment, 'writes'),
        ),
      ),
    })),
};
