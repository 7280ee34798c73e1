/** Model-checks one election on three servers. */

import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import type { Invariant } from '#/engine/contracts/module';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import type { NodeId, View } from '#/engine/sim';
import { getServerState } from './cluster.fixture';
import { raft } from './index';
import type { MutantName } from './mutants';
import threeServers from './scenarios/raft-three';

const scenario = schema.parse(threeServers);

/** Explores every schedule of a run without client calls, in which one of `crashableNodes` may crash. */
const explore = (crashableNodes: readonly string[], mutant: MutantName | 'none' = 'none') =>
  exploreScenario(scenario, raft, {
    bounds: crashableNodes.length === 0 ? {} : { maxCrashes: 1, mayCrash: crashableNodes as NodeId[] },
    variant: { params: { mutant }, workload: [] },
    properties: Object.keys(raft.invariants ?? {}),
  });

/** False invariants, with which the model checker finds the states in which each of three servers leads. */
const leaderProbes: Readonly<Record<string, Invariant>> = Object.fromEntries(
  ['S1', 'S2', 'S3'].map((id) => [
    `${id} never leads`,
    {
      description: `${id} is not the leader.`,
      property: 'election safety',
      holds: (view: View) => getServerState(view, id).role !== 'leader',
    },
  ]),
);

describe('every schedule of one election', () => {
  it('is safe, and can elect any server', () => {
    const result = explore([]);
    expect(result).toMatchObject({ states: 14_023, complete: true });
    expect(result.violations).toEqual({});
    const properties = Object.keys(leaderProbes);
    const probed = exploreScenario(
      scenario,
      { ...raft, invariants: leaderProbes },
      { variant: { workload: [] }, properties },
    );
    expect(Object.keys(probed.violations)).toEqual(properties);
  });
  it('is safe with a crash of S3 only if votes are persisted', () => {
    const correct = explore(['S3']);
    expect(correct.complete).toBe(true);
    expect(correct.violations).toEqual({});
    const { violations } = explore(['S3'], 'forgets-vote');
    expect(Object.keys(violations)).toEqual(['no term is recorded by two leaders']);
  });
});
