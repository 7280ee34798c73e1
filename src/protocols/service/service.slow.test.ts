import { describe, expect, it } from 'vitest';
import { getRoleNodes, getRoleStates } from '#/engine/contracts/selectors';
import type { Pool } from '#/engine/policies/pool';
import { type Command, extractOperations, nodeId, Simulation } from '#/engine/sim';
import { requireState } from '../meter.fixture';
import { service } from '.';
import { findBrokenLaws } from './accounting.fixture';
import type { ClientState } from './client';
import type { ServerState } from './server';

const [client, server] = [nodeId('client'), nodeId('service')];
const otherClients = ['b', 'c', 'd'].map(nodeId);
const msToUs = (milliseconds: number) => milliseconds * 1000;

interface RunOptions {
  readonly params?: Record<string, string | number | boolean>;
  /** Call times in milliseconds. */
  readonly calls?: readonly number[];
  /** Makes each call from a separate client, because one client runs its operations sequentially. */
  readonly hasClientPerCall?: boolean;
  readonly script?: readonly [number, Command][];
  readonly untilMs?: number;
  readonly seed?: number;
}

/** Defaults: 5 ms of latency each way, exactly 100 ms of work, and no background load. */
function run({
  params = {},
  calls = [],
  hasClientPerCall = false,
  script = [],
  untilMs = 10_000,
  seed = 1,
}: RunOptions) {
  const simulation = new Simulation(
    {
      seed,
      nodes: [
        { id: client, role: 'client' },
        { id: server, role: 'service' },
        ...(hasClientPerCall ? otherClients.map((id) => ({ id, role: 'client' })) : []),
      ],
      links: [client, ...(hasClientPerCall ? otherClients : [])].map((from) => ({
        between: [from, server] as const,
        rules: { latency: { profile: 'constant', us: msToUs(5) } },
      })),
      params: {
        callsPerSecond: 0,
        workUs: msToUs(100),
        workDistribution: 'constant',
        workers: 1,
        retries: 0,
        timeoutUs: msToUs(1000),
        ...params,
      },
      workload: calls.map((at, i) => ({
        at: msToUs(at),
        node: (hasClientPerCall ? [client, ...otherClients][i] : client) as typeof client,
        op: { f: 'call', value: null },
      })),
      script: script.map(([at, command]) => ({ at: msToUs(at), command })),
      stop: { atUs: msToUs(untilMs) },
    },
    service.protocol,
    { freeze: true },
  ).run();
  const view = simulation.view();
  const operations = extractOperations(simulation.trace);
  return {
    operations,
    violated: findBrokenLaws(view),
    view,
    clientState: requireState<ClientState>(view.nodes[0]),
    clientStates: getRoleStates<ClientState>(view, 'client'),
    pool: requireState<ServerState>(getRoleNodes(view, 'service')[0]).pools.all,
    sentAtMs: simulation.trace.flatMap((entry) =>
      entry.type === 'sent' && entry.kind === 'request' ? [entry.at / 1000] : [],
    ),
  };
}

const getDurationsMs = (operations: ReturnType<typeof run>['operations']) =>
  operations.map((op) =>
    op.observation?.as === 'value' ? (op.observation.value as number) / 1000 : op.outcome,
  );

describe('service', () => {
  it('queues calls behind one worker, and runs them in parallel with three', () => {
    expect(getDurationsMs(run({ hasClientPerCall: true, calls: [0, 20, 40] }).operations)).toEqual([
      110, 190, 270,
    ]);
    expect(
      getDurationsMs(run({ hasClientPerCall: true, calls: [0, 20, 40], params: { workers: 3 } }).operations),
    ).toEqual([110, 110, 110]);
  });
  it('rejects a call when the queue is full, with the outcome failed', () => {
    const { operations, pool } = run({
      hasClientPerCall: true,
      calls: [0, 10, 20],
      params: { queueCapacity: 1 },
    });
    expect(getDurationsMs(operations)).toEqual([110, 200, 'failed']);
    expect(pool.rejectedFull).toBe(1);
  });
  it('serves the newest call first in LIFO order', () => {
    const { operations } = run({
      hasClientPerCall: true,
      calls: [0, 10, 20],
      params: { order: 'last in, first out' },
    });
    expect(getDurationsMs(operations)).toEqual([110, 300, 190]);
  });
  it('multiplies the work time by the slowdown', () => {
    const slowdownCommand: Command = { verb: 'set', param: 'slowdown', value: 2.5 };
    expect(getDurationsMs(run({ calls: [10], script: [[0, slowdownCommand]] }).operations)).toEqual([260]);
  });
});

describe('client', () => {
  const cutLink: [number, Command] = [0, { verb: 'cut', links: [{ from: client, to: server }] }];
  const shortTimeout = {
    timeoutUs: msToUs(50),
    retries: 2,
    backoffBaseUs: msToUs(20),
    backoff: 'exponential',
  };

  it('gives up with an unknown outcome after its last retry', () => {
    const { sentAtMs, operations } = run({ calls: [0], params: shortTimeout, script: [cutLink] });
    expect(sentAtMs).toEqual([0, 70, 160]);
    expect(operations[0]).toMatchObject({ outcome: 'unknown', completedAt: msToUs(210) });
  });
  it('does not retry early on a rejection that arrives after the timeout', () => {
    const lateRejectionParams = {
      ...shortTimeout,
      queueCapacity: 0,
      timeoutUs: msToUs(8),
      backoffBaseUs: msToUs(40),
    };
    const { sentAtMs, clientStates } = run({
      hasClientPerCall: true,
      calls: [0, 20],
      params: lateRejectionParams,
    });
    expect(sentAtMs).toEqual([0, 20, 48, 68, 156]);
    expect(clientStates[1]).toMatchObject({ rejections: 2, attempts: 3 });
  });
  it('multiplies the load if the service is slower than the timeout', () => {
    const { clientState, pool } = run({ calls: [0], params: shortTimeout });
    expect([clientState.attempts, clientState.answered, clientState.lateReplies]).toEqual([2, 1, 1]);
    expect(pool.finished).toBe(2);
  });
  it('retries only while the budget has tokens', () => {
    const budget = { budget: true, budgetPercent: 10, budgetBurst: 1 };
    const { clientState } = run({
      calls: [0, 500, 1000],
      params: { ...shortTimeout, ...budget },
      script: [cutLink],
    });
    expect([clientState.callCount, clientState.attempts, clientState.blockedByBudget]).toEqual([3, 4, 3]);
  });
  it('does not retry if the backoff would pass the deadline', () => {
    const { sentAtMs, operations } = run({
      calls: [0],
      params: { ...shortTimeout, deadlineUs: msToUs(150) },
      script: [cutLink],
    });
    expect(sentAtMs).toEqual([0, 70]);
    expect(operations[0]?.completedAt).toBe(msToUs(120));
  });
});

describe('client with a circuit breaker', () => {
  const params = {
    breaker: true,
    breakerWindow: 4,
    breakerFailures: 2,
    breakerOpenUs: msToUs(1000),
    breakerProbes: 2,
    callsPerSecond: 20,
    workUs: msToUs(10),
    timeoutUs: msToUs(100),
  };
  const links = [{ from: client, to: server }];
  const outage: readonly [number, Command][] = [
    [2000, { verb: 'cut', links }],
    [6000, { verb: 'heal', links }],
  ];
  it('sends few requests during an outage, and resumes afterwards', () => {
    const { clientState, sentAtMs, violated } = run({ params, script: outage });
    expect(sentAtMs.filter((at) => at > 2000 && at < 6000).length).toBeLessThan(20);
    expect(sentAtMs.filter((at) => at > 8000).length).toBeGreaterThan(20);
    expect(clientState.blockedByBreaker).toBeGreaterThan(40);
    expect([clientState.breaker.mode, violated]).toEqual(['closed', []]);
  });
  it('keeps sending during an outage if the breaker is disabled', () => {
    const { sentAtMs, clientState } = run({ params: { ...params, breaker: false }, script: outage });
    expect(sentAtMs.filter((at) => at > 2000 && at < 6000).length).toBeGreaterThan(50);
    expect(clientState.blockedByBreaker).toBe(0);
  });
  it('reports a blocked call as failed, not unknown', () => {
    const { operations } = run({
      params: { ...params, callsPerSecond: 0 },
      calls: [3000, 3500, 4000],
      script: outage,
    });
    expect(operations.map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown', 'failed']);
  });
});

describe('deadline propagation', () => {
  const params = { deadlineUs: msToUs(150), timeoutUs: msToUs(1000) };
  const calls = [0, 1, 2, 3];
  it('wastes work on expired requests without load shedding', () => {
    const { pool, clientStates } = run({ hasClientPerCall: true, calls, params });
    expect([pool.finished, pool.wasted]).toEqual([4, 3]);
    expect(clientStates.map(({ answered, lateReplies }) => [answered, lateReplies])).toEqual([
      [1, 0],
      ...otherClients.map(() => [0, 1]),
    ]);
  });
  it('with load shedding, wastes only work that started before the deadline', () => {
    const { pool } = run({ hasClientPerCall: true, calls, params: { ...params, shedsExpired: true } });
    expect([pool.finished, pool.wasted, pool.rejectedLate]).toEqual([2, 1, 2]);
  });
});

describe('bulkhead', () => {
  /** Returns the worst latency of quick calls while other clients flood the service with heavy calls. */
  function getSlowestQuickCallMs(layout: string, workers = 2): number {
    const heavyCallTimesMs = Array.from({ length: 40 }, (_, i) => 10 * i);
    const simulation = new Simulation(
      {
        seed: 1,
        nodes: [
          ...heavyCallTimesMs.map((at) => ({ id: nodeId(`heavy ${at}`), role: 'client' })),
          { id: client, role: 'client' },
          { id: server, role: 'service' },
        ],
        links: [...heavyCallTimesMs.map((at) => nodeId(`heavy ${at}`)), client].map((from) => ({
          between: [from, server] as const,
        })),
        params: {
          callsPerSecond: 0,
          workUs: msToUs(10),
          workDistribution: 'constant',
          workers,
          queueCapacity: 100,
          retries: 0,
          timeoutUs: msToUs(60_000),
          heavyFactor: 20,
          layout,
        },
        workload: [
          ...heavyCallTimesMs.map((at) => ({
            at: msToUs(at),
            node: nodeId(`heavy ${at}`),
            op: { f: 'call', value: 'heavy' },
          })),
          ...[500, 1000, 1500].map((at) => ({
            at: msToUs(at),
            node: client,
            op: { f: 'call', value: 'quick' },
          })),
        ],
        stop: { atUs: msToUs(20_000) },
      },
      service.protocol,
    ).run();
    expect(findBrokenLaws(simulation.view())).toEqual([]);
    const quickCalls = extractOperations(simulation.trace).filter(({ node }) => node === client);
    return Math.max(...getDurationsMs(quickCalls).map(Number));
  }
  it('isolates quick calls from heavy ones only when split', () => {
    expect(getSlowestQuickCallMs('shared')).toBeGreaterThan(1000);
    expect(getSlowestQuickCallMs('split')).toBe(30);
  });
  it('finishes queued jobs after a layout change', () => {
    const splitCommand: Command = { verb: 'set', param: 'layout', value: 'split' };
    const { operations, violated, pool } = run({
      hasClientPerCall: true,
      calls: [0, 10, 20, 60],
      script: [[50, splitCommand]],
    });
    expect(getDurationsMs(operations)).toEqual([110, 200, 290, 110]);
    expect([pool.arrived, pool.finished, violated]).toEqual([3, 3, []]);
  });
});

describe('workload', () => {
  it('keeps an open workload’s arrival rate however slow the service is', () => {
    const { clientState } = run({ params: { callsPerSecond: 50, queueCapacity: 0 }, untilMs: 20_000 });
    expect(Math.abs(clientState.callCount - 1000)).toBeLessThan(3 * Math.sqrt(1000));
  });
  it('limits a closed workload to one call per user, and follows changes of the user count', () => {
    const [addUsers, removeUsers] = [30, 2].map((value) => ({ verb: 'set', param: 'users', value }) as const);
    const params = {
      arrivals: 'closed',
      users: 5,
      thinkUs: msToUs(10),
      timeoutUs: msToUs(60_000),
      queueCapacity: 100,
    };
    expect(run({ params }).pool).toMatchObject({ busy: 1, rejectedFull: 0 });
    const runWithMoreUsers = run({ params, script: [[2000, addUsers as Command]] });
    expect(runWithMoreUsers.pool.queue.length).toBeGreaterThan(20);
    expect(runWithMoreUsers.pool.queue.length).toBeLessThan(30);
    expect(run({ params, script: [[2000, removeUsers as Command]] }).clientState.arrivals.activeUsers).toBe(
      2,
    );
  });
  it('has one job in the system on average for M/M/1 at half load, within 10 %', () => {
    const params = {
      callsPerSecond: 50,
      workUs: msToUs(10),
      workDistribution: 'exponential',
      queueCapacity: 100_000,
    };
    const { pool } = run({ params, untilMs: 200_000 });
    expect(pool.jobIntegralUs / pool.updatedAtUs).toBeGreaterThan(0.9);
    expect(pool.jobIntegralUs / pool.updatedAtUs).toBeLessThan(1.1);
    expect(pool.busyIntegralUs / pool.updatedAtUs).toBeCloseTo(0.5, 1);
  });
});

it('satisfies all properties under overload, crashes, duplication and loss', () => {
  const links = [{ from: client, to: server }];
  for (let seed = 1; seed <= 20; seed++) {
    const { violated, clientState } = run({
      seed,
      params: {
        callsPerSecond: 40,
        workDistribution: 'long-tailed',
        retries: 3,
        queueCapacity: 5,
        timeoutUs: msToUs(200),
        deadlineUs: msToUs(700),
        shedsExpired: seed % 2 === 0,
        breaker: seed % 4 === 1,
        heavyPercent: seed,
        layout: seed % 5 === 0 ? 'split' : 'shared',
        arrivals: seed % 3 === 0 ? 'closed' : 'open',
      },
      script: [
        [0, { verb: 'rule', links, rules: { loss: 0.1, duplicate: 0.1 } }],
        [2000, { verb: 'crash', node: server, disk: 'kept' }],
        [2500, { verb: 'restart', node: server }],
      ],
      untilMs: 5000,
    });
    expect(clientState.callCount).toBeGreaterThan(20);
    expect(violated).toEqual([]);
  }
});

it('violates a property if a counter is off by one', () => {
  const { view } = run({ params: { callsPerSecond: 20 }, untilMs: 2000 });
  const findViolations = (corrupt: (pool: Pool, client: ClientState) => void) => {
    const copy = structuredClone(view);
    corrupt(requireState<ServerState>(copy.nodes[1]).pools.all, requireState<ClientState>(copy.nodes[0]));
    return findBrokenLaws(copy);
  };
  expect(findViolations((pool) => pool.arrived++)).toEqual(['every request is somewhere']);
  expect(findViolations((_, client) => client.callCount++)).toEqual(['every call ends once']);
  expect(findViolations((pool) => pool.residenceUs++)).toEqual(['Little’s law']);
});

describe('a burst of calls', () => {
  const runBurst = (
    params: Record<string, string | number | boolean>,
    script: readonly [number, Command][] = [],
  ) => {
    const reconnect: Command = { verb: 'invoke', node: client, op: { f: 'reconnect', value: null } };
    return run({
      params: {
        users: 20,
        workUs: msToUs(10),
        queueCapacity: 4,
        retries: 100,
        backoff: 'fixed',
        ...params,
      },
      script: [[100, reconnect], ...script],
    });
  };
  it('retries in waves, each smaller by the capacity of the service', () => {
    const { clientState, operations, violated, sentAtMs } = runBurst({ backoffBaseUs: msToUs(200) });
    expect(sentAtMs.filter((at) => at === 100)).toHaveLength(20);
    // 20 + 15 + 10 + 5 requests. The fourth wave comes after three backoffs and three round trips.
    expect(clientState).toMatchObject({ callCount: 20, answered: 20, attempts: 50 });
    expect(getDurationsMs(operations)[0]).toBeCloseTo(690, 0);
    expect(violated).toEqual([]);
  });
  it('is served once the service stops rejecting everything', () => {
    const setRejectAll = (value: boolean): Command => ({ verb: 'set', param: 'rejectsAll', value });
    const { clientState, pool, violated } = runBurst({ backoffBaseUs: msToUs(200) }, [
      [50, setRejectAll(true)],
      [400, setRejectAll(false)],
    ]);
    expect(clientState).toMatchObject({ answered: 20, attempts: 90 });
    expect([pool.finished, pool.rejectedFull, violated]).toEqual([20, 70, []]);
  });
});
