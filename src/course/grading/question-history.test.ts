import { describe, expect, it } from 'vitest';
import { type Scenario, scenario } from '#/engine/scenario/schema/scenario';
import { second } from '#/engine/units';
import { loadProtocol } from '#/protocols/load-protocol';
import registerData from '#/protocols/register/scenarios/register';
import { ScenarioRunner } from '../verify/scenario-runner';
import { getQuestionHistory } from './question-history';

const module = await loadProtocol('register');
const register = registerData;

describe('getQuestionHistory', () => {
  const registerRunner = new ScenarioRunner(scenario.parse(register) as Scenario, module);
  const calls = [
    { at: 100_000, node: 'alice', op: { f: 'write', value: 1 } },
    { at: 1_000_000, node: 'bob', op: { f: 'read' } },
    { at: 5_000_000, node: 'bob', op: { f: 'read' } },
  ];
  const getHistory = (workload: unknown) =>
    getQuestionHistory({ run: { workload: workload as never } }, module, (variant) =>
      registerRunner.run(variant),
    );

  it('uses milliseconds, and spaces short operations evenly for display', () => {
    const { object, history, displayed, isToScale } = getHistory(calls);
    expect(object).toBe('register');
    expect(history.operations.map((op) => op.start)).toEqual([100, 1000, 5000]);
    expect(isToScale).toBe(false);
    expect(displayed.map((op) => [op.start, op.end])).toEqual([
      [0, 10],
      [20, 30],
      [40, 50],
    ]);
  });

  it('rejects more than twelve operations', () => {
    const tooManyCalls = Array.from({ length: 13 }, (_, i) => ({
      at: i * second,
      node: 'bob',
      op: { f: 'read' },
    }));
    expect(() => getHistory(tooManyCalls)).toThrow('13 operations, but a question may have at most 12');
  });
});
