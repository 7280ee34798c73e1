/** Runs the scenarios for Figures 7 and 8 of the Raft paper. */

import { describe, expect, it } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { Simulation, type View } from '#/engine/sim';
import { findBrokenInvariants, getElections } from './cluster.fixture';
import { formatCommitIndexes, formatLogs } from './format-cluster.fixture';
import { raft } from './index';
import figure7 from './scenarios/raft-figure-7';
import figure8 from './scenarios/raft-figure-8';

const findViolations = (view: View): string[] => findBrokenInvariants(view);
const getLogs = (view: View): string[] => formatLogs(view).split(', ');

describe('figure 7', () => {
  const scenario = schema.parse(figure7);
  it('elects the leader in term 8 with the votes of servers whose logs are not ahead', () => {
    const { trace } = runToEnd(scenario, raft);
    expect(getElections(trace)).toEqual(['leader 8']);
    const votes = trace.flatMap((e) =>
      e.type === 'delivered' && e.kind === 'Vote' && (e.body as { voteGranted: boolean }).voteGranted
        ? [e.from]
        : [],
    );
    expect([...votes].sort()).toEqual(['a', 'b', 'e', 'f']);
  });
  it('overwrites every follower’s log and only appends to the leader’s', () => {
    const { trace, view } = runToEnd(scenario, raft);
    const terms = '1 1 1 4 4 5 5 6 6 6 8';
    expect(getLogs(view)).toEqual(scenario.nodes.map(({ id }) => `${id} ${terms}`));
    expect(formatCommitIndexes(view)).toBe(scenario.nodes.map(({ id }) => `${id} 11`).join(', '));
    expect(findViolations(view)).toEqual([]);
    const leaderAppends = trace.flatMap((e) =>
      e.type === 'persisted' && e.node === 'leader' && e.key === 'log' ? [e.append] : [],
    );
    expect(leaderAppends).toEqual([true]);
  });
  it('backs up by terms (§5.3): one rejection for missing entries and one per conflicting term', () => {
    // A long heartbeat interval prevents resends.
    const { trace } = runToEnd(scenario, raft, { knobs: { heartbeat: 500 } });
    const countRejections = (id: string) =>
      trace.filter(
        (e) =>
          e.type === 'delivered' &&
          e.from === id &&
          e.kind === 'Appended' &&
          !(e.body as { success: boolean }).success,
      ).length;
    const counts = Object.fromEntries(['a', 'b', 'c', 'd', 'e', 'f'].map((id) => [id, countRejections(id)]));
    expect(counts).toEqual({ a: 1, b: 1, c: 0, d: 0, e: 2, f: 2 });
  });
});

describe('figure 8', () => {
  const scenario = schema.parse(figure8);
  const runFigure8 = (variant: Variant = {}) => {
    const run = runToEnd(scenario, raft, variant);
    const crashAtUs = run.trace.find((e) => e.type === 'crashed' && e.node === 'S1')?.at ?? 0;
    const viewAtCrash = new Simulation(buildConfig(scenario, raft, variant), raft.protocol)
      .run(crashAtUs)
      .view();
    return { ...run, viewAtCrash };
  };
  it('leaves the term-2 entry uncommitted on a majority when S1 crashes', () => {
    const { viewAtCrash, trace } = runFigure8();
    expect(getElections(trace)).toEqual(['S1 4', 'S5 5']);
    expect(getLogs(viewAtCrash)).toEqual(['S1 1 2 4', 'S2 1 2', 'S3 1 2', 'S4 1 2', 'S5 1 3']);
    expect(formatCommitIndexes(viewAtCrash)).toBe('S1 down, S2 0, S3 0, S4 0, S5 0');
    expect(viewAtCrash.nodes.find(({ id }) => id === 'alice')?.label).toBe('waits: write 2.2');
  });
  it('lets S5 overwrite the entry safely, and appends Alice’s retry again', () => {
    const { view } = runFigure8();
    expect(getLogs(view)).toEqual(['S1 1 3 5 5', 'S2 1 3 5 5', 'S3 1 3 5 5', 'S4 1 3 5 5', 'S5 1 3 5 5']);
    expect(findViolations(view)).toEqual([]);
  });
  it('loses an acknowledged write with the counts-old-terms mutant', () => {
    const { viewAtCrash, view } = runFigure8({ knobs: { mutant: 'counts-old-terms' } });
    expect(viewAtCrash.nodes.find(({ id }) => id === 'alice')?.label).toBe('write 2.2: done');
    expect(getLogs(view)[0]).toBe('S1 1 3 5');
    expect(findViolations(view)).toEqual(['leader completeness', 'state-machine safety']);
  });
  it('prevents S5 from winning once a current-term entry is on a majority (Figure 8e)', () => {
    // S1 stays connected to S3 and S4, and crashes only after they have its term-4 entry.
    const script = (scenario.script ?? []).flatMap((item): NonNullable<Scenario['script']> => {
      const { command } = item;
      if (command.verb === 'cut' && command.links.length === 1) return [];
      return command.verb === 'crash' && command.node === 'S1'
        ? [{ ...item, afterUs: 60_000 } as typeof item]
        : [item];
    });
    const { trace, view } = runToEnd({ ...scenario, script, workload: [] }, raft);
    const [first, second = ''] = getElections(trace);
    expect(first).toBe('S1 4');
    expect(second).toMatch(/^S[34] \d/);
    expect(getLogs(view)[4]).toMatch(/^S5 1 2 4/);
    expect(findViolations(view)).toEqual([]);
  });
});
