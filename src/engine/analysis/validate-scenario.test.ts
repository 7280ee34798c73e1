import { expect, it } from 'vitest';
import { findClosest, validateCallIds } from './validate-scenario';

const createCall = (id: string) => ({ id, at: 0, node: 'bob', op: { f: 'read' } });
const variant = { workload: [createCall('bob-reads'), createCall('alice-writes')] };

it('finds the closest candidate', () => {
  expect(findClosest('bob-read', ['alice-writes', 'bob-reads', 'bob-writes'])).toBe('bob-reads');
  expect(findClosest('bob-read', [])).toBeNull();
});

it('reports an unknown call id with a suggestion', () => {
  const createClaim = (operation: string, op: string) => ({
    variant,
    checks: [{ operation }, { count: { type: 'completed', op } }],
  });
  expect(validateCallIds(createClaim('bob-reads', 'alice-writes'))).toEqual([]);
  expect(validateCallIds(createClaim('bob-raeds', 'alice/1'))).toEqual([
    'No call has the id bob-raeds. Did you mean bob-reads?',
    'No call has the id alice/1. Did you mean alice-writes?',
  ]);
  expect(validateCallIds({ operation: 'bob-reads' })).toEqual([
    'No call has the id bob-reads. Add this id to a call in the workload.',
  ]);
  expect(validateCallIds({ operation: 'bob-reads' }, [variant])).toEqual([]);
});

it('reports duplicate ids only within one workload', () => {
  expect(validateCallIds([variant, { workload: [createCall('bob-reads')] }])).toEqual([]);
  expect(validateCallIds({ workload: [createCall('bob-reads'), createCall('bob-reads')] })).toEqual([
    'Two calls of one workload have the id bob-reads.',
  ]);
});
