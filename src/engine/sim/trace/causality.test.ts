import { describe, expect, it } from 'vitest';
import { a, b, createScriptedRun } from '../testing/scripted-run.fixture';
import { findPredecessors } from './causality';
import type { Entry } from './entry';

function findCausalPast(trace: readonly Entry[], id: number): ReadonlySet<number> {
  const predecessors = findPredecessors(trace);
  const past = new Set(predecessors[id]);
  for (const entry of past) for (const predecessor of predecessors[entry] ?? []) past.add(predecessor);
  return past;
}

/** Returns how entry `a` is ordered relative to entry `b`. */
function getCausalRelation(trace: readonly Entry[], a: number, b: number) {
  if (a === b) return 'same';
  if (findCausalPast(trace, b).has(a)) return 'before';
  return findCausalPast(trace, a).has(b) ? 'after' : 'concurrent';
}

describe('happens-before', () => {
  const { trace } = createScriptedRun(
    [
      [0, 'a', ['send', 'b', 'x', [['send', 'c', 'y']]]],
      [1_000, 'c', ['note', 'alone']],
    ],
    { nodes: 'abc' },
  ).run();
  const findEntryId = (type: string, kind?: string) =>
    trace.find((e) => e.type === type && (kind === undefined || ('kind' in e && e.kind === kind)))
      ?.id as number;

  it('follows messages across any number of hops', () => {
    expect(getCausalRelation(trace, findEntryId('sent', 'x'), findEntryId('delivered', 'y'))).toBe('before');
    expect(getCausalRelation(trace, findEntryId('delivered', 'y'), findEntryId('sent', 'x'))).toBe('after');
    expect(getCausalRelation(trace, findEntryId('note'), findEntryId('sent', 'x'))).toBe('concurrent');
    expect(getCausalRelation(trace, findEntryId('note'), findEntryId('delivered', 'y'))).toBe('before');
    expect(getCausalRelation(trace, 3, 3)).toBe('same');
  });

  it('orders the hold, release, duplication and delivery of a message', () => {
    const hi = { from: a, to: b, kind: 'hi', nth: 1 };
    const simulation = createScriptedRun([[0, 'a', ['send', 'b', 'hi']]]).run(0);
    const verbs = ['hold', 'release', 'duplicate'] as const;
    for (const [i, verb] of verbs.entries()) simulation.apply({ verb, message: hi }, 1_000 * (i + 1));
    const runTrace = simulation.run().trace;
    const findId = (type: string, copy: number) =>
      runTrace.find((e) => e.type === type && 'copy' in e && e.copy === copy)?.id as number;
    expect(getCausalRelation(runTrace, findId('held', 0), findId('released', 0))).toBe('before');
    expect(getCausalRelation(runTrace, findId('released', 0), findId('duplicated', 1))).toBe('before');
    expect(getCausalRelation(runTrace, findId('released', 0), findId('delivered', 0))).toBe('before');
    expect(getCausalRelation(runTrace, findId('duplicated', 1), findId('delivered', 1))).toBe('before');
  });

  it('only has predecessors with lower ids', () => {
    for (const [i, list] of findPredecessors(trace).entries())
      for (const p of list) expect(p).toBeLessThan(i);
  });
});
