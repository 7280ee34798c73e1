import type { Program } from '../program';
import { type Execution, getFlow, type State } from '../state';

/** Estimates of V8's memory use, rounded up. `npm run bench -- designs` compares them with the heap. */
const BYTES_PER_STATE = 130;
const BYTES_PER_MEMBER = 500;
const BYTES_PER_MEMBER_CHARACTER = 4;

/** How many members of a state come before its executions in a key. */
const FIXED_MEMBERS = 6;

/**
 * Numbers states, and gives equal ones the same number. It keeps each distinct member of a state once, and the
 * state itself only as a short string of its members' ids. This is Spin's collapse compression.
 */
export class StateStore {
  estimatedBytes = 0;
  private readonly keys: string[] = [];
  private readonly idsByKey = new Map<string, number>();
  private readonly members: object[] = [];
  /** Each member is listed under its text, and under itself, so that an unchanged one needn't be serialized. */
  private readonly memberIds = new Map<object | string, number>();

  /** @param isReduced Also merges states that differ only in the order of executions, or in reads that no card will use. */
  constructor(
    private readonly program: Program,
    private readonly isReduced: boolean,
  ) {}

  get size(): number {
    return this.keys.length;
  }

  /** Returns a state's id. New states get consecutive ids, from 0. */
  add(state: State): number {
    const key = this.encode(state);
    const known = this.idsByKey.get(key);
    if (known !== undefined) return known;
    this.idsByKey.set(key, this.size);
    this.estimatedBytes += BYTES_PER_STATE;
    return this.keys.push(key) - 1;
  }

  find(state: State): number | undefined {
    return this.idsByKey.get(this.encode(state));
  }

  /** Returns a state that behaves like every state with this id. Its serials mean nothing. */
  get(id: number): State {
    const key = this.keys[id] as string;
    const members: unknown[] = [];
    for (let i = 0; i < key.length; i += 2)
      members.push(this.members[(key.charCodeAt(i) << 16) | key.charCodeAt(i + 1)]);
    const [rows, expiredSlots, effects, usedKeys, messages, users] = members;
    // The interpreter tells executions apart by identity, so equal ones need objects of their own.
    const executions = (members.slice(FIXED_MEMBERS) as Execution[]).map((execution, i, all) =>
      all.indexOf(execution) < i ? { ...execution } : execution,
    );
    return { rows, expiredSlots, effects, usedKeys, messages, users, executions, nextSerial: 0 } as State;
  }

  private encode({ rows, expiredSlots, effects, usedKeys, messages, users, executions }: State): string {
    const ids = [rows, expiredSlots, effects, usedKeys, messages, users].map((member) =>
      this.intern(member, JSON.stringify),
    );
    const executionIds = executions.map((execution) => this.intern(execution, this.serializeExecution));
    if (this.isReduced) executionIds.sort((a, b) => a - b);
    const codes: number[] = [];
    for (const id of ids.concat(executionIds)) codes.push(id >>> 16, id & 0xffff);
    return String.fromCharCode(...codes);
  }

  private intern<Member extends object>(member: Member, serialize: (member: Member) => string): number {
    const unchangedId = this.memberIds.get(member);
    if (unchangedId !== undefined) return unchangedId;
    const text = serialize(member);
    const knownId = this.memberIds.get(text);
    if (knownId !== undefined) return knownId;
    const id = this.members.push(member) - 1;
    this.memberIds.set(member, id).set(text, id);
    this.estimatedBytes += BYTES_PER_MEMBER + BYTES_PER_MEMBER_CHARACTER * text.length;
    return id;
  }

  private readonly serializeExecution = (execution: Execution): string => {
    const { flow, pc, user, key, value, messageId, status, unreachable, reads, locks } = execution;
    const { runKey, pendingResults } = execution;
    const { liveReads } = getFlow(this.program, execution);
    const readValues = this.isReduced ? liveReads[pc]?.map((item) => reads.get(item)) : [...reads];
    return JSON.stringify([
      flow,
      pc,
      user,
      key,
      value,
      messageId,
      status,
      unreachable,
      readValues,
      locks,
      runKey,
      pendingResults,
    ]);
  };
}
