import { describe, expect, it } from 'vitest';
import { checkHistory } from '#/engine/checkers';
import { buildHistory } from '#/engine/results/build-operation-history';
import { runToEnd } from '#/engine/runs/finished-run';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { findBrokenInvariants } from './cluster.fixture';
import { raft } from './index';
import lease from './scenarios/raft-lease';

describe('lease reads', () => {
  const scenario = schema.parse(lease);
  const checkLinearizability = (variant: Variant) => {
    const history = buildHistory('lease', runToEnd(scenario, raft, variant).operations, raft);
    return history && checkHistory(history, 'cas-register', 'linearizable').verdict;
  };
  const withDrift = (driftPpm: number) => ({
    script: [{ at: 850_000, command: { verb: 'clock', node: 'S1', driftPpm } as never }],
  });
  it('are linearizable while drift is within the bound', () => {
    expect(checkLinearizability({})).toBe('ok');
    expect(checkLinearizability(withDrift(-10_000))).toBe('ok');
    expect(checkLinearizability(withDrift(10_000))).toBe('ok');
  });
  it('are stale when the leader’s clock is slower than the bound', () => {
    expect(checkLinearizability(withDrift(-500_000))).toBe('violated');
    // Only reads are affected: the log's safety properties still hold.
    const { view } = runToEnd(scenario, raft, withDrift(-500_000));
    expect(findBrokenInvariants(view)).toEqual([]);
  });
  it('tolerate the drift with a wider bound, as do ReadIndex reads', () => {
    expect(checkLinearizability({ ...withDrift(-500_000), params: { driftBoundPercent: 50 } })).toBe('ok');
    expect(checkLinearizability({ ...withDrift(-500_000), params: { reads: 'read index' } })).toBe('ok');
  });
});
