import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Judgement } from '#/checkers';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';
import type { CheckRequest } from '#/workers/checker-jobs';
import { Player, stillness } from '../index';
import { CheckerQueue, sharedCheckerQueue } from './checker-queue';
import { Judging } from './judging';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
/** Three calls, 200 ms apart, each answered after 100 ms. To the judges they are what they are told they are. */
const scenario: Scenario = {
  name: 'calls',
  title: 'Three calls',
  summary: 'A browser charges three times.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client', x: 20, y: 50 },
    { id: payment, role: 'server', x: 80, y: 50 },
  ],
  links: [{ between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 } } }],
  workload: [5_000, 205_000, 405_000].map((at) => ({
    at,
    node: browser,
    op: { f: 'write', value: at / 1000 },
  })),
  stop: { atUs: 2_000_000 },
  pace: 80_000,
  faults: ['cut', 'mend'],
  knobs: [],
  actions: [],
  kinds: {},
  moments: {},
};
// Fetched before the clock is a fake one.
await import('#/workers/checker-jobs');
const rpc = await loadProtocol('rpc');
const module: ProtocolModule = { ...rpc, history: { object: 'register', initial: null } };

interface FakeCheck {
  readonly history: CheckRequest['history'];
  isCancelled: boolean;
  answer(verdict?: Judgement['verdict']): void;
}

let checks: FakeCheck[] = [];
const createQueue = () =>
  new CheckerQueue((request, onDone) => {
    const { history, models } = structuredClone(request);
    const reason = `${history.operations.length} looked at`;
    const check: FakeCheck = {
      history,
      isCancelled: false,
      answer: (verdict = 'ok') => onDone(models.map(() => ({ verdict, reason, operations: [], steps: 1 }))),
    };
    checks.push(check);
    return () => {
      check.isCancelled = true;
    };
  });
const newest = () => checks.at(-1) as FakeCheck;

function judged(queue = createQueue(), keep = 1_000) {
  const player = new Player({ scenario, module, ticker: stillness, keep });
  const judging = new Judging(player, queue);
  let heard = 0;
  const stop = judging.subscribe(() => heard++);
  const shown = () => {
    const { verdicts, behind } = judging.getState();
    return [verdicts?.models[0]?.reason ?? null, behind];
  };
  return { player, judging, stop, shown, heard: () => heard };
}

beforeEach(() => {
  checks = [];
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

describe('the verdicts on a run', () => {
  it('are asked for when an operation begins or ends, and for nothing in between', () => {
    const { player, shown, heard } = judged();
    vi.runAllTimers();
    expect([checks, shown()]).toEqual([[], [null, false]]);
    player.seek(10_000);
    vi.runAllTimers();
    expect(checks.map((q) => q.history.operations.length)).toEqual([1]);
    expect(shown()).toEqual([null, true]);
    newest().answer();
    expect(shown()).toEqual(['1 looked at', false]);
    const before = heard();
    player.seek(60_000);
    vi.runAllTimers();
    expect([checks.length, heard()]).toEqual([1, before]);
    player.seek(120_000);
    vi.runAllTimers();
    expect(checks).toHaveLength(2);
    expect(checks[1]?.history.operations[0]).toMatchObject({ type: 'write', outcome: 'ok' });
  });

  it('are not given on a history whose beginning is no longer kept', () => {
    const { player, shown } = judged(createQueue(), 5);
    player.seek(10_000);
    vi.runAllTimers();
    newest().answer();
    expect(shown()).toEqual(['1 looked at', false]);
    player.seek(420_000);
    vi.runAllTimers();
    expect(player.operations().length).toBeGreaterThan(0);
    expect([checks.length, shown()]).toEqual([1, [null, false]]);
  });

  it('stay while the next are looked for, and of those who wait only the newest is asked', () => {
    const { player, shown } = judged();
    player.seek(10_000);
    vi.runAllTimers();
    newest().answer();
    for (const at of [210_000, 310_000, 410_000]) {
      player.seek(at);
      vi.advanceTimersByTime(1);
    }
    expect(shown()).toEqual(['1 looked at', true]);
    newest().answer();
    // The answer to 210 ms is nearer than the one before, and still of an earlier moment.
    expect(shown()).toEqual(['2 looked at', true]);
    expect(checks.map((q) => q.history.operations.length)).toEqual([1, 2, 3]);
    newest().answer('violated');
    expect(shown()).toEqual(['3 looked at', false]);
  });

  it('say nothing of what is still to come when the run has gone back meanwhile', () => {
    const { player, shown } = judged();
    player.seek(10_000);
    vi.runAllTimers();
    newest().answer();
    player.seek(410_000);
    vi.advanceTimersByTime(1);
    player.seek(210_000);
    vi.advanceTimersByTime(1);
    newest().answer('violated');
    expect(shown()).toEqual(['1 looked at', true]);
    newest().answer();
    expect(shown()).toEqual(['2 looked at', false]);
  });

  it('are kept: going back to a history asks nobody', () => {
    const { player, shown } = judged();
    for (const at of [10_000, 210_000]) {
      player.seek(at);
      vi.runAllTimers();
      newest().answer();
    }
    player.seek(20_000);
    vi.runAllTimers();
    expect(shown()).toEqual(['1 looked at', false]);
    player.start();
    player.seek(220_000);
    vi.runAllTimers();
    expect(shown()).toEqual(['2 looked at', false]);
    expect(checks).toHaveLength(2);
  });

  it('are of one branch', () => {
    const { player, shown } = judged();
    player.seek(450_000);
    vi.runAllTimers();
    newest().answer();
    player.seek(20_000);
    vi.runAllTimers();
    newest().answer();
    player.act({ verb: 'cut', links: [{ from: browser, to: payment }] });
    vi.runAllTimers();
    expect(shown()).toEqual(['1 looked at', true]);
    expect(checks).toHaveLength(3);
  });

  it('cost nothing while nobody looks', () => {
    const { player, stop } = judged();
    stop();
    player.seek(410_000);
    vi.runAllTimers();
    expect(checks).toEqual([]);
  });
});

describe('the queue', () => {
  it('stops a worker that is busy with what nobody waits for, after a moment', () => {
    const { player, shown } = judged();
    player.seek(10_000);
    vi.advanceTimersByTime(1);
    player.seek(210_000);
    vi.advanceTimersByTime(900);
    expect(newest().isCancelled).toBe(false);
    vi.advanceTimersByTime(200);
    expect(checks.map((w) => w.isCancelled)).toEqual([true, false]);
    newest().answer();
    expect(shown()).toEqual(['2 looked at', false]);
  });

  it('lets a worker finish what is still wanted, however long it takes', () => {
    const { player } = judged();
    player.seek(10_000);
    vi.advanceTimersByTime(20_000);
    expect(newest().isCancelled).toBe(false);
  });

  it('serves the figures of a page in turn', () => {
    const queue = createQueue();
    const [one, two] = [judged(queue), judged(queue)];
    one.player.seek(10_000);
    two.player.seek(210_000);
    vi.runAllTimers();
    newest().answer();
    newest().answer();
    expect([one.shown(), two.shown()]).toEqual([
      ['1 looked at', false],
      ['2 looked at', false],
    ]);
  });

  it('checks on the main thread without a worker', async () => {
    const { player, judging } = judged(sharedCheckerQueue);
    player.seek(10_000);
    await vi.advanceTimersByTimeAsync(2_000);
    const { verdicts, behind } = judging.getState();
    expect([verdicts?.models.length, behind]).toEqual([10, false]);
  });
});

it('a player of a protocol without a history has no judges, and one with has them once', async () => {
  expect(new Player({ scenario, module: rpc, ticker: stillness }).judges).toBeNull();
  const player = new Player({ scenario, module, ticker: stillness });
  expect(await player.judges?.()).toBe(await player.judges?.());
});
