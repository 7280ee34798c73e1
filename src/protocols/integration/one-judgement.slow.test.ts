/** The result, checks, the fuzzer and the model checker all judge a run by its scenario's spec. */

import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { judgeRun } from '#/engine/results/judge-run';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Check } from '#/engine/scenario/schema/check';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import outboxData from '../checkout/scenarios/outbox';
import { loadProtocol } from '../load-protocol';
import crdtsData from '../or-set/scenarios/crdts';
import registerData from '../register/scenarios/register';
import { rpc } from '../rpc';
import commitData from '../two-phase-commit-tla/scenarios/two-phase-commit-tla';

async function load(data: unknown) {
  const scenario = schema.parse(data);
  const module = await loadProtocol(scenario.protocol);
  const run = (variant: Variant = {}) => runToEnd(scenario, module, variant);
  const check = (item: Check, variant?: Variant) => evaluateCheck(item, run(variant), scenario, module);
  return { scenario, module, run, check };
}

const [crdts, register, commit] = [await load(crdtsData), await load(registerData), await load(commitData)];

function fuzz(...args: Parameters<typeof fuzzScenario>) {
  const fuzzer = fuzzScenario(...args);
  for (let next = fuzzer.next(); ; next = fuzzer.next()) if (next.done) return next.value;
}

it('gives one verdict on a deleted item that comes back while a phone is down', () => {
  const { scenario, module, run, check } = crdts;
  const property = 'nothing deleted comes back';
  const variant: Variant = {
    knobs: { merge: 'last writer wins' },
    script: [{ at: 3_000_001, command: { verb: 'crash', node: nodeId('sam'), disk: 'kept' } }],
  };
  const { properties, text } = getResult(scenario, module, run(variant));
  expect(properties).toContainEqual(expect.objectContaining({ property, verdict: 'violated' }));
  expect(check({ property, holds: true }, variant)).toMatchObject({
    holds: false,
    actual: text.slice(0, -1),
  });
  expect(check({ property, holds: false }, variant).holds).toBe(true);
  const { counterexample } = fuzz(scenario, module, { variant, properties: [property], schedules: 1 });
  expect(counterexample?.explanation.sentence).toBe(text);
});

it('judges explored runs by the spec', async () => {
  const { scenario, module } = await load(outboxData);
  const property = 'every parcel has an order';
  const explore = (notification: string) =>
    exploreScenario(scenario, module, { variant: { params: { notification } }, properties: [property] });
  expect(explore('after saving').violations).toEqual({});
  expect(Object.keys(explore('before saving').violations)).toEqual([property]);
});

describe('names', () => {
  const { scenario, module } = commit;
  const validateInvariant = (name: string, property: string) =>
    validateScenario(scenario, {
      ...module,
      invariants: { [name]: { description: 'Always true.', property, holds: () => true } },
    });
  it('rejects an invariant with the name of a property', () => {
    expect(validateInvariant('its own name', 'consistent')).toEqual([]);
    expect(validateInvariant('everybody decides', 'consistent')).toEqual([
      'Protocol two-phase-commit-tla has both an invariant and a property called "everybody decides".',
    ]);
  });
  it('rejects an invariant for an unknown property', () => {
    expect(validateInvariant('its own name', 'luck')).toEqual([
      `The scenario's spec has no property "luck".`,
    ]);
  });
  it('accepts only the spec’s properties and facts in checks', () => {
    expect(validateScenario({ ...scenario, checks: ['TCConsistent'] }, module)).toHaveLength(1);
    expect(() => commit.check({ property: 'TCConsistent', holds: true })).toThrow('has no property');
    expect(() => commit.check({ facts: { luck: 1 } })).toThrow('has no fact "luck"');
  });
});

describe('consistency models', () => {
  const { scenario, module, run, check } = register;
  it('are checked on the history of the run', () => {
    const isLinearizable = (followerReads: boolean) =>
      check({ property: 'linearizable', holds: true }, { knobs: { 'follower-reads': followerReads } }).holds;
    expect([isLinearizable(false), isLinearizable(true)]).toEqual([true, false]);
  });
  it('do not count as satisfied if the checker cannot decide', () => {
    const undecided: ProtocolModule = { ...module, checkConsistency: () => ({ undecided: 'Too long.' }) };
    expect(() => judgeRun(scenario, undecided, run()).findViolation('linearizable')).toThrow('Too long.');
    expect(fuzz(scenario, undecided, { schedules: 1 }).undecided).toHaveLength(1);
  });
  it('are loaded once, and only for a protocol with a history', async () => {
    expect(await loadProtocol('register')).toBe(module);
    expect(await loadProtocol('rpc')).toBe(rpc);
    await expect(loadProtocol('raft-ish')).rejects.toThrow('no protocol called raft-ish');
  });
});
