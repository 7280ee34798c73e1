import { describe, expect, it } from 'vitest';
import { scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import raftThreeData from '#/protocols/raft/scenarios/raft-three';
import type { Claim } from '../schema/claim';
import { claim as schema } from '../schema/claim';
import { verifySurvives } from './claims';
import { ScenarioRunner } from './scenario-runner';

const runner = new ScenarioRunner(scenario.parse(raftThreeData), await loadProtocol('raft'));

const createClaim = (change: object = {}) =>
  schema.parse({
    id: 'survives',
    kind: 'survives',
    text: 'It comes through.',
    properties: ['election safety', 'log matching', 'leader completeness', 'state-machine safety'],
    schedules: 20,
    seed: 1,
    ...change,
  }) as Extract<Claim, { kind: 'survives' }>;

describe('survives claim', () => {
  it('reports the number of runs and that this is not a proof', () => {
    expect(verifySurvives(runner, createClaim())).toEqual({
      verdict: 'passed',
      detail: expect.stringMatching(/^Tried 20 runs with random faults, from seed 1: .* That is no proof\.$/),
    });
  });
  it('fails and names the violating fault schedule', () => {
    const { verdict, detail } = verifySurvives(
      runner,
      createClaim({
        variant: { params: { mutant: 'does-not-step-down' } },
        properties: ['election safety'],
        schedules: 100,
      }),
    );
    expect(verdict).toBe('failed');
    expect(detail).toMatch(/“election safety” is broken in fault schedule \d+\./);
  });
  it('throws for an unknown property', () => {
    expect(() => verifySurvives(runner, createClaim({ properties: ['luck'] }))).toThrow(/no property "luck"/);
  });
});
