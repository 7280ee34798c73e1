import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Simulation } from '../runtime/simulation';
import { ring, ringConfig } from '../testing/ring';
import { a, b, createScriptedRun } from '../testing/scripted-run';
import { causalFuture, causalPast, causalRelation, findPredecessors } from './causality';
import { countMatches, findMatch, matchesPattern } from './pattern';

describe('happens-before', () => {
  const { trace } = createScriptedRun(
    [
      [0, 'a', ['send', 'b', 'x', [['send', 'c', 'y']]]],
      [1_000, 'c', ['note', 'alone']],
    ],
    { nodes: 'abc' },
  ).run();
  const id = (type: string, kind?: string) =>
    trace.find((e) => e.type === type && (kind === undefined || ('kind' in e && e.kind === kind)))
      ?.id as number;

  it('follows messages across any number of hops', () => {
    expect(causalRelation(trace, id('sent', 'x'), id('delivered', 'y'))).toBe('before');
    expect(causalRelation(trace, id('delivered', 'y'), id('sent', 'x'))).toBe('after');
    expect(causalRelation(trace, id('note'), id('sent', 'x'))).toBe('concurrent');
    expect(causalRelation(trace, id('note'), id('delivered', 'y'))).toBe('before');
    expect(causalRelation(trace, 3, 3)).toBe('same');
  });

  it('orders the hold, release, duplication and delivery of a message', () => {
    const hi = { from: a, to: b, kind: 'hi', nth: 1 };
    const simulation = createScriptedRun([[0, 'a', ['send', 'b', 'hi']]]).run(0);
    const verbs = ['hold', 'release', 'duplicate'] as const;
    for (const [i, verb] of verbs.entries()) simulation.apply({ verb, message: hi }, 1_000 * (i + 1));
    const run = simulation.run().trace;
    const findId = (type: string, copy: number) =>
      run.find((e) => e.type === type && 'copy' in e && e.copy === copy)?.id as number;
    expect(causalRelation(run, findId('held', 0), findId('released', 0))).toBe('before');
    expect(causalRelation(run, findId('released', 0), findId('duplicated', 1))).toBe('before');
    expect(causalRelation(run, findId('released', 0), findId('delivered', 0))).toBe('before');
    expect(causalRelation(run, findId('duplicated', 1), findId('delivered', 1))).toBe('before');
  });

  it('equals the transitive closure of the direct predecessors on any run', () => {
    fc.assert(
      fc.property(fc.integer(), fc.nat(200), (seed, offset) => {
        const run = new Simulation(ringConfig(seed, 60), ring).run().trace;
        const predecessors = findPredecessors(run);
        const target = offset % run.length;
        // Reference implementation: iterate to a fixed point.
        const closure = new Set<number>();
        for (let hasGrown = true; hasGrown; ) {
          hasGrown = false;
          for (const e of run) {
            const reached = e.id === target || closure.has(e.id);
            for (const p of reached ? (predecessors[e.id] ?? []) : []) {
              if (!closure.has(p)) hasGrown = Boolean(closure.add(p));
            }
          }
        }
        expect(causalPast(run, target, predecessors)).toEqual(closure);
        for (const p of closure) expect(causalFuture(run, p, predecessors)).toContain(target);
        expect(causalFuture(run, target, predecessors).size + closure.size).toBeLessThan(run.length);
      }),
      { numRuns: 60 },
    );
  });

  it('only has predecessors with lower ids', () => {
    for (const [i, list] of findPredecessors(trace).entries())
      for (const p of list) expect(p).toBeLessThan(i);
  });
});

describe('patterns', () => {
  const { trace } = createScriptedRun([
    [0, 'a', ['send', 'b', 'x'], ['persist', 'k', 1], ['after', 't', 5]],
    [50, 'a', ['send', 'b', 'x'], ['stay open'], ['after', 'u', 5, [['complete', 'unknown']]]],
  ]).run();

  it('match entries that have all the given fields', () => {
    expect(countMatches({ type: 'sent' }, trace)).toBe(2);
    expect(countMatches({ type: 'sent', kind: 'x', from: 'a', to: 'b' }, trace)).toBe(2);
    expect(countMatches({ type: 'sent', to: 'a' }, trace)).toBe(0);
    expect(countMatches({ type: 'persisted', key: 'k' }, trace)).toBe(1);
    expect(countMatches({ type: 'timer fired', name: 'u' }, trace)).toBe(1);
    expect(countMatches({ type: 'completed', outcome: 'unknown', seen: 'timeout' }, trace)).toBe(1);
    expect(countMatches({ type: 'completed', outcome: 'unknown', seen: 'value' }, trace)).toBe(0);
    expect(countMatches({ type: 'completed', op: 'a/1' }, trace)).toBe(1);
  });

  it('select the nth match, optionally within a prefix of the trace', () => {
    const first = findMatch({ type: 'sent' }, trace);
    const second = findMatch({ type: 'sent', nth: 2 }, trace);
    expect([first?.at, second?.at]).toEqual([0, 50]);
    expect(findMatch({ type: 'sent', nth: 3 }, trace)).toBeNull();
    expect(findMatch({ type: 'sent', nth: 2 }, trace, second?.id)).toBeNull();
    expect(countMatches({ type: 'sent' }, trace, second?.id)).toBe(1);
  });

  it('match a command by its verb', () => {
    const simulation = createScriptedRun([]);
    simulation.apply({ verb: 'set', param: 'patience', value: 1 });
    const entry = simulation.trace.at(-1);
    expect(entry && matchesPattern({ type: 'command', verb: 'set' }, entry)).toBe(true);
    expect(entry && matchesPattern({ type: 'command', verb: 'cut' }, entry)).toBe(false);
  });
});
