import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { raft } from './index';
import type { MutantName } from './mutants';
import threeServers from './scenarios/raft-three';

const goal = 'a leader can still be elected';
const servers = ['S1', 'S2', 'S3'];
/** Each server has voted for itself in term 1, and one more election may start. */
const splitVote = schema.parse({
  ...threeServers,
  durable: {
    ...threeServers.durable,
    ...Object.fromEntries(servers.map((id) => [id, { 'term and vote': { currentTerm: 1, votedFor: id } }])),
  },
});

const exploreGoal = (mutant: MutantName | 'none') =>
  exploreScenario(splitVote, raft, {
    variant: { params: { mutant, maxTerm: 2 }, workload: [] },
    goals: [goal],
  });

describe('after a three-way split vote', () => {
  it('a leader can be elected in the next term', () => {
    const { complete, goals } = exploreGoal('none');
    expect(complete).toBe(true);
    expect(goals[goal]).toMatchObject({ holds: true, checked: 1 });
  });
  it('no leader can be elected if servers keep their votes across terms', () => {
    const { complete, goals } = exploreGoal('never-clears-vote');
    expect(complete).toBe(true);
    expect(goals[goal]).toMatchObject({ holds: false, checked: 1, stuck: 1, path: [] });
  });
});
