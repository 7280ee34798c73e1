import { expect, it } from 'vitest';
import scenarioData from '#/catalogue/two-phase-commit/scenarios/two-phase-commit';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';

const module = await loadProtocol('two-phase-commit');
const scenario = schema.parse(scenarioData) as Scenario;

function getSummary(atUs: number, variant: Variant = {}): string | undefined {
  const shortenedScenario = { ...scenario, stop: { atUs } };
  return getResult(shortenedScenario, module, runToEnd(shortenedScenario, module, variant))?.text;
}

it('summarizes prepared, committed, blocked, aborted and split transactions', () => {
  expect(getSummary(55_000)).toBe('3 of 3 are prepared. Nobody has decided.');
  expect(getSummary(4_000_000)).toBe('3 resource managers committed.');
  const script: Variant['script'] = [
    { at: 55_000, command: { verb: 'crash', node: nodeId('tm'), disk: 'kept' } },
  ];
  expect(getSummary(4_000_000, { script })).toBe('3 prepared, and can’t decide: the manager is down.');
  expect(getSummary(4_000_000, { knobs: { 'abort-count': 3 } })).toBe('3 resource managers aborted.');
  const majorityMutant = { params: { mutant: 'majority-is-enough' }, knobs: { 'abort-count': 1 } };
  const rules: Variant['rules'] = [{ from: nodeId('tm'), to: nodeId('rm3'), rules: { loss: 1 } }];
  expect(getSummary(4_000_000, { ...majorityMutant, rules })).toBe('2 committed and 1 aborted.');
});
