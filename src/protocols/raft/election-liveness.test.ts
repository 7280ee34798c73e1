/** Elections end with a leader once a majority can communicate. Only timed runs can show that. */

import { describe, expect, it } from 'vitest';
import {
  type ClusterOptions,
  crash,
  cut,
  getPartitionLinks,
  getServerIds,
  heal,
  startCluster,
} from './cluster.fixture';
import { hasServingLeader } from './cluster-state';
import { TERM_AND_VOTE } from './disk';
import type { MutantName } from './mutants';

const SEEDS = [1, 2, 3, 4, 5];
const servers = getServerIds(3);
const allLinks = [...getPartitionLinks(['S1'], 3), ...getPartitionLinks(['S2'], 3)];
/** Each server has voted for itself in term 1. */
const splitVote = Object.fromEntries(
  servers.map((id) => [id, { [TERM_AND_VOTE]: { currentTerm: 1, votedFor: id } }]),
);

describe.each<[string, ClusterOptions]>([
  ['a three-way split vote', { durable: splitVote }],
  ['a split vote, with pre-vote', { durable: splitVote, params: { preVote: true } }],
  ['a split vote and a crash', { durable: splitVote, commands: [crash(0, 'S3')] }],
  [
    'a partition in which each server campaigned alone',
    { commands: [cut(0, allLinks), heal(600, allLinks)] },
  ],
])('after %s', (_, options) => {
  /** Returns the seeds with which a majority follows one leader after two seconds. */
  const findSeedsWithLeader = (mutant: MutantName | 'none') =>
    SEEDS.filter((seed) => {
      const params = { ...options.params, mutant };
      const simulation = startCluster({ ...options, serverCount: 3, params, seed, untilMs: 2000 });
      return hasServingLeader(simulation.run().view());
    });

  it('a leader is elected', () => {
    expect(findSeedsWithLeader('none')).toEqual(SEEDS);
  });
  it('no leader is elected if servers keep their votes across terms', () => {
    expect(findSeedsWithLeader('never-clears-vote')).toEqual([]);
  });
});
