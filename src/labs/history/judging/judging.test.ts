import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createActor } from 'xstate';
import { type Judgement, usualBudget } from '#/checkers';
import type { CheckRequest } from '#/workers/checker-jobs';
import { judgingJob, REST_MS } from './job';
import { type CheckEvent, startCheck } from './start-check';

// Fetched before the clock is a fake one.
await import('#/workers/checker-jobs');

const question: CheckRequest = {
  history: {
    name: 'one write',
    initial: null,
    operations: [{ process: 'C1', type: 'write', value: 1, start: 0, end: 1, outcome: 'ok' }],
  },
  object: 'register',
  models: ['linearizable', 'sequential'],
  budget: usualBudget,
};
const ok: Judgement = { verdict: 'ok', reason: 'Fine.', operations: [], steps: 1 };

interface FakeCheck {
  isCancelled: boolean;
  emit(...events: CheckEvent[]): void;
}

let checks: FakeCheck[] = [];
const newest = () => checks.at(-1) as FakeCheck;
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

function job(start = startFakeCheck) {
  const actor = createActor(judgingJob, { input: { verdicts: {}, startCheck: start } }).start();
  const ask = (another = false) => actor.send({ type: 'ASK', question, ids: [7], another });
  return { actor, ask, at: () => actor.getSnapshot() };
}

describe('judging', () => {
  it('waits until the hand rests, and asks once', () => {
    const { ask, at } = job();
    expect(at().value).toBe('idle');
    ask();
    vi.advanceTimersByTime(REST_MS - 20);
    ask();
    vi.advanceTimersByTime(REST_MS - 20);
    expect(checks).toHaveLength(0);
    vi.advanceTimersByTime(20);
    expect(at().value).toBe('judging');
    expect(checks).toHaveLength(1);
  });

  it('tells verdict after verdict, with the ids of what was judged', () => {
    const { ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit(
      { type: 'BEGUN', model: 'linearizable' },
      { type: 'STEPS', model: 'linearizable', steps: 900 },
    );
    expect(at().context.now).toEqual({ model: 'linearizable', steps: 900 });
    newest().emit({ type: 'JUDGED', model: 'linearizable', judgement: ok });
    expect(at().context.verdicts.linearizable).toEqual({ judgement: ok, ids: [7] });
    expect(at().context.fresh).toEqual(['linearizable']);
    newest().emit({ type: 'FINISHED' });
    expect(at().value).toBe('done');
    expect(at().context.now).toBeNull();
  });

  it('cancels a running check when a new one is requested', () => {
    const { ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit({ type: 'JUDGED', model: 'linearizable', judgement: ok }, { type: 'FINISHED' });
    ask();
    vi.advanceTimersByTime(REST_MS);
    expect(checks).toHaveLength(2);
    ask();
    expect(newest().isCancelled).toBe(true);
    // The last word stays until there is another, and is not taken for one on this question.
    expect(at().context.verdicts.linearizable).toBeDefined();
    expect(at().context.fresh).toEqual([]);
    vi.advanceTimersByTime(REST_MS);
    expect(checks).toHaveLength(3);
  });

  it('can be cancelled and begun again', () => {
    const { actor, ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    actor.send({ type: 'CANCEL' });
    expect(at().value).toBe('cancelled');
    expect(newest().isCancelled).toBe(true);
    newest().emit({ type: 'FINISHED' });
    expect(at().value).toBe('cancelled');
    actor.send({ type: 'AGAIN' });
    expect(at().value).toBe('judging');
    expect(checks).toHaveLength(2);
  });

  it('has no verdict left from before when it is stopped, and keeps those it has given since', () => {
    const { actor, ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit(
      { type: 'JUDGED', model: 'linearizable', judgement: ok },
      { type: 'JUDGED', model: 'sequential', judgement: ok },
      { type: 'FINISHED' },
    );
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit({ type: 'JUDGED', model: 'sequential', judgement: ok });
    actor.send({ type: 'CANCEL' });
    expect(Object.keys(at().context.verdicts)).toEqual(['sequential']);
    ask();
    actor.send({ type: 'CANCEL' });
    expect(at().context.verdicts).toEqual({});
  });

  it('shows no verdict on one history when another is opened', () => {
    const { ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit({ type: 'JUDGED', model: 'linearizable', judgement: ok }, { type: 'FINISHED' });
    ask(true);
    expect(at().context.verdicts).toEqual({});
  });

  it('says so when a worker that has worked stops', () => {
    const { ask, at } = job();
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit({ type: 'JUDGED', model: 'linearizable', judgement: ok }, { type: 'FINISHED' });
    ask();
    vi.advanceTimersByTime(REST_MS);
    newest().emit({ type: 'FAILED', reason: 'out of memory' });
    expect([at().value, at().context.reason]).toEqual(['failed', 'out of memory']);
    expect(at().context.verdicts).toEqual({});
  });

  it('falls back to the main thread without a worker, and says so', async () => {
    const { ask, at } = job(startCheck);
    ask();
    await vi.advanceTimersByTimeAsync(REST_MS + 1_000);
    expect(at().value).toBe('done');
    expect(at().context.onPage).toBe(true);
    expect(at().context.fresh).toEqual(['linearizable', 'sequential']);
  });

  it('on the page too can be cancelled', async () => {
    const { actor, ask, at } = job(startCheck);
    ask();
    vi.advanceTimersByTime(REST_MS);
    actor.send({ type: 'CANCEL' });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(at().context.fresh).toEqual([]);
  });
});
