import { expect, it } from 'vitest';
import { applyExitCode, countFuzzResults, countPlaywright, countVerdicts, countVitest } from './test-reports';

it('fails a stage that ran nothing or exited with an error', () => {
  expect(applyExitCode({ passed: 3, failed: 0 }, 0).failed).toBe(0);
  expect(applyExitCode({ passed: 3, failed: 0 }, 1).failed).toBe(1);
  expect(applyExitCode({ passed: 0, failed: 0 }, 0).failed).toBe(1);
});

it('counts skipped unit tests and unloadable files as failures', () => {
  const assertionResults = ['passed', 'failed', 'skipped', 'todo'].map((status) => ({ status }));
  expect(countVitest({ testResults: [{ assertionResults }, { assertionResults: [] }] })).toEqual({
    passed: 1,
    failed: 4,
  });
});

it('counts skipped browser tests as failures and retried ones as passes', () => {
  expect(countPlaywright({ stats: { expected: 1, flaky: 2, unexpected: 4, skipped: 8 } })).toEqual({
    passed: 3,
    failed: 12,
  });
});

it('counts an unknown verdict as a failure', () => {
  expect(
    countVerdicts(['passed', 'unknown', 'failed'].map((verdict) => ({ lesson: 'cap', verdict }))),
  ).toEqual({ passed: 1, failed: 2 });
});

it('fails guaranteed properties that are violated or undecided, and ignores the others', () => {
  const holds = { property: 'a', isGuaranteed: true, violatedBy: null, hasUndecided: false };
  const properties = [
    holds,
    { ...holds, violatedBy: 0 },
    { ...holds, hasUndecided: true },
    { ...holds, property: 'b' },
    { ...holds, isGuaranteed: false, violatedBy: 1 },
  ];
  expect(countFuzzResults([{ properties, exploration: { violated: ['b'] } }])).toEqual({
    passed: 1,
    failed: 3,
  });
});
