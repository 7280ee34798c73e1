/** The interpreter: the only definition of what a card or a failure does. */

import { type ExecutionMove, isRunningOn, type Move } from './moves';
import {
  type Instruction,
  isStep,
  MAX_EXECUTIONS,
  MAX_KEYS,
  type Program,
  type Statement,
  type Step,
} from './program';
import type { Answer, CardOf, User } from './schema';
import {
  countEffects,
  type Execution,
  evaluate,
  getFlow,
  getStep,
  type Input,
  type Message,
  type State,
  type StepResult,
  satisfies,
  type UserState,
  type Value,
} from './state';
import { planStatement } from './statements';

/** The limits that keep every design finite. */
export type Bound = 'keys' | 'executions' | 'copies' | 'numbers';

/** `duplicate` is a call whose key was known. Its caller sees `ok`. */
type StepOutcome = 'ok' | 'refused' | 'duplicate';

export interface Transition {
  readonly state: State;
  /** The step that arrived at its part or user, if any, and what came of it. */
  readonly step: Step | null;
  readonly outcome: StepOutcome;
  /** What a statement has read or written, or found if it was refused. */
  readonly value: Value;
  /** The bound that has changed what the move did. */
  readonly bound: Bound | null;
  /** Whether a transaction has lost its locks and changes. */
  readonly isRolledBack: boolean;
}

type Draft<T> = { -readonly [Key in keyof T]: T[Key] };

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Builds one transition. It changes only its own shallow copies of the state and of the moving execution. */
class TransitionBuilder implements Transition {
  readonly state: Draft<State>;
  step: Step | null = null;
  outcome: StepOutcome = 'ok';
  value: Value = null;
  bound: Bound | null = null;
  isRolledBack = false;

  constructor(
    private readonly program: Program,
    state: State,
  ) {
    this.state = { ...state };
  }

  apply(move: Move): void {
    const { program, state } = this;
    if ('execution' in move) return this.moveExecution(move);
    switch (move.kind) {
      case 'request':
        return this.sendRequest(move.user);
      case 'give up':
        return this.updateUser(move.user, { phase: 'done' });
      case 'deliver': {
        const message = state.messages[move.message] as Message;
        if (!this.checkRoom(move.flow, message.user)) return;
        if (getFlow(program, move).removes) state.messages = state.messages.toSpliced(move.message, 1);
        return this.start(move.flow, message, message.id);
      }
      case 'tick': {
        const { user, key } = move.subject;
        if (!this.checkRoom(move.flow, user)) return;
        return this.start(move.flow, { user, key, value: program.users[user]?.value ?? 1 });
      }
      case 'service crash':
        for (const execution of state.executions)
          if (isRunningOn(program, execution, move.service)) this.end(execution, 'nothing');
        return;
      case 'expiry':
      case 'early expiry':
      case 'eviction':
        if (state.rows[move.slot]?.expires && !state.expiredSlots.includes(move.slot))
          state.expiredSlots = [...state.expiredSlots, move.slot].sort((a, b) => a - b);
        state.rows = state.rows.with(move.slot, null);
        return;
      default:
        move satisfies never;
    }
  }

  private moveExecution({ kind, execution: index }: ExecutionMove): void {
    const { state } = this;
    const execution: Draft<Execution> = { ...(state.executions[index] as Execution) };
    state.executions = state.executions.with(index, execution);
    const step = getStep(this.program, execution);
    switch (kind) {
      case 'step':
        this.perform(execution, step);
        if (execution.status === 'late') return this.end(execution, 'nothing');
        return this.advance(execution, this.outcome === 'refused' ? 'refused' : 'ok');
      case 'crash':
        return this.end(execution, 'nothing');
      case 'deadlock':
        return this.end(execution, 'error');
      case 'slow':
        return this.detach(execution, 'nothing');
      case 'outage':
        execution.unreachable = [...execution.unreachable, step.part as string].sort();
        return this.timeOut(execution, step);
      case 'unreachable':
      case 'lost request':
        return this.timeOut(execution, step);
      case 'lost reply':
        if (step.kind === 'reply') {
          this.detach(execution, 'nothing');
          return this.advance(execution, 'ok');
        }
        // The step happens, but the execution learns nothing from it.
        this.perform({ ...execution }, step);
        if (step.kind === 'commit') execution.locks = [];
        return this.timeOut(execution, step);
      case 'late': {
        const locks = step.kind === 'commit' ? execution.locks : [];
        state.executions = [...state.executions, { ...execution, status: 'late', locks }];
        if (step.kind === 'commit') execution.locks = [];
        return this.timeOut(execution, step);
      }
      default:
        kind satisfies never;
    }
  }

  private updateUser(user: number, changes: Partial<UserState>): void {
    const { users } = this.state;
    this.state.users = users.with(user, { ...(users[user] as UserState), ...changes });
  }

  private sendRequest(user: number): void {
    const { asks, retries, value = 1 } = this.program.users[user] as User;
    const { phase, key: lastKey } = this.state.users[user] as UserState;
    const key = phase === 'unsure' && retries === 'new key' ? lastKey + 1 : lastKey;
    if (key === MAX_KEYS) {
      this.bound = 'keys';
      return this.updateUser(user, { phase: 'done' });
    }
    const flow = this.program.flows.findIndex(({ name }) => name === asks);
    if (!this.checkRoom(flow, user)) return;
    this.updateUser(user, { phase: 'waiting', told: 'nothing', key });
    this.start(flow, { user, key, value });
  }

  /** Returns whether another execution may start, and notes the bound if not. */
  private checkRoom(flow: number, user: number): boolean {
    const running = this.state.executions.filter(
      (other) => other.flow === flow && other.user === user && other.status !== 'late',
    );
    if (running.length < MAX_EXECUTIONS) return true;
    this.bound = 'executions';
    return false;
  }

  private start(flow: number, { user, key, value }: Input, messageId: string | null = null): void {
    const execution: Execution = {
      serial: this.state.nextSerial++,
      flow,
      pc: -1,
      user,
      key,
      value,
      messageId,
      runKey: getFlow(this.program, { flow }).needsRunKey ? this.createRunKey(flow, user) : null,
      status: 'awaited',
      unreachable: [],
      reads: new Map(),
      pendingResults: [],
      locks: [],
    };
    this.state.executions = [...this.state.executions, execution];
    this.advance(execution, 'ok');
  }

  /** `end` forgets a key that can't be sent again, so it is as good as new, and a timer has finitely many states. */
  private createRunKey(flow: number, user: number): string {
    for (let number = 0; ; number++) {
      const key = JSON.stringify([flow, user, number]);
      if (this.state.executions.every(({ runKey }) => runKey !== key)) return key;
    }
  }

  /** Answers the execution's user, if one still waits for it. */
  private answer(execution: Execution, told: Answer): void {
    if (execution.status !== 'awaited' || getFlow(this.program, execution).on !== 'request') return;
    const mayRetry = (told === 'error' || told === 'nothing') && this.program.users[execution.user]?.retries;
    this.updateUser(execution.user, { told, phase: mayRetry ? 'unsure' : 'done' });
    if (told !== 'ok' || !this.program.tracksOrder) return;
    for (const [user, { phase, askedAfter = [] }] of this.state.users.entries())
      if (phase === 'new')
        this.updateUser(user, { askedAfter: [...askedAfter, execution.user].sort((a, b) => a - b) });
  }

  private detach(execution: Draft<Execution>, told: Answer): void {
    this.answer(execution, told);
    execution.status = 'detached';
  }

  /** Removes an execution, which rolls back its open transaction. */
  private end(execution: Execution, told: Answer): void {
    this.answer(execution, told);
    this.isRolledBack ||= execution.locks.length > 0;
    const { state } = this;
    const { runKey } = execution;
    state.executions = state.executions.filter((other) => other !== execution);
    if (runKey && state.executions.every((other) => other.runKey !== runKey))
      state.usedKeys = state.usedKeys.filter((key) => !key.startsWith(runKey));
  }

  /** Follows branches to the execution's next step, or to its end. */
  private advance(execution: Draft<Execution>, result: StepResult): void {
    let last = result;
    const { code } = getFlow(this.program, execution);
    execution.pc++;
    for (;;) {
      const next = code[execution.pc] as Instruction;
      if (isStep(next)) return;
      if (next.kind === 'stop') return this.end(execution, 'nothing');
      if (next.kind === 'jump') execution.pc = next.target;
      else {
        if (next.firstTest < execution.pc) {
          last = execution.pendingResults.at(-1) as StepResult;
          execution.pendingResults = execution.pendingResults.slice(0, -1);
        }
        if (next.hasNextTest) execution.pendingResults = [...execution.pendingResults, last];
        const actual = next.card.if === 'last' ? last : (execution.reads.get(next.card.if) ?? null);
        const isTrue = satisfies(actual, next.card, (operand) => evaluate(operand, execution));
        execution.pc = isTrue ? execution.pc + 1 : next.target;
      }
    }
  }

  private timeOut(execution: Draft<Execution>, step: Step): void {
    if (!handlesTimeout(this.program, execution)) return this.end(execution, 'error');
    if (step.kind === 'commit') {
      this.isRolledBack = execution.locks.length > 0;
      execution.locks = [];
    }
    this.advance(execution, 'unknown');
  }

  private perform(execution: Draft<Execution>, step: Step): void {
    const { state } = this;
    this.step = step;
    switch (step.kind) {
      case 'statement':
        return this.runStatement(execution, step);
      case 'commit':
        for (const { slot, pending } of execution.locks)
          if (pending !== undefined) state.rows = state.rows.with(slot, pending);
        execution.locks = [];
        return;
      case 'call':
        this.outcome = this.call(execution, step.card);
        return;
      case 'publish':
        return this.publish(execution, step.card);
      case 'ack':
        state.messages = state.messages.filter(({ id }) => id !== execution.messageId);
        return;
      case 'reply':
        if (execution.status !== 'awaited') this.outcome = 'refused';
        return this.detach(execution, step.card.reply);
      default:
        step satisfies never;
    }
  }

  private clamp<T extends Value>(value: T): T | number {
    const { maxNumber } = this.program;
    if (typeof value !== 'number' || Math.abs(value) <= maxNumber) return value;
    this.bound = 'numbers';
    return Math.sign(value) * maxNumber;
  }

  private runStatement(execution: Draft<Execution>, statement: Statement): void {
    const { card, item, isTransactional } = statement;
    const { slot, found, isRefused, needsLock, written } = planStatement(this.state, execution, statement);
    const row = written && { value: this.clamp(written.value), expires: written.expires };
    this.value = row === undefined ? found : (row?.value ?? null);
    if (isRefused) this.outcome = 'refused';
    else if ('read' in card || 'change' in card)
      execution.reads = new Map(execution.reads).set(item.name, this.value);

    if (isTransactional && needsLock) {
      const held = execution.locks.find((lock) => lock.slot === slot) ?? { slot };
      const others = execution.locks.filter((lock) => lock !== held);
      execution.locks = [...others, row === undefined ? held : { slot, pending: row }].sort(
        (a, b) => a.slot - b.slot,
      );
    } else if (row !== undefined) this.state.rows = this.state.rows.with(slot, row);
  }

  private call(
    { user, key, runKey }: Execution,
    { call: name, at, key: scope = 'none', undoes }: CardOf<'call'>,
  ): StepOutcome {
    const { state } = this;
    // Each provider knows only the keys that it has seen itself.
    const prefix = scope === 'run' ? runKey : '';
    const idempotencyKey =
      scope !== 'none' && prefix + JSON.stringify([at, name, user, scope === 'request' ? key : null]);
    if (idempotencyKey && state.usedKeys.includes(idempotencyKey)) return 'duplicate';
    if (undoes && countEffects(state, undoes, user) === 0) return 'refused';
    if (idempotencyKey) state.usedKeys = [...state.usedKeys, idempotencyKey].sort();
    if (countEffects(state, name, user) < this.program.maxCopies)
      state.effects = [...state.effects, { name, user }].sort(
        (a, b) => compareText(a.name, b.name) || a.user - b.user,
      );
    return 'ok';
  }

  private publish(execution: Execution, card: CardOf<'publish'>): void {
    const { messages, executions } = this.state;
    const { user, key } = execution;
    const queue = card.publish;
    const value = this.clamp(evaluate(card.value ?? { request: true }, execution));
    const content = JSON.stringify([queue, user, key, value]);
    if (messages.filter(({ id }) => id.startsWith(content)).length >= this.program.maxMessageCopies) {
      this.bound = 'copies';
      return;
    }
    // An execution may still acknowledge a message that is gone, and must not hit a new one.
    const usedIds = [...messages.map(({ id }) => id), ...executions.map(({ messageId }) => messageId)];
    let copy = 0;
    while (usedIds.includes(content + copy)) copy++;
    const message = { id: content + copy, queue, user, key, value };
    this.state.messages = [...messages, message].sort((a, b) => compareText(a.id, b.id));
  }
}

/** Whether a test right after an execution's next step asks "if unknown". A transaction survives no timeout of its statements. */
export function handlesTimeout(program: Program, execution: Execution): boolean {
  const step = getStep(program, execution);
  if (step.kind === 'statement' && step.isTransactional) return false;
  const { code } = getFlow(program, execution);
  let next = code[execution.pc + 1];
  // Tests for "ok" and "refused" may come first.
  while (next?.kind === 'jump' || (next?.kind === 'branch' && next.card.if === 'last' && next.card.is)) {
    // This test is about an earlier step, whose block has just ended.
    if (next.kind === 'branch' && next.firstTest < execution.pc) return false;
    if (next.kind === 'branch' && next.card.is === 'unknown') return true;
    next = code[next.target];
  }
  return false;
}

/**
 * Makes one move, and leaves `state` as it is.
 * @param move One that `moves.ts` lists for this state. It isn't checked.
 */
export function applyMove(program: Program, state: State, move: Move): Transition {
  const builder = new TransitionBuilder(program, state);
  builder.apply(move);
  return builder;
}
