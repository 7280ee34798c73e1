import { describe, expect, it } from 'vitest';
import { createSystem, runCase } from '../cases.fixture';
import type { Fact } from '../explain/facts';
import { createCall, createPart } from '../system';
import type { FaultRow } from '../table';
import { checkGreenRow } from './green-oracle.fixture';
import { checkRow } from './oracle.fixture';

describe('the oracle', () => {
  const system = createSystem(
    3,
    [
      createPart('app', 'App', { workers: 2, queueLimit: 10 }),
      createPart('pay', 'Payments'),
      createPart('mail', 'Email'),
    ],
    [createCall('app', 'pay', { effect: 'changes' }), createCall('app', 'mail', { isOptional: true })],
  );
  const row = runCase(system, { type: 'hangs', part: 'mail' });
  const { measures } = row;
  const changeFacts = (change: (fact: Fact) => Fact | []): Partial<FaultRow> => ({
    reasons: row.reasons.map((reason) => ({ ...reason, facts: reason.facts.flatMap(change) })),
  });

  it('accepts a true row', () => {
    expect(checkRow(system, row, true)).toEqual([]);
  });

  it.each<[string, Partial<FaultRow>]>([
    ['failed is 0', { measures: { ...measures, shares: measures.shares.map((s) => ({ ...s, failed: 0 })) } }],
    ['its counts are not', { tally: { ...measures.tally, failedCount: 0 } }],
    ['damage is', { measures: { ...measures, damage: [] } }],
    ['it is green', { verdict: { tone: 'fine', label: 'all served', severity: 0 } }],
    ['held is 1,', changeFacts((fact) => (fact.type === 'held' ? { ...fact, held: 1 } : fact))],
    ['fact silent', changeFacts((fact) => (fact.type === 'silent' ? { ...fact, part: 'pay' } : fact))],
    ['it blames', changeFacts((fact) => (fact.type === 'silent' ? fact : []))],
  ])('rejects a false one with “%s”', (problem, change) => {
    expect(checkRow(system, { ...row, ...change }, true).join()).toContain(problem);
  });
});

describe('the oracle of green rows', () => {
  const createApp = (workers: number, queueLimit: number) =>
    createSystem(12, [createPart('app', 'App', { workers, workMs: 100, queueLimit })], []);
  const green = runCase(createApp(8, 100), null);

  it('accepts a true one', () => {
    expect(green.verdict.tone).toBe('fine');
    expect(checkGreenRow(createApp(8, 100), green)).toEqual([]);
  });

  it.each([
    ['requests fail in longer runs', createApp(2, 0)],
    ['App is over its capacity', createApp(1, 0)],
  ])('finds that %s', (problem, system) => {
    expect(checkGreenRow(system, green).join()).toContain(problem);
  });
});
