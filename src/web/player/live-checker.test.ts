import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { CheckResult } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import type { CheckRequest } from '#/web/workers/checker-jobs';
import { CheckerQueue, sharedCheckerQueue } from './checker-queue';
import { nullTicker, Player } from './index';
import { LiveChecker } from './live-checker';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
/** Three calls, 200 ms apart, each answered after 100 ms. The checker treats them as register writes. */
const scenario: Scenario = {
  name: 'calls',
  title: 'Three calls',
  summary: 'A browser charges three times.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client' },
    { id: payment, role: 'server' },
  ],
  links: [{ between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 } } }],
  workload: [5_000, 205_000, 405_000].map((at) => ({
    at,
    node: browser,
    op: { f: 'write', value: at / 1000 },
  })),
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 80_000,
  knobs: [],
  actions: [],
};
// Load the fallback before timers are faked.
await import('#/web/workers/checker-jobs');
const rpc = await loadProtocol('rpc');
const module: ProtocolModule = { ...rpc, history: { object: 'register', initial: null } };

interface FakeCheck {
  readonly history: CheckRequest['history'];
  isCancelled: boolean;
  finish(verdict?: CheckResult['verdict']): void;
}

let checks: FakeCheck[] = [];
const createQueue = () =>
  new CheckerQueue((request, onDone) => {
    const { history, models } = structuredClone(request);
    const reason = `${history.operations.length} checked`;
    const check: FakeCheck = {
      history,
      isCancelled: false,
      finish: (verdict = 'ok') => onDone(models.map(() => ({ verdict, reason, operations: [], steps: 1 }))),
    };
    checks.push(check);
    return () => {
      check.isCancelled = true;
    };
  });
const latestCheck = () => checks.at(-1) as FakeCheck;

function createCheckedPlayer(queue = createQueue(), traceWindow = 1_000) {
  const player = new Player({ scenario, module, ticker: nullTicker, traceWindow });
  const checker = new LiveChecker(player, queue);
  let notifications = 0;
  const unsubscribe = checker.subscribe(() => notifications++);
  const getStatus = () => {
    const { verdicts, isStale } = checker.getState();
    return [verdicts?.models[0]?.reason ?? null, isStale];
  };
  return { player, checker, unsubscribe, getStatus, notifications: () => notifications };
}

beforeEach(() => {
  checks = [];
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

describe('LiveChecker', () => {
  it('checks only when an operation starts or completes', () => {
    const { player, getStatus, notifications } = createCheckedPlayer();
    vi.runAllTimers();
    expect([checks, getStatus()]).toEqual([[], [null, false]]);
    player.seek(10_000);
    vi.runAllTimers();
    expect(checks.map((check) => check.history.operations.length)).toEqual([1]);
    expect(getStatus()).toEqual([null, true]);
    latestCheck().finish();
    expect(getStatus()).toEqual(['1 checked', false]);
    const before = notifications();
    player.seek(60_000);
    vi.runAllTimers();
    expect([checks.length, notifications()]).toEqual([1, before]);
    player.seek(120_000);
    vi.runAllTimers();
    expect(checks).toHaveLength(2);
    expect(checks[1]?.history.operations[0]).toMatchObject({ type: 'write', outcome: 'ok' });
  });

  it('does not check a truncated history', () => {
    const { player, getStatus } = createCheckedPlayer(createQueue(), 5);
    player.seek(10_000);
    vi.runAllTimers();
    latestCheck().finish();
    expect(getStatus()).toEqual(['1 checked', false]);
    player.seek(420_000);
    vi.runAllTimers();
    expect(player.operations().length).toBeGreaterThan(0);
    expect([checks.length, getStatus()]).toEqual([1, [null, false]]);
  });

  it('keeps the previous verdicts during a check, and queues only the newest request', () => {
    const { player, getStatus } = createCheckedPlayer();
    player.seek(10_000);
    vi.runAllTimers();
    latestCheck().finish();
    for (const at of [210_000, 310_000, 410_000]) {
      player.seek(at);
      vi.advanceTimersByTime(1);
    }
    expect(getStatus()).toEqual(['1 checked', true]);
    latestCheck().finish();
    // The result for 210 ms replaces the older one, but is still stale.
    expect(getStatus()).toEqual(['2 checked', true]);
    expect(checks.map((check) => check.history.operations.length)).toEqual([1, 2, 3]);
    latestCheck().finish('violated');
    expect(getStatus()).toEqual(['3 checked', false]);
  });

  it('ignores a result from the future after seeking backwards', () => {
    const { player, getStatus } = createCheckedPlayer();
    player.seek(10_000);
    vi.runAllTimers();
    latestCheck().finish();
    player.seek(410_000);
    vi.advanceTimersByTime(1);
    player.seek(210_000);
    vi.advanceTimersByTime(1);
    latestCheck().finish('violated');
    expect(getStatus()).toEqual(['1 checked', true]);
    latestCheck().finish();
    expect(getStatus()).toEqual(['2 checked', false]);
  });

  it('reuses cached results after seeking backwards', () => {
    const { player, getStatus } = createCheckedPlayer();
    for (const at of [10_000, 210_000]) {
      player.seek(at);
      vi.runAllTimers();
      latestCheck().finish();
    }
    player.seek(20_000);
    vi.runAllTimers();
    expect(getStatus()).toEqual(['1 checked', false]);
    player.rewind();
    player.seek(220_000);
    vi.runAllTimers();
    expect(getStatus()).toEqual(['2 checked', false]);
    expect(checks).toHaveLength(2);
  });

  it('checks again on a new branch', () => {
    const { player, getStatus } = createCheckedPlayer();
    player.seek(450_000);
    vi.runAllTimers();
    latestCheck().finish();
    player.seek(20_000);
    vi.runAllTimers();
    latestCheck().finish();
    player.dispatch({ verb: 'cut', links: [{ from: browser, to: payment }] });
    vi.runAllTimers();
    expect(getStatus()).toEqual(['1 checked', true]);
    expect(checks).toHaveLength(3);
  });

  it('does nothing without subscribers', () => {
    const { player, unsubscribe } = createCheckedPlayer();
    unsubscribe();
    player.seek(410_000);
    vi.runAllTimers();
    expect(checks).toEqual([]);
  });
});

describe('CheckerQueue', () => {
  it('cancels a superseded check after the grace period', () => {
    const { player, getStatus } = createCheckedPlayer();
    player.seek(10_000);
    vi.advanceTimersByTime(1);
    player.seek(210_000);
    vi.advanceTimersByTime(900);
    expect(latestCheck().isCancelled).toBe(false);
    vi.advanceTimersByTime(200);
    expect(checks.map((check) => check.isCancelled)).toEqual([true, false]);
    latestCheck().finish();
    expect(getStatus()).toEqual(['2 checked', false]);
  });

  it('never cancels a check that is still needed', () => {
    const { player } = createCheckedPlayer();
    player.seek(10_000);
    vi.advanceTimersByTime(20_000);
    expect(latestCheck().isCancelled).toBe(false);
  });

  it('serves several figures in turn', () => {
    const queue = createQueue();
    const [first, second] = [createCheckedPlayer(queue), createCheckedPlayer(queue)];
    first.player.seek(10_000);
    second.player.seek(210_000);
    vi.runAllTimers();
    latestCheck().finish();
    latestCheck().finish();
    expect([first.getStatus(), second.getStatus()]).toEqual([
      ['1 checked', false],
      ['2 checked', false],
    ]);
  });

  it('checks on the main thread without a worker', async () => {
    const { player, checker } = createCheckedPlayer(sharedCheckerQueue);
    player.seek(10_000);
    await vi.advanceTimersByTimeAsync(2_000);
    const { verdicts, isStale } = checker.getState();
    expect([verdicts?.models.length, isStale]).toEqual([10, false]);
  });
});

it('creates one checker per player, and none for a protocol without a history', async () => {
  expect(new Player({ scenario, module: rpc, ticker: nullTicker }).loadChecker).toBeNull();
  const player = new Player({ scenario, module, ticker: nullTicker });
  expect(await player.loadChecker?.()).toBe(await player.loadChecker?.());
});
