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
}

/** Builds a recording by advancing, seeking back and applying commands. */
function buildRecording(
  seed: number,
  actions: readonly UserAction[],
  options: RecordingOptions,
  hasFold = true,
): Recording<EntrySummary> {
  const recording = new Recording<EntrySummary>(ringConfig(seed, 4_000), ring, options);
  if (hasFold) recording.attachFold(summaryFold);
  for (const action of actions) {
    recording.advance(undefined, action.events);
    const index = Math.max(0, recording.frontier() - action.rewindEvents);
    const now = recording.timeAt(index);
    const next = index < recording.frontier() ? recording.timeAt(index + 1) : recording.nextAt();
    const command = selectCommand(recording.viewAt(index), ring, action);
    recording.applyCommand(index, selectTime(now, next, action), command);
  }
  recording.advance(undefined, 50);
  return recording;
}

const actions = fc.array(
  fc.record({
    // Stays below the limit of events per instant, since a command can create a zero-latency loop.
    events: fc.nat(900),
    verb: fc.nat(999),
    detail: fc.nat(1 << 30),
    rewindEvents: fc.oneof(fc.constant(0), fc.nat(1_500)),
  }),
  { maxLength: 10 },
);
const seeks = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 4, maxLength: 16 });

it.each([1, 50, 700])('a window of %i entries affects only how much of the trace is retained', (window) => {
  fc.assert(
    fc.property(fc.integer(), actions, seeks, (seed, actionList, targets) => {
      const full = buildRecording(seed, actionList, {});
      const trimmed = buildRecording(seed, actionList, { window });
      for (const fraction of targets) {
        expect(trimmed.trace.length).toBeLessThan(2 * window + 1);
        expect(trimmed.frontier()).toBe(full.frontier());
        const index = Math.floor(fraction * full.frontier());
        expect(trimmed.viewAt(index)).toEqual(full.viewAt(index));
        expect(trimmed.timeAt(index)).toBe(full.timeAt(index));
        const fullTrace = full.traceAt(index);
        const retained = trimmed.traceAt(index);
        expect(retained.length).toBeGreaterThanOrEqual(Math.min(window, fullTrace.length));
        expect(retained).toEqual(fullTrace.slice(firstEntryId(retained)));
        expect(totalEntryCount(retained)).toBe(fullTrace.length);
        expect(trimmed.pinnedEntriesAt(index)).toEqual(fullTrace.filter(isPinned));
        expect(trimmed.entriesAt(index)).toEqual(full.entriesAt(index));
      }
      expect(trimmed.foldState).toEqual(foldEntries(full.trace));
      expect(full.foldState).toEqual(foldEntries(full.trace));
    }),
    { numRuns: getCaseCount(15) },
  );
});

it('scanEntries replays trimmed entries and stops on request', () => {
  const full = new Recording(ringConfig(3, 2_000), ring);
  const trimmed = new Recording(ringConfig(3, 2_000), ring, { window: 100 });
  full.advance();
  trimmed.advance();
  const visited: Entry[] = [];
  trimmed.scanEntries((entry) => {
    visited.push(entry);
    return visited.length === 1_234;
  });
  expect(visited).toEqual(full.trace.slice(0, 1_234));
  expect(firstEntryId(trimmed.trace)).toBeGreaterThan(1_234);
});

it('entriesAt returns all entries of an event that is larger than the window', () => {
  const full = new Recording(ringConfig(3, 300), ring);
  const trimmed = new Recording(ringConfig(3, 300), ring, { window: 1 });
  full.advance();
  trimmed.advance();
  const counts = Array.from({ length: 301 }, (_, index) => {
    const entries = trimmed.entriesAt(index);
    expect(entries).toEqual(full.entriesAt(index));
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
  const recording = new Recording(ringConfig(4, 3_000), ring, { window: 60 });
  recording.attachFold(countingFold);
  for (let i = 0; i < 30; i++) {
    recording.advance(undefined, 100);
    recording.viewAt(37 * i);
    recording.traceAt(61 * i);
  }
  expect(updateCount).toBe(totalEntryCount(recording.trace));
});

it('a fold attached later catches up at the frontier and at every checkpoint', () => {
  const actionList: UserAction[] = [
    { events: 1_900, verb: 3, detail: 9, rewindEvents: 0 },
    { events: 700, verb: 5, detail: 77, rewindEvents: 900 },
    { events: 300, verb: 6, detail: 1, rewindEvents: 0 },
  ];
  const withFold = buildRecording(8, actionList, { window: 40 });
  const withLateFold = buildRecording(8, actionList, { window: 40 }, false);
  expect(withLateFold.foldState).toBeNull();
  withLateFold.attachFold(summaryFold);
  withLateFold.advance(undefined, 33);
  withFold.advance(undefined, 33);
  expect(withLateFold.foldState).toEqual(withFold.foldState);
  const getFoldStates = ({ checkpoints }: Recording<EntrySummary>) =>
    checkpoints.map(({ foldState }) => foldState);
  expect(withFold.checkpoints.length).toBeGreaterThan(2);
  expect(getFoldStates(withLateFold)).toEqual(getFoldStates(withFold));
});

it('a protocol error rolls the fold back to the last complete event', () => {
  const reference = new Recording(ringConfig(4, 3_000), ring);
  reference.advance(undefined, 900);
  const until = reference.timeAt(900);
  const player = ring.roles.player as Role;
  const failingRole: Role = {
    ...player,
    onMessage(ctx, state, message) {
      player.onMessage?.(ctx, state, message);
      if (ctx.monotonic() > until * 1.01) throw new Error('handler failed');
    },
  };
  const failingProtocol = { ...ring, roles: { player: failingRole } };
  const recording = new Recording(ringConfig(4, 3_000), failingProtocol, { window: 60 });
  recording.attachFold(summaryFold);
  expect(() => recording.advance()).toThrow('handler failed');
  const frontier = recording.frontier();
  expect(frontier).toBeGreaterThan(850);
  reference.advance(undefined, Math.max(0, frontier - 900));
  expect(recording.foldState).toEqual(foldEntries(reference.traceAt(frontier)));
  expect(recording.traceAt(frontier).at(-1)).toEqual(reference.traceAt(frontier).at(-1));
});

it('a long run keeps a bounded number of evenly spaced checkpoints and stays seekable', () => {
  const recording = new Recording(ringConfig(5, 205_000), ring, { window: 1_000 });
  recording.advance();
  const { checkpoints } = recording;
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
  shortRecording.advance(undefined, 1_999);
  expect(recording.viewAt(1_999)).toEqual(shortRecording.viewAt(1_999));
  expect(recording.traceAt(1_999).slice(-1_000)).toEqual(shortRecording.traceAt(1_999).slice(-1_000));
});

it('entry lookups and causality work on a trimmed trace', () => {
  const recording = new Recording(ringConfig(6, 2_000), ring);
  recording.advance();
  const { trace } = recording;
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
