/**
 * Validates the model checker against TwoPhase (Gray and Lamport, 2006) with redelivery, whose state counts
 * are known from TLC, Rumur and Spin. It uses the course's regular implementation of the protocol.
 */

import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import twoPhaseCommitTlaData from '../two-phase-commit-tla/scenarios/two-phase-commit-tla';

const scenario = schema.parse(twoPhaseCommitTlaData);
const module = await loadProtocol('two-phase-commit-tla');
const withManagers = (resourceManagers: number, params: object = {}) => ({
  variant: { params: { resourceManagers, ...params } },
});

describe('state counts', () => {
  it.each([
    [3, 288, 10],
    [4, 1568, 13],
    [5, 8832, 16],
    [6, 50_816, 19],
  ])('with %i resource managers finds the published %i states at depth %i', (n, states, depth) => {
    const result = exploreScenario(scenario, module, withManagers(n));
    expect(result).toMatchObject({ states, depth, complete: true, terminalStates: 0 });
  });
  it('differ without redelivery, where runs terminate', () => {
    const singleDelivery = { ...withManagers(3), bounds: { redelivers: false } };
    const result = exploreScenario(scenario, module, singleDelivery);
    expect(result.complete).toBe(true);
    expect(result.states).not.toBe(288);
    expect(result.terminalStates).toBeGreaterThan(0);
  });
});

describe('the consistency invariant', () => {
  const checks = { properties: ['TCConsistent'] };
  it('is checked in every state, even if no run terminates', () => {
    expect(exploreScenario(scenario, module, { ...withManagers(3), ...checks })).toMatchObject({
      states: 288,
      terminalStates: 0,
      complete: true,
      violations: {},
    });
  });
  it('is violated by a mutant, with a shortest counterexample', () => {
    const full = exploreScenario(scenario, module, {
      ...withManagers(3, { mutant: 'prepared-may-abort' }),
      ...checks,
    });
    const first = exploreScenario(scenario, module, {
      ...withManagers(3, { mutant: 'prepared-may-abort' }),
      ...checks,
      stopAtViolation: true,
    });
    expect(full.complete).toBe(true);
    expect(first.complete).toBe(false);
    expect(first.states).toBeLessThan(full.states);
    expect(first.violations.TCConsistent?.path.length).toBe(full.violations.TCConsistent?.path.length);
    // Three participants prepare and report, the manager commits, one participant commits and another aborts.
    expect(first.violations.TCConsistent?.path).toHaveLength(9);
  });
});
