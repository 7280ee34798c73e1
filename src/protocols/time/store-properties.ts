/** Properties and observers for the last-writer-wins store, mainly about lost writes. */

import { canonicalJson, type Json, type NodeView, type OperationRecord, type View } from '#/sim';
import type { Property } from '../module';
import { diskOf, nodesOf, stateOf } from '../selectors';
import { getCells, getEntries, type ReplicaState } from './replica';
import { formatValue } from './timestamp';

interface Write {
  readonly key: string;
  readonly value: Json;
  readonly op: OperationRecord;
}

/** Parses a write, whose value is either the operand or `{key, value}`. Returns no items for other operations. */
export function parseWrite(op: OperationRecord): Write[] {
  if (op.f !== 'write') return [];
  if (op.value === null || typeof op.value !== 'object' || !('key' in op.value))
    return [{ key: '', value: op.value, op }];
  const { key, value } = op.value as { key: string; value: Json };
  return [{ key, value, op }];
}

/** Returns the ID of the call whose value a replica holds under a key, or null. */
const getStoredCall = (node: NodeView, key: string): string | null =>
  getCells(diskOf(node))[key]?.call ?? null;

const endedBefore = (first: OperationRecord, second: OperationRecord): boolean =>
  first.outcome === 'ok' && first.completedAt !== null && first.completedAt < second.invokedAt;

/**
 * Returns the acknowledged writes for which some replica holds nothing, or a write that completed before they
 * began.
 * @param includes Selects the pairs of writes to consider.
 */
function findLostWrites(
  view: View,
  operations: readonly OperationRecord[],
  includes: (stored: OperationRecord, lost: OperationRecord) => boolean,
): readonly Write[] {
  const writes = operations.flatMap(parseWrite);
  return writes.filter(({ key, op }) => {
    if (op.outcome !== 'ok') return false;
    return nodesOf(view, 'replica').some((node) => {
      const storedCall = getStoredCall(node, key);
      if (storedCall === null || storedCall === op.id) return storedCall === null;
      const winner = writes.find((w) => w.op.id === storedCall);
      return winner !== undefined && endedBefore(winner.op, op) && includes(winner.op, op);
    });
  });
}

/**
 * Returns the lost writes that no replica holds. Unlike the properties below, this is meaningful while
 * messages are in flight.
 */
export function findUnrecoverableWrites(
  view: View,
  operations: readonly OperationRecord[],
): readonly OperationRecord[] {
  return findLostWrites(view, operations, () => true)
    .filter(({ key, op }) => nodesOf(view, 'replica').every((node) => getStoredCall(node, key) !== op.id))
    .map(({ op }) => op);
}

export const noWriteLost: Property = {
  description:
    'An acknowledged write is replaced only by a later or concurrent one. Check it when no messages are in flight.',
  holds: (view, operations) => findLostWrites(view, operations, () => true).length === 0,
};

export const ownWritesInOrder: Property = {
  description:
    'No acknowledged write loses to an earlier write by the same client. Check it when no messages are in flight.',
  holds: (view, operations) =>
    findLostWrites(view, operations, (first, second) => first.node === second.node).length === 0,
};

export const noEntryOverwritten: Property = {
  description: 'No two entries have the same time for their key.',
  holds: (view) => nodesOf(view, 'replica').every((n) => (stateOf<ReplicaState>(n)?.overwritten ?? 0) === 0),
};

export const replicasAgree: Property = {
  description: 'All replicas hold the same values. Check it when no messages are in flight.',
  holds: (view) => {
    const [first, ...others] = nodesOf(view, 'replica').map((n) => canonicalJson(getCells(diskOf(n))));
    return others.every((text) => text === first);
  },
};

/** Formats each replica's values: "A 2, B 2". */
export const formatValues = (view: View): string =>
  nodesOf(view, 'replica')
    .map((n) => {
      const cells = Object.entries(getCells(diskOf(n)));
      const text = cells.map(([key, { value }]) => (key === '' ? '' : `${key} = `) + formatValue(value));
      return `${n.id} ${text.join(' and ') || 'nothing'}`;
    })
    .join(', ');

/** Formats the key count: "18 keys for 20 entries". */
export function formatKeyCount(view: View): string {
  const keyCount = nodesOf(view, 'replica').reduce(
    (sum, n) => sum + Object.keys(getEntries(diskOf(n))).length,
    0,
  );
  const overwritten = nodesOf(view, 'replica').reduce(
    (sum, n) => sum + (stateOf<ReplicaState>(n)?.overwritten ?? 0),
    0,
  );
  return `${keyCount} keys for ${keyCount + overwritten} entries`;
}
