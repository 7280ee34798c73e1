import { describe, expect, it } from 'vitest';
import { formatFuzzResult } from '#/engine/analysis/format-fuzz';
import {
  type FuzzScenarioOptions,
  type FuzzScenarioResult,
  fuzzScenario,
  getDefaultProperties,
} from '#/engine/analysis/fuzz';
import type { ProtocolModule } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { openRun } from '#/engine/share-links/open';
import { type Command, Simulation } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

type ScenarioName = string;

async function loadWithProtocol(name: ScenarioName): Promise<{ scenario: Scenario; module: ProtocolModule }> {
  const scenario = await loadScenario(name);
  return { scenario, module: await loadProtocol(scenario.protocol) };
}

function fuzz(
  scenario: Scenario,
  module: ProtocolModule,
  options: FuzzScenarioOptions = {},
): FuzzScenarioResult {
  // Stop at the first counterexample, unless a test asks for a smaller one.
  const fuzzer = fuzzScenario(scenario, module, { extraEvents: 0, ...options });
  for (let next = fuzzer.next(); ; next = fuzzer.next()) if (next.done) return next.value;
}

const commit = await loadWithProtocol('two-phase-commit-tla');
const call = await loadWithProtocol('call');
const store = await loadWithProtocol('clock-store');
const register = await loadWithProtocol('register');
const bank = await loadWithProtocol('bank');

/**
 * Replays a counterexample from scratch, optionally without one step, and returns whether it violates its
 * property.
 */
function violates(
  { module, scenario }: typeof commit,
  counterexample: NonNullable<FuzzScenarioResult['counterexample']>,
  skippedStep = -1,
): boolean {
  const steps = counterexample.steps.filter((_, i) => i !== skippedStep);
  const commands = steps.map(({ at, command }) => ({ at, command }));
  const run = simulateFullRun(scenario, module, counterexample.variant, commands);
  return getResult(scenario, module, run).properties.some(
    ({ property, verdict }) => property === counterexample.property && verdict === 'violated',
  );
}

describe('finds violations under the assumed faults', () => {
  const mutants = Object.keys(commit.module.mutants ?? {});
  it.each(mutants)('two-phase commit: %s', (mutant) => {
    const { counterexample } = fuzz(commit.scenario, commit.module, { mutant, seed: 3, schedules: 500 });
    expect(counterexample?.property).toBe('consistent');
    if (!counterexample) return;
    expect(counterexample.steps.length).toBeLessThanOrEqual(2);
    // The counterexample reproduces without the fuzzer, and needs every one of its steps.
    expect(violates(commit, counterexample)).toBe(true);
    counterexample.steps.forEach((_, i) => {
      expect(violates(commit, counterexample, i)).toBe(false);
    });
  });
  it.each([
    ['a call that is charged twice', call, { properties: ['charged at most once'] }, 1, undefined],
    [
      'a store that orders writes by wall clock',
      store,
      { properties: ['no write loses to an older one'] },
      0,
      2,
    ],
    ['a register whose followers answer reads', register, {}, 0, 2],
    ['a bank in which any replica may pay', bank, { variant: { knobs: { policy: 'available' } } }, 1, 1],
  ] as const)('%s', (_, setup, options, steps, calls) => {
    const { counterexample } = fuzz(setup.scenario, setup.module, options);
    expect(counterexample?.steps.length).toBe(steps);
    expect(counterexample?.variant.workload?.length).toBe(calls);
    if (counterexample) expect(violates(setup, counterexample)).toBe(true);
  });
});

describe('finds no violation in correct protocols', () => {
  const options: FuzzScenarioOptions = { schedules: 150 };
  it.each([
    ['two-phase commit', commit, options],
    ['a call, for its guaranteed properties', call, options],
    ['a register with one leader', register, { ...options, variant: { knobs: { 'follower-reads': false } } }],
    [
      'a register with majority quorums',
      register,
      { ...options, variant: { knobs: { policy: 'majority' } } },
    ],
  ] as const)('%s', (_, { module, scenario }, options) => {
    expect(fuzz(scenario, module, options)).toMatchObject({
      counterexample: null,
      schedules: 150,
      undecided: [],
    });
  });
  it('except after disk loss, which is outside the assumptions', () => {
    // Random schedules never lose a disk, so the script does.
    const crash: Command = { verb: 'crash', node: 'tm' as never, disk: 'lost' };
    const diskLossScenario = {
      ...commit.scenario,
      script: [
        { at: 66_500, command: crash },
        { at: 67_000, command: { verb: 'restart', node: 'tm' } },
      ],
    };
    const { counterexample } = fuzz(diskLossScenario as never, commit.module, {
      schedules: 1,
      properties: ['everybody decides', 'consistent'],
    });
    expect(counterexample?.property).toBe('consistent');
  });
});

describe('counterexample', () => {
  const mutant = { mutant: 'forgets', schedules: 100 };
  it('is deterministic for a seed', () => {
    const { module, scenario } = commit;
    expect(fuzz(scenario, module, mutant)).toEqual(fuzz(scenario, module, mutant));
    const otherSeedResult = fuzz(scenario, module, { ...mutant, seed: 2, schedules: 500 });
    expect(otherSeedResult.counterexample?.scheduleNumber).not.toBe(
      fuzz(scenario, module, mutant).counterexample?.scheduleNumber,
    );
  });
  it('opens from its link at the violating event', () => {
    const { module, scenario } = commit;
    const { counterexample } = fuzz(scenario, module, mutant);
    if (!counterexample) throw new Error('Expected a counterexample.');
    expect(openRun(counterexample.payload, scenario, module).ok).toBe(true);
    expect(counterexample.link).toMatch(/^#s=v2\./);
    expect(counterexample.payload.cursor).toEqual({ index: counterexample.index, at: counterexample.at });
  });
  it('has an explanation and a causal past', () => {
    const { counterexample } = fuzz(commit.scenario, commit.module, mutant);
    expect(counterexample?.explanation.sentence).toMatch(/^The transaction .*committed.* aborted on /);
    expect(counterexample?.explanation.causalPast.at(-1)).toBe(counterexample?.index);
    expect(counterexample?.explanation.steps).toBeLessThan(counterexample?.index ?? 0);
    const staleReadExplanation = fuzz(register.scenario, register.module).counterexample?.explanation;
    expect(staleReadExplanation?.sentence).toBe('No single copy could have given these answers.');
    expect(staleReadExplanation?.causalPast.length).toBeGreaterThan(1);
  });
  it('of a final-state property points to where the violation becomes permanent', () => {
    const { counterexample } = fuzz(register.scenario, register.module);
    // The violation is permanent once the follower's stale read completes.
    const setup = new Simulation(
      buildConfig(register.scenario, register.module, counterexample?.variant),
      register.module.protocol,
    );
    setup.run();
    const completions = setup.trace.filter((entry) => entry.type === 'completed');
    expect(completions.map(({ event }) => event)).toContain(counterexample?.index);
  });
});

describe('properties to check', () => {
  it('default to the mutant’s property, or to the scenario’s checks and invariants', () => {
    expect(getDefaultProperties(commit.scenario, commit.module, 'forgets')).toEqual(['consistent']);
    expect(getDefaultProperties(commit.scenario, commit.module)).toEqual(['consistent']);
    expect(getDefaultProperties(register.scenario, register.module)).toContain('linearizable');
  });
  it('must exist and not be empty', () => {
    const withUnknownProperty = () => fuzz(call.scenario, call.module, { properties: ['luck'] });
    expect(withUnknownProperty).toThrow('has no property "luck".');
    const withoutProperties = () => fuzz(call.scenario, call.module, { properties: [] });
    expect(withoutProperties).toThrow('no property to check.');
  });
});

describe('formatting', () => {
  const noViolation: FuzzScenarioResult = {
    counterexample: null,
    properties: ['consistent'],
    schedules: 5000,
    events: 1,
    undecided: [],
  };
  it('reports the number of schedules without claiming a proof', () => {
    expect(formatFuzzResult(noViolation, 5000)).toBe(
      'No violation of “consistent” in 5,000 schedules. That is no proof.',
    );
    expect(formatFuzzResult(noViolation, 9000)).toContain('The budget ran out before the 9,000 asked for.');
    expect(
      formatFuzzResult(
        { ...noViolation, undecided: [{ property: 'linearizable', reason: 'too long' }] },
        5000,
      ),
    ).toContain('Some runs could not be checked: linearizable: too long');
  });
});
