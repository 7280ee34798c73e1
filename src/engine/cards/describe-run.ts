/** Tells a run of a design in sentences. */

import { formatOrdinal, formatTimes } from '#/engine/text';
import { applyMove, type Transition } from './apply-move';
import { describeStep, formatMessage, type ValueFormat } from './describe-step';
import { ANSWER_TEXTS } from './format-design';
import { getFailureKind, isFailure, isRunningOn, type Move } from './moves';
import { NO_USER, type Program, type Slot } from './program';
import type { FailureKind, User } from './schema';
import {
  countEffects,
  createInitialState,
  type Execution,
  getFlow,
  getStep,
  type Message,
  type State,
} from './state';
import { findBlocker } from './statements';

interface PlayedMove extends Transition {
  readonly move: Move;
  readonly before: State;
}

export interface RunEvent extends PlayedMove {
  readonly text: string;
  readonly failure: FailureKind | null;
}

export interface RunDescription {
  /** One for each move. */
  readonly events: readonly RunEvent[];
  /** By serial: what tells an execution from the others of its service, such as "Ann, try 2". May be empty. */
  readonly qualifiers: ReadonlyMap<number, string>;
  /** For each message that is left: which of its user's messages to that queue it was, from 1. */
  readonly messageNumbers: readonly number[];
  /** What users were told, and what is stored, done and queued after the last move. */
  readonly finalState: readonly string[];
}

/** Returns the execution that moves or fails in an event, as it was before. */
export const getActor = ({ move, before }: RunEvent): Execution | undefined =>
  'execution' in move ? before.executions[move.execution] : undefined;

/** Lists the executions that an event moves or disturbs, as they were before. */
export function listAffected(program: Program, event: RunEvent): Execution[] {
  const { move, before } = event;
  return before.executions.filter((each) =>
    'service' in move ? isRunningOn(program, each, move.service) : each === getActor(event),
  );
}

export function formatOwner({ users }: Program, user: number): string {
  return users.length > 1 && user !== NO_USER ? ` for ${users[user]?.name}` : '';
}

export function formatSlot(program: Program, slot: number): string {
  const { item, user, key } = program.slots[slot] as Slot;
  return `${item.name}${formatOwner(program, user)}${key > 0 ? ` under the ${formatOrdinal(key + 1)} key` : ''}`;
}

/** A later message may get the id of one that is gone, so only identity tells them apart. */
function numberMessages(played: readonly PlayedMove[]): Map<Message, number> {
  const sent = [...new Set(played.flatMap(({ state }) => state.messages))];
  return new Map(
    sent.map((message) => {
      const peers = sent.filter(({ queue, user }) => queue === message.queue && user === message.user);
      return [message, peers.indexOf(message) + 1];
    }),
  );
}

/** Only the same request or message again is another try. A timer has runs. */
export function qualifyExecutions(
  program: Program,
  played: readonly PlayedMove[],
  { namesUser = program.users.length > 1 } = {},
): Map<number, string> {
  const numbers = numberMessages(played);
  const messageNumbers = new Map(
    played.flatMap(({ move, before, bound }) =>
      move.kind === 'deliver' && !bound
        ? [[before.nextSerial, numbers.get(before.messages[move.message] as Message)] as const]
        : [],
    ),
  );
  const bySerial = new Map(
    played.flatMap(({ state }) => state.executions.map((each) => [each.serial, each])),
  );
  const all = [...bySerial.values()];
  return new Map(
    all.map((execution) => {
      const flow = getFlow(program, execution);
      const peers = all.filter(
        (other) => other.user === execution.user && getFlow(program, other).service === flow.service,
      );
      const runs = peers.filter((other) => other.flow === execution.flow);
      const message = messageNumbers.get(execution.serial);
      const tries = runs.filter(({ serial }) => messageNumbers.get(serial) === message);
      const words = [
        namesUser && program.users[execution.user]?.name,
        runs.length < peers.length && flow.name,
        tries.length < runs.length && `message ${message}`,
        tries.length > 1 && `${flow.on === 'timer' ? 'run' : 'try'} ${tries.indexOf(execution) + 1}`,
      ];
      return [execution.serial, words.filter(Boolean).join(', ')];
    }),
  );
}

type Namer = (execution: { readonly flow: number; readonly serial?: number }) => string;

const usesRequestKey = ({ steps }: Program): boolean =>
  steps.some((step) =>
    step.kind === 'statement' ? step.item.per === 'key' : step.kind === 'call' && step.card.key === 'request',
  );

/** Waiting is no move, so it is told with the move that starts it. Only a card that asks for a lock counts. */
function describeNewWaits(program: Program, { before, state }: PlayedMove, getName: Namer): string[] {
  const listWaits = (moment: State) =>
    moment.executions.flatMap((execution) => {
      const { card } = getStep(program, execution);
      return 'read' in card && findBlocker(program, moment, execution)
        ? `${getName(execution)} waits for the lock on ${card.read}.`
        : [];
    });
  const oldWaits = listWaits(before);
  return listWaits(state).filter((wait) => !oldWaits.includes(wait));
}

function describeMove(
  program: Program,
  played: PlayedMove,
  getName: Namer,
  formatValue: ValueFormat,
): string {
  const { move, before, bound } = played;
  if ('execution' in move) {
    const execution = before.executions[move.execution] as Execution;
    return describeStep(
      { program, execution, transition: played, formatValue },
      move.kind,
      getName(execution),
    );
  }
  switch (move.kind) {
    case 'request': {
      const { name, asks, retries } = program.users[move.user] as User;
      if (bound) return `${name} would retry, but the search’s bound is reached.`;
      if (before.users[move.user]?.phase === 'new') return `${name} sends the request “${asks}”.`;
      if (retries !== 'new key') return `${name} sends the same request again.`;
      return `${name} reloads, and retries${usesRequestKey(program) ? ' with a new key' : ''}.`;
    }
    case 'give up':
      return `${program.users[move.user]?.name} gives up.`;
    case 'deliver': {
      const message = before.messages[move.message] as Message;
      return `${message.queue} delivers ${formatMessage(program, message, formatValue)} to ${getName(move)}${getFlow(program, move).removes ? ', and removes it' : ''}.`;
    }
    case 'tick':
      return `A timer starts ${getName(move)}.`;
    case 'service crash':
      return `${move.service} crashes, and loses all its unfinished work.`;
    case 'expiry':
      return `Time passes, and ${formatSlot(program, move.slot)} expires.`;
    case 'early expiry':
      return `Things take so long that ${formatSlot(program, move.slot)} expires.`;
    case 'eviction':
      return `The cache evicts ${formatSlot(program, move.slot)}.`;
  }
}

function describeState(program: Program, state: State, formatValue: ValueFormat): string[] {
  const answers = state.users.map(
    ({ phase, told }, user) =>
      `${program.users[user]?.name} ${phase === 'new' ? 'has sent nothing' : ANSWER_TEXTS[told]}`,
  );
  const rows = program.slots.flatMap(({ item, user, key }, slot) => {
    const value = state.rows[slot]?.value ?? null;
    const isInUse = user === NO_USER ? !item.per || value !== null : key <= (state.users[user]?.key ?? 0);
    return isInUse
      ? [`${formatSlot(program, slot)} is ${value === null ? 'missing' : formatValue(item.name, value)}`]
      : [];
  });
  const effects = program.steps
    .filter((step) => step.kind === 'call')
    .flatMap(({ card: { call } }) => {
      const owners = state.effects.filter(({ name }) => name === call).map(({ user }) => user);
      if (owners.length === 0) return [`“${call}” has not happened`];
      return owners.map((user) => {
        const count = countEffects(state, call, user);
        const times = `${count === program.maxCopies ? 'at least ' : ''}${formatTimes(count)}`;
        return `“${call}” has happened ${times}${formatOwner(program, user)}`;
      });
    });
  const messages = state.messages.map(
    ({ queue, user }) => `a message${formatOwner(program, user)} is still in ${queue}`,
  );
  return [...new Set([...answers, ...effects, ...rows, ...messages])];
}

/** Plays moves from the initial state, and says what each did. Names keep their case, also at the start of a sentence. */
export function describeRun(
  program: Program,
  moves: readonly Move[],
  formatValue: ValueFormat = (_, value) => String(value),
): RunDescription {
  let state = createInitialState(program);
  const played = moves.map((move): PlayedMove => {
    const before = state;
    const transition = applyMove(program, before, move);
    state = transition.state;
    return { ...transition, move, before };
  });
  const numbers = numberMessages(played);
  const qualifiers = qualifyExecutions(program, played);
  return {
    messageNumbers: state.messages.map((message) => numbers.get(message) as number),
    qualifiers,
    events: played.map((each) => {
      const getName: Namer = ({ flow, serial = each.before.nextSerial }) => {
        const qualifier = qualifiers.get(serial);
        return `${getFlow(program, { flow }).service}${qualifier ? ` (${qualifier})` : ''}`;
      };
      return {
        ...each,
        text: [
          describeMove(program, each, getName, formatValue),
          ...describeNewWaits(program, each, getName),
        ].join(' '),
        failure: isFailure(each.move) ? getFailureKind(each.move) : null,
      };
    }),
    finalState: describeState(program, state, formatValue),
  };
}
