/**
 * Finds heartbeats and other periodic work without knowing the protocol: a handler is routine if it repeats an
 * earlier one, and only sends messages, sets timers and advances counters.
 */

import type { DebugMessage, DebugStep, DebugStepType } from './debug-trace';
import { formatInFull } from './format-value';

export type DraftStep = { -readonly [Key in keyof DebugStep]: DebugStep[Key] };

/** An input and its effects. */
export interface Handler {
  readonly steps: DraftStep[];
  /** The delay of the timer that started it, if one did. */
  readonly delayUs: number | undefined;
}

/** Names a number that has changed, by its variable or message kind and its field. */
type Change = string;
/** A change of anything but a number. */
const OTHER_CHANGE: Change = '';

/** One of the handlers of a node that start on the same line, and have messages of the same shape. */
interface Round {
  readonly handler: Handler;
  /** How its messages differ from those of the previous round. Null for the first round. */
  readonly bodyChanges: readonly Change[] | null;
  /** True if it goes back to a timer with a fixed delay. */
  readonly isPeriodic: boolean;
  /** For how many rounds in a row each number has changed. */
  readonly streaks: Map<Change, number>;
  /** The following round, if that is periodic. */
  next?: Round;
}

/** A number or UUID that changes in this many rounds in a row is a counter, a timestamp or a timer's id. */
const MIN_COUNTER_ROUNDS = 5;
const QUIET_TYPES: readonly DebugStepType[] = ['receive', 'timeout', 'send', 'timer', 'return'];
const NUMBER = /([\da-f]{8}-[\da-f-]{27}|-?\d+(?:\.\d+)?)/;

const getShape = (text: string): string =>
  text
    .split(NUMBER)
    .filter((_, i) => i % 2 === 0)
    .join('#');

function listChanges(owner: string, before: string, after: string): readonly Change[] {
  if (before === after) return [];
  const parts = after.split(NUMBER);
  const nameNumber = (i: number) => `${owner} ${parts[i - 1]?.match(/[\w$]+/g)?.at(-1) ?? ''}`;
  // A timer's id starts as undefined or null.
  if (getShape(after) === '#') return [nameNumber(1)];
  if (getShape(before) !== getShape(after)) return [OTHER_CHANGE];
  const previous = before.split(NUMBER);
  return parts.flatMap((part, i) => (part === previous[i] ? [] : nameNumber(i)));
}

function listVariableChanges(steps: readonly DebugStep[]): ReadonlyMap<DebugStep, readonly Change[]> {
  const texts = new Map<string, string>();
  const compare = ({ node, variables = {} }: DebugStep) =>
    Object.entries(variables).flatMap(([name, value]) => {
      const before = texts.get(`${node} ${name}`) ?? '';
      const after = value ? formatInFull(value) : '';
      texts.set(`${node} ${name}`, after);
      return listChanges(name, before, after);
    });
  return new Map(steps.map((step) => [step, compare(step)]));
}

/** Sets `isRoutine` on the steps. */
export function markRoutine(
  steps: readonly DraftStep[],
  handlers: readonly Handler[],
  messages: readonly DebugMessage[],
): void {
  const getMessage = ({ message }: DebugStep) => (message === undefined ? undefined : messages[message]);
  const getSend = (step: DebugStep) => steps[getMessage(step)?.sentIn ?? -1];
  const handlerOf = new Map(
    handlers.flatMap((handler) => handler.steps.map((step) => [step, handler] as const)),
  );

  const variableChanges = listVariableChanges(steps);
  const getVariableChanges = (handler: Handler) =>
    handler.steps.flatMap((step) => variableChanges.get(step) ?? []);
  const listMessages = (handler: Handler) => handler.steps.flatMap((step) => getMessage(step) ?? []);

  const rounds = new Map<Handler, Round>();
  const latestRounds = new Map<string, Round>();
  const counters = new Set<Change>();
  for (const handler of handlers) {
    if (!handler.steps.every(({ type, isRoutine }) => isRoutine || QUIET_TYPES.includes(type))) continue;
    const [input] = handler.steps as [DraftStep];
    const own = listMessages(handler);
    const shapes = own.map(({ from, to, kind, body }) => [from, to, kind, getShape(body)]);
    const signature = JSON.stringify([input.node, input.lines[0], shapes]);
    const previous = latestRounds.get(signature);
    const earlier = previous && listMessages(previous.handler);
    const send = getSend(input);
    const round: Round = {
      handler,
      bodyChanges: earlier
        ? own.flatMap(({ kind, body }, i) => listChanges(`“${kind}”`, earlier[i]?.body ?? '', body))
        : null,
      // Elections repeat too, and count terms, but after random delays.
      isPeriodic: send
        ? !!rounds.get(handlerOf.get(send) as Handler)?.isPeriodic
        : handler.delayUs === previous?.handler.delayUs,
      streaks: new Map(),
    };
    rounds.set(handler, round);
    latestRounds.set(signature, round);
    if (!previous || !round.isPeriodic) continue;
    previous.next = round;
    for (const change of [...getVariableChanges(handler), ...(round.bodyChanges ?? [])]) {
      const streak = (previous.streaks.get(change) ?? 0) + 1;
      round.streaks.set(change, streak);
      if (streak >= MIN_COUNTER_ROUNDS && change !== OTHER_CHANGE) counters.add(change);
    }
  }

  const areCounters = (changes?: readonly Change[] | null) =>
    changes?.every((change) => counters.has(change)) ?? false;
  for (const handler of handlers) {
    const { bodyChanges, next } = rounds.get(handler) ?? {};
    // A heartbeat with a new commit index is the first of a new series.
    const isRepeated = !!bodyChanges && (areCounters(bodyChanges) || areCounters(next?.bodyChanges));
    const isRoutine =
      isRepeated &&
      areCounters(getVariableChanges(handler)) &&
      (getSend(handler.steps[0] as DraftStep)?.isRoutine ?? true);
    for (const step of handler.steps) {
      // A step may come marked as bookkeeping, such as the reset of a timer, or a write of the same value.
      const isBookkeeping = step.isRoutine || step.type === 'return';
      step.isRoutine = isRoutine || (isBookkeeping && areCounters(variableChanges.get(step)));
    }
  }
  for (const step of steps)
    if (step.type === 'loss' && !step.isScheduled) step.isRoutine = getSend(step)?.isRoutine ?? false;
  // A heartbeat or a retry that turns out to matter is shown from where it started.
  for (const step of steps.toReversed()) {
    const send = step.isRoutine || step.type === 'send' ? undefined : getSend(step);
    if (send) for (const cause of [send, handlerOf.get(send)?.steps[0] ?? send]) cause.isRoutine = false;
  }
}
