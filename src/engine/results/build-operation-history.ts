/** Converts a run's operations to a history for the consistency checkers. */

import { type History, type HistoryOperation, type ObjectName, objectNames } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import type { Json, Micros, OperationRecord } from '#/engine/sim';

/** Operations whose history value is their result, not their argument. */
const RESULT_OPERATIONS = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'txn']);

/** Splits a call's value, which is either the operand or `{ key, value }` for keyed objects. */
function splitOperand(value: Json): { readonly key?: string; readonly value: Json } {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return { value };
  const { key, value: inner = null } = value as { key?: Json; value?: Json };
  return typeof key === 'string' ? { key, value: inner } : { value };
}

const toMs = (at: Micros): number => at / 1000;

/** The source of clients' display names. */
type Nodes = readonly { readonly id: string; readonly label?: string | undefined }[];

/** Returns a process's display name. After an incomplete operation, `alice` continues as `alice#1`. */
function getProcessName(process: string, nodes: Nodes): string {
  const [id, epoch] = process.split('#');
  const label = nodes.find((node) => node.id === id)?.label;
  if (label === undefined) return process;
  if (epoch === undefined) return label;
  return `${label}#${epoch}`;
}

function toHistoryOperation(
  op: OperationRecord,
  nodes: Nodes,
  ignoredOps: readonly string[],
): HistoryOperation {
  const { key, value: argument } = splitOperand(op.value);
  const result = op.observation?.as === 'value' ? (op.observation.value ?? null) : null;
  const isOk = op.outcome === 'ok';
  const outcome = op.outcome === 'open' ? 'unknown' : op.outcome;
  return {
    process: getProcessName(op.process, nodes),
    type: op.f,
    ...(key === undefined ? {} : { key }),
    value: RESULT_OPERATIONS.has(op.f) && isOk ? result : argument,
    ...(op.f === 'cas' && isOk ? { result } : {}),
    start: toMs(op.invokedAt),
    end: (isOk || op.outcome === 'failed') && op.completedAt !== null ? toMs(op.completedAt) : null,
    // Calls that don't access the shared object are marked as failed, so that checkers ignore them.
    outcome: ignoredOps.includes(op.f) ? 'failed' : outcome,
  };
}

/** Returns the kind of object that the protocol's clients share, or null. */
export const getHistoryObject = (module: Pick<ProtocolModule, 'history'>): ObjectName | null =>
  objectNames.find((name) => name === module.history?.object) ?? null;

/**
 * Returns the history of a run, in milliseconds and with the same indexes as `operations`, or null if the
 * protocol has no shared object.
 */
export function buildHistory(
  name: string,
  operations: readonly OperationRecord[],
  module: Pick<ProtocolModule, 'history'>,
  nodes: Nodes = [],
): History | null {
  if (!module.history || !getHistoryObject(module)) return null;
  const { ignoredOps = [] } = module.history;
  return {
    name,
    initial: module.history.initial,
    operations: operations.map((op) => toHistoryOperation(op, nodes, ignoredOps)),
  };
}

/** Like `buildHistory`, but omits calls that don't access the shared object, so indexes may differ. */
export function buildExportHistory(...args: Parameters<typeof buildHistory>): History | null {
  const history = buildHistory(...args);
  const ignoredOps = args[2].history?.ignoredOps ?? [];
  return (
    history && { ...history, operations: history.operations.filter(({ type }) => !ignoredOps.includes(type)) }
  );
}
