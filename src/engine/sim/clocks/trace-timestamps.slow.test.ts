import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Recording } from '../replay/recording';
import { Simulation } from '../runtime/simulation';
import { applyInterventions, type Intervention } from '../testing/interventions';
import { ring, ringConfig } from '../testing/ring-protocol';
import { getCaseCount } from '../testing/sample.fixture';
import { a, b, createScriptedRun } from '../testing/scripted-run';
import { causalPast, findPredecessors } from '../trace/causality';
import type { Entry } from '../trace/entry';
import { computeTimestamps } from './compute-timestamps.fixture';
import { hybridClock, vectorClock } from './logical-clocks';
import { createTimestamper, TimestampCache, type TimestampKind } from './trace-timestamps';

const interventions = fc.array(fc.record({ events: fc.nat(9), verb: fc.nat(999), detail: fc.nat(1 << 30) }), {
  maxLength: 25,
});

function runTrace(seed: number, interventionList: readonly Intervention[]): readonly Entry[] {
  const simulation = new Simulation(ringConfig(seed, 70), ring);
  applyInterventions(simulation, interventionList);
  return simulation.run().trace;
}

const getNodeEntries = (trace: readonly Entry[]) => trace.filter(({ node }) => node !== null);

describe('on runs with random commands', () => {
  it('vectors match happens-before exactly, and Lamport and hybrid timestamps respect it', () => {
    fc.assert(
      fc.property(fc.integer(), interventions, (seed, interventionList) => {
        const trace = runTrace(seed, interventionList);
        const events = getNodeEntries(trace);
        const [lamport, vector, hlc] = [
          computeTimestamps(trace, 'lamport'),
          computeTimestamps(trace, 'vector'),
          computeTimestamps(trace, 'hlc'),
        ];
        const predecessors = findPredecessors(trace);
        let mismatch = '';
        for (const { id } of events) {
          const pastIds = causalPast(trace, id, predecessors);
          for (const { id: other } of events) {
            const isBefore = pastIds.has(other);
            const isSmaller = vectorClock.compare(vector[other] as never, vector[id] as never) === -1;
            if (isSmaller !== isBefore) mismatch = `vectors of ${other} and ${id}`;
            if (!isBefore) continue;
            if ((lamport[other] as number) >= (lamport[id] as number))
              mismatch = `Lamport of ${other} and ${id}`;
            if (hybridClock.compare(hlc[other] as never, hlc[id] as never) !== -1)
              mismatch = `HLC of ${other} and ${id}`;
          }
        }
        expect(mismatch).toBe('');
      }),
      { numRuns: getCaseCount(50) },
    );
  });
  it('a hybrid timestamp lies between the local wall clock and the highest one so far', () => {
    fc.assert(
      fc.property(fc.integer(), interventions, (seed, interventionList) => {
        const trace = runTrace(seed, interventionList);
        let maxWallTime = 0;
        for (const [i, timestamp] of computeTimestamps(trace, 'hlc').entries()) {
          if (timestamp === null) continue;
          const { local } = trace[i] as Entry;
          maxWallTime = Math.max(maxWallTime, local);
          expect(timestamp.l).toBeGreaterThanOrEqual(local);
          expect(timestamp.l).toBeLessThanOrEqual(maxWallTime);
        }
      }),
      { numRuns: getCaseCount(40) },
    );
  });
});

describe('computeTimestamps', () => {
  it('timestamps only entries at a node', () => {
    const { trace } = createScriptedRun([[0, 'a', ['send', 'b', 'x']]], { rules: { loss: 1 } }).run();
    const droppedIndex = trace.findIndex((e) => e.type === 'dropped');
    for (const kind of ['lamport', 'vector', 'hlc', 'oracle', 'interval'] as const) {
      const timestamps = computeTimestamps(trace, kind);
      expect(timestamps).toHaveLength(trace.length);
      expect([timestamps[droppedIndex], timestamps.filter((s) => s === null).length]).toEqual([null, 1]);
    }
  });
  it('gives vectors a slot for every node from the start', () => {
    const { trace } = createScriptedRun([], { nodes: 'abc' }).run();
    expect(computeTimestamps(trace, 'vector')[0]).toEqual({ a: 1, b: 0, c: 0 });
  });
  it('treats a message in the inbox of a paused node as received', () => {
    const simulation = createScriptedRun([[0, 'a', ['send', 'b', 'x']]]);
    simulation.apply({ verb: 'pause', node: b });
    const { trace } = simulation.run();
    const queuedIndex = trace.findIndex((e) => e.type === 'queued');
    expect(computeTimestamps(trace, 'vector')[queuedIndex]).toMatchObject({ a: 3 });
  });
  it('numbers events consecutively for the oracle', () => {
    const { trace } = createScriptedRun([[0, 'a', ['send', 'b', 'x']]]).run();
    const issued = computeTimestamps(trace, 'oracle').filter((timestamp) => timestamp !== null);
    expect(issued).toEqual(issued.map((_, i) => i + 1));
  });
});

describe('intervals', () => {
  const { trace } = createScriptedRun([[1_000_000, 'b', ['note', 'now']]], {
    clocks: { b: { offsetUs: 400, driftPpm: 50 } },
  }).run();
  const noteIndex = trace.findIndex((e) => e.type === 'note');
  const uncertainty = { boundUs: 500, driftPpm: 100 };
  it('widen with drift and contain the true time', () => {
    expect(computeTimestamps(trace, 'interval', { uncertainty })[noteIndex]).toEqual({
      earliest: 1_000_450 - 601,
      latest: 1_000_450 + 601,
    });
    expect(computeTimestamps(trace, 'interval')[noteIndex]).toEqual({
      earliest: 1_000_450,
      latest: 1_000_450,
    });
  });
});

describe('incremental timestamps', () => {
  it('are extended as the trace grows, and recomputed when its end is replaced', () => {
    const recording = new Recording(ringConfig(5, 300), ring);
    recording.advance(7_200_000_000, 200);
    const timestamps = new TimestampCache('vector', { nodes: ['ann', 'bob', 'cy'] });
    const { trace } = recording;
    const cachedTimestamps = timestamps.update(trace);
    const first = cachedTimestamps[50];
    recording.advance();
    expect(timestamps.update(trace)).toBe(cachedTimestamps);
    expect(cachedTimestamps[50]).toBe(first);
    expect(cachedTimestamps).toEqual(computeTimestamps(trace, 'vector'));
    recording.applyCommand(100, recording.timeAt(100), {
      verb: 'pause',
      node: recording.config.nodes[0]?.id ?? a,
    });
    recording.advance();
    const other = recording.trace;
    expect(timestamps.update(other)).toEqual(computeTimestamps(other, 'vector'));
    expect(timestamps.update(other.slice(0, 9))).toEqual(computeTimestamps(other, 'vector').slice(0, 9));
  });
  it('handle a trace of 100,000 entries', () => {
    const { trace } = new Simulation(ringConfig(9, 40_000, 5), ring).run();
    expect(trace.length).toBeGreaterThan(100_000);
    for (const kind of ['lamport', 'vector', 'hlc', 'oracle', 'interval'] as TimestampKind[]) {
      const timestamper = createTimestamper(kind, { nodes: ['ann', 'bob', 'cy', 'dee', 'eve'] });
      let count = 0;
      for (const entry of trace) if (timestamper(entry) !== null) count++;
      expect(count).toBe(getNodeEntries(trace).length);
    }
  });
});
