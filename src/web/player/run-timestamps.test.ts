import { describe, expect, it } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { Recording } from '#/engine/sim';
import { computeTimestamps } from '#/engine/sim/clocks/compute-timestamps.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import clockStoreData from '#/protocols/time/scenarios/clock-store';
import { RunTimestamps } from './run-timestamps';

const scenario: Scenario = schema.parse(clockStoreData);
const module = await loadProtocol('clock-store');

function simulate(until = 3_000_000, source: Scenario = scenario) {
  const recording = new Recording(buildConfig(source, module), module.protocol);
  recording.advance(until);
  const { trace } = recording;
  return { recording, trace, timestamps: new RunTimestamps({ scenario: source, recording }) };
}

describe('RunTimestamps', () => {
  it('returns the timestamps of any prefix of the trace', () => {
    const { trace, timestamps } = simulate();
    const nodes = scenario.nodes.map(({ id }) => id as string);
    for (const kind of ['lamport', 'vector', 'hlc', 'oracle'] as const) {
      const expected = computeTimestamps(trace, kind, { nodes });
      for (const length of [5, 1, 30, trace.length, 20]) {
        expect(timestamps.compute(kind, trace.slice(0, length))?.slice(0, length)).toEqual(
          expected.slice(0, length),
        );
      }
    }
  });
  it('reuses timestamps after seeking backwards', () => {
    const { trace, timestamps } = simulate();
    const all = timestamps.compute('vector', trace);
    const last = all?.at(-1);
    expect(timestamps.compute('vector', trace.slice(0, 9))).toBe(all);
    expect(timestamps.compute('vector', trace)?.at(-1)).toBe(last);
  });
  it('recomputes timestamps after a command in the past', () => {
    const { recording, trace, timestamps } = simulate();
    timestamps.compute('lamport', trace);
    const index = recording.indexAt(1_000_000);
    recording.applyCommand(index, 1_000_000, {
      verb: 'pause',
      node: scenario.nodes[0]?.id as never,
    });
    recording.advance(3_000_000);
    const other = recording.trace;
    expect(timestamps.compute('lamport', other)).toEqual(computeTimestamps(other, 'lamport'));
  });
  it('returns null for an empty or truncated trace', () => {
    const { trace, timestamps } = simulate();
    expect(timestamps.compute('lamport', trace.slice(4))).toBeNull();
    expect(timestamps.compute('lamport', [])).toBeNull();
  });
});

describe('clock uncertainty', () => {
  it('covers the initial error of every clock', () => {
    expect(simulate().timestamps.uncertainty).toEqual({ boundUs: 200_000, driftPpm: 200 });
    const exact = { ...scenario, nodes: scenario.nodes.map(({ offsetUs, ...node }) => node) };
    expect(simulate(0, exact).timestamps.uncertainty.boundUs).toBe(1_000);
  });
});
