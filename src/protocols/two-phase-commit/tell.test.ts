import { expect, it } from 'vitest';
import data from '#/catalogue/two-phase-commit/scenarios/two-phase-commit';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('two-phase-commit');
const scenario = schema.parse(data) as Scenario;

function said(atUs: number, variant: Variant = {}): string | undefined {
  const run = { ...scenario, stop: { atUs } };
  return resultAt(run, module, finish(run, module, variant))?.says;
}

it('follows a transaction to its end, and says who is left without a decision', () => {
  expect(said(55_000)).toBe('3 of 3 are prepared. Nobody has decided.');
  expect(said(4_000_000)).toBe('3 resource managers committed.');
  const crash = { at: 55_000, command: { verb: 'crash', node: 'tm', disk: 'kept' } };
  const script = [crash] as unknown as NonNullable<Variant['script']>;
  expect(said(4_000_000, { script })).toBe('3 prepared, and can’t decide: the manager is down.');
  expect(said(4_000_000, { knobs: { refusing: 3 } })).toBe('3 resource managers aborted.');
  const early = { params: { mutant: 'majority-is-enough' }, knobs: { refusing: 1 } };
  const rules = [{ from: 'tm', to: 'rm3', rules: { loss: 1 } }] as unknown as NonNullable<Variant['rules']>;
  expect(said(4_000_000, { ...early, rules })).toBe('2 committed and 1 aborted.');
});
