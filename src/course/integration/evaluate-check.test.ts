import { expect, it } from 'vitest';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Check, check } from '#/engine/scenario/schema/check';
import { type Scenario, scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { smallLesson } from '../small-lesson.fixture';

const testScenario = scenario.parse(smallLesson.scenario) as Scenario;
const module = await loadProtocol(testScenario.protocol);
const run = runToEnd(testScenario, module);
const firstOperation = run.operations[0];
const evaluate = (input: object) => {
  const parsed = check.parse(input) as Check;
  return { ...evaluateCheck(parsed, run, testScenario, module), description: formatCheck(parsed) };
};

it('checks the result and outcome of an operation, and reports the actual ones', () => {
  const operation = firstOperation?.call;
  const returned = firstOperation?.observation?.value;
  expect(returned).toBeDefined();
  expect(evaluate({ operation, returned })).toMatchObject({
    holds: true,
    description: `“Charge”: the reply is ${returned}`,
  });
  expect(evaluate({ operation, returned: 'nothing of the kind' })).toMatchObject({
    holds: false,
    actual: `“Charge”: the reply is ${returned}`,
  });
  expect(evaluate({ operation, outcome: firstOperation?.outcome }).holds).toBe(true);
  expect(evaluate({ operation, outcome: 'unknown' }).holds).toBe(false);
  expect(evaluate({ operation: 'nobody-asks', outcome: 'open' })).toMatchObject({
    holds: false,
    actual: 'no call has the id nobody-asks',
  });
});
