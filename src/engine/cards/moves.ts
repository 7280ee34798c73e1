/** What can happen next in a state. A run of a design is a list of these moves. */

import { NO_USER, type Program, type Slot, type Subject } from './program';
import { FAILURE_KINDS, type FailureKind } from './schema';
import { type Execution, getFlow, getStep, type State } from './state';
import { findBlocker, isDeadlocked } from './statements';

type RowFailureKind = 'early expiry' | 'eviction';
type ExecutionFailureKind = Exclude<FailureKind, RowFailureKind>;

/** `execution` is an index into the state's executions. */
export interface ExecutionMove {
  readonly kind: 'step' | 'unreachable' | 'deadlock' | ExecutionFailureKind;
  readonly execution: number;
}

export type FailureMove =
  | { readonly kind: ExecutionFailureKind; readonly execution: number }
  | { readonly kind: 'service crash'; readonly service: string }
  | { readonly kind: RowFailureKind; readonly slot: number };

export type Move =
  | ExecutionMove
  | FailureMove
  | { readonly kind: 'request' | 'give up'; readonly user: number }
  | { readonly kind: 'deliver'; readonly flow: number; readonly message: number }
  | { readonly kind: 'tick'; readonly flow: number; readonly subject: Subject }
  | { readonly kind: 'expiry'; readonly slot: number };

export const isFailure = (move: Move): move is FailureMove =>
  move.kind === 'service crash' || FAILURE_KINDS.some((kind) => kind === move.kind);

export const getFailureKind = ({ kind }: FailureMove): FailureKind =>
  kind === 'service crash' ? 'crash' : kind;

const isUnreachable = (program: Program, execution: Execution): boolean =>
  execution.unreachable.some((part) => part === getStep(program, execution).part);

const listSubjects = ({ users }: State): Subject[] =>
  users.flatMap((state, user) => Array.from({ length: state.key + 1 }, (_, key) => ({ user, key })));

/** Lists the moves that cost no failure, except for expiries. */
export function listFreeMoves(program: Program, state: State): Move[] {
  const moves: Move[] = [];
  for (const [index, execution] of state.executions.entries()) {
    if (isUnreachable(program, execution)) moves.push({ kind: 'unreachable', execution: index });
    else if (!findBlocker(program, state, execution)) moves.push({ kind: 'step', execution: index });
    else if (isDeadlocked(program, state, execution)) moves.push({ kind: 'deadlock', execution: index });
  }
  for (const [user, { phase }] of state.users.entries()) {
    if (phase === 'new' || phase === 'unsure') moves.push({ kind: 'request', user });
    if (phase === 'unsure' && !program.users[user]?.insists) moves.push({ kind: 'give up', user });
  }
  // With one user, shared items can only be about that user.
  const sharedSubject = { user: program.users.length === 1 ? 0 : NO_USER, key: 0 };
  const awaited = state.executions.filter(({ status }) => status === 'awaited');
  for (const [flow, { on, needsSubject }] of program.flows.entries()) {
    for (const [message, { queue, id }] of state.messages.entries())
      if (queue === on && !awaited.some(({ messageId }) => messageId === id))
        moves.push({ kind: 'deliver', flow, message });
    if (on !== 'timer') continue;
    for (const subject of needsSubject ? listSubjects(state) : [sharedSubject])
      if (
        !awaited.some(
          (other) => other.flow === flow && other.user === subject.user && other.key === subject.key,
        )
      )
        moves.push({ kind: 'tick', flow, subject });
  }
  return moves;
}

/** Lists the expiries that are still due. They are free once nothing else makes progress, which takes a search to tell. */
export const listExpiries = ({ rows }: State): Move[] =>
  rows.flatMap((row, slot) => (row?.expires ? [{ kind: 'expiry', slot }] : []));

const isReliable = ({ design }: Program, part: string | undefined): boolean =>
  part !== undefined && design.reliable?.includes(part) === true;

function listNetworkFailures(program: Program, state: State, execution: Execution): ExecutionFailureKind[] {
  const step = getStep(program, execution);
  if (isReliable(program, step.part)) return [];
  // A reliable service gets its own work done, but it can't vouch for an outside service.
  if (step.kind !== 'call' && isReliable(program, getFlow(program, execution).service)) return [];
  if (step.kind === 'reply') return execution.status === 'awaited' ? ['lost reply'] : [];
  if (isUnreachable(program, execution)) return [];
  // Whether these arrive makes no difference: a read changes nothing, and a timeout rolls a transaction back.
  if (step.kind === 'statement' && (step.isTransactional || 'read' in step.card))
    return ['lost request', 'outage'];
  if (findBlocker(program, state, execution)) return ['lost request', 'late', 'outage'];
  return ['lost request', 'lost reply', 'late', 'outage'];
}

export const isRunningOn = (program: Program, execution: Execution, service: string): boolean =>
  execution.status !== 'late' && getFlow(program, execution).service === service;

/** Lists the moves that cost one failure each, except for the kinds and parts that the design excludes. */
export function listFailureMoves(program: Program, state: State): FailureMove[] {
  const { executions, rows } = state;
  const moves: FailureMove[] = [];
  for (const [index, execution] of executions.entries()) {
    if (execution.status === 'late') continue;
    const { service, removes } = getFlow(program, execution);
    const canFail = !isReliable(program, service);
    if (canFail) moves.push({ kind: 'crash', execution: index });
    for (const kind of listNetworkFailures(program, state, execution)) moves.push({ kind, execution: index });
    if (canFail && execution.status === 'awaited' && !removes) moves.push({ kind: 'slow', execution: index });
  }
  for (const service of new Set(program.flows.map((flow) => flow.service)))
    if (
      !isReliable(program, service) &&
      executions.filter((execution) => isRunningOn(program, execution, service)).length > 1
    )
      moves.push({ kind: 'service crash', service });
  for (const [slot, row] of rows.entries()) {
    if (!row || executions.some(({ locks }) => locks.some((lock) => lock.slot === slot))) continue;
    const { item } = program.slots[slot] as Slot;
    if (row.expires) moves.push({ kind: 'early expiry', slot });
    if (program.design.parts[item.store] === 'cache' && !isReliable(program, item.store))
      moves.push({ kind: 'eviction', slot });
  }
  return moves.filter((move) => program.failureKinds.has(getFailureKind(move)));
}
