import { describe, expect, it } from 'vitest';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import registerData from '#/protocols/register/scenarios/register';
import { claim as schema } from '../schema/claim';
import { verifyClaim } from './claims';
import { ScenarioRunner } from './scenario-runner';

const register = scenarioSchema.parse(registerData);
const runner = new ScenarioRunner(register, await loadProtocol('register'));

const aliceOnly = [
  { at: 0, node: 'alice', op: { f: 'write', value: 1 } },
  { at: 1, node: 'alice', op: { f: 'read' } },
];
const cutLinks = ['B', 'C'].flatMap((node) => [
  { from: 'A', to: node },
  { from: node, to: 'A' },
]);

describe('always claim', () => {
  const verifyAlways = (holds: boolean, bounds: object) =>
    verifyClaim(
      runner,
      schema.parse({
        id: 'cut-off',
        kind: 'always',
        text: 'Every call is answered during a partition.',
        property: 'every request is answered',
        holds,
        params: { policy: 'majority' },
        bounds,
      }),
    );
  it('uses its own bounds, including the cut and the workload', () => {
    expect(verifyAlways(false, { cut: cutLinks, workload: aliceOnly })).toMatchObject({ verdict: 'passed' });
    expect(verifyAlways(true, { cut: cutLinks, workload: aliceOnly })).toMatchObject({ verdict: 'failed' });
  });
  it('holds for a client on the majority side of the cut', () => {
    const bobOnly = aliceOnly.map((c) => ({ ...c, node: 'bob' }));
    expect(verifyAlways(true, { cut: cutLinks, workload: bobOnly })).toMatchObject({ verdict: 'passed' });
  });
});
