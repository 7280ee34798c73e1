/** A recording that trims its traces must behave like one that retains everything. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Role } from '../protocol';
import { type Intervention, selectCommand, selectTime } from '../testing/interventions';
import { ring, ringConfig } from '../testing/ring-protocol';
import { getCaseCount } from '../testing/sample.fixture';
import { causalFuture, causalPast } from '../trace/causality';
import { type Entry, type Fold, firstEntryId, getEntry, isPinned } from '../trace/entry';
import { Recording, type RecordingOptions } from './recording';

/** Returns the number of entries emitted up to the end of `trace`, including trimmed ones. */
const totalEntryCount = (trace: readonly Entry[]): number => firstEntryId(trace) + trace.length;

/** Entry counts by type, and a hash that depends on their order. */
interface EntrySummary {
  counts: Record<string, number>;
  hash: number;
  last: number;
}
const summaryFold: Fold<EntrySummary> = {
  init: () => ({ counts: {}, hash: 7, last: -1 }),
  update(state, { id, type, at }) {
    if (id !== state.last + 1) throw new Error(`Entry ${id} was folded after ${state.last}.`);
    state.last = id;
    state.counts[type] = (state.counts[type] ?? 0) + 1;
    state.hash = Math.imul(state.hash ^ at, 16777619);
  },
  copy: (state) => ({ ...state, counts: { ...state.counts } }),
};
const foldEntries = (entries: readonly Entry[]): EntrySummary => {
  const state = summaryFold.init();
  for (const entry of entries) summaryFold.update(state, entry);
  return state;
};

interface UserAction extends Intervention {
  readonly rewindEvents: number;
  readonly undo: boolean;
}

/** Builds a recording by advancing, seeking back, applying commands and undoing them. */
function buildRecording(
  seed: number,
  actions: readonly UserAction[],
  options: RecordingOptions<EntrySummary>,
  hasFold = true,
): Recording<EntrySummary> {
  const recording = new Recording(ringConfig(seed, 4_000), ring, {
    ...options,
    ...(hasFold ? { fold: summaryFold } : {}),
  });
  let id = 0;
  for (const action of actions) {
    recording.advance(id, undefined, action.events);
    const index = Math.max(0, recording.frontier(id) - action.rewindEvents);
    if (action.undo) {
      id = recording.undoLastCommand(id, index)?.branch ?? id;
      continue;
    }
    const now = recording.timeAt(id, index);
    const next = index < recording.frontier(id) ? recording.timeAt(id, index + 1) : recording.nextAt(id);
    const command = selectCommand(recording.viewAt(id, index), ring, action);
    const result = recording.applyCommand(id, index, selectTime(now, next, action), command);
    if (result.rejection === null) id = result.branch;
  }
  recording.advance(id, undefined, 50);
  return recording;
}

const actions = fc.array(
  fc.record({
    // Stays below the limit of events per instant, since a command can create a zero-latency loop.
    events: fc.nat(900),
    verb: fc.nat(999),
    detail: fc.nat(1 << 30),
    rewindEvents: fc.oneof(fc.constant(0), fc.nat(1_500)),
    undo: fc.integer({ min: 0, max: 4 }).map((n) => n === 0),
  }),
  { maxLength: 10 },
);
const seeks = fc.array(
  fc.record({ branch: fc.nat(99), fraction: fc.double({ min: 0, max: 1, noNaN: true }) }),
  {
    minLength: 4,
    maxLength: 16,
  },
);

it.each([1, 50, 700])('a window of %i entries affects only how much of the trace is retained', (window) => {
  fc.assert(
    fc.property(fc.integer(), actions, seeks, (seed, actionList, targets) => {
      const full = buildRecording(seed, actionList, {});
      const trimmed = buildRecording(seed, actionList, { window });
      expect(trimmed.branches.length).toBe(full.branches.length);
      for (const { branch, fraction } of targets) {
        const id = branch % full.branches.length;
        expect(trimmed.branch(id).trace.length).toBeLessThan(2 * window + 1);
        expect(trimmed.frontier(id)).toBe(full.frontier(id));
        const index = Math.floor(fraction * full.frontier(id));
        expect(trimmed.viewAt(id, index)).toEqual(full.viewAt(id, index));
        expect(trimmed.timeAt(id, index)).toBe(full.timeAt(id, index));
        const fullTrace = full.traceAt(id, index);
        const retained = trimmed.traceAt(id, index);
        expect(retained.length).toBeGreaterThanOrEqual(Math.min(window, fullTrace.length));
        expect(retained).toEqual(fullTrace.slice(firstEntryId(retained)));
        expect(totalEntryCount(retained)).toBe(fullTrace.length);
        expect(trimmed.pinnedEntriesAt(id, index)).toEqual(fullTrace.filter(isPinned));
        expect(trimmed.entriesAt(id, index)).toEqual(full.entriesAt(id, index));
        expect(trimmed.foldedAt(id, index)).toEqual(foldEntries(fullTrace));
        expect(full.foldedAt(id, index)).toEqual(foldEntries(fullTrace));
      }
    }),
    { numRuns: getCaseCount(15) },
  );
});

it('scanEntries replays trimmed entries and stops on request', () => {
  const full = new Recording(ringConfig(3, 2_000), ring);
  const trimmed = new Recording(ringConfig(3, 2_000), ring, { window: 100 });
  full.advance(0);
  trimmed.advance(0);
  const visited: Entry[] = [];
  trimmed.scanEntries(0, (entry) => {
    visited.push(entry);
    return visited.length === 1_234;
  });
  expect(visited).toEqual(full.branch(0).trace.slice(0, 1_234));
  expect(firstEntryId(trimmed.branch(0).trace)).toBeGreaterThan(1_234);
});

it('entriesAt returns all entries of an event that is larger than the window', () => {
  const full = new Recording(ringConfig(3, 300), ring);
  const trimmed = new Recording(ringConfig(3, 300), ring, { window: 1 });
  full.advance(0);
  trimmed.advance(0);
  const counts = Array.from({ length: 301 }, (_, index) => {
    const entries = trimmed.entriesAt(0, index);
    expect(entries).toEqual(full.entriesAt(0, index));
    return entries.length;
  });
  expect(Math.max(...counts)).toBeGreaterThan(2);
});

it('seeking does not feed entries to the frontier fold twice', () => {
  let updateCount = 0;
  const countingFold: Fold<EntrySummary> = {
    ...summaryFold,
    update(state, entry) {
      updateCount++;
      summaryFold.update(state, entry);
    },
  };
  const recording = new Recording(ringConfig(4, 3_000), ring, { window: 60, fold: countingFold });
  for (let i = 0; i < 30; i++) {
    recording.advance(0, undefined, 100);
    recording.viewAt(0, 37 * i);
    recording.traceAt(0, 61 * i);
  }
  expect(updateCount).toBe(totalEntryCount(recording.branch(0).trace));
});

it('a fold attached later catches up on every branch and checkpoint', () => {
  const actionList: UserAction[] = [
    { events: 1_900, verb: 3, detail: 9, rewindEvents: 0, undo: false },
    { events: 700, verb: 5, detail: 77, rewindEvents: 900, undo: false },
    { events: 300, verb: 6, detail: 1, rewindEvents: 0, undo: false },
  ];
  const withFold = buildRecording(8, actionList, { window: 40 });
  const withLateFold = buildRecording(8, actionList, { window: 40 }, false);
  expect(withLateFold.branches.length).toBeGreaterThan(1);
  expect(withLateFold.foldedAt(0, 100)).toBeNull();
  withLateFold.attachFold(summaryFold);
  for (const { id } of withFold.branches) {
    withLateFold.advance(id, undefined, 33);
    withFold.advance(id, undefined, 33);
    for (const index of [0, 500, 1_500, withFold.frontier(id)])
      expect(withLateFold.foldedAt(id, index)).toEqual(withFold.foldedAt(id, index));
  }
});

it('a protocol error rolls the fold back to the last complete event', () => {
  const reference = new Recording(ringConfig(4, 3_000), ring, { fold: summaryFold });
  reference.advance(0, undefined, 900);
  const until = reference.timeAt(0, 900);
  const player = ring.roles.player as Role;
  const failingRole: Role = {
    ...player,
    onMessage(ctx, state, message) {
      player.onMessage?.(ctx, state, message);
      if (ctx.monotonic() > until * 1.01) throw new Error('handler failed');
    },
  };
  const failingProtocol = { ...ring, roles: { player: failingRole } };
  const recording = new Recording(ringConfig(4, 3_000), failingProtocol, { window: 60, fold: summaryFold });
  expect(() => recording.advance(0)).toThrow('handler failed');
  const frontier = recording.frontier(0);
  expect(frontier).toBeGreaterThan(850);
  reference.advance(0, undefined, Math.max(0, frontier - 900));
  expect(recording.foldedAt(0, frontier)).toEqual(reference.foldedAt(0, frontier));
  expect(recording.traceAt(0, frontier).at(-1)).toEqual(reference.traceAt(0, frontier).at(-1));
});

it('a long run keeps a bounded number of evenly spaced checkpoints and stays seekable', () => {
  const recording = new Recording(ringConfig(5, 205_000), ring, { window: 1_000 });
  recording.advance(0);
  const { checkpoints } = recording.branch(0);
  expect(checkpoints.length).toBeLessThanOrEqual(200);
  expect(checkpoints.reduce((sum, { size }) => sum + size, 0)).toBeLessThanOrEqual(4_000_000);
  checkpoints.slice(1).forEach(({ index }, i) => {
    const before = checkpoints[i] as (typeof checkpoints)[number];
    // The ring's state keeps growing, so checkpoints become less frequent.
    expect(index - before.index).toBeGreaterThanOrEqual(before.size * 0.05 - 1);
    expect(index - before.index).toBeLessThanOrEqual(before.size * 0.05 + 16_000);
  });
  expect(checkpoints[1]?.index).toBeLessThanOrEqual(16_000);
  const shortRecording = new Recording(ringConfig(5, 205_000), ring);
  shortRecording.advance(0, undefined, 1_999);
  expect(recording.viewAt(0, 1_999)).toEqual(shortRecording.viewAt(0, 1_999));
  expect(recording.traceAt(0, 1_999).slice(-1_000)).toEqual(shortRecording.traceAt(0, 1_999).slice(-1_000));
});

it('entry lookups and causality work on a trimmed trace', () => {
  const recording = new Recording(ringConfig(6, 2_000), ring);
  recording.advance(0);
  const { trace } = recording.branch(0);
  const trimmed = trace.slice(-300);
  const [first, end] = [firstEntryId(trimmed), totalEntryCount(trimmed)];
  expect(end).toBe(trace.length);
  expect(getEntry(trimmed, first - 1)).toBeUndefined();
  expect(getEntry(trimmed, first)).toBe(trace[first]);
  expect(getEntry(trimmed, end)).toBeUndefined();
  const retainedIds = (ids: ReadonlySet<number>) =>
    [...ids].filter((id) => id >= first).sort((a, b) => a - b);
  for (const id of [first, first + 150, end - 1]) {
    // A causal path between retained entries never passes through a trimmed one.
    expect(retainedIds(causalPast(trimmed, id))).toEqual([...causalPast(trimmed, id)].sort((a, b) => a - b));
    expect(retainedIds(causalPast(trace, id))).toEqual(retainedIds(causalPast(trimmed, id)));
    expect(retainedIds(causalFuture(trace, id))).toEqual(retainedIds(causalFuture(trimmed, id)));
  }
});
