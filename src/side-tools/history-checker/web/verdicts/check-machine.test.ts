import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createActor } from 'xstate';
import { type CheckResult, DEFAULT_BUDGET } from '#/engine/checkers';
import type { CheckRequest } from '../workers/checker-jobs';
import { type CheckEvent, checkMachine, DEBOUNCE_MS, startCheck } from './check-machine';

// Load the module before faking timers.
await import('../workers/checker-jobs');

const request: CheckRequest = {
  history: {
    name: 'one write',
    initial: null,
    operations: [{ process: 'C1', type: 'write', value: 1, start: 0, end: 1, outcome: 'ok' }],
  },
  object: 'register',
  models: ['linearizable', 'sequential'],
  budget: DEFAULT_BUDGET,
};
const okResult: CheckResult = { verdict: 'ok', reason: 'Fine.', operations: [], steps: 1 };

interface FakeCheck {
  isCancelled: boolean;
  emit(...events: CheckEvent[]): void;
}

let checks: FakeCheck[] = [];
const getLatestCheck = () => checks.at(-1) as FakeCheck;
const startFakeCheck: typeof startCheck = (_, listener) => {
  const check: FakeCheck = { isCancelled: false, emit: (...events) => events.forEach(listener) };
  checks.push(check);
  return () => {
    check.isCancelled = true;
  };
};

beforeEach(() => {
  checks = [];
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

function startMachine(start = startFakeCheck) {
  const actor = createActor(checkMachine, { input: { verdicts: {}, startCheck: start } }).start();
  const requestCheck = (isNewHistory = false) =>
    actor.send({ type: 'CHECK', request, ids: [7], isNewHistory });
  return { actor, requestCheck, snapshot: () => actor.getSnapshot() };
}

describe('checkMachine', () => {
  it('debounces requests', () => {
    const { requestCheck, snapshot } = startMachine();
    expect(snapshot().value).toBe('idle');
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS - 20);
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS - 20);
    expect(checks).toHaveLength(0);
    vi.advanceTimersByTime(20);
    expect(snapshot().value).toBe('checking');
    expect(checks).toHaveLength(1);
  });

  it('stores each verdict with the IDs of the checked operations', () => {
    const { requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit(
      { type: 'STARTED', model: 'linearizable' },
      { type: 'STEPS', model: 'linearizable', steps: 900 },
    );
    expect(snapshot().context.progress).toEqual({ model: 'linearizable', steps: 900 });
    getLatestCheck().emit({ type: 'CHECKED', model: 'linearizable', result: okResult });
    expect(snapshot().context.verdicts.linearizable).toEqual({ result: okResult, ids: [7] });
    expect(snapshot().context.currentModels).toEqual(['linearizable']);
    getLatestCheck().emit({ type: 'FINISHED' });
    expect(snapshot().value).toBe('done');
    expect(snapshot().context.progress).toBeNull();
  });

  it('cancels a running check when a new one is requested', () => {
    const { requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit({ type: 'CHECKED', model: 'linearizable', result: okResult }, { type: 'FINISHED' });
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    expect(checks).toHaveLength(2);
    requestCheck();
    expect(getLatestCheck().isCancelled).toBe(true);
    // The previous verdict stays, but is not marked as current.
    expect(snapshot().context.verdicts.linearizable).toBeDefined();
    expect(snapshot().context.currentModels).toEqual([]);
    vi.advanceTimersByTime(DEBOUNCE_MS);
    expect(checks).toHaveLength(3);
  });

  it('can be cancelled and retried', () => {
    const { actor, requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    actor.send({ type: 'CANCEL' });
    expect(snapshot().value).toBe('cancelled');
    expect(getLatestCheck().isCancelled).toBe(true);
    getLatestCheck().emit({ type: 'FINISHED' });
    expect(snapshot().value).toBe('cancelled');
    actor.send({ type: 'RETRY' });
    expect(snapshot().value).toBe('checking');
    expect(checks).toHaveLength(2);
  });

  it('drops stale verdicts on cancellation, and keeps current ones', () => {
    const { actor, requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit(
      { type: 'CHECKED', model: 'linearizable', result: okResult },
      { type: 'CHECKED', model: 'sequential', result: okResult },
      { type: 'FINISHED' },
    );
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit({ type: 'CHECKED', model: 'sequential', result: okResult });
    actor.send({ type: 'CANCEL' });
    expect(Object.keys(snapshot().context.verdicts)).toEqual(['sequential']);
    requestCheck();
    actor.send({ type: 'CANCEL' });
    expect(snapshot().context.verdicts).toEqual({});
  });

  it('clears all verdicts when another history is opened', () => {
    const { requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit({ type: 'CHECKED', model: 'linearizable', result: okResult }, { type: 'FINISHED' });
    requestCheck(true);
    expect(snapshot().context.verdicts).toEqual({});
  });

  it('reports a worker failure', () => {
    const { requestCheck, snapshot } = startMachine();
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit({ type: 'CHECKED', model: 'linearizable', result: okResult }, { type: 'FINISHED' });
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    getLatestCheck().emit({ type: 'FAILED', reason: 'out of memory' });
    expect([snapshot().value, snapshot().context.reason]).toEqual(['failed', 'out of memory']);
    expect(snapshot().context.verdicts).toEqual({});
  });

  it('falls back to the main thread without a worker, and says so', async () => {
    const { requestCheck, snapshot } = startMachine(startCheck);
    requestCheck();
    await expect.poll(() => snapshot().value).toBe('done');
    expect(snapshot().context.isOnMainThread).toBe(true);
    expect(snapshot().context.currentModels).toEqual(['linearizable', 'sequential']);
  });

  it('can cancel a check on the main thread', async () => {
    const { actor, requestCheck, snapshot } = startMachine(startCheck);
    requestCheck();
    vi.advanceTimersByTime(DEBOUNCE_MS);
    actor.send({ type: 'CANCEL' });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(snapshot().context.currentModels).toEqual([]);
  });
});
