import { describe, expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { type Scenario, scenario } from '#/scenario/schema/scenario';
import { threeNodes } from '../grading/questions.fixture';
import { type Claim, claim } from '../schema/claim';
import { verifyClaim } from './claims';
import { ScenarioRunner } from './scenario-runner';

const runner = new ScenarioRunner(scenario.parse(threeNodes) as Scenario, await loadProtocol('rpc'));

/** Bob reads 0 after the write of 1 has completed. */
const stale = [
  { process: 'alice', type: 'write', value: 1, start: 0, end: 10 },
  { process: 'bob', type: 'read', value: 0, start: 20, end: 30 },
];
const fresh = { process: 'bob', type: 'read', value: 1, start: 40, end: 50 };

function verify(operations: readonly object[], verdicts: Record<string, string>) {
  const input = {
    id: 'c',
    text: 'It is so.',
    kind: 'consistency',
    subject: { object: 'register', initial: 0, operations },
    verdicts,
  };
  return verifyClaim(runner, claim.parse(input) as Claim);
}

describe('consistency claim', () => {
  it('holds if the checkers agree, and names the operations at fault', () => {
    expect(verify([...stale, fresh], { linearizable: 'violated', sequential: 'ok' })).toEqual({
      verdict: 'held',
      detail: 'Is this history allowed? Linearizable: no, because of operations 1 and 2. Sequential: yes.',
    });
  });

  it('fails if a checker disagrees', () => {
    const finding = verify([...stale, fresh], { linearizable: 'ok' });
    expect(finding.verdict).toBe('failed');
    expect(finding.detail).toMatch(/^linearizable: wanted ok, and it is violated/);
  });

  it('fails if a second violation remains after removing a blamed operation', () => {
    const secondViolation = [
      { process: 'alice', type: 'write', value: 2, start: 60, end: 70 },
      { process: 'bob', type: 'read', value: 1, start: 80, end: 90 },
    ];
    const finding = verify([...stale, fresh, ...secondViolation], { linearizable: 'violated' });
    expect(finding.detail).toMatch(/which is blamed, it is still violated/);
  });

  it('fails if it lists no model', () => {
    expect(verify(stale, {}).verdict).toBe('failed');
  });
});
