/** Turns a position's moves into two plain questions: who moves next, and how does that step fail? */

import { handlesTimeout } from '../apply-move';
import { describeRun, formatOwner, formatSlot } from '../describe-run';
import { getAction, type ValueFormat } from '../describe-step';
import { type FailureMove, isFailure, isRunningOn, type Move } from '../moves';
import type { Program } from '../program';
import type { User } from '../schema';
import { type Execution, getFlow, getStep, type Message, type State } from '../state';
import type { Position } from './referee';

export interface Choice {
  /** "Shop (Ann)" */
  readonly actor: string;
  /** "read the seat count" */
  readonly action: string;
  /** Undefined if the actor can only fail, for example while it waits for a lock. */
  readonly move: Move | undefined;
  readonly failures: readonly { readonly move: FailureMove; readonly text: string }[];
  /** A user's request keeps its place in the list from step to step. */
  readonly rank: number;
}

/** An author's words, in place of those that are generated from the cards. */
export interface ChoiceWords {
  /** Returns what an execution does next: "save Ann’s order". */
  getAction(execution: Execution): string;
  /** Returns how a user starts or retries: "send an order". */
  getUserAction(state: State, user: number): string;
}

function describeSlowness(program: Program, execution: Execution): string {
  const { on } = getFlow(program, execution);
  if (on === 'request') return `${program.users[execution.user]?.name} stops waiting`;
  return on === 'timer' ? 'the timer is due again' : 'the message is offered again';
}

function describeFailure(program: Program, { executions }: State, move: FailureMove, noun: string): string {
  if ('service' in move) return `Crash everything on ${move.service}`;
  if ('slot' in move) return move.kind === 'eviction' ? 'Evict it from the cache' : 'Let it expire too early';
  const execution = executions[move.execution] as Execution;
  const { part } = getStep(program, execution);
  switch (move.kind) {
    case 'crash':
      return 'Crash before this step';
    case 'lost request':
      return `Lose the ${noun} to ${part}`;
    case 'lost reply':
      return part ? 'Do it, but lose the reply' : 'Lose the reply';
    case 'late':
      return 'Time out now, and arrive later';
    case 'outage':
      return `Lose this and later ${noun}s to ${part}`;
    case 'slow':
      return `Stall until ${describeSlowness(program, execution)}`;
  }
}

function isFailureOf(program: Program, { executions }: State, index: number, move: FailureMove): boolean {
  const execution = executions[index] as Execution;
  if ('service' in move) return isRunningOn(program, execution, move.service);
  if ('slot' in move || move.execution !== index) return false;
  // If the first timeout ends the flow, an outage is just a lost request.
  return (
    move.kind !== 'outage' || handlesTimeout(program, execution) || !program.failureKinds.has('lost request')
  );
}

const getRank = (program: Program, flow: number, user = 0): number =>
  getFlow(program, { flow }).on === 'request' ? user : program.users.length + flow;

/** Returns the choice for a move of a user, a queue or a timer, and none for any other move. */
function listTriggerChoices(
  program: Program,
  state: State,
  move: Move,
  messageNumbers: readonly number[],
  words: ChoiceWords | undefined,
): Choice[] {
  const offer = (actor: string, action: string, rank: number) => [
    { actor, action, move, failures: [], rank },
  ];
  if ('user' in move) {
    const { name, asks, retries } = program.users[move.user] as User;
    if (move.kind === 'give up') return offer(name, 'stop trying', move.user);
    if (words) return offer(name, words.getUserAction(state, move.user), move.user);
    if (state.users[move.user]?.phase === 'new') return offer(name, `send “${asks}”`, move.user);
    return offer(name, retries === 'new key' ? 'reload and retry' : 'retry', move.user);
  }
  if (!('flow' in move)) return [];
  const [{ name, service, on }, rank] = [getFlow(program, move), getRank(program, move.flow)];
  const hasTwin = program.flows.some(
    (other) => other.name !== name && other.service === service && other.on === on,
  );
  const target = hasTwin ? `${service} (${name})` : service;
  if (move.kind === 'tick') {
    const { user, key } = move.subject;
    return offer(
      'Timer',
      `start ${target}${formatOwner(program, user)}${key > 0 ? `, key ${key + 1}` : ''}`,
      rank,
    );
  }
  const { queue, user } = state.messages[move.message] as Message;
  const message = state.messages.length > 1 ? `message ${messageNumbers[move.message]}` : 'the message';
  return offer(queue, `deliver ${message}${formatOwner(program, user)} to ${target}`, rank);
}

/** Lists choices that together reach every state that the position's legal moves reach. */
export function listChoices(
  program: Program,
  position: Position,
  formatValue: ValueFormat,
  words?: ChoiceWords,
): Choice[] {
  const [noun, waiting] = words ? ['message', 'must wait'] : ['request', 'waits for a lock'];
  const { state, moves, legalMoves } = position;
  const { qualifiers, messageNumbers } = describeRun(program, moves);
  const free: Move[] = legalMoves.filter((move) => !isFailure(move));
  const failures = legalMoves
    .filter(isFailure)
    .map((move) => ({ move, text: describeFailure(program, state, move, noun) }));

  const executions = state.executions.map((execution, index): Choice => {
    const move = free.find((other) => 'execution' in other && other.execution === index);
    const name = execution.status === 'late' ? `Late ${noun}` : getFlow(program, execution).service;
    const qualifier = qualifiers.get(execution.serial);
    const action = words
      ? words.getAction(execution)
      : getAction({ program, execution, formatValue }).join(' ');
    return {
      actor: qualifier ? `${name} (${qualifier})` : name,
      action: move ? action : waiting,
      move,
      failures: failures.filter((failure) => isFailureOf(program, state, index, failure.move)),
      rank: getRank(program, execution.flow, execution.user),
    };
  });
  const rows = program.slots.map(({ item }, slot): Choice => {
    const isOfRow = (move: Move) => 'slot' in move && move.slot === slot;
    const expiry = free.find(isOfRow);
    return {
      actor: item.store,
      action: expiry ? `let ${formatSlot(program, slot)} expire` : `holds ${formatSlot(program, slot)}`,
      move: expiry,
      failures: failures.filter(({ move }) => isOfRow(move)),
      rank: program.users.length + program.flows.length,
    };
  });
  return [
    ...executions,
    ...free.flatMap((move) => listTriggerChoices(program, state, move, messageNumbers, words)),
    ...rows.filter((row) => row.move || row.failures.length > 0),
  ].sort((a, b) => a.rank - b.rank);
}
