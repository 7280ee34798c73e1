import { describe, expect, it } from 'vitest';
import { a, b, createScriptedRun, formatEntries, type ScriptedCall } from '../testing/scripted-run.fixture';

const pause = (at: number) => ({ at, command: { verb: 'pause', node: b } }) as const;
const resume = (at: number) => ({ at, command: { verb: 'resume', node: b } }) as const;

describe('a paused node', () => {
  const calls: ScriptedCall[] = [
    [0, 'b', ['after', 'soon', 5_000], ['after', 'later', 40_000]],
    [0, 'a', ['send', 'b', 'x']],
    [1_000, 'a', ['send', 'b', 'y']],
  ];

  it('queues messages and timers, and handles them in arrival order', () => {
    const simulation = createScriptedRun(calls, { script: [pause(1_000), resume(30_000)] }).run();
    expect(formatEntries(simulation.trace, 'queued', 'timer fired', 'delivered', 'resumed')).toEqual([
      '5000 b queued itemType=timer name=soon',
      '10000 b queued itemType=message name=x',
      '11000 b queued itemType=message name=y',
      '30000 b resumed',
      '30000 b timer fired name=soon',
      '30000 delivered x 1 a>b',
      '30000 delivered y 1 a>b',
      '40000 b timer fired name=later',
    ]);
  });

  it('counts the messages in its inbox as in flight', () => {
    const simulation = createScriptedRun(calls, { script: [pause(1_000)] }).run();
    expect(simulation.view().ledger).toEqual({
      sent: 2,
      duplicated: 0,
      delivered: 0,
      inFlight: 2,
      held: 0,
      dropped: 0,
    });
    expect(simulation.view().messages.map((m) => m.status)).toEqual(['waiting', 'waiting']);
  });

  it('keeps its inbox if paused again immediately', () => {
    const simulation = createScriptedRun(calls, {
      script: [pause(1_000), resume(30_000), pause(30_000), resume(50_000)],
    }).run();
    const times = simulation.trace.flatMap((e) => (e.type === 'delivered' ? [e.at] : []));
    expect(times).toEqual([50_000, 50_000]);
  });

  it('keeps an expired timer expired when its drift changes', () => {
    const drift = { at: 20_000, command: { verb: 'clock', node: b, driftPpm: 500_000 } } as const;
    const simulation = createScriptedRun(calls, { script: [pause(1_000), drift, resume(30_000)] }).run();
    expect(formatEntries(simulation.trace, 'timer fired')[0]).toBe('30000 b timer fired name=soon');
    expect(formatEntries(simulation.trace, 'queued').filter((line) => line.includes('timer'))).toHaveLength(
      1,
    );
  });

  it('loses its inbox in a crash', () => {
    const crash = { at: 20_000, command: { verb: 'crash', node: b, disk: 'kept' } } as const;
    const restart = { at: 25_000, command: { verb: 'restart', node: b } } as const;
    const simulation = createScriptedRun(calls, { script: [pause(1_000), crash, restart] }).run();
    expect(formatEntries(simulation.trace, 'timer fired', 'delivered')).toEqual([]);
  });

  it('rejects a second pause, as a running node rejects a resume', () => {
    const simulation = createScriptedRun([], { script: [pause(0)] }).run();
    expect(simulation.validateCommand({ verb: 'pause', node: b })).toBe('b is paused already.');
    expect(simulation.validateCommand({ verb: 'resume', node: a })).toBe('a is not paused.');
  });
});

describe('a slow node', () => {
  const slow = (at: number, factor: number) => ({ at, command: { verb: 'slow', node: b, factor } }) as const;
  const calls: ScriptedCall[] = [[0, 'b', ['after', 't', 10_000]]];

  it('scales the remaining time of its timers', () => {
    const simulation = createScriptedRun(calls, { script: [slow(4_000, 3)] }).run();
    expect(formatEntries(simulation.trace, 'timer fired')).toEqual(['22000 b timer fired name=t']);
  });

  it('returns to normal speed at factor 1', () => {
    const simulation = createScriptedRun(calls, { script: [slow(0, 10), slow(20_000, 1)] }).run();
    expect(formatEntries(simulation.trace, 'timer fired')).toEqual(['28000 b timer fired name=t']);
  });

  it('keeps its clocks running at normal speed', () => {
    const simulation = createScriptedRun([...calls, [30_000, 'b', ['read clocks']]], {
      script: [slow(0, 10)],
    }).run(30_000);
    expect(simulation.view().nodes[1]?.state).toMatchObject({ values: [[30_000, 30_000]] });
  });

  it.each([0, 0.5, 1_001])('rejects the factor %s', (factor) => {
    expect(createScriptedRun([]).validateCommand({ verb: 'slow', node: b, factor })).toMatch(
      /whole factor from 1 to 1000/,
    );
  });
});
