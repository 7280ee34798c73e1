import { expect, it } from 'vitest';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { crashAt, describeRun, getCounterexampleResult, restartAt, wipeAt } from '../spec-results.fixture';
import { MUTANTS } from './mutants';
import scenarioData from './scenarios/two-phase-commit-tla';

const module = await loadProtocol('two-phase-commit-tla');
const scenario = schema.parse(scenarioData);

it.each<[string, number, TimedCommand[], string]>([
  ['no fault', 0, [], 'ok: 3 resource managers committed.'],
  ['a refusal', 1, [], 'ok: 3 resource managers aborted.'],
  ['a crashed manager', 0, crashAt(55, 'tm'), 'degraded: 3 of 3 are prepared. The manager has not decided.'],
  [
    'a restarted manager',
    0,
    [...crashAt(55, 'tm'), ...restartAt(99, 'tm')],
    'degraded: The transaction was aborted',
  ],
  ['a missed decision', 0, crashAt(55, 'rm1'), 'violated: 1 resource manager will never learn the decision.'],
  [
    'a lost decision',
    0,
    wipeAt(200, 'tm'),
    'violated: The transaction committed on rm1, but aborted on rm2.',
  ],
  ['a lost commit', 0, wipeAt(200, 'rm1'), 'violated: The transaction committed on rm1, which then lost it.'],
])('describes a run with %s', (_name, abortCount, commands, expected) => {
  expect(describeRun(scenario, module, { knobs: { 'abort-count': abortCount } }, commands)).toContain(
    expected,
  );
});

it.each(Object.keys(MUTANTS))('says what the mutant %s broke', async (mutant) => {
  const { status, text } = await getCounterexampleResult(module, mutant, scenario);
  expect(status).toBe('violated');
  expect(text).toMatch(/committed.* aborted on/);
});
