import { describe, expect, it } from 'vitest';
import type { Command } from '../faults/command';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import { a, b, type ScriptedCall, scriptedConfig } from '../testing/scripted-run.fixture';
import { Recording } from './recording';

const calls: ScriptedCall[] = [0, 20_000, 40_000].map((at) => [at, 'a', ['send', 'b', 'ping']]);
const pause: Command = { verb: 'pause', node: b };
const resume: Command = { verb: 'resume', node: b };
const createRecording = () => new Recording(scriptedConfig(calls), scriptedProtocol);

describe('advance', () => {
  it('runs one event, up to a time, or a number of events', () => {
    const recording = createRecording();
    expect(recording.frontier()).toBe(0);
    expect(recording.nextAt()).toBe(0);
    expect(recording.advance(undefined, 1)).toBe(1);
    expect(recording.advance(20_000)).toBe(3);
    expect(recording.advance(undefined, 1)).toBe(4);
    expect(recording.advance()).toBe(6);
    expect(recording.advance(undefined, 1)).toBe(6);
    expect(recording.nextAt()).toBeNull();
  });

  it('maps a time to the position after all events at or before it', () => {
    const recording = createRecording();
    recording.advance();
    expect([-1, 0, 9_999, 10_000, 20_000, 1e9].map((at) => recording.indexAt(at))).toEqual([
      0, 1, 1, 2, 3, 6,
    ]);
    expect(recording.timeAt(2)).toBe(10_000);
  });

  it('throws for a position past the frontier', () => {
    const recording = createRecording();
    expect(() => recording.viewAt(1)).toThrow('The run has been recorded to event 0, not to 1.');
  });
});

describe('applyCommand', () => {
  it('appends at the frontier', () => {
    const recording = createRecording();
    recording.advance(20_000);
    expect(recording.applyCommand(25_000, pause)).toBeNull();
    expect(recording.frontier()).toBe(4);
    recording.advance();
    expect(recording.viewAt(2).nodes[1]?.status).toBe('running');

    expect(recording.viewAt(4).nodes[1]?.status).toBe('paused');
    expect(recording.steps).toEqual([{ index: 3, at: 25_000, command: pause }]);
    expect(recording.pinnedEntriesAt(3)).toEqual([]);
    expect(recording.pinnedEntriesAt(4).map(({ type }) => type)).toEqual(['command', 'paused']);
  });

  it('returns the rejection and records nothing for an invalid command', () => {
    const recording = createRecording();
    recording.advance();
    expect(recording.applyCommand(50_000, resume)).toBe('b is not paused.');
    expect(recording.frontier()).toBe(6);
    expect(recording.steps).toEqual([]);
  });

  it('throws for an invalid time without discarding anything', () => {
    const recording = createRecording();
    recording.advance();
    expect(() => recording.applyCommand(49_999, pause)).toThrow('does not lie between');
    expect(recording.frontier()).toBe(6);
  });
});

it('a protocol error stops the run and preserves the earlier events', () => {
  const failingCalls: ScriptedCall[] = [...calls, [60_000, 'a', ['note', 'so far so good'], ['choose', 0]]];
  const recording = new Recording(scriptedConfig(failingCalls), scriptedProtocol);
  expect(() => recording.advance()).toThrow('a chooses among 0');
  expect(recording.frontier()).toBe(6);
  expect(recording.trace).toHaveLength(recording.entryCounts.at(6) as number);
  expect(() => recording.advance()).toThrow('a chooses among 0');
  expect(recording.viewAt(6).at).toBe(50_000);

  const call: Command = { verb: 'invoke', node: a, op: { f: 'do', value: [['choose', 0]] } };
  expect(() => recording.applyCommand(50_000, call)).toThrow('a chooses among 0');
  expect(recording.frontier()).toBe(6);
});

describe('replaying steps', () => {
  it('reproduces the same run', () => {
    const recording = createRecording();
    recording.advance(20_000);
    recording.applyCommand(25_000, pause);
    recording.advance(40_000);
    recording.applyCommand(45_000, resume);
    const replayed = new Recording(recording.config, scriptedProtocol, { steps: recording.steps });
    expect(replayed.trace).toEqual(recording.trace);
    expect(replayed.viewAt(5)).toEqual(recording.viewAt(5));
  });

  it('throws if the steps do not fit the run', () => {
    const stepAfterEnd = { index: 99, at: 0, command: pause };
    expect(() => new Recording(scriptedConfig(calls), scriptedProtocol, { steps: [stepAfterEnd] })).toThrow(
      'The run ends before its step',
    );
    const stepInPast = { index: 2, at: 0, command: pause };
    expect(() => new Recording(scriptedConfig(calls), scriptedProtocol, { steps: [stepInPast] })).toThrow(
      'does not lie between',
    );
  });
});
