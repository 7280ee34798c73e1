/**
 * The causal consistency models (CM, CCv and CC in Bouajjani, Enea, Guerraoui and Hamza, POPL 2017), and
 * PRAM. A read's source is the write that it reads from.
 */

import { formatProcess } from '../format-operation';
import { at, type Execution, INITIAL, restrict, UNDECIDED } from './execution';
import {
  getDecidedReads,
  getEffectiveOps,
  keepUnsplit,
  type ModelDefinition,
  toHistoryIndices,
} from './model-definition';
import { type Conflict, findLastBefore, PartialOrder } from './partial-order';

/** Builds the transitive closure of program order and reads-from. */
export const buildCausalOrder = (execution: Execution, readsFrom: Int32Array): PartialOrder =>
  new PartialOrder(execution, readsFrom, () => true);

/** Yields the last write to the read's key that precedes the read, from each of the `Execution.chains`. */
export function* getVisibleWrites(order: PartialOrder, read: number): Generator<number> {
  for (const writes of at(order.execution.writes, at(order.execution.ops, read).key)) {
    const write = findLastBefore(order, writes, read);
    if (write !== -1) yield write;
  }
}

/** Orders each read's source after all other writes that precede the read, until a fixed point or a conflict. */
function saturate(order: PartialOrder, reads: readonly number[]): void {
  for (let edgeCount = -1; edgeCount !== order.edgeCount && !order.conflict; ) {
    edgeCount = order.edgeCount;
    for (const read of reads) {
      const source = at(order.readsFrom, read);
      for (const write of getVisibleWrites(order, read)) {
        if (source === INITIAL) return order.reportInitialRead(write, read);
        if (write !== source && !order.addEdge(write, source, 'write-order', read)) return;
      }
    }
  }
}

/** Returns the session's reads that have a source assigned. */
const getSessionReads = ({ execution, readsFrom }: PartialOrder, session: readonly number[]): number[] =>
  session.filter((op) => at(execution.ops, op).isRead && at(readsFrom, op) !== UNDECIDED);

/** Finds a read whose value was overwritten in its causal past. */
function findStaleRead(order: PartialOrder, execution: Execution): Conflict | null {
  for (const read of getDecidedReads(execution, order.readsFrom)) {
    if (order.conflict) break;
    const source = at(order.readsFrom, read);
    for (const write of getVisibleWrites(order, read)) {
      if (source === INITIAL) order.reportInitialRead(write, read);
      else if (order.isBefore(source, write)) order.addEdge(write, source, 'write-order', read);
    }
  }
  return order.conflict;
}

/**
 * Weak causal consistency (CC in POPL 2017): each read separately can be explained by some order of its
 * causal past. It is violated by a causal cycle, or by a read of a value that was overwritten in its causal
 * past.
 */
export const weakCausal: ModelDefinition = {
  model: 'weak-causal',
  okReason:
    'No read returns a value that had been replaced within what came causally before it (weak causal consistency).',
  formatViolation: () =>
    'This is not even weak causal consistency, where each read by itself fits what came causally before it',
  split: keepUnsplit,
  check(execution, readsFrom) {
    const order = buildCausalOrder(execution, readsFrom);
    return order.conflict ?? findStaleRead(order, execution);
  },
  buildWitness: (_, assignments) =>
    assignments.map((assignment) => ({
      process: null,
      order: toHistoryIndices(
        assignment.subExecution,
        buildCausalOrder(assignment.subExecution, assignment.readsFrom).sortTopologically(
          getEffectiveOps(assignment, 'all'),
        ),
      ),
    })),
};

/**
 * Lists a session's operations and all writes in the order that the session saw them. Writes are placed as
 * late as possible, and unobserved ones come last.
 */
function serializeSession(
  order: PartialOrder,
  subExecution: Execution,
  session: readonly number[],
): number[] {
  const sessionOps = new Set(session);
  const includedOps = getEffectiveOps({ subExecution, readsFrom: order.readsFrom }, 'all').filter(
    (op) => sessionOps.has(op) || !at(subExecution.ops, op).isRead,
  );
  const sorted = order.sortTopologically(includedOps);
  const emitted = new Set<number>();
  const result: number[] = [];
  const add = (op: number) => {
    if (emitted.has(op)) return;
    emitted.add(op);
    result.push(op);
  };
  for (const op of session) {
    if (!at(subExecution.ops, op).isRead) continue;
    for (const earlier of sorted) if (order.isBefore(earlier, op)) add(earlier);
    add(op);
  }
  for (const rest of sorted) add(rest);
  return result;
}

/** Returns true if the read implies an ordering of writes that is not yet in `order`. */
function addsConstraint(order: PartialOrder, read: number): boolean {
  const source = at(order.readsFrom, read);
  for (const write of getVisibleWrites(order, read)) {
    if (write !== source && (source === INITIAL || !order.isBefore(write, source))) return true;
  }
  return false;
}

/** Yields each session with the causal order extended by that session's reads. Stops at the first conflict. */
function* getSessionOrders(
  execution: Execution,
  readsFrom: Int32Array,
): Generator<[readonly number[], PartialOrder]> {
  const baseOrder = buildCausalOrder(execution, readsFrom);
  if (baseOrder.conflict) return yield [[], baseOrder];
  for (const session of execution.sessions) {
    const reads = getSessionReads(baseOrder, session);
    const order = reads.some((read) => addsConstraint(baseOrder, read))
      ? new PartialOrder(execution, readsFrom, baseOrder)
      : baseOrder;
    if (order !== baseOrder) saturate(order, reads);
    yield [session, order];
    if (order.conflict) return;
  }
}

/**
 * Causal memory (Ahamad, Neiger, Burns, Kohli and Hutto 1995; CM in POPL 2017): each process has a legal
 * order of its own operations and all writes that respects causality. A read has the same source in every
 * order, even if its value was written more than once.
 */
export const causal: ModelDefinition = {
  model: 'causal',
  okReason:
    'Each process has an order of its own operations and all writes that keeps cause before effect and explains its reads (causal memory).',
  formatViolation: () =>
    'This is not causal memory, where each process has an order of its reads and all writes, cause before effect',
  split: keepUnsplit,
  check(execution, readsFrom) {
    for (const [, order] of getSessionOrders(execution, readsFrom)) if (order.conflict) return order.conflict;
    return null;
  },
  buildWitness: (execution, assignments) =>
    assignments.flatMap(({ subExecution, readsFrom }) =>
      [...getSessionOrders(subExecution, readsFrom)].map(([session, order]) => ({
        process: at(execution.history.operations, at(subExecution.ops, at(session, 0)).index).process,
        order: toHistoryIndices(subExecution, serializeSession(order, subExecution, session)),
      })),
    ),
};

/** Extends the causal order with the arbitration order that the reads imply. */
function buildArbitrationOrder(execution: Execution, readsFrom: Int32Array): PartialOrder {
  const order = buildCausalOrder(execution, readsFrom);
  if (order.conflict ?? findStaleRead(order, execution)) return order;
  const causalEdgeCount = order.edgeCount;
  const arbitrations: (readonly [write: number, source: number, read: number])[] = [];
  for (const read of getDecidedReads(execution, readsFrom)) {
    for (const write of getVisibleWrites(order, read)) {
      if (write !== at(readsFrom, read)) arbitrations.push([write, at(readsFrom, read), read]);
    }
  }
  arbitrations.every(([write, source, read]) =>
    order.addEdge(write, source, 'write-order', read, causalEdgeCount),
  );
  return order;
}

/**
 * Causal convergence (CCv in POPL 2017, also called causal+): all processes share one arbitration order of
 * the writes, and a read returns the last write in that order among those in its causal past.
 */
export const causalConvergence: ModelDefinition = {
  model: 'causal-convergence',
  okReason: 'Cause comes before effect, and one order of all writes decides every read (causal convergence).',
  formatViolation: () => 'This is not causal convergence, where one order of all writes decides every read',
  split: keepUnsplit,
  check: (execution, readsFrom) => buildArbitrationOrder(execution, readsFrom).conflict,
  buildWitness: (_, assignments) =>
    assignments.map((assignment) => ({
      process: null,
      order: toHistoryIndices(
        assignment.subExecution,
        buildArbitrationOrder(assignment.subExecution, assignment.readsFrom).sortTopologically(
          getEffectiveOps(assignment, 'writes'),
        ),
      ),
    })),
};

/** Returns one sub-execution per process that reads: its operations plus all writes. */
export const splitBySession = (execution: Execution): readonly Execution[] =>
  execution.sessions
    .filter((session) => session.some((op) => at(execution.ops, op).isRead))
    .map((session) => {
      const sessionOps = new Set(session);
      return restrict(execution, (op) => sessionOps.has(op) || !at(execution.ops, op).isRead);
    });

/** Returns the reading process of a sub-execution from `splitBySession`. */
export function getReader(subExecution: Execution): string {
  const read = at(subExecution.ops, at(subExecution.reads, 0));
  return at(subExecution.history.operations, read.index).process;
}

export const formatReader = (subExecution: Execution): string =>
  formatProcess(at(subExecution.history.operations, at(subExecution.ops, at(subExecution.reads, 0)).index));

export const getReaderSession = (subExecution: Execution): readonly number[] =>
  subExecution.sessions.find((session) => session.includes(at(subExecution.reads, 0))) ?? [];

function buildReaderOrder(subExecution: Execution, readsFrom: Int32Array): PartialOrder {
  const order = new PartialOrder(subExecution, readsFrom, () => true);
  if (!order.conflict) saturate(order, getSessionReads(order, getReaderSession(subExecution)));
  return order;
}

/**
 * PRAM, or FIFO consistency (Lipton and Sandberg 1988): each process has a legal order of its own operations
 * and all writes that respects each writer's program order. Dependencies through other processes' reads are
 * ignored.
 */
export const pram: ModelDefinition = {
  model: 'pram',
  okReason:
    'Each process has an order of its own operations and all writes, those of each process as made, that explains its reads (PRAM).',
  formatViolation: (subExecution) =>
    `This is not PRAM: ${formatReader(subExecution)} has no order of its reads and all writes that keeps the writes of each process as made`,
  split: splitBySession,
  check: (subExecution, readsFrom) => buildReaderOrder(subExecution, readsFrom).conflict,
  buildWitness: (_, assignments) =>
    assignments.map(({ subExecution, readsFrom }) => ({
      process: getReader(subExecution),
      order: toHistoryIndices(
        subExecution,
        serializeSession(
          buildReaderOrder(subExecution, readsFrom),
          subExecution,
          getReaderSession(subExecution),
        ),
      ),
    })),
};
