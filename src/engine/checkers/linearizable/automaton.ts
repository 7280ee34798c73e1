/**
 * A lazily built transition table for an object. States and operation classes are interned as integers, and
 * each transition is computed once, so the search never compares values.
 */

import type { Json } from '#/engine/sim';
import type { MemoryAccount } from '../budget-tracker';
import type { SequentialObject, State } from '../object-specs';
import { type HistoryOperation, isOk } from '../operation-history';

export const IMPOSSIBLE = -1;

/** Overestimates the heap size of a state and its key. String states are cheaper, being a single allocation. */
const estimateStateBytes = (state: State, key: string): number =>
  480 + (typeof state === 'string' ? 4 : 12) * key.length;

const CLASS_BYTES = 64;

export class Automaton {
  readonly #object: SequentialObject;
  readonly #account: MemoryAccount;
  readonly #states: State[] = [];
  readonly #stateIds = new Map<string, number>();
  readonly #classes: HistoryOperation[] = [];
  readonly #reachabilityCache = new Map<number, boolean>();
  #canReach: (state: State, reader: HistoryOperation) => boolean = () => true;
  #isUnobservable: (state: State) => boolean = () => false;
  /** The id shared by all states that cannot lead to any observed value. */
  #unobservableId = IMPOSSIBLE;
  readonly #classIds = new Map<number, number>();
  /**
   * An open-addressing hash table with three words per transition: state + 1 (0 means free), class, next
   * state.
   */
  #table = new Int32Array(3 * 64);
  #mask = 63;
  #count = 0;

  constructor(object: SequentialObject, account: MemoryAccount) {
    this.#object = object;
    this.#account = account;
    account.allocate(this.#table.byteLength);
  }

  getInitialStateId(initial: Json): number {
    return this.#getStateId(this.#object.createState(initial));
  }

  /** Returns the class of an operation. Operations with the same invocation and kind of result share a class. */
  getClassId(op: HistoryOperation, invocationId: number): number {
    const resultKind = isOk(op) ? 1 + (op.value === undefined ? 1 : 0) + (op.result === false ? 2 : 0) : 0;
    const key = 8 * invocationId + resultKind;
    const existing = this.#classIds.get(key);
    if (existing !== undefined) return existing;
    this.#classIds.set(key, this.#classes.length);
    this.#account.allocate(CLASS_BYTES);
    return this.#classes.push(op) - 1;
  }

  /** Returns the state after an operation of the given class, or `IMPOSSIBLE`. */
  next(state: number, classId: number): number {
    const table = this.#table;
    const mask = this.#mask;
    for (let slot = hash(state, classId) & mask; ; slot = (slot + 1) & mask) {
      const offset = 3 * slot;
      const entry = table[offset] as number;
      if (entry === 0) return this.#computeTransition(state, classId);
      if (entry === state + 1 && table[offset + 1] === classId) return table[offset + 2] as number;
    }
  }

  /** Prepares the lookahead predicates for the operations that will be searched. */
  prepareLookahead(operations: readonly HistoryOperation[], initial: Json): void {
    const { lookahead } = this.#object;
    if (lookahead) this.#canReach = lookahead.createReachabilityTest(operations, initial);
    if (lookahead?.createUnobservableTest)
      this.#isUnobservable = lookahead.createUnobservableTest(operations.filter(lookahead.hasObservedValue));
  }

  /** Returns true if `state` can still lead to the value observed by an operation of the given class. */
  canReach(state: number, classId: number): boolean {
    const key = state * 0x200000 + classId;
    const existing = this.#reachabilityCache.get(key);
    if (existing !== undefined) return existing;
    const reader = this.#classes[classId] as HistoryOperation;
    const isReachable = this.#canReach(this.#states[state] as State, reader);
    this.#account.allocate(CLASS_BYTES);
    this.#reachabilityCache.set(key, isReachable);
    return isReachable;
  }

  #computeTransition(state: number, classId: number): number {
    const op = this.#classes[classId] as HistoryOperation;
    const next = this.#object.apply(this.#states[state] as State, op);
    let id = IMPOSSIBLE;
    if (next !== undefined)
      id = this.#isUnobservable(next) ? this.#getUnobservableId(next) : this.#getStateId(next);
    if (2 * ++this.#count > this.#mask) this.#grow();
    this.#put(state + 1, classId, id);
    return id;
  }

  #put(state: number, classId: number, next: number): void {
    let slot = hash(state - 1, classId) & this.#mask;
    while (this.#table[3 * slot] !== 0) slot = (slot + 1) & this.#mask;
    this.#table.set([state, classId, next], 3 * slot);
  }

  #grow(): void {
    const oldTable = this.#table;
    this.#mask = 2 * this.#mask + 1;
    this.#account.allocate(8 * oldTable.length);
    this.#table = new Int32Array(2 * oldTable.length);
    for (let offset = 0; offset < oldTable.length; offset += 3) {
      if (oldTable[offset] !== 0)
        this.#put(oldTable[offset] as number, oldTable[offset + 1] as number, oldTable[offset + 2] as number);
    }
    this.#account.release(4 * oldTable.length);
  }

  #getUnobservableId(state: State): number {
    if (this.#unobservableId === IMPOSSIBLE) this.#unobservableId = this.#getStateId(state);
    return this.#unobservableId;
  }

  #getStateId(state: State): number {
    const key = this.#object.getStateKey(state);
    const existing = this.#stateIds.get(key);
    if (existing !== undefined) return existing;
    this.#account.allocate(estimateStateBytes(state, key));
    this.#stateIds.set(key, this.#states.length);
    return this.#states.push(state) - 1;
  }
}

function hash(state: number, classId: number): number {
  const mixed = Math.imul(state, 0x9e3779b1) ^ Math.imul(classId, 0x85ebca6b);
  return mixed ^ (mixed >>> 15);
}
