/**
 * Builds a learner's system as HTTP servers on loopback. `cockatiel` supplies the pools, timeouts, retries, breakers
 * and bulkheads, so none of the model's code runs here. Work is a sleep, and every part has one replica.
 */

import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import {
  BrokenCircuitError,
  bulkhead,
  CircuitState,
  ConstantBackoff,
  CountBreaker,
  circuitBreaker,
  ExponentialBackoff,
  fullJitterGenerator,
  handleAll,
  handleWhen,
  noop,
  retry,
  TimeoutStrategy,
  timeout,
} from 'cockatiel';
import { type Fault, getFailedPart } from '#/course/system/fault';
import { getDeliveryLimit } from '#/course/system/protocol/queue';
import { CALL_POLICY } from '#/course/system/protocol/service';
import { USER_PAUSE_MS } from '#/course/system/protocol/users';
import {
  type Call,
  getHealthyPerSecond,
  getPart,
  listCallsFrom,
  type Part,
  type RequestKind,
  type System,
} from '#/course/system/system';
import { ms } from '#/engine/units';
import { wait } from './loop-clock';
import { HOST, type Scope } from './scope';

const OK = 200;
const MISS = 404;
const UNAVAILABLE = 503;

interface Query {
  readonly kind: string;
  readonly key: number;
  readonly isFill?: boolean;
}

/** Resolves to `OK` or `MISS`, and rejects after any failure. */
type Handler = (query: Query) => Promise<number>;
type Send = (part: string, query: Query, timeoutMs: number) => Promise<number>;

/** What the code of a part can do until it crashes. */
interface Process {
  readonly system: System;
  readonly send: Send;
  work(): Promise<void>;
}

function createClient({ send }: Process, call: Call): Handler {
  const {
    backoffBaseUs,
    backoffCapUs,
    budgetBurst,
    budgetPercent,
    breakerWindow,
    breakerFailures,
    breakerOpenUs,
  } = CALL_POLICY;
  let tokens: number = budgetBurst;
  const retries = retry(
    handleWhen((error) => !(error instanceof BrokenCircuitError) && (!call.hasBudget || tokens >= 1)),
    {
      maxAttempts: call.retries,
      backoff: new ExponentialBackoff({
        generator: fullJitterGenerator,
        initialDelay: backoffBaseUs / ms,
        maxDelay: backoffCapUs / ms,
      }),
    },
  );
  retries.onRetry(() => tokens--);
  const breaker = circuitBreaker(handleAll, {
    halfOpenAfter: breakerOpenUs / ms,
    breaker: new CountBreaker({ size: breakerWindow, threshold: (breakerFailures - 0.5) / breakerWindow }),
  });
  const limit = call.bulkhead > 0 ? bulkhead(call.bulkhead) : noop;
  async function attempt(query: Query): Promise<number> {
    // cockatiel would make calls wait for the probe. The model rejects them, as Resilience4j and Polly do.
    if (breaker.state === CircuitState.HalfOpen) throw new BrokenCircuitError();
    return (call.hasBreaker ? breaker : noop).execute(() => send(call.to, query, call.timeoutMs));
  }
  return (query) =>
    limit.execute(() => {
      tokens = Math.min(budgetBurst, tokens + budgetPercent / 100);
      return retries.execute(() => attempt(query));
    });
}

/** Returns a function that makes a part's calls in turn, and resolves to whether all were answered. */
function createCaller(process: Process, partId: string): (query: Query) => Promise<boolean> {
  const { system, send } = process;
  const steps = listCallsFrom(system, partId).map((call) => ({
    call,
    client: createClient(process, call),
    readSource: getPart(system, call.to).type === 'cache' ? createCaller(process, call.to) : null,
  }));
  return async (query) => {
    let isComplete = true;
    for (const { call, client, readSource } of steps) {
      if (call.skips.includes(query.kind)) continue;
      const status = await client(query).catch((error) =>
        call.isOptional ? UNAVAILABLE : Promise.reject(error),
      );
      isComplete &&= status === OK;
      if (status !== OK && (await readSource?.(query)) && status === MISS)
        send(call.to, { ...query, isFill: true }, call.timeoutMs).catch(() => {});
    }
    return isComplete;
  };
}

function createService(process: Process, { id, type, workers, queueLimit }: Part): Handler {
  const pool = bulkhead(workers, queueLimit);
  const makeCalls = createCaller(process, id);
  return async (query) => {
    await pool.execute(async () => {
      await process.work();
      if (type !== 'loop') await makeCalls(query);
    });
    if (type === 'loop') await makeCalls(query);
    return OK;
  };
}

function createCache({ system, work }: Process, { id, hitPercent, ttlMs }: Part, isWarm: boolean): Handler {
  const storedCount = (getHealthyPerSecond(system, id) * (1 - hitPercent / 100) * ttlMs) / 1000;
  const expiries = Array.from({ length: Math.round((storedCount * 100) / hitPercent) }, (_, entry) =>
    isWarm && entry < storedCount ? Date.now() + (ttlMs * entry) / storedCount : 0,
  );
  return async ({ key, isFill }) => {
    const entry = key % expiries.length;
    if (isFill) expiries[entry] = Date.now() + ttlMs;
    await work();
    return (expiries[entry] as number) > Date.now() ? OK : MISS;
  };
}

/** Its messages don't survive a crash, which no user would notice. */
function createQueue({ system, send, work }: Process, { id, queueLimit }: Part): Handler {
  const consumers = listCallsFrom(system, id).map((call) => ({
    call,
    slots: bulkhead(getDeliveryLimit(system, call), queueLimit),
  }));
  const deliver = (call: Call, query: Query): Promise<number> =>
    send(call.to, query, call.timeoutMs).catch(() => wait(call.timeoutMs).then(() => deliver(call, query)));
  return async (query) => {
    await work();
    if (consumers.some(({ slots }) => slots.queueSlots === 0)) throw new Error('The queue is full.');
    for (const { call, slots } of consumers)
      if (!call.skips.includes(query.kind)) void slots.execute(() => deliver(call, query));
    return OK;
  };
}

/** Half of the mean is fixed, and the rest has a long tail. */
const drawWorkMs = (meanMs: number) =>
  meanMs * (0.5 - (Math.random() < 0.05 ? 2.4 : 0.4) * Math.log(1 - Math.random()));

export interface Servers {
  /** Sends a user's request with its retries, and resolves to whether it was answered. */
  sendRequest(kind: RequestKind): Promise<boolean>;
  /** Starts a fault of a whole part, or with null repairs it. */
  setFault(fault: Fault | null): void;
}

/** Starts a server for each part. They stop when the scope closes. */
export async function startServers(scope: Scope, system: System): Promise<Servers> {
  const agent = new Agent({ keepAlive: true });
  const ports = new Map<string, number>();
  /** A part that is down has none. */
  const handlers = new Map<string, Handler>();
  let fault: Fault | null = null;

  const send: Send = (part, query, timeoutMs) =>
    timeout(timeoutMs, { strategy: TimeoutStrategy.Aggressive, abortOnReturn: false }).execute(
      ({ signal }) =>
        new Promise((resolve, reject) => {
          const headers = { query: JSON.stringify(query) };
          get({ host: HOST, port: ports.get(part), agent, headers, signal }, (response) => {
            const { statusCode = UNAVAILABLE } = response.resume();
            if (statusCode === UNAVAILABLE) reject(new Error(`${part} failed.`));
            else resolve(statusCode);
          }).on('error', reject);
        }),
    );

  function startProcess(part: Part, isWarm: boolean): void {
    const ifRunning = <T>(action: () => Promise<T>) =>
      handlers.get(part.id) === handler ? action() : new Promise<T>(() => {});
    const getSlowdown = () => (fault?.type === 'slow' && fault.part === part.id ? fault.factor : 1);
    const process: Process = {
      system,
      send: (...request) => ifRunning(() => send(...request)),
      work: () => ifRunning(() => wait(drawWorkMs(part.workMs * getSlowdown()))),
    };
    const create = part.type === 'queue' ? createQueue : createService;
    const handler: Handler =
      part.type === 'cache' ? createCache(process, part, isWarm) : create(process, part);
    handlers.set(part.id, handler);
  }

  for (const part of system.parts) {
    startProcess(part, true);
    const server = createServer({ keepAliveTimeout: 0 }, async ({ headers, socket }, response) => {
      const handler = handlers.get(part.id);
      if (!handler && fault?.type === 'refuses') socket.resetAndDestroy();
      const status = await handler?.(JSON.parse(headers.query as string)).catch(() => UNAVAILABLE);
      if (status && handlers.get(part.id) === handler) response.writeHead(status).end();
    });
    await once(server.listen(0, HOST), 'listening');
    ports.set(part.id, (server.address() as AddressInfo).port);
    scope.defer(() => server.close().closeAllConnections());
  }
  scope.defer(() => handlers.clear());

  return {
    async sendRequest({ id, entry }) {
      const { patienceMs, retries } = system.users;
      const query = { kind: id, key: Math.floor(Math.random() * 2 ** 30) };
      const user = retry(handleAll, { maxAttempts: retries, backoff: new ConstantBackoff(USER_PAUSE_MS) });
      return user
        .execute(() => send(entry, query, patienceMs))
        .then(
          () => true,
          () => false,
        );
    },
    setFault(next) {
      fault = next;
      for (const part of system.parts) {
        if (getFailedPart(fault) === part.id && fault?.type !== 'slow') handlers.delete(part.id);
        else if (!handlers.has(part.id)) startProcess(part, false);
      }
    },
  };
}
