/** Tests the merge rules without the simulator, on all combinations of offline edits. */

import { expect, it } from 'vitest';
import {
  addItem,
  createPayload,
  getItems,
  MERGE_RULES,
  type MergeRule,
  mergePayloads,
  type Payload,
  removeItem,
} from './payload';

type Edit = readonly ['add' | 'remove', string];

const singleEdits: readonly Edit[] = ['milk', 'eggs'].flatMap((item): Edit[] => [
  ['add', item],
  ['remove', item],
]);
/** Sequences of one or two edits. */
const editSequences: readonly (readonly Edit[])[] = singleEdits.flatMap((edit) => [
  [edit],
  ...singleEdits.map((second) => [edit, second]),
]);

/** Returns a replica's payload after its edits. Their timestamps interleave with those of other replicas. */
const applyEdits = (replicaId: string, replicaIndex: number, sequence: readonly Edit[]): Payload =>
  sequence.reduce((payload, [operation, item], i) => {
    const timestamp = { at: 1 + replicaIndex + 3 * i, replica: replicaId };
    return (operation === 'add' ? addItem : removeItem)(payload, item, timestamp).next;
  }, createPayload('milk'));

function countAnomalies(rule: MergeRule) {
  const counts = { pairs: 0, lost: 0, resurrected: 0 };
  for (const a of editSequences) {
    for (const b of editSequences) {
      const items = getItems(mergePayloads(rule, applyEdits('a', 0, a), applyEdits('b', 1, b)));
      const lastEdits = ['milk', 'eggs'].map((item) => ({
        item,
        operations: [a, b].map((sequence) => sequence.findLast((edit) => edit[1] === item)?.[0]),
      }));
      counts.pairs++;
      if (lastEdits.some(({ operations, item }) => operations.includes('add') && !items.includes(item)))
        counts.lost++;
      const isResurrected = ({ operations, item }: (typeof lastEdits)[number]) =>
        operations.includes('remove') && !operations.includes('add') && items.includes(item);
      if (lastEdits.some(isResurrected)) counts.resurrected++;
    }
  }
  return counts;
}

it('only the observed-remove set neither loses nor resurrects items', () => {
  expect(countAnomalies('last writer wins')).toMatchObject({ pairs: 400, lost: 124 });
  expect(countAnomalies('grow-only set')).toEqual({ pairs: 400, lost: 0, resurrected: 84 });
  expect(countAnomalies('two-phase set').lost).toBeGreaterThan(0);
  expect(countAnomalies('observed-remove set')).toEqual({ pairs: 400, lost: 0, resurrected: 0 });
});

it.each(MERGE_RULES)('%s is commutative, associative and idempotent', (rule) => {
  const merge = (a: Payload, b: Payload) => mergePayloads(rule, a, b);
  for (const x of singleEdits) {
    for (const y of singleEdits) {
      for (const z of singleEdits) {
        const [a, b, c] = [applyEdits('a', 0, [x]), applyEdits('b', 1, [y]), applyEdits('c', 2, [z])];
        expect(merge(b, a)).toEqual(merge(a, b));
        expect(merge(a, merge(b, c))).toEqual(merge(merge(a, b), c));
        expect(merge(merge(a, b), b)).toEqual(merge(a, b));
      }
    }
  }
});
