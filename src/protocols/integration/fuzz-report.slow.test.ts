import { describe, expect, it } from 'vitest';
import {
  createFuzzReport,
  type FuzzReport,
  type FuzzReportBudget,
  getViolatedGuarantees,
} from '#/engine/analysis/fuzz-report';
import type { ProtocolModule } from '#/engine/contracts';
import { getScenarioProperties } from '#/engine/results/properties';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import highLoad from '../cascade/high-load.fixture';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

const smallBudget: FuzzReportBudget = { schedules: 40, events: 60_000, eventsPerRun: 5_000, states: 5_000 };

async function loadWithProtocol(name: string) {
  const scenario = await loadScenario(name);
  return { scenario, module: await loadProtocol(scenario.protocol) };
}

const commit = await loadWithProtocol('two-phase-commit-tla');
const createReport = ({ scenario, module }: { scenario: Scenario; module: ProtocolModule }): FuzzReport =>
  createFuzzReport(scenario, module, smallBudget);
const reportWithMutant = (mutant: string): FuzzReport => {
  const bounds = { ...commit.scenario.explore, params: { ...commit.scenario.explore?.params, mutant } };
  const scenario = { ...commit.scenario, params: { ...commit.scenario.params, mutant }, explore: bounds };
  return createReport({ scenario: scenario as Scenario, module: commit.module });
};

describe('createFuzzReport', () => {
  it('reports the schedules passed and the states explored', () => {
    const { properties, exploration, truncatedAtUs } = createReport(commit);
    expect(properties).toEqual([
      {
        property: 'consistent',
        isGuaranteed: true,
        schedules: 40,
        violatedBy: null,
        hasUndecided: false,
        link: null,
      },
    ]);
    expect(exploration).toMatchObject({ states: 288, complete: true, redelivers: true, violated: [] });
    expect(truncatedAtUs).toBeNull();
    expect(getViolatedGuarantees(createReport(commit))).toEqual([]);
  });

  it('is deterministic', () => {
    expect(createReport(commit)).toEqual(createReport(commit));
  });

  it('skips model checking if the protocol reads clocks, but propagates other errors', async () => {
    const { scenario, module } = await loadWithProtocol('raft-three');
    const explore = { ...scenario.explore, params: { ...scenario.explore?.params, reads: 'lease' } };
    const leaseScenario = { ...scenario, explore } as Scenario;
    expect(createFuzzReport(leaseScenario, module, { ...smallBudget, schedules: 1 }).exploration).toBeNull();
    const unknownNode = { ...scenario, explore: { ...scenario.explore, mayCrash: ['nobody'] } } as Scenario;
    expect(() => createFuzzReport(unknownNode, module, { ...smallBudget, schedules: 1 })).toThrow('nobody');
  });

  it('marks an exploration that hit its budget as incomplete', () => {
    const { scenario, module } = commit;
    const { exploration } = createFuzzReport(scenario, module, { ...smallBudget, states: 100 });
    expect(exploration).toMatchObject({ states: 100, complete: false });
  });
});

describe('protocol with a bug', () => {
  // Makes a mutant the protocol's default, as if the bug had been introduced by accident.
  const withDefaultMutant = (mutant: string): ProtocolModule => {
    const { protocol, ...rest } = commit.module;
    return { ...rest, protocol: { ...protocol, params: { ...protocol.params, mutant } } };
  };

  it.each(['counts-duplicates', 'majority-is-enough', 'prepared-may-abort', 'forgets'])(
    'violates a guarantee: %s',
    (mutant) => {
      const { scenario } = commit;
      const report = createFuzzReport(scenario, withDefaultMutant(mutant), {
        ...smallBudget,
        schedules: 500,
        events: 500_000,
      });
      expect(getViolatedGuarantees(report)).toEqual(['consistent']);
    },
  );

  it('guarantees nothing if the scenario selects the mutant', () => {
    const [mutant = ''] = Object.keys(commit.module.mutants ?? {});
    const report = reportWithMutant(mutant);
    expect(report.properties.map(({ isGuaranteed }) => isGuaranteed)).toEqual([false]);
    expect(getViolatedGuarantees(report)).toEqual([]);
  });
});

describe('informational properties', () => {
  it('are reported with the violating schedule and a link', async () => {
    const register = await loadWithProtocol('register');
    const { properties } = createReport(register);
    expect(properties).toMatchObject([
      { property: 'linearizable', isGuaranteed: false, schedules: 0, violatedBy: 1 },
    ]);
    const content = { scenarios: { register: register.scenario } } as never;
    const linkResult = await openLink(properties[0]?.link as string, content, loadProtocol);
    expect(linkResult).toMatchObject({ ok: true });
    expect(getViolatedGuarantees(createReport(register))).toEqual([]);
  });

  it('do not reduce the schedules run for other properties', async () => {
    const { scenario, module } = await loadWithProtocol('register');
    const checks = ['a confirmed write is kept'];
    const { properties } = createReport({ scenario: { ...scenario, checks }, module });
    const schedules = Object.fromEntries(properties.map((entry) => [entry.property, entry.schedules]));
    expect(schedules).toEqual({
      'a confirmed write is kept': 40,
      linearizable: 0,
    });
  });

  it('are absent if the scenario has no properties', async () => {
    const { scenario, module } = await loadWithProtocol('home');
    expect(getScenarioProperties(scenario, module)).toEqual({ guaranteed: [], informational: [] });
    expect(createReport({ scenario, module })).toMatchObject({
      properties: [],
      events: 0,
      exploration: null,
    });
  });
});

it('gives mutant scenarios a smaller budget', async () => {
  const { properties } = createReport(await loadWithProtocol('raft-pair'));
  expect(properties.map(({ schedules, violatedBy }) => [schedules, violatedBy])).toEqual(
    properties.map(() => [8, null]),
  );
});

it('truncates long runs and fits the schedules to the event budget', async () => {
  const scenario = schema.parse(highLoad);
  const module = await loadProtocol(scenario.protocol);
  const checks = ['service resumes'];
  const { properties, truncatedAtUs, events } = createReport({ scenario: { ...scenario, checks }, module });
  expect(truncatedAtUs).toBeGreaterThan(0);
  expect(truncatedAtUs).toBeLessThan(scenario.stop.atUs);
  expect(properties.map(({ schedules, violatedBy }) => [schedules, violatedBy])).toEqual([[12, null]]);
  expect(events).toBeLessThan(2 * smallBudget.events);
});
