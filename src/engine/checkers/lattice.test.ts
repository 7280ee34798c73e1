import { describe, expect, it } from 'vitest';
import { checkHistory } from './check-history';
import { anomalies, examples } from './examples';
import { getConditions, getImpliedModels, implications } from './lattice';
import { type ModelName, modelNames } from './names';
import type { History } from './operation-history';
import { randomReadWriteHistory } from './weak-models/random-read-write-history.fixture';

const satisfies = (history: History, model: ModelName): boolean => {
  const { verdict } = checkHistory(history, 'register', model);
  expect(['ok', 'violated']).toContain(verdict);
  return verdict === 'ok';
};
const unconditionalImplications = implications.filter(({ condition }) => condition === null);

describe('examples', () => {
  it('has exactly one example per unconditional implication', () => {
    const formatEdge = ({ weaker, stronger }: { weaker: ModelName; stronger: ModelName }) =>
      `${stronger} > ${weaker}`;
    expect(examples.map(formatEdge).sort()).toEqual(unconditionalImplications.map(formatEdge).sort());
  });
  it.each(examples)('$name satisfies $weaker but not $stronger', ({ weaker, stronger, history, caption }) => {
    expect(satisfies(history, weaker)).toBe(true);
    expect(satisfies(history, stronger)).toBe(false);
    expect(caption).toMatch(/^[A-Z].*\.$/);
  });
  it('contains no operations beyond the counterexample', () => {
    for (const { history, stronger } of examples) {
      const { operations } = checkHistory(history, 'register', stronger);
      const extraCount = history.operations.length - operations.length;
      // The stale read is followed by a fresh one, to show that the write did arrive.
      expect([history.name, extraCount]).toEqual([history.name, history.name === 'stale read' ? 1 : 0]);
    }
  });
});

const sessionGuarantees: readonly ModelName[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
];

it.each(anomalies)(
  '$name violates $violatedModel and no other session guarantee',
  ({ violatedModel, history }) => {
    expect(sessionGuarantees.filter((model) => !satisfies(history, model))).toEqual([violatedModel]);
  },
);

/** Written out apart from `implications`, so that a missing edge there can't excuse a verdict. */
const USUAL_HIERARCHY: readonly (readonly [stronger: ModelName, weaker: ModelName])[] = [
  ['linearizable', 'sequential'],
  ['sequential', 'causal'],
  ['causal', 'writes-follow-reads'],
  ['causal', 'pram'],
  ['pram', 'monotonic-reads'],
  ['pram', 'monotonic-writes'],
  ['pram', 'read-your-writes'],
];

describe('the usual hierarchy', () => {
  const histories = Array.from({ length: 1_000 }, (_, seed) => randomReadWriteHistory(seed));
  it.each(USUAL_HIERARCHY)('has no history that is %s and violates %s', (stronger, weaker) => {
    const strongHistories = histories.filter((history) => satisfies(history, stronger));
    expect(strongHistories.length).toBeGreaterThan(100);
    expect(strongHistories.find((history) => !satisfies(history, weaker))).toBeUndefined();
    expect(getImpliedModels(stronger)).toContain(weaker);
  });
});

describe('getImpliedModels', () => {
  it('derives every model except convergence from linearizability', () => {
    expect(getImpliedModels('linearizable')).toEqual(modelNames.filter((name) => name !== 'convergent'));
  });
  it('derives no session guarantee from another', () => {
    for (const model of sessionGuarantees) expect(getImpliedModels(model)).toEqual([model]);
  });
  it('treats the three causal models as equivalent with one writer per key', () => {
    expect(getImpliedModels('causal')).not.toContain('causal-convergence');
    const getImpliedWithOneWriter = (model: ModelName) => getImpliedModels(model, ['one-writer']);
    expect(getImpliedWithOneWriter('causal')).toEqual(getImpliedWithOneWriter('causal-convergence'));
    expect(getImpliedWithOneWriter('weak-causal')).toEqual(getImpliedWithOneWriter('causal-convergence'));
    expect(getImpliedWithOneWriter('pram')).not.toContain('weak-causal');
  });
  it('detects whether a history has one writer per key', () => {
    const getExampleConditions = (name: string) =>
      getConditions(examples.find((example) => example.name === name)?.history as History);
    expect(getExampleConditions('store buffering')).toEqual(['one-writer']);
    expect(getExampleConditions('crossed writes')).toEqual([]);
  });
});
