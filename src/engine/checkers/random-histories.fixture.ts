/**
 * Seeded random histories for tests and benchmarks. Clients run against a linearizable object, and then some
 * of the results are falsified.
 */

import type { Json } from '#/engine/sim';
import type { ObjectName } from './names';
import { getSequentialObject, jsonEquals, type State } from './object-specs';
import type { History, HistoryOperation } from './operation-history';

/** Creates a mulberry32 generator of integers in [0, limit). */
export function createRng(seed: number): (limit: number) => number {
  let state = seed | 0;
  return (limit) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % limit;
  };
}

export interface HistoryShape {
  readonly operations: number;
  readonly processes: number;
  /** The number of distinct values; 0 makes every value unique. */
  readonly values: number;
  /** The number of distinct keys; 0 omits keys. */
  readonly keys: number;
  /** The shares of operations that stay open, fail, or have a falsified result. */
  readonly unknownPercent: number;
  readonly failedPercent: number;
  readonly falsifiedPercent: number;
  /** The share of events that have the same time as the previous one. */
  readonly tiePercent: number;
  /** The share of reads; the rest are writes. */
  readonly readPercent: number;
  /** The initial value. Defaults to null. */
  readonly initial?: Json;
}

const DEFAULT_SHAPE: HistoryShape = {
  operations: 8,
  processes: 3,
  values: 3,
  keys: 0,
  unknownPercent: 15,
  failedPercent: 5,
  falsifiedPercent: 35,
  tiePercent: 10,
  readPercent: 45,
};

export const nonEmptyInitialValues: Readonly<Record<ObjectName, Json>> = {
  register: 1,
  'cas-register': 1,
  kv: 'a',
  'multi-register': { x: 1, y: 2 },
  queue: [1, 2],
  stack: [1, 2],
  mutex: true,
  set: [1],
  counter: 1,
};

type Rng = ReturnType<typeof createRng>;
type Invocation = Pick<HistoryOperation, 'type' | 'key' | 'value'>;

const readTypes: Readonly<Record<ObjectName, readonly string[]>> = {
  register: ['read'],
  'cas-register': ['read'],
  kv: ['get'],
  'multi-register': ['txn'],
  queue: ['dequeue', 'dequeue', 'dequeue', 'length'],
  stack: ['pop', 'pop', 'pop', 'length'],
  mutex: ['release'],
  set: ['read'],
  counter: ['read'],
};
const writeTypes: Readonly<Record<ObjectName, readonly string[]>> = {
  register: ['write'],
  'cas-register': ['write', 'cas'],
  kv: ['put', 'append'],
  'multi-register': ['txn'],
  queue: ['enqueue'],
  stack: ['push'],
  mutex: ['acquire'],
  set: ['add'],
  counter: ['add'],
};

/**
 * Generates an invocation.
 * @param sequenceNumber A sequence number, used to make values unique.
 */
function randomInvocation(
  object: ObjectName,
  shape: HistoryShape,
  sequenceNumber: number,
  rng: Rng,
): Invocation {
  const isRead = rng(100) < shape.readPercent;
  const types = (isRead ? readTypes : writeTypes)[object];
  const type = types[rng(types.length)] as string;
  const randomValue = (): Json => {
    const number = shape.values === 0 ? sequenceNumber : rng(shape.values);
    if (object !== 'kv') return 1 + number;
    return shape.values === 0 ? `x${number}y` : 'abcdefgh'.charAt(number);
  };
  const randomStep = (): Json => {
    const key = 'xyz'.charAt(rng(3));
    return isRead || rng(2) === 0 ? ['read', key, null] : ['write', key, randomValue()];
  };
  const key = shape.keys > 0 ? { key: `k${rng(shape.keys)}` } : {};
  if (type === 'cas') return { type, ...key, value: [randomValue(), randomValue()] };
  if (type === 'txn') return { type, value: Array.from({ length: 1 + rng(2) }, randomStep) };
  if (['write', 'put', 'append', 'enqueue', 'push', 'add'].includes(type))
    return { type, ...key, value: randomValue() };
  return { type, ...key };
}

/** Returns the result fields of an operation that runs in `state`. */
function getResult(object: ObjectName, state: State, { type, value }: Invocation): Partial<HistoryOperation> {
  const list = state as readonly Json[];
  if (type === 'read' || type === 'get') return { value: state };
  if (type === 'cas') return { result: jsonEquals((value as readonly Json[])[0], state) };
  if (type === 'length') return { value: list.length };
  if (type === 'dequeue') return { value: list[0] ?? null };
  if (type === 'pop') return { value: list.at(-1) ?? null };
  if (object !== 'multi-register') return {};
  const registers = { ...(state as Record<string, Json>) };
  const steps = (value as readonly (readonly [string, string, Json])[]).map(([verb, key, writtenValue]) => {
    if (verb === 'write') registers[key] = writtenValue;
    return [verb, key, verb === 'write' ? writtenValue : (registers[key] ?? null)];
  });
  return { value: steps };
}

/** Replaces the result with one from an earlier or invented state. It may still happen to be legal. */
function falsifyResult(
  object: ObjectName,
  op: HistoryOperation,
  pastStates: readonly State[],
  rng: Rng,
): HistoryOperation {
  if (op.type === 'cas') return { ...op, result: op.result !== true };
  if (op.type === 'read' && object === 'counter') return { ...op, value: (op.value as number) + 1 };
  const state = pastStates[rng(pastStates.length)] as State;
  if (object === 'multi-register') {
    const mixedState = Object.fromEntries(
      ['x', 'y', 'z'].map((key) => [
        key,
        (pastStates[rng(pastStates.length)] as Record<string, Json>)[key] ?? null,
      ]),
    );
    return { ...op, ...getResult(object, mixedState, op) };
  }
  const writeType = writeTypes[object][0] as string;
  const syntheticWrite: HistoryOperation = { ...op, type: writeType, value: rng(2) === 0 ? 1 : 'a' };
  const other = rng(3) > 0 ? state : getSequentialObject(object).apply(state, syntheticWrite);
  return { ...op, ...getResult(object, other ?? state, op) };
}

/** Alternates acquire and release for each process. */
const getNextLockOperation = (
  operations: readonly HistoryOperation[],
  process: string,
): Pick<Invocation, 'type'> => ({
  type:
    operations.findLast((op) => op.process === process && op.outcome !== 'failed')?.type === 'acquire'
      ? 'release'
      : 'acquire',
});

interface Client {
  readonly process: string;
  invocation: Invocation | null;
  start: number;
  result: Partial<HistoryOperation> | null;
}

export function randomHistory(
  name: ObjectName,
  seed: number,
  overrides: Partial<HistoryShape> = {},
): History {
  const shape = { ...DEFAULT_SHAPE, ...overrides };
  const rng = createRng(Math.imul(seed, 0x9e3779b1) ^ name.length);
  const object = getSequentialObject(name);
  const initial = shape.initial ?? null;
  const states = new Map<string | undefined, State>();
  const pastStates = new Map<string | undefined, State[]>();
  const getState = (key?: string) => states.get(key) ?? object.createState(initial);
  const operations: HistoryOperation[] = [];
  let clientCount = 0;
  let invokedCount = 0;
  let now = 0;
  const createClient = (): Client => ({
    process: `C${++clientCount}`,
    invocation: null,
    start: 0,
    result: null,
  });
  const clients = Array.from({ length: shape.processes }, createClient);

  /** Advances one client by one phase: invoke, take effect or complete. */
  const advanceClient = (clientIndex: number) => {
    const client = clients[clientIndex] as Client;
    if (rng(100) >= shape.tiePercent) now++;
    if (client.invocation === null) {
      if (invokedCount++ < shape.operations) {
        const invocation = randomInvocation(name, shape, invokedCount, rng);
        const lockOperation = name === 'mutex' ? getNextLockOperation(operations, client.process) : {};
        Object.assign(client, { invocation: { ...invocation, ...lockOperation }, start: now });
      }
      return;
    }
    const { invocation, start, process } = client;
    const base = { process, ...invocation, start };
    const outcomeRoll = rng(100);
    const isLost = client.result === null && outcomeRoll < shape.unknownPercent;
    const state = getState(invocation.key);
    const result = getResult(name, state, invocation);
    const next = object.apply(state, { ...base, ...result, end: now, outcome: 'ok' });
    if (client.result === null && !(isLost && rng(2) === 0) && outcomeRoll < 100 - shape.failedPercent) {
      const isFalsified = rng(100) < shape.falsifiedPercent;
      // The lock is held, so the client waits, unless its result is falsified or its response is lost.
      if (next === undefined && invocation.type === 'acquire' && !isLost && !isFalsified) return;
      client.result = result;
      if (next !== undefined && !(isFalsified && rng(3) === 0)) states.set(invocation.key, next);
      pastStates.set(invocation.key, [
        ...(pastStates.get(invocation.key) ?? [object.createState(initial)]),
        getState(invocation.key),
      ]);
      if (!isLost) return;
    }
    if (isLost) {
      operations.push({ ...base, end: null, outcome: 'unknown' });
      clients[clientIndex] = createClient();
      return;
    }
    const hasFailed = client.result === null;
    const completed: HistoryOperation = {
      ...base,
      ...client.result,
      end: now,
      outcome: hasFailed ? 'failed' : 'ok',
    };
    const isFalsified = !hasFailed && rng(100) < shape.falsifiedPercent;
    operations.push(
      isFalsified ? falsifyResult(name, completed, pastStates.get(invocation.key) ?? [], rng) : completed,
    );
    Object.assign(client, { invocation: null, result: null });
  };
  for (let round = 0; invokedCount < shape.operations && round < 50 * shape.operations; round++)
    advanceClient(rng(clients.length));
  for (let round = 0; round < 4; round++)
    for (const clientIndex of clients.keys())
      if (clients[clientIndex]?.invocation) advanceClient(clientIndex);
  for (const { process, invocation, start } of clients) {
    if (invocation) operations.push({ process, ...invocation, start, end: null, outcome: 'unknown' });
  }
  operations.sort((x, y) => x.start - y.start);
  return { name: `${name} ${seed}`, initial, operations };
}

/** Mimics porcupine's etcd histories: a compare-and-set register, five clients and many lost responses. */
export const etcdLikeHistory = (seed: number, operations = 86): History =>
  randomHistory('cas-register', seed, {
    operations,
    processes: 5,
    values: 5,
    unknownPercent: 18,
    failedPercent: 0,
    falsifiedPercent: seed % 4 === 0 ? 0 : 6,
    tiePercent: 0,
    readPercent: 36,
  });

/** Generates a history too large to search exhaustively: 20 clients, with a fifth of the responses lost. */
export const hardHistory = (name: ObjectName, seed: number, operations = 200): History =>
  randomHistory(name, seed, {
    operations,
    processes: 20,
    values: 8,
    unknownPercent: 20,
    failedPercent: 2,
    falsifiedPercent: 2,
    tiePercent: 5,
    readPercent: 40,
  });

/** Generates a history in which clients append unique strings to one key, followed by a final read. */
export function appendHistory(
  seed: number,
  clients: number,
  operations: number,
  readPercent: number,
  putPercent = 0,
): History {
  const rng = createRng(seed);
  const completed: HistoryOperation[] = [];
  const clientStates = Array.from({ length: clients }, () => ({
    type: '',
    value: '',
    start: 0,
    isApplied: false,
  }));
  let [text, now, invokedCount] = ['', 0, 0];
  while (invokedCount < operations || clientStates.some(({ type }) => type !== '')) {
    now++;
    const clientIndex = rng(clients);
    const client = clientStates[clientIndex] as (typeof clientStates)[number];
    if (client.type === '') {
      if (invokedCount === operations) continue;
      const kind = rng(100);
      const writeType = kind < readPercent + putPercent ? 'put' : 'append';
      const type = kind < readPercent ? 'get' : writeType;
      Object.assign(client, {
        type,
        value: `x ${clientIndex} ${invokedCount++} y`,
        start: now,
        isApplied: false,
      });
    } else if (!client.isApplied) {
      client.isApplied = true;
      if (client.type === 'get') client.value = text;
      else text = client.type === 'put' ? client.value : text + client.value;
    } else {
      const { type, value, start } = client;
      completed.push({ process: `${clientIndex}`, type, value, start, end: now, outcome: 'ok' });
      client.type = '';
    }
  }
  completed.sort((x, y) => x.start - y.start);
  completed.push({
    process: 'reader',
    type: 'get',
    value: text,
    start: now + 1,
    end: now + 2,
    outcome: 'ok',
  });
  return { name: `${operations} by ${clients} clients`, initial: '', operations: completed };
}
