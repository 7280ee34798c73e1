/** Hand-written fault schedules for mutants that random faults rarely expose. */

import { describe, expect, it } from 'vitest';
import { checkHistory } from '#/engine/checkers';
import { buildHistory } from '#/engine/results/build-operation-history';
import { type Command, extractOperations, type LinkRef, nodeId } from '#/engine/sim';
import {
  type ClusterOptions,
  cut,
  findBrokenInvariants,
  heal,
  restart,
  runCluster,
  type TimedCommand,
} from './cluster.fixture';
import { raft } from './index';
import type { MutantName } from './mutants';
import { mutants } from './mutants';

/** Returns the directed links from each source to each target. */
const getOneWayLinks = (sources: readonly string[], targets: readonly string[]): LinkRef[] =>
  sources.flatMap((a) => targets.map((b) => ({ from: nodeId(a), to: nodeId(b) })));
const getTwoWayLinks = (sources: readonly string[], targets: readonly string[]): LinkRef[] => [
  ...getOneWayLinks(sources, targets),
  ...getOneWayLinks(targets, sources),
];

function checkRun(options: ClusterOptions, params: ClusterOptions['params'] = {}) {
  const result = runCluster({ ...options, params: { ...options.params, ...params } });
  const operations = extractOperations(result.simulation.trace);
  const history = buildHistory('schedule', operations, raft);
  const verdict = history && checkHistory(history, 'cas-register', 'linearizable').verdict;
  const safetyViolations = findBrokenInvariants(result.view);
  return {
    results: result.results,
    violations: verdict === 'violated' ? [...safetyViolations, 'linearizable'] : safetyViolations,
  };
}

const setDrift = (atMs: number, node: string, driftPpm: number): TimedCommand => [
  atMs,
  { verb: 'clock', node: nodeId(node), driftPpm } as Command,
];

/**
 * S2 crashes after acknowledging Alice's entry but before persisting it (correct Raft does these in the
 * opposite order). S2 and S3 then continue without S1.
 */
const crashAfterAck: ClusterOptions = {
  serverCount: 3,
  seed: 5,
  durable: { alice: { home: 'S1' }, bob: { home: 'S2' } },
  calls: [
    [820, 'alice', 'write', 1],
    [1500, 'bob', 'read'],
  ],
  script: [
    {
      when: { type: 'persisted', node: 'S1', key: 'log', nth: 2 },
      command: { verb: 'crash', node: nodeId('S2'), disk: 'kept', afterEffect: 2, on: 'AppendEntries' },
    },
  ],
  commands: [
    cut(700, getTwoWayLinks(['S3'], ['S1'])),
    cut(900, getTwoWayLinks(['S1'], ['S2'])),
    restart(950, 'S2'),
  ],
  untilMs: 4000,
};

/** Replies to S1 are slow. After its outgoing links are cut, replies still in flight extend its lease. */
const slowReplies: ClusterOptions = {
  serverCount: 3,
  seed: 17,
  params: { electionMinUs: 300_000, electionMaxUs: 360_000, retryUs: 50_000 },
  durable: { alice: { home: 'S1' }, bob: { home: 'S2' } },
  calls: [
    [600, 'bob', 'write', 1],
    [1250, 'bob', 'write', 2],
    [1690, 'alice', 'read'],
  ],
  commands: [
    [
      800,
      {
        verb: 'rule',
        links: getOneWayLinks(['S2', 'S3'], ['S1']),
        rules: { latency: { profile: 'constant', us: 250_000 } },
      },
    ],
    cut(1200, [...getOneWayLinks(['S1'], ['S2', 'S3']), ...getTwoWayLinks(['alice'], ['S2', 'S3'])]),
  ],
  untilMs: 3000,
};

/** S1's clock is slow and the others are fast, all within the 20% bound. */
const skewedClocks: ClusterOptions = {
  serverCount: 3,
  seed: 5,
  params: { electionMinUs: 600_000, electionMaxUs: 660_000, retryUs: 50_000, driftBoundPercent: 20 },
  durable: { alice: { home: 'S1' }, bob: { home: 'S2' } },
  calls: [
    [1500, 'bob', 'write', 1],
    [2010, 'bob', 'write', 2],
    [2640, 'alice', 'read'],
  ],
  commands: [
    setDrift(1900, 'S1', -190_000),
    setDrift(1900, 'S2', 190_000),
    setDrift(1900, 'S3', 190_000),
    cut(2000, getTwoWayLinks(['S1', 'alice'], ['S2', 'S3'])),
  ],
  untilMs: 4000,
};

/**
 * Ongaro's counterexample (raft-dev, 10 July 2015), starting with members S1 to S4. S1 adds S5, but
 * replicates the change only to S5. Then S2 or S3 is elected and removes S1, but only those two store that
 * change. The two majorities are disjoint.
 */
const disjointMajorities: ClusterOptions = {
  seed: 5,
  durable: {
    ...Object.fromEntries(
      ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) => [id, { members: ['S1', 'S2', 'S3', 'S4'] }]),
    ),
    alice: { home: 'S1' },
    bob: { home: 'S2' },
  },
  calls: [
    [810, 'alice', 'add', 'S5'],
    [1500, 'bob', 'remove', 'S1'],
    [1800, 'bob', 'write', 7],
    [3300, 'alice', 'write', 9],
  ],
  script: [
    {
      when: { type: 'persisted', key: 'leaderships', nth: 2 },
      command: { verb: 'cut', links: getTwoWayLinks(['S4'], ['S2', 'S3']) },
    },
  ],
  commands: [
    cut(800, getTwoWayLinks(['S1', 'S5', 'alice'], ['S2', 'S3', 'S4'])),
    cut(800, getTwoWayLinks(['bob'], ['S1', 'S4', 'S5'])),
    heal(2300, getTwoWayLinks(['S1', 'S5', 'alice'], ['S4'])),
  ],
  untilMs: 6000,
};

describe('scripted fault schedules', () => {
  it.each<[MutantName, ClusterOptions]>([
    ['replies-before-persisting', crashAfterAck],
    ['lease-starts-at-reply', slowReplies],
    ['lease-without-margin', skewedClocks],
    ['reconfigures-before-commit', disjointMajorities],
  ])('catch %s and pass correct Raft', (mutant, options) => {
    const params = raft.mutants?.[mutant]?.params ?? {};
    expect(checkRun(options, params).violations).toEqual([]);
    expect(checkRun(options, { ...params, mutant }).violations).toContain(mutants[mutant].breaks);
  });
});
