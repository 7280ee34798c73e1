import { describe, expect, it } from 'vitest';
import { getRoleStates } from '#/engine/contracts/selectors';
import { type Command, nodeId, type Params } from '#/engine/sim';
import { findBrokenLaws } from './accounting.fixture';
import { isRetry } from './calls';
import { cutDatabaseReplies, database, ms, orders, runChain, stock, web } from './cascade.fixture';
import type { ClientState } from './client';
import type { TierState } from './tier';
import type { Request } from './types';

const countArrivals = ({ tier }: ReturnType<typeof runChain>) =>
  [web, orders, stock, database].map((id) => tier(id).pool.arrived);

describe('a chain of four tiers', () => {
  it('answers a call after the sum of all work and network delays', () => {
    const result = runChain({ callTimesMs: [0] });
    expect(result.completions).toEqual(['16 answered']);
    expect(countArrivals(result)).toEqual([1, 1, 1, 1]);
  });
  it('blocks a worker of each tier while the tiers below it work', () => {
    expect(runChain({ callTimesMs: [0, 0], params: { workers: 1 } }).completions).toEqual([
      '16 answered',
      '31 answered',
    ]);
    expect(runChain({ callTimesMs: [0, 0] }).completions).toEqual(['16 answered', '16 answered']);
  });
  it('propagates a rejection as failed, and a timeout as unknown', () => {
    const overflowing = runChain({ callTimesMs: [0, 0], params: { databaseWorkers: 1, queueCapacity: 0 } });
    expect(overflowing.completions).toEqual(['10 failed', '16 answered']);
    expect(runChain({ callTimesMs: [0], script: [[0, cutDatabaseReplies]] }).completions).toEqual([
      '59 unknown',
    ]);
  });
  it('slows down when the database does', () => {
    const slow: Command = { verb: 'set', param: 'slowdown', value: 3 };
    expect(runChain({ callTimesMs: [1], script: [[0, slow]] }).completions).toEqual(['29 answered']);
  });
});

describe('a database that never replies', () => {
  it('gets one first try for a call, and retries for the rest, whichever tier has retried', () => {
    const params = { retries: 1, userRetries: 1, timeoutStepUs: ms(500), userTimeoutUs: ms(2_400) };
    const { trace } = runChain({ callTimesMs: [0], params, script: [[0, cutDatabaseReplies]] });
    const retries = trace.flatMap((entry) =>
      entry.type === 'sent' && entry.to === database ? isRetry(entry.body as unknown as Request) : [],
    );
    expect(retries).toEqual([false, ...Array<boolean>(15).fill(true)]);
  });
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
  ])(
    'gets (user attempts) · (tier attempts)³ requests per call, with %i attempts per tier and %i per user',
    (tierAttempts, userAttempts) => {
      const params = {
        retries: tierAttempts - 1,
        userRetries: userAttempts - 1,
        timeoutStepUs: ms(2_000),
        userTimeoutUs: ms(10_000),
        workers: 1000,
        queueCapacity: 1000,
      };
      const { users: clientState, ...result } = runChain({
        callTimesMs: [],
        params: { ...params, callsPerSecond: 20 },
        script: [
          [0, cutDatabaseReplies],
          [1000, { verb: 'set', param: 'callsPerSecond', value: 0 }],
        ],
        untilMs: 60_000,
      });
      const calls = clientState.lastId;
      expect(calls).toBeGreaterThan(5);
      expect(countArrivals(result as ReturnType<typeof runChain>)).toEqual(
        [
          userAttempts,
          userAttempts * tierAttempts,
          userAttempts * tierAttempts * tierAttempts,
          userAttempts * tierAttempts * tierAttempts * tierAttempts,
        ].map((requestsPerCall) => requestsPerCall * calls),
      );
      expect([clientState.abandoned, result.violated]).toEqual([calls, []]);
    },
  );
  it('gets just as many requests if all tiers have the same timeout', () => {
    const params = { retries: 2, timeoutStepUs: 0, workers: 1000, queueCapacity: 1000 };
    expect(countArrivals(runChain({ callTimesMs: [0], params, script: [[0, cutDatabaseReplies]] }))).toEqual([
      1, 3, 9, 27,
    ]);
  });
  it('gets fewer requests with a retry budget', () => {
    const params = {
      retries: 2,
      budget: true,
      budgetBurst: 1,
      timeoutStepUs: ms(1000),
      userTimeoutUs: ms(9000),
    };
    expect(countArrivals(runChain({ callTimesMs: [0], params, script: [[0, cutDatabaseReplies]] }))).toEqual([
      1, 2, 3, 4,
    ]);
  });
  it('gets few requests with circuit breakers', () => {
    const params = {
      callsPerSecond: 100,
      breaker: true,
      breakerWindow: 10,
      breakerFailures: 5,
      breakerProbes: 1,
    };
    const countDatabaseRequests = (breaker: boolean) =>
      countArrivals(
        runChain({ params: { ...params, breaker }, script: [[0, cutDatabaseReplies]] }),
      )[3] as number;
    expect(countDatabaseRequests(true)).toBeLessThan(60);
    expect(countDatabaseRequests(false)).toBeGreaterThan(400);
  });
});

describe('deadline propagation', () => {
  const slow = {
    callsPerSecond: 1000,
    databaseWorkers: 1,
    databaseWorkUs: ms(10),
    timeoutUs: ms(50),
  };
  const runDatabase = (params: Params) =>
    runChain({ params: { ...slow, ...params }, untilMs: 2000 }).tier(database);
  it('wastes most database work without load shedding', () => {
    const { pool } = runDatabase({ propagatesDeadline: true });
    expect(pool.wasted).toBeGreaterThan(0.9 * pool.finished);
    expect(pool.rejectedLate).toBe(0);
  });
  it('with load shedding, rejects expired requests and wastes only work that started in time', () => {
    const { pool } = runDatabase({ propagatesDeadline: true, shedsExpired: true });
    expect(pool.rejectedLate).toBeGreaterThan(pool.finished);
    expect(pool.wasted).toBeLessThanOrEqual(pool.finished);
  });
});

it('ignores replies to requests sent before a crash', () => {
  const restart: readonly (readonly [number, Command])[] = [
    [8, { verb: 'crash', node: nodeId(stock), disk: 'kept' }],
    [8.1, { verb: 'restart', node: nodeId(stock) }],
  ];
  const result = runChain({
    callTimesMs: [0, 6],
    script: restart,
    params: { timeoutUs: ms(50), timeoutStepUs: ms(50) },
  });
  expect(result.tier(stock).lateReplies).toBe(1);
  expect(result.completions).toEqual(['22 answered', '106 unknown']);
});

it('violates a property if a counter is off by one', () => {
  const { view } = runChain({
    params: { callsPerSecond: 100, retries: 1 },
    untilMs: 1000,
    script: [[0, cutDatabaseReplies]],
  });
  const findViolations = <State>(role: string, corrupt: (state: State) => void) => {
    const copy = structuredClone(view);
    getRoleStates<State>(copy, role).forEach(corrupt);
    return findBrokenLaws(copy);
  };
  const tier = (corrupt: (state: TierState) => void) => findViolations('tier', corrupt);
  expect(tier((state) => state.pool.finished++)).toEqual(['every request is somewhere']);
  expect(tier((state) => state.pool.residenceUs++)).toEqual(['Little’s law']);
  expect(
    tier((state) => {
      state.attempts = 2 * state.callCount + 1;
    }),
  ).toEqual(['no more tries than allowed']);
  expect(findViolations('client', (state: ClientState) => state.answered++)).toEqual([
    'every call ends once',
  ]);
});
