import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createClock,
  getRemainingSlew,
  monotonicAt,
  offsetAt,
  startSlew,
  wallAt,
} from '../clocks/physical-clock';
import type { Command } from '../faults/command';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import {
  b,
  createScriptedRun,
  formatEntries,
  type ScriptedCall,
  scriptedConfig,
} from '../testing/scripted-run.fixture';
import { UntimedSimulation } from '../untimed/untimed-simulation';

const clockCommand = (settings: object): Command => ({ verb: 'clock', node: b, ...settings }) as Command;
const createReadCalls = (...at: number[]): ScriptedCall[] => at.map((t) => [t, 'b', ['read clocks']]);
function readClocks(
  calls: ScriptedCall[],
  script: { at: number; command: Command }[],
  clocks = {},
): number[][] {
  const { nodes } = createScriptedRun(calls, { script, clocks: { b: clocks } })
    .run()
    .view();
  return (nodes[1]?.state as { values: number[][] } | undefined)?.values ?? [];
}

describe('a slew', () => {
  it('corrects the wall clock at the given rate without affecting the monotonic clock', () => {
    // The clock is 100 ms behind and slews at 10%, so the correction runs from 1 s to 2 s.
    const script = [{ at: 1_000_000, command: clockCommand({ slewUs: 100_000, slewPpm: 100_000 }) }];
    const actual = readClocks(createReadCalls(1_000_000, 1_500_000, 2_000_000, 3_000_000), script, {
      offsetUs: -100_000,
    });
    expect(actual).toEqual([
      [900_000, 1_000_000],
      [1_450_000, 1_500_000],
      [2_000_000, 2_000_000],
      [3_000_000, 3_000_000],
    ]);
  });
  it('defaults to 0.5 ms per second', () => {
    const script = [{ at: 0, command: clockCommand({ slewUs: -10_000 }) }];
    expect(readClocks(createReadCalls(4_000_000), script)).toEqual([[3_998_000, 4_000_000]]);
  });
  it('is stopped by another slew, a step or a new offset', () => {
    const first = { at: 0, command: clockCommand({ slewUs: 100_000, slewPpm: 100_000 }) };
    const at = 500_000;
    const readAfter = (settings: object) =>
      readClocks(createReadCalls(5_000_000), [first, { at, command: clockCommand(settings) }]);
    expect(readAfter({ slewUs: 0 })).toEqual([[5_050_000, 5_000_000]]);
    expect(readAfter({ slewUs: -20_000, slewPpm: 100_000 })).toEqual([[5_030_000, 5_000_000]]);
    expect(readAfter({ stepUs: 7 })).toEqual([[5_050_007, 5_000_000]]);
    expect(readAfter({ offsetUs: 7 })).toEqual([[5_000_007, 5_000_000]]);
    expect(readAfter({ driftPpm: 10 })).toEqual([[5_100_045, 5_000_045]]);
  });
  it('is recorded with its size and rate, and does not move timers', () => {
    const calls: ScriptedCall[] = [[0, 'b', ['after', 't', 100_000]]];
    const script = [{ at: 10, command: clockCommand({ slewUs: -90_000, slewPpm: 500_000 }) }];
    const { trace } = createScriptedRun(calls, { script }).run();
    expect(formatEntries(trace, 'clock changed', 'timer fired')).toEqual([
      '10 b clock changed jumpUs=0 driftPpm=0 slewUs=-90000 slewPpm=500000',
      '100000 b timer fired name=t',
    ]);
  });
  it('appears in the view while in progress', () => {
    const simulation = createScriptedRun(createReadCalls(100_000, 2_000_000));
    simulation.apply(clockCommand({ slewUs: 50_000, slewPpm: 100_000 }));
    simulation.run(100_000);
    expect(simulation.view().nodes[1]).toMatchObject({
      offsetUs: 10_000,
      slew: { leftUs: 40_000, ppm: 100_000 },
    });
    expect(simulation.run().view().nodes[1]).toMatchObject({ offsetUs: 50_000 });
    expect(simulation.view().nodes[1]).not.toHaveProperty('slew');
  });
  it('is ended by a slew of zero', () => {
    const simulation = createScriptedRun(createReadCalls(100_000, 2_000_000));
    simulation.apply(clockCommand({ slewUs: 50_000, slewPpm: 100_000 }));
    simulation.run(100_000);
    expect(simulation.view().nodes[1]).toHaveProperty('slew');
    simulation.apply(clockCommand({ slewUs: 0 }));
    const { nodes } = simulation.view();
    expect(nodes[1]).not.toHaveProperty('slew');
  });
  it.each([
    [{ slewUs: 0.5 }, /whole microseconds/],
    [{ slewUs: 4e15 }, /at most 100 years/],
    [{ slewUs: 1, slewPpm: 0 }, /slewed by whole parts per million, from 1 to 500000/],
    [{ slewUs: 1, slewPpm: 600_000 }, /slewed by whole parts per million/],
  ])('rejects %j', (settings, reason) => {
    expect(createScriptedRun([]).validateCommand(clockCommand(settings))).toMatch(reason);
    const change = settings as { slewUs: number };
    expect(() => createScriptedRun([[0, 'b', ['adjust clock', change]]]).run()).toThrow(reason);
  });
});

describe('adjustClock', () => {
  it('steps or slews the clock of the calling node', () => {
    const calls: ScriptedCall[] = [
      [0, 'b', ['adjust clock', { stepUs: -300 }], ['read clocks']],
      [1_000, 'b', ['adjust clock', { slewUs: 300, slewPpm: 100_000 }]],
      [9_000, 'b', ['read clocks']],
    ];
    const simulation = createScriptedRun(calls).run();
    expect(simulation.view().nodes[1]?.state).toMatchObject({
      values: [
        [-300, 0],
        [9_000, 9_000],
      ],
    });
    const change = simulation.trace.find((e) => e.type === 'clock changed');
    expect(simulation.trace[change?.cause ?? -1]?.type).toBe('invoked');
  });
  it('is skipped if the node crashes first', () => {
    const simulation = createScriptedRun([[0, 'b', ['persist', 'k', 1], ['adjust clock', { stepUs: -300 }]]]);
    simulation.apply({ verb: 'crash', node: b, disk: 'kept', afterEffect: 1 });
    expect(formatEntries(simulation.run().trace, 'persisted', 'clock changed')).toHaveLength(1);
  });
  it('throws in an untimed simulation', () => {
    const calls: ScriptedCall[] = [[0, 'b', ['adjust clock', { stepUs: 1 }]]];
    const simulation = new UntimedSimulation(scriptedConfig(calls), scriptedProtocol, {
      maxLost: 0,
      maxDuplicated: 0,
      maxCrashes: 0,
    });
    const [firstChoice] = simulation.choices();
    expect(() => firstChoice && simulation.take(firstChoice)).toThrow(
      /b adjusts its clock, but an untimed simulation/,
    );
  });
});

describe('slew arithmetic', () => {
  const change = fc.record({
    after: fc.nat(2_000_000_000),
    byUs: fc.integer({ min: -7_000_000_000, max: 7_000_000_000 }),
    ppm: fc.integer({ min: 1, max: 500_000 }),
  });
  it('is monotonic and continuous, and applies exactly the requested correction', () => {
    fc.assert(
      fc.property(
        fc.array(change, { minLength: 1, maxLength: 4 }),
        fc.integer({ min: -900_000, max: 900_000 }),
        fc.nat(3_000),
        (slews, drift, span) => {
          const clock = createClock(5, drift);
          let at = 0;
          for (const { after, byUs, ppm } of slews) {
            at += after;
            const wall = wallAt(clock, at);
            startSlew(clock, at, byUs, ppm);
            expect([wallAt(clock, at), getRemainingSlew(clock, at)]).toEqual([wall, byUs]);
            expect(wallAt(clock, at + span)).toBeGreaterThanOrEqual(wall);
            expect(wallAt(clock, at + span + 1)).toBeGreaterThanOrEqual(wallAt(clock, at + span));
            // A slew never exceeds its rate.
            const [correctionUs, elapsedUs] = [
              offsetAt(clock, at + span) - offsetAt(clock, at),
              monotonicAt(clock, at + span) - monotonicAt(clock, at),
            ];
            expect(Math.abs(correctionUs)).toBeLessThanOrEqual((elapsedUs * ppm) / 1e6);
            expect(Number.isSafeInteger(wallAt(clock, at + span))).toBe(true);
          }
          const before = offsetAt(clock, at);
          startSlew(clock, at, 1_000, 500_000);
          expect(offsetAt(clock, at + 40_000)).toBe(before + 1_000);
          expect(getRemainingSlew(clock, at + 40_000)).toBe(0);
        },
      ),
    );
  });
});

describe('a leap second', () => {
  const readWallTimes = (settings: object) =>
    readClocks(createReadCalls(999_000, 1_001_000, 50_000_000, 100_000_000, 102_000_000), [
      { at: 1_000_000, command: clockCommand(settings) },
    ]).map(([wall]) => wall as number);
  it('repeats a second when stepped, making a duration negative', () => {
    const [before, after] = readWallTimes({ stepUs: -1_000_000 });
    expect((after as number) - (before as number)).toBe(2_000 - 1_000_000);
  });
  it('keeps durations within 1% when smeared over 100 seconds', () => {
    const [before, after, at50Seconds, at100Seconds, at102Seconds] = readWallTimes({
      slewUs: -1_000_000,
      slewPpm: 10_000,
    }) as number[];
    expect((after as number) - (before as number)).toBeGreaterThan(1_980);
    expect([at50Seconds, at100Seconds, at102Seconds]).toEqual([49_510_000, 99_010_000, 101_000_000]);
  });
});
