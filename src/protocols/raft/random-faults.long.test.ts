/** Under random faults, correct Raft satisfies the properties of Figure 3 and the mutants violate them. */

import { describe, expect, it } from 'vitest';
import { withConsistencyChecker } from '#/engine/results/consistency-checker';
import { extractOperations, Simulation } from '#/engine/sim';
import { judgeSimulation } from '../judge-simulation.fixture';
import { findBrokenInvariants } from './cluster.fixture';
import { hasServingLeader } from './cluster-state';
import { formatLogs } from './format-cluster.fixture';
import { raft } from './index';
import type { MutantName } from './mutants';
import { mutants } from './mutants';
import { createFaultyConfig, type FaultOptions } from './random-faults.fixture';

// These tests perform many runs, possibly on a loaded machine.
const module = withConsistencyChecker(raft);
const RUNS = 50;
/** Elections are so frequent that messages from one overlap the next. */
const fastTimeouts = { electionMinUs: 50_000, electionMaxUs: 100_000, heartbeatUs: 20_000 };

/** Returns the properties violated at the end of a run, and counts of operation outcomes. */
function checkRun(
  seed: number,
  options: FaultOptions,
): { violations: string[]; ok: number; unknown: number } {
  const simulation = new Simulation(createFaultyConfig(seed, options), raft.protocol, { history: [] }).run();
  const operations = extractOperations(simulation.trace);
  const view = simulation.view();
  const { violated } = judgeSimulation(simulation, module);
  // An invariant may only be broken together with its property.
  expect(violated).toEqual(expect.arrayContaining(findBrokenInvariants(view)));
  const violations = [...violated, ...(hasServingLeader(view) ? [] : ['a leader serves'])];
  const ok = operations.filter((op) => op.outcome === 'ok').length;
  return { violations, ok, unknown: operations.length - ok };
}

describe(`all properties hold in ${RUNS} random fault schedules`, () => {
  it.each<[string, FaultOptions]>([
    ['default parameters', {}],
    [
      'three servers with short timeouts, one entry at a time',
      { serverCount: 3, extraFaults: 15, params: { ...fastTimeouts, maxEntries: 1 } },
    ],
    ['pre-vote, CheckQuorum and leases', { params: { preVote: true, checkQuorum: true, reads: 'lease' } }],
    ['pre-vote and reads through the log', { params: { preVote: true, reads: 'log' } }],
    ['snapshots', { extraFaults: 8, params: { snapshotEvery: 3 } }],
    ['lease reads, clocks that drift within the bound', { driftPpm: 9_000, params: { reads: 'lease' } }],
    ['read index, large clock drift', { driftPpm: 200_000 }],
    [
      'membership changes, with pre-vote and snapshots',
      { changesMembers: true, params: { preVote: true, snapshotEvery: 4 } },
    ],
  ])('%s', (_, options) => {
    let [ok, unknown] = [0, 0];
    for (let seed = 1; seed <= RUNS; seed++) {
      const run = checkRun(seed, options);
      expect({ seed, violations: run.violations }).toEqual({ seed, violations: [] });
      ok += run.ok;
      unknown += run.unknown;
    }
    // The faults had an effect, and enough operations succeeded to make the check meaningful.
    expect(ok).toBeGreaterThan(RUNS * 8);
    expect(unknown).toBeGreaterThan(RUNS / 10);
  });
});

describe('random fault schedules', () => {
  const threeFastServers: FaultOptions = { serverCount: 3, extraFaults: 20, params: fastTimeouts };
  it.each<[MutantName, number, FaultOptions]>([
    [
      'forgets-vote',
      949,
      {
        ...threeFastServers,
        extraFaults: 30,
        crashTriggers: ['RequestVote'],
        params: { ...fastTimeouts, electionMaxUs: 90_000 },
      },
    ],
    [
      'counts-old-terms',
      105,
      { extraFaults: 20, crashTriggers: ['AppendEntries', 'Appended', 'Vote'], params: fastTimeouts },
    ],
    ['votes-for-any-log', 2, threeFastServers],
    ['counts-reachable', 2, threeFastServers],
    ['does-not-step-down', 4, threeFastServers],
    ['accepts-old-leaders', 271, threeFastServers],
    ['truncates-on-every-append', 40, threeFastServers],
    ['counts-votes-twice', 2, { extraFaults: 10 }],
    ['counts-late-votes', 15, threeFastServers],
    ['clears-vote-on-following', 29, threeFastServers],
    ['never-clears-vote', 1, threeFastServers],
    ['commits-unmatched-entries', 2, threeFastServers],
    ['reads-without-quorum', 19, threeFastServers],
    ['skips-the-no-op', 6, threeFastServers],
    ['reapplies-retries', 28, threeFastServers],
  ])('catch %s and pass correct Raft', (mutant, seed, options) => {
    const params = { ...options.params, ...raft.mutants?.[mutant]?.params };
    expect(checkRun(seed, { ...options, params }).violations).toEqual([]);
    const { violations } = checkRun(seed, { ...options, params: { ...params, mutant } });
    expect(violations).toContain(mutants[mutant].breaks);
  });
  it.each<[MutantName, number, RegExp]>([
    ['does-not-step-down', 4, /^Term 3 had two leaders: S\d and S\d\.$/],
    ['votes-for-any-log', 2, /^S\d led term \d+ without /],
    ['commits-unmatched-entries', 2, /^Two different entries were applied as entry \d+\.$/],
  ])('explain the violation by %s', (mutant, seed, pattern) => {
    const options = { ...threeFastServers, params: { ...fastTimeouts, mutant } };
    const simulation = new Simulation(createFaultyConfig(seed, options), raft.protocol, {
      history: [],
    }).run();
    expect(judgeSimulation(simulation, module).findViolation(mutants[mutant].breaks)).toMatch(pattern);
  });
});

it.each([1, 2, 3])(
  'a run with random faults is unaffected by JSON round trips of its state (seed %i)',
  (seed) => {
    const config = createFaultyConfig(seed, {
      params: { snapshotEvery: 4, preVote: seed === 2 },
      changesMembers: seed === 3,
    });
    const baseline = new Simulation(config, raft.protocol).run();
    const restored = new Simulation(config, raft.protocol);
    for (let i = 1; restored.next(); i++) {
      if (i % 10 === 0) restored.restore(JSON.parse(JSON.stringify(restored.checkpoint())));
    }
    expect(restored.digest).toBe(baseline.digest);
    expect(formatLogs(restored.view())).toBe(formatLogs(baseline.view()));
  },
);
