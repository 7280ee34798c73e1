/** Example-based tests of each clock's rules, and property tests of the invariants from its paper. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type HybridTimestamp,
  hybridClock,
  type LogicalClock,
  lamportClock,
  vectorClock,
} from './logical-clocks';

const [A, B] = [
  { node: 'A', wall: 10 },
  { node: 'B', wall: 4 },
];

describe('lamport', () => {
  it('increments, and jumps past a received timestamp', () => {
    const sent = lamportClock.send(lamportClock.local(0, A), A);
    expect([sent, lamportClock.receive(0, sent, B), lamportClock.receive(7, sent, B)]).toEqual([2, 3, 8]);
  });
});

describe('vector', () => {
  it('increments its own slot and merges the others', () => {
    const sent = vectorClock.send(vectorClock.init(['A', 'B']), A);
    const received = vectorClock.receive({ A: 0, B: 5 }, sent, B);
    expect([sent, received]).toEqual([
      { A: 1, B: 0 },
      { A: 1, B: 6 },
    ]);
  });
  it('treats a missing slot as 0', () => {
    expect(vectorClock.compare({ A: 1 }, { A: 1, B: 0 })).toBe(0);
    expect(vectorClock.compare({ A: 1 }, { B: 1 })).toBe(null);
  });
  it.each(['constructor', '__proto__', '7'])('supports a node named %s', (node) => {
    const firstTimestamp = vectorClock.local(vectorClock.init(['A', node]), { node, wall: 0 });
    const secondTimestamp = vectorClock.receive(vectorClock.init([]), firstTimestamp, { node, wall: 0 });
    expect([Object.entries(firstTimestamp), Object.entries(secondTimestamp)]).toEqual([
      expect.arrayContaining([[node, 1]]),
      expect.arrayContaining([[node, 2]]),
    ]);
  });
});

describe('hybrid', () => {
  it('follows each branch of the algorithm in figure 5 of the HLC paper', () => {
    const createSite = (wall: number) => ({ node: 'A', wall });
    const current: HybridTimestamp = { l: 10, c: 2 };
    expect(hybridClock.local(current, createSite(9))).toEqual({ l: 10, c: 3 });
    expect(hybridClock.send(current, createSite(10))).toEqual({ l: 10, c: 3 });
    expect(hybridClock.local(current, createSite(11))).toEqual({ l: 11, c: 0 });
    // In turn, the largest `l` is that of both node and message, of the node, of the message, and of the
    // physical clock.
    expect(hybridClock.receive(current, { l: 10, c: 6 }, createSite(3))).toEqual({ l: 10, c: 7 });
    expect(hybridClock.receive(current, { l: 10, c: 1 }, createSite(10))).toEqual({ l: 10, c: 3 });
    expect(hybridClock.receive(current, { l: 9, c: 6 }, createSite(3))).toEqual({ l: 10, c: 3 });
    expect(hybridClock.receive(current, { l: 12, c: 6 }, createSite(12))).toEqual({ l: 12, c: 7 });
    expect(hybridClock.receive(current, { l: 12, c: 6 }, createSite(13))).toEqual({ l: 13, c: 0 });
  });
  it('propagates the largest time through nodes with slow clocks', () => {
    const first = hybridClock.send(hybridClock.init([]), { node: '0', wall: 10 });
    const second = hybridClock.receive(hybridClock.init([]), first, { node: '1', wall: 1 });
    const third = hybridClock.send(second, { node: '1', wall: 2 });
    const fourth = hybridClock.receive(hybridClock.init([]), third, { node: '2', wall: 2 });
    expect([first, second, third, fourth]).toEqual([
      { l: 10, c: 0 },
      { l: 10, c: 1 },
      { l: 10, c: 2 },
      { l: 10, c: 3 },
    ]);
    expect(hybridClock.local(second, { node: '1', wall: 13 })).toEqual({ l: 13, c: 0 });
  });
});

/** A sequence of events: the node, the event it receives from (if any), and the elapsed time. */
const schedules = fc.array(
  fc.record({ node: fc.nat(3), receivesFromEvent: fc.option(fc.nat(60), { nil: null }), elapsed: fc.nat(3) }),
  { maxLength: 60 },
);
const offsets = fc.array(fc.nat(12), { minLength: 4, maxLength: 4 });

interface Event<S> {
  readonly node: string;
  readonly wall: number;
  readonly timestamp: S;
  /** The indexes of the events that happen before it. */
  readonly causalPast: ReadonlySet<number>;
}

/** Timestamps the events of a schedule. If `advancesTime` is false, physical time stands still. */
function execute<S>(
  clock: LogicalClock<S>,
  schedule: readonly { node: number; receivesFromEvent: number | null; elapsed: number }[],
  clockOffsets: readonly number[],
  advancesTime = true,
): Event<S>[] {
  const events: Event<S>[] = [];
  const lastEventByNode = new Map<string, number>();
  // Start at 1, because (0, 0) is the timestamp before any event.
  let now = 1;
  for (const { node: nodeIndex, receivesFromEvent, elapsed } of schedule) {
    const node = 'abcd'[nodeIndex] as string;
    const previous = lastEventByNode.get(node);
    // Different nodes may act at the same time, but each acts at most once per tick.
    const hasActed = events[previous ?? -1]?.wall === now + (clockOffsets[nodeIndex] as number);
    if (advancesTime) now += hasActed ? elapsed + 1 : elapsed;
    const site = { node, wall: now + (clockOffsets[nodeIndex] as number) };
    const current =
      previous === undefined ? clock.init([...'abcd']) : (events[previous] as Event<S>).timestamp;
    const sendEvent =
      receivesFromEvent !== null && receivesFromEvent < events.length
        ? (events[receivesFromEvent] as Event<S>)
        : null;
    const sendIndex = sendEvent !== null && sendEvent.node !== node ? receivesFromEvent : null;
    const causes = [previous, sendIndex].filter((i) => i !== undefined && i !== null);
    const causalPast = new Set(causes.flatMap((i) => [i, ...(events[i]?.causalPast ?? [])]));
    const timestamp =
      sendIndex === null
        ? clock.local(current, site)
        : clock.receive(current, (sendEvent as Event<S>).timestamp, site);
    lastEventByNode.set(node, events.push({ node, wall: site.wall, timestamp, causalPast }) - 1);
  }
  return events;
}

/** Describes the first pair of events that fails the predicate, or returns an empty string. */
function findFailingPair<S>(
  events: readonly Event<S>[],
  predicate: (a: S, b: S, isBefore: boolean) => boolean,
): string {
  for (const [j, b] of events.entries()) {
    for (const [i, a] of events.entries()) {
      if (i !== j && !predicate(a.timestamp, b.timestamp, b.causalPast.has(i))) return `events ${i} and ${j}`;
    }
  }
  return '';
}

const noOffsets = [0, 0, 0, 0];

describe('on any execution', () => {
  it('Lamport timestamps respect happens-before', () => {
    fc.assert(
      fc.property(schedules, (schedule) => {
        const events = execute(lamportClock, schedule, noOffsets);
        expect(findFailingPair(events, (a, b, isBefore) => !isBefore || a < b)).toBe('');
      }),
    );
  });
  it('a smaller Lamport timestamp does not imply happens-before', () => {
    const schedule = [0, 1, 1].map((node) => ({ node, receivesFromEvent: null, elapsed: 1 }));
    const [a, , b] = execute(lamportClock, schedule, noOffsets);
    expect([(a?.timestamp as number) < (b?.timestamp as number), b?.causalPast.has(0)]).toEqual([
      true,
      false,
    ]);
  });
  it('vector order equals happens-before', () => {
    fc.assert(
      fc.property(schedules, (schedule) => {
        const events = execute(vectorClock, schedule, noOffsets);
        expect(
          findFailingPair(events, (a, b, isBefore) => (vectorClock.compare(a, b) === -1) === isBefore),
        ).toBe('');
      }),
    );
  });
  it('hybrid timestamps respect happens-before and stay within ε of physical time', () => {
    fc.assert(
      fc.property(schedules, offsets, (schedule, clockOffsets) => {
        const events = execute(hybridClock, schedule, clockOffsets);
        const epsilon = Math.max(...clockOffsets) - Math.min(...clockOffsets);
        for (const { wall, timestamp } of events) {
          expect(timestamp.l).toBeGreaterThanOrEqual(wall);
          expect(timestamp.l - wall).toBeLessThanOrEqual(epsilon);
        }
        expect(
          findFailingPair(events, (a, b, isBefore) => !isBefore || hybridClock.compare(a, b) === -1),
        ).toBe('');
      }),
    );
  });
  it('the hybrid counter is bounded by the earlier events with the same l, and by N (ε + 1)', () => {
    fc.assert(
      fc.property(schedules, offsets, (schedule, clockOffsets) => {
        const events = execute(hybridClock, schedule, clockOffsets);
        const epsilon = Math.max(...clockOffsets) - Math.min(...clockOffsets);
        for (const { timestamp, causalPast } of events) {
          const sameLCount = [...causalPast].filter((i) => events[i]?.timestamp.l === timestamp.l).length;
          expect(timestamp.c).toBeLessThanOrEqual(sameLCount);
          expect(timestamp.c).toBeLessThanOrEqual(4 * (epsilon + 1));
        }
      }),
      { numRuns: 300 },
    );
  });
  it('the hybrid counter is unbounded if physical time stops', () => {
    const frozenSchedule = Array.from({ length: 300 }, () => ({
      node: 0,
      receivesFromEvent: null,
      elapsed: 0,
    }));
    const events = execute(hybridClock, frozenSchedule, [5, 5, 5, 5], false);
    expect(events.at(-1)?.timestamp).toEqual({ l: 6, c: 299 });
  });
  it('findFailingPair reports a failing pair', () => {
    const schedule = [0, 0].map((node) => ({ node, receivesFromEvent: null, elapsed: 1 }));
    expect(
      findFailingPair(execute(lamportClock, schedule, noOffsets), (a, b, isBefore) => !isBefore || a > b),
    ).toBe('events 0 and 1');
  });
});
