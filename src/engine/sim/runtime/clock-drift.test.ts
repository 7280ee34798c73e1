/** How drift, offsets and steps affect a node's clock readings and timers. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createClock,
  getTimeAtTicks,
  monotonicAt,
  reanchor,
  ticksAt,
  wallAt,
} from '../clocks/physical-clock';
import type { Command } from '../faults/command';
import { b, createScriptedRun, formatEntries, type ScriptedCall } from '../testing/scripted-run.fixture';

const clockCommand = (at: number, settings: object) => ({
  at,
  command: { verb: 'clock', node: b, ...settings } as Command,
});

describe('clock readings', () => {
  const readCalls: ScriptedCall[] = [[1_000_000, 'b', ['read clocks']]];
  const readClocks = (clocks: object, script: ReturnType<typeof clockCommand>[] = []) =>
    createScriptedRun(readCalls, { clocks: { b: clocks }, script })
      .run()
      .view().nodes[1]?.state;

  it('equal virtual time on a perfect clock', () => {
    expect(readClocks({})).toMatchObject({ values: [[1_000_000, 1_000_000]] });
  });

  it('include the offset only on the wall clock', () => {
    expect(readClocks({ offsetUs: -250 })).toMatchObject({ values: [[999_750, 1_000_000]] });
  });

  it('include drift on both clocks', () => {
    expect(readClocks({ driftPpm: 200 })).toMatchObject({ values: [[1_000_200, 1_000_200]] });
    expect(readClocks({ driftPpm: -200 })).toMatchObject({ values: [[999_800, 999_800]] });
  });

  it('jump only on the wall clock after a step, which is recorded in the trace', () => {
    expect(readClocks({}, [clockCommand(500, { stepUs: -9_000 })])).toMatchObject({
      values: [[991_000, 1_000_000]],
    });
    const simulation = createScriptedRun([], {
      script: [clockCommand(500, { offsetUs: 40 }), clockCommand(600, { stepUs: 2 })],
    }).run();
    expect(formatEntries(simulation.trace, 'clock changed')).toEqual([
      '500 b clock changed jumpUs=40 driftPpm=0',
      '600 b clock changed jumpUs=2 driftPpm=0',
    ]);
  });

  it('are continuous when the drift changes', () => {
    expect(readClocks({ driftPpm: 100_000 }, [clockCommand(500_000, { driftPpm: 0 })])).toMatchObject({
      values: [[1_050_000, 1_050_000]],
    });
  });

  it('are recorded on every entry of the node', () => {
    const simulation = createScriptedRun([[100, 'b', ['note', 'now']]], {
      clocks: { b: { offsetUs: 7 } },
    }).run();
    for (const e of simulation.trace) expect(e.local, e.type).toBe(e.node === 'b' ? e.at + 7 : e.at);
  });
});

describe('timers', () => {
  const calls: ScriptedCall[] = [[0, 'b', ['after', 't', 100_000]]];
  const getFiredTimers = (script: ReturnType<typeof clockCommand>[], clocks = {}) =>
    formatEntries(createScriptedRun(calls, { script, clocks: { b: clocks } }).run().trace, 'timer fired');

  it('are unaffected by wall clock steps', () => {
    const steps = [
      clockCommand(10, { stepUs: 90_000 }),
      clockCommand(20, { stepUs: -500_000 }),
      clockCommand(30, { offsetUs: 3 }),
    ];
    expect(getFiredTimers(steps)).toEqual(getFiredTimers([]));
    // On a drifting clock, steps must not change the rounding either.
    expect(getFiredTimers(steps, { driftPpm: -77 })).toEqual(getFiredTimers([], { driftPpm: -77 }));
  });

  it('fire early on a fast clock and late on a slow one', () => {
    expect(getFiredTimers([], { driftPpm: 250_000 })).toEqual(['80000 b timer fired name=t']);
    expect(getFiredTimers([], { driftPpm: -200_000 })).toEqual(['125000 b timer fired name=t']);
  });

  it('are rescheduled when the drift changes', () => {
    expect(getFiredTimers([clockCommand(50_000, { driftPpm: 250_000 })])).toEqual([
      '90000 b timer fired name=t',
    ]);
  });

  it('replace a timer with the same name, and can be cancelled', () => {
    const resets: ScriptedCall[] = [
      [0, 'b', ['after', 't', 10_000], ['after', 'u', 10_000]],
      [5_000, 'b', ['after', 't', 20_000], ['cancel', 'u'], ['cancel', 'none']],
    ];
    const simulation = createScriptedRun(resets).run();
    expect(formatEntries(simulation.trace, 'timer set', 'timer cancelled', 'timer fired')).toEqual([
      '0 b timer set name=t delayUs=10000',
      '0 b timer set name=u delayUs=10000',
      '5000 b timer set name=t delayUs=20000',
      '5000 b timer cancelled name=u',
      '25000 b timer fired name=t',
    ]);
  });

  it('appear in the view with their due time', () => {
    const simulation = createScriptedRun(calls, { clocks: { b: { driftPpm: 250_000 } } });
    simulation.next();
    expect(simulation.view().nodes[1]?.timers).toEqual([{ name: 't', setAt: 0, dueAt: 80_000 }]);
  });

  it.each([-1, 0.5, Number.NaN])('reject a delay of %s µs', (us) => {
    expect(() => createScriptedRun([[0, 'b', ['after', 't', us]]]).run()).toThrow(
      'Timer t must be whole microseconds',
    );
  });
});

it.each([
  [{ driftPpm: -1_000_000 }, /at most 900000 either way/],
  [{ driftPpm: 0.5 }, /whole parts per million/],
  [{ stepUs: 0.1 }, /whole microseconds/],
  [{ offsetUs: 4e15 }, /at most 100 years/],
])('rejects the clock settings %j', (settings, reason) => {
  expect(createScriptedRun([]).validateCommand(clockCommand(0, settings).command)).toMatch(reason);
});

describe('clock arithmetic', () => {
  const changes = fc.array(
    fc.record({
      after: fc.nat(2_000_000_000),
      driftPpm: fc.integer({ min: -900_000, max: 900_000 }),
      factor: fc.integer({ min: 1, max: 1000 }),
    }),
    { maxLength: 4 },
  );

  it('stays integral, monotonic and continuous across rate changes', () => {
    fc.assert(
      fc.property(changes, fc.nat(1_000_000), (rateChanges, span) => {
        const clock = createClock(5, 0);
        let at = 0;
        for (const change of rateChanges) {
          at += change.after;
          const [monotonic, ticks] = [monotonicAt(clock, at), ticksAt(clock, at)];
          reanchor(clock, at);
          clock.driftPpm = change.driftPpm;
          clock.factor = change.factor;
          expect([monotonicAt(clock, at), ticksAt(clock, at)]).toEqual([monotonic, ticks]);
          expect(monotonicAt(clock, at + span)).toBeGreaterThanOrEqual(monotonic);
          expect(ticksAt(clock, at + span)).toBeGreaterThanOrEqual(ticks);
          expect(wallAt(clock, at)).toBe(monotonic + 5);
          expect(Number.isSafeInteger(monotonicAt(clock, at + span))).toBe(true);
        }
      }),
    );
  });

  it('finds the earliest time at which a deadline is reached', () => {
    fc.assert(
      fc.property(changes, fc.nat(10_000_000), (rateChanges, delay) => {
        const clock = createClock(0, 0);
        let at = 0;
        for (const change of rateChanges) {
          at += change.after;
          reanchor(clock, at);
          clock.driftPpm = change.driftPpm;
          clock.factor = change.factor;
        }
        const deadline = ticksAt(clock, at) + delay;
        const due = getTimeAtTicks(clock, deadline, at);
        expect(ticksAt(clock, due)).toBeGreaterThanOrEqual(deadline);
        if (due > at) expect(ticksAt(clock, due - 1)).toBeLessThan(deadline);
      }),
    );
  });
});
