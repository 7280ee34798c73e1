import { describe, expect, it } from 'vitest';
import { createScriptedRun } from '../testing/scripted-run.fixture';
import { countMatches, findMatch, matchesPattern } from './pattern';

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
    expect(countMatches({ type: 'completed', outcome: 'unknown', observation: 'timeout' }, trace)).toBe(1);
    expect(countMatches({ type: 'completed', outcome: 'unknown', observation: 'value' }, trace)).toBe(0);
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
    simulation.apply({ verb: 'set', param: 'timeout', value: 1 });
    const entry = simulation.trace.at(-1);
    expect(entry && matchesPattern({ type: 'command', verb: 'set' }, entry)).toBe(true);
    expect(entry && matchesPattern({ type: 'command', verb: 'cut' }, entry)).toBe(false);
  });
});
