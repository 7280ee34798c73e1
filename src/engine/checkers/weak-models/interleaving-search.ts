/**
 * Searches for one legal order of all operations, across all keys, that respects program order. It is a
 * depth-first search over which process goes next, memoized on the chain positions and object states.
 *
 * Pruning skips orders but never changes the verdict: read-only operations run as soon as they can, a write
 * is not overwritten while it has outstanding readers, and an open write runs only right before a read that
 * needs it.
 */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import type { BudgetTracker } from '../budget-tracker';
import type { SequentialObject, State } from '../object-specs';
import { getInitialValue, type History, type HistoryOperation, isOk } from '../operation-history';
import { ConfigurationSet } from './configuration-set';
import { at } from './execution';

const IMPOSSIBLE = -1;

/** Estimates the heap size of a state and its key. */
const estimateStateBytes = (key: string): number => 320 + 8 * key.length;
const TRANSITION_BYTES = 48;

/** An upper bound on distinct operations, so that a (state, operation) pair fits in one safe integer. */
const MAX_OPERATION_IDS = 1 << 20;

/** A lazily built transition table. States and operations are interned as integers. */
class TransitionTable {
  readonly #object: SequentialObject;
  readonly #tracker: BudgetTracker;
  readonly #states: State[] = [];
  readonly #stateIds = new Map<string, number>();
  readonly #operations: HistoryOperation[] = [];
  readonly #operationIds = new Map<string, number>();
  readonly #next = new Map<number, number>();
  #allocatedBytes = 0;

  constructor(object: SequentialObject, tracker: BudgetTracker) {
    this.#object = object;
    this.#tracker = tracker;
  }

  getInitialStateId(initial: Json): number {
    return this.#getStateId(this.#object.createState(initial));
  }

  /** Returns an id shared by operations with the same invocation and result. */
  getOperationId(op: HistoryOperation): number {
    const value = op.value === undefined ? '' : canonicalJson(op.value);
    const key = isOk(op) ? `${op.type} ${value} ${op.result ?? null}` : `open ${op.type} ${value}`;
    const existing = this.#operationIds.get(key);
    if (existing !== undefined) return existing;
    this.#allocate(estimateStateBytes(key));
    this.#operationIds.set(key, this.#operations.length);
    return this.#operations.push(op) - 1;
  }

  /**
   * Returns the state after an operation, or `IMPOSSIBLE`.
   * @throws {BudgetExceededError}
   */
  next(state: number, operation: number): number {
    const key = state * MAX_OPERATION_IDS + operation;
    const existing = this.#next.get(key);
    if (existing !== undefined) return existing;
    const op = this.#operations[operation] as HistoryOperation;
    const nextState = this.#object.apply(this.#states[state] as State, op);
    const id = nextState === undefined ? IMPOSSIBLE : this.#getStateId(nextState);
    this.#allocate(TRANSITION_BYTES);
    this.#next.set(key, id);
    return id;
  }

  /** Releases the memory charged to the budget. The table must not be used afterwards. */
  close(): void {
    this.#tracker.release(this.#allocatedBytes);
  }

  #getStateId(state: State): number {
    const key = this.#object.getStateKey(state);
    const existing = this.#stateIds.get(key);
    if (existing !== undefined) return existing;
    this.#allocate(estimateStateBytes(key));
    this.#stateIds.set(key, this.#states.length);
    return this.#states.push(state) - 1;
  }

  #allocate(bytes: number): void {
    this.#allocatedBytes += bytes;
    this.#tracker.allocate(bytes);
  }
}

export interface InterleavingInput {
  /** The history index of each operation. All other fields use positions in this list. */
  readonly indices: readonly number[];
  /** Sequences of operations that must keep their order. */
  readonly chains: readonly (readonly number[])[];
  readonly chain: ArrayLike<number>;
  /** Returns how many operations of `chain` must precede `op`. Null if there are no constraints across chains. */
  readonly getRequiredCount: ((op: number, chain: number) => number) | null;
  /** For an open operation, the previous completed operation of its process, or -1. */
  readonly previous: ArrayLike<number>;
  readonly openFlags: readonly boolean[];
  /** For each write, the number of reads assigned to it. Null if `readsFrom` is. */
  readonly readerCounts: Int32Array | null;
  /**
   * For each read, the write that it reads from; negative if it has none. Null for objects other than
   * registers.
   */
  readonly readsFrom: Int32Array | null;
}

interface StackFrame {
  /** The candidates for the next operation, or null until the frame is expanded. */
  choices: readonly number[] | null;
  nextChoice: number;
  /** The operations applied on entering the frame: the choice and the read-only ones that followed. */
  readonly applied: readonly number[];
  readonly savedState: readonly number[];
}

export class InterleavingSearch {
  readonly #history: History;
  readonly #input: InterleavingInput;
  readonly #tracker: BudgetTracker;
  readonly #transitions: TransitionTable;
  readonly #operationIds: Int32Array;
  readonly #isReadOnly: readonly boolean[];
  readonly #keyIndices: Int32Array;
  /** The current configuration: the position in each chain, then the state of each key. */
  readonly #configuration: Int32Array;
  readonly #position: Int32Array;
  /** The last write to each key, or -1 for the initial value. */
  readonly #lastWrites: Int32Array;
  readonly #outstandingReads: Int32Array;
  readonly #visited: ConfigurationSet;
  readonly #stack: StackFrame[] = [];
  #remainingCount: number;

  constructor(history: History, object: SequentialObject, input: InterleavingInput, tracker: BudgetTracker) {
    this.#history = history;
    this.#input = input;
    this.#tracker = tracker;
    this.#transitions = new TransitionTable(object, tracker);
    const ops = input.indices.map((index) => at(history.operations, index));
    this.#operationIds = Int32Array.from(ops, (op) => this.#transitions.getOperationId(op));
    this.#isReadOnly = ops.map((op) => object.isReadOnly(op));
    const keys = new Map<string | undefined, number>();
    const getKeyIndex = (op: HistoryOperation) => {
      const key = object.isKeyed ? op.key : undefined;
      if (!keys.has(key)) keys.set(key, keys.size);
      return keys.get(key) as number;
    };
    this.#keyIndices = Int32Array.from(ops, getKeyIndex);
    this.#configuration = new Int32Array(input.chains.length + keys.size);
    const initialStateIds = [...keys.keys()].map((key) =>
      this.#transitions.getInitialStateId(getInitialValue(history, key)),
    );
    this.#configuration.set(initialStateIds, input.chains.length);
    this.#position = new Int32Array(ops.length);
    for (const chain of input.chains)
      chain.forEach((op, position) => {
        this.#position[op] = position;
      });
    this.#lastWrites = new Int32Array(keys.size).fill(-1);
    this.#outstandingReads = input.readerCounts?.slice() ?? new Int32Array(ops.length);
    this.#remainingCount = input.openFlags.filter((open) => !open).length;
    this.#visited = new ConfigurationSet(this.#configuration.length, tracker);
    this.#enter(null);
  }

  /**
   * Runs or resumes the search for up to `steps` configurations.
   * @returns An order of history indices; null if none exists; undefined if more steps are needed.
   * @throws {BudgetExceededError}
   */
  find(steps: number): number[] | null | undefined {
    for (let stepsLeft = steps; this.#stack.length > 0; ) {
      if (this.#remainingCount === 0)
        return this.#stack.flatMap(({ applied }) => applied).map((op) => at(this.#input.indices, op));
      const top = this.#stack.at(-1) as StackFrame;
      if (top.choices === null) {
        if (stepsLeft-- === 0) return undefined;
        // Scanning many chains costs more than one step.
        this.#tracker.addSteps(1 + (this.#input.chains.length >> 3));
        top.choices = this.#visited.add(this.#configuration) ? this.#getChoices() : [];
      }
      const choice = top.choices[top.nextChoice++];
      if (choice !== undefined) this.#enter(choice);
      else this.#undo(this.#stack.pop() as StackFrame);
    }
    return null;
  }

  /** Releases the memory charged to the budget. */
  close(): void {
    this.#visited.close();
    this.#transitions.close();
  }

  #enter(choice: number | null): void {
    const savedState = [...this.#lastWrites, ...this.#configuration.subarray(this.#input.chains.length)];
    const applied = choice === null ? [] : [choice];
    if (choice !== null) this.#apply(choice);
    this.#applyReads(applied);
    this.#stack.push({ choices: null, nextChoice: 0, applied, savedState });
  }

  #next(op: number): number {
    const state = at(this.#configuration, this.#input.chains.length + at(this.#keyIndices, op));
    return this.#transitions.next(state, at(this.#operationIds, op));
  }

  /** Returns true if the operation at the head of a chain has no unmet constraints. */
  #isEnabled(op: number): boolean {
    const { chains, chain, previous, openFlags, getRequiredCount, readerCounts } = this.#input;
    const before = at(previous as Int32Array, op);
    if (at(openFlags, op) && before !== -1) {
      if (at(this.#configuration, at(chain as Int32Array, before)) <= at(this.#position, before))
        return false;
    }
    if (getRequiredCount !== null) {
      const ownChain = at(chain as Int32Array, op);
      for (let other = 0; other < chains.length; other++) {
        if (other !== ownChain && at(this.#configuration, other) < getRequiredCount(op, other)) return false;
      }
    }
    if (readerCounts === null || at(this.#isReadOnly, op)) return true;
    const writer = at(this.#lastWrites, at(this.#keyIndices, op));
    return writer === -1 || at(this.#outstandingReads, writer) === 0;
  }

  #getChainHead(chain: number): number | undefined {
    return at(this.#input.chains, chain)[at(this.#configuration, chain)];
  }

  #apply(op: number): void {
    const { chains, chain, openFlags, readsFrom } = this.#input;
    const keyIndex = at(this.#keyIndices, op);
    const ownChain = at(chain as Int32Array, op);
    this.#configuration[chains.length + keyIndex] = this.#next(op);
    this.#configuration[ownChain] = at(this.#configuration, ownChain) + 1;
    if (!at(openFlags, op)) this.#remainingCount--;
    if (!at(this.#isReadOnly, op)) this.#lastWrites[keyIndex] = op;
    else if (readsFrom !== null && at(readsFrom, op) >= 0) {
      const source = at(readsFrom, op);
      this.#outstandingReads[source] = at(this.#outstandingReads, source) - 1;
    }
  }

  #undo({ applied, savedState }: StackFrame): void {
    const { chains, chain, openFlags, readsFrom } = this.#input;
    for (const op of applied) {
      const ownChain = at(chain as Int32Array, op);
      this.#configuration[ownChain] = at(this.#configuration, ownChain) - 1;
      if (!at(openFlags, op)) this.#remainingCount++;
      if (readsFrom === null || !at(this.#isReadOnly, op)) continue;
      const source = at(readsFrom, op);
      if (source >= 0) this.#outstandingReads[source] = at(this.#outstandingReads, source) + 1;
    }
    const keyCount = this.#lastWrites.length;
    this.#lastWrites.set(savedState.slice(0, keyCount));
    this.#configuration.set(savedState.slice(keyCount), chains.length);
  }

  /** Applies enabled read-only operations until none is left. */
  #applyReads(applied: number[]): void {
    const { chains } = this.#input;
    for (let before = -1; before !== applied.length; ) {
      before = applied.length;
      for (let chain = 0; chain < chains.length; chain++) {
        for (
          let op = this.#getChainHead(chain);
          op !== undefined && at(this.#isReadOnly, op);
          op = this.#getChainHead(chain)
        ) {
          if (this.#next(op) === IMPOSSIBLE || !this.#isEnabled(op)) break;
          this.#apply(op);
          applied.push(op);
        }
      }
    }
  }

  /** Returns the enabled mutators: completed before open, then by start time. */
  #getChoices(): number[] {
    const { chains, chain, openFlags, readsFrom, indices } = this.#input;
    const choices: number[] = [];
    for (let chainId = 0; chainId < chains.length; chainId++) {
      const op = this.#getChainHead(chainId);
      if (op === undefined || at(this.#isReadOnly, op) || !this.#isEnabled(op)) continue;
      const next = this.#next(op);
      if (next === IMPOSSIBLE) continue;
      if (at(openFlags, op) && !this.#isNeeded(op, next, readsFrom !== null)) continue;
      choices.push(op);
    }
    const getStart = (op: number) => at(this.#history.operations, at(indices, op)).start;
    const getOpenRank = (op: number) => (at(openFlags, op) ? 1 : 0);
    return choices.sort(
      (x, y) =>
        getOpenRank(x) - getOpenRank(y) ||
        getStart(x) - getStart(y) ||
        at(chain as Int32Array, x) - at(chain as Int32Array, y),
    );
  }

  /** Returns true if an open operation changes the state and, for registers, enables a waiting read. */
  #isNeeded(op: number, next: number, isRegister: boolean): boolean {
    const keyIndex = at(this.#keyIndices, op);
    if (next === at(this.#configuration, this.#input.chains.length + keyIndex)) return false;
    if (!isRegister) return true;
    return this.#input.chains.some((_, chain) => {
      const head = this.#getChainHead(chain);
      if (head === undefined || !at(this.#isReadOnly, head) || at(this.#keyIndices, head) !== keyIndex)
        return false;
      return this.#transitions.next(next, at(this.#operationIds, head)) === next;
    });
  }
}
