/** Compares each checker with brute force, and verifies the model lattice on the same histories. */
import { beforeAll, describe, expect, it } from 'vitest';
import { getConditions, implications } from '../lattice';
import { checkLinearizable } from '../linearizable/check-linearizable';
import { type ModelName, modelNames } from '../names';
import type { History } from '../operation-history';
import { bruteForceCheckers, bruteForceSequential } from './brute-force.fixture';
import { getVerdict } from './check-execution';
import { definitions } from './check-weak-model';
import { createExecution } from './execution';
import { randomReadWriteHistory } from './random-read-write-history.fixture';
import { checkSequential } from './sequential';

const HISTORY_COUNT = 20_000;

type ComparedModel = keyof typeof bruteForceCheckers | 'sequential';
const comparedModels = modelNames.filter(
  (name): name is ComparedModel => name in bruteForceCheckers || name === 'sequential',
);

const runChecker = (history: History, name: ComparedModel): boolean | string => {
  const verdict =
    name === 'sequential'
      ? checkSequential(history, 'register', {}).verdict
      : getVerdict(definitions[name], createExecution(history), {});
  if (verdict === 'ok') return true;
  if (verdict === 'violated') return false;
  return verdict;
};

const runBruteForce = (history: History, name: ComparedModel): boolean =>
  name === 'sequential' ? bruteForceSequential(history, 'register') : bruteForceCheckers[name](history);

/** Returns the implications that the verdicts contradict. */
function findBrokenImplications(history: History, verdicts: ReadonlyMap<ModelName, boolean>): string[] {
  const conditions = getConditions(history);
  return implications.flatMap(({ stronger, weaker, condition }) =>
    (condition === null || conditions.includes(condition)) && verdicts.get(stronger) && !verdicts.get(weaker)
      ? [`${stronger} without ${weaker}`]
      : [],
  );
}

/** For each model, a different one to act as a mutant checker that the comparison must catch. */
const mutants: Readonly<Record<ComparedModel, ComparedModel>> = {
  sequential: 'causal',
  causal: 'pram',
  'causal-convergence': 'weak-causal',
  'weak-causal': 'causal',
  pram: 'causal',
  'read-your-writes': 'monotonic-reads',
  'monotonic-reads': 'read-your-writes',
  'monotonic-writes': 'monotonic-reads',
  'writes-follow-reads': 'weak-causal',
};

interface ComparisonResult {
  readonly mismatches: { name: string; history: History }[];
  readonly brokenImplications: { implications: string[]; history: History }[];
  readonly okCounts: Map<ModelName, number>;
  /** How often each mutant would have been caught. */
  readonly caughtMutantCounts: Map<ModelName, number>;
  /** For each lattice edge, how often only the weaker model held. */
  readonly separationCounts: Map<string, number>;
}

function compareWithBruteForce(histories: Iterable<History>): ComparisonResult {
  const comparison: ComparisonResult = {
    mismatches: [],
    brokenImplications: [],
    okCounts: new Map(),
    caughtMutantCounts: new Map(),
    separationCounts: new Map(),
  };
  const increment = <Key>(map: Map<Key, number>, key: Key) => map.set(key, (map.get(key) ?? 0) + 1);
  for (const history of histories) {
    const verdicts = new Map<ModelName, boolean>();
    for (const name of comparedModels) {
      const expected = runBruteForce(history, name);
      verdicts.set(name, expected);
      if (expected) increment(comparison.okCounts, name);
      if (runChecker(history, name) !== expected) comparison.mismatches.push({ name, history });
    }
    for (const name of comparedModels)
      if (verdicts.get(mutants[name]) !== verdicts.get(name)) increment(comparison.caughtMutantCounts, name);
    verdicts.set('linearizable', checkLinearizable(history, 'register').verdict === 'ok');
    const contradictions = findBrokenImplications(history, verdicts);
    if (contradictions.length > 0)
      comparison.brokenImplications.push({ implications: contradictions, history });
    for (const { stronger, weaker, condition } of implications) {
      if (condition === null && verdicts.get(weaker) && !verdicts.get(stronger)) {
        increment(comparison.separationCounts, `${weaker} without ${stronger}`);
      }
    }
  }
  return comparison;
}

function* randomHistories(): Generator<History> {
  for (let seed = 0; seed < HISTORY_COUNT; seed++) yield randomReadWriteHistory(seed);
}

/** Yields all histories of two processes with two operations each, chosen from eight. */
function* exhaustiveHistories(): Generator<History> {
  const kinds = ['wx1', 'wx2', 'wy1', 'rx0', 'rx1', 'rx2', 'ry0', 'ry1'];
  for (let code = 0; code < kinds.length ** 4; code++) {
    const operations = [0, 1, 2, 3].map((position) => {
      const [verb, key, value] = [
        ...(kinds[Math.floor(code / kinds.length ** position) % kinds.length] as string),
      ];
      const start = 10 * (position % 2);
      return {
        process: position < 2 ? 'P0' : 'P1',
        type: verb === 'w' ? 'write' : 'read',
        key: key as string,
        value: Number(value),
        start,
        end: start + 5,
        outcome: 'ok' as const,
      };
    });
    yield { name: `number ${code}`, initial: 0, operations };
  }
}

describe(`on ${HISTORY_COUNT} random histories`, () => {
  let comparison: ComparisonResult;
  beforeAll(() => {
    comparison = compareWithBruteForce(randomHistories());
  });

  it('the checkers agree with brute force', () => {
    expect(comparison.mismatches.slice(0, 3)).toEqual([]);
  });
  it('every implication in the lattice holds', () => {
    expect(comparison.brokenImplications.slice(0, 3)).toEqual([]);
  });
  it('every model accepts some histories and rejects others', () => {
    for (const name of comparedModels) {
      expect(comparison.okCounts.get(name)).toBeGreaterThan(HISTORY_COUNT / 100);
      expect(comparison.okCounts.get(name)).toBeLessThan(HISTORY_COUNT - HISTORY_COUNT / 100);
    }
  });
  it('the comparison catches every mutant', () => {
    expect(comparedModels.filter((name) => !comparison.caughtMutantCounts.get(name))).toEqual([]);
  });
  it('adjacent models in the lattice differ on some history', () => {
    const unconditional = implications.filter(({ condition }) => condition === null);
    expect(
      unconditional.filter(
        ({ stronger, weaker }) => !comparison.separationCounts.get(`${weaker} without ${stronger}`),
      ),
    ).toEqual([]);
  });
});

describe('on all 4,096 histories of two processes with two operations each', () => {
  let comparison: ComparisonResult;
  beforeAll(() => {
    comparison = compareWithBruteForce(exhaustiveHistories());
  });

  it('the checkers agree with brute force', () => {
    expect(comparison.mismatches.slice(0, 3)).toEqual([]);
  });
  it('every implication in the lattice holds', () => {
    expect(comparison.brokenImplications.slice(0, 3)).toEqual([]);
  });
});
