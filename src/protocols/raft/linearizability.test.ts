import { describe, expect, it } from 'vitest';
import { checkHistory } from '#/engine/checkers';
import { buildHistory, getHistoryObject } from '#/engine/results/build-operation-history';
import { extractOperations } from '#/engine/sim';
import { crash, cut, getPartitionLinks, heal, type Params, restart, runCluster } from './cluster.fixture';
import { raft } from './index';

const minority = getPartitionLinks(['S1', 'S2']);
const faults = [cut(950, minority), heal(1500, minority), crash(1600, 'S3'), restart(1900, 'S3')];

describe('five servers stay linearizable through a partition and a crash', () => {
  it.each<[string, Params]>([
    ['with default parameters', {}],
    ['with pre-vote', { preVote: true }],
    ['with lease reads', { reads: 'lease' }],
    ['with reads through the log', { reads: 'log' }],
    ['with snapshots', { snapshotEvery: 2 }],
  ])('%s', (_, params) => {
    const { simulation, results, violations } = runCluster({
      params,
      calls: [
        [400, 'alice', 'write', 1],
        [460, 'bob', 'read'],
        [800, 'alice', 'cas', [1, 2]],
        [900, 'bob', 'read'],
        [1000, 'bob', 'write', 7],
        [1800, 'alice', 'read'],
        [1800, 'bob', 'cas', [8, 9]],
      ],
      commands: faults,
    });
    const values = ['1', '1', 'true', '2', '7', '7', 'false'];
    expect(results).toEqual(values.map((value) => `ok value ${value}`));
    expect(violations).toEqual([]);
    const history = buildHistory('run', extractOperations(simulation.trace), raft);
    expect(
      history && checkHistory(history, getHistoryObject(raft) ?? 'register', 'linearizable').verdict,
    ).toBe('ok');
  });
});
