import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { getMood } from './mood';
import type { Harmed } from './scene';
import type { Subject } from './spec';

const request = { node: nodeId('phone'), id: 1, startedAt: 0, outcome: 'ok' } as const;
const charge = { index: 0, name: 'ledger', node: nodeId('till'), at: 5, event: 1 };

const createRun = (hasEnded: boolean, harmed: Subject): Parameters<typeof getMood>[0] => ({
  hasEnded,
  mark: (subjects, otherwise) => ([subjects].flat().includes(harmed) ? ('wrong' as Harmed) : otherwise),
});

it.each([
  ['open', 'waiting'],
  ['unknown', 'waiting'],
  ['ok', 'pleased'],
  ['failed', 'calm'],
] as const)('shows an outcome of %s as %s, whatever harm the person can’t see yet', (outcome, mood) => {
  expect(getMood(createRun(false, charge), { ...request, outcome }, [charge])).toBe(mood);
});

it('upsets only the harmed person at the end', () => {
  expect(getMood(createRun(true, charge), request, [charge])).toBe('upset');
  expect(getMood(createRun(true, request), request)).toBe('upset');
  expect(getMood(createRun(true, charge), request)).toBe('pleased');
  expect(getMood(createRun(true, charge), undefined)).toBe('calm');
});
