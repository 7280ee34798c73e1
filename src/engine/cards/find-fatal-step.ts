/**
 * Finds the step that causes a run's harm. An attack by hand may have failures and races that don't matter, so a
 * step is blamed only if the same run without it keeps the promise.
 */

import { applyMove } from './apply-move';
import { getMoveId } from './by-hand/referee';
import { getOperand } from './compile-flow';
import { getActor, listAffected, type RunEvent } from './describe-run';
import { listExpiries, listFailureMoves, listFreeMoves, type Move } from './moves';
import { getSlot, type Program } from './program';
import { isFinished, listFacts, matchesFacts, type Property } from './promises';
import { settle } from './settle';
import { countEffects, createInitialState, type Execution, type State } from './state';

/** Each suspected race costs a replay, and a run can have hundreds of events. */
const MAX_SUSPECTS = 8;

export interface FatalStep {
  /** An index into the run's events. */
  readonly index: number;
  /** Set if the step follows a read whose row another execution has changed since. */
  readonly staleRead?: { readonly index: number; readonly slot: number };
  /** Set if the step does harm by coming after another execution's write. */
  readonly overtakenBy?: Execution;
  /** Set if the step tells a user ok before its work is safe, or after a version check has refused that work. */
  readonly falseAnswer?: 'early' | 'unsaved';
}

interface Suspect extends FatalStep {
  /** The serial of the execution that avoids the race by running last. */
  readonly serial: number;
}

const isInvariant = (property: Property) =>
  typeof property === 'object' && ('never' in property || 'atMost' in property);

/** No single step breaks a promise that something is possible. */
function isBroken(program: Program, property: Property, state: State): boolean {
  if (typeof property === 'string') return property !== 'completion' || !isFinished(state);
  if ('never' in property) return matchesFacts(program, state, property.never);
  if ('forbid' in property) return matchesFacts(program, state, property.forbid);
  if ('then' in property) return matchesFacts(program, state, property.if ?? [], property.then);
  if ('possible' in property) return true;
  const { effect, each, atMost } = property;
  return state.effects.some(({ user }) => countEffects(state, effect, each ? user : undefined) > atMost);
}

/** Plays some of a run's events again. Indexes and serials shift, so it matches moves by who makes them. */
class Rerun {
  readonly states: State[];
  private readonly serials = new Map<number | undefined, number>();

  constructor(private readonly program: Program) {
    this.states = [createInitialState(program)];
  }

  get state(): State {
    return this.states.at(-1) as State;
  }

  /** Returns false if the move is no longer possible. */
  repeat(event: RunEvent, kind = event.move.kind): boolean {
    const { program, state } = this;
    const move = [
      ...listFreeMoves(program, state),
      ...listFailureMoves(program, state),
      ...listExpiries(state),
    ].find((other) => other.kind === kind && this.hasSameSubject(event, other));
    if (!move) return false;
    if (event.state.nextSerial > event.before.nextSerial)
      this.serials.set(event.before.nextSerial, state.nextSerial);
    this.play(move);
    return true;
  }

  /** Lets everything finish without failures. Users retry once. */
  finish(lastSerial: number | undefined, allowsExpiry: boolean): void {
    const last = this.serials.get(lastSerial);
    const executions = this.state.executions.toSorted(
      (a, b) => Number(a.serial === last) - Number(b.serial === last),
    );
    this.states.push({ ...this.state, executions });
    this.settle();
    if (allowsExpiry) for (const expiry of listExpiries(this.state)) this.settle(expiry);
    for (const [user, { phase }] of this.state.users.entries())
      if (phase === 'unsure') this.settle({ kind: 'request', user });
  }

  private hasSameSubject(event: RunEvent, move: Move): boolean {
    if ('execution' in move) {
      const [actor, other] = [getActor(event), this.state.executions[move.execution]];
      return (
        other?.serial === this.serials.get(actor?.serial) &&
        (other?.status === 'late') === (actor?.status === 'late')
      );
    }
    if ('message' in move && 'message' in event.move)
      return (
        move.flow === event.move.flow &&
        this.state.messages[move.message]?.id === event.before.messages[event.move.message]?.id
      );
    return getMoveId(move) === getMoveId(event.move);
  }

  private settle(first?: Move): void {
    for (const move of settle(this.program, { state: this.state, moves: [] }, first).moves) this.play(move);
  }

  private play(move: Move): void {
    this.states.push(applyMove(this.program, this.state, move).state);
  }
}

/** These failures only change the timing, and leave the harm to a race. */
const isDelay = ({ failure }: RunEvent) =>
  failure === 'slow' || failure === 'late' || failure === 'early expiry' || failure === 'eviction';

const endsActor = (event: RunEvent) =>
  event.state.executions.every(
    ({ serial, status }) => serial !== getActor(event)?.serial || status === 'late',
  );

const isRead = ({ step }: RunEvent) => step !== null && 'read' in step.card;

function getTouchedSlot(event: RunEvent): number | undefined {
  const actor = getActor(event);
  return actor && event.step?.kind === 'statement' ? getSlot(event.step.item, actor) : undefined;
}

/** Whether a step passes on the value that an earlier step has read. */
function copiesValue({ step }: RunEvent, read: RunEvent): boolean {
  const operand = step ? getOperand(step.card) : undefined;
  const item = read.step?.kind === 'statement' && read.step.item.name;
  return typeof operand === 'object' && 'read' in operand && operand.read === item;
}

/** Lists the steps that an execution takes after a row that it has read has changed, the earliest first. */
function listStaleUses(events: readonly RunEvent[]): Suspect[] {
  const suspects = events.flatMap((read, readIndex): Suspect[] => {
    const [slot, serial] = [getTouchedSlot(read), getActor(read)?.serial];
    if (!isRead(read) || slot === undefined || serial === undefined) return [];
    const later = events
      .slice(readIndex + 1)
      .filter((event) => event.step && getActor(event)?.serial === serial);
    // Once it touches the row again, the old value no longer matters.
    const touch = later.find((event) => getTouchedSlot(event) === slot);
    const uses = later
      .slice(0, touch && later.indexOf(touch) + 1)
      .filter(
        (event) =>
          !isRead(event) &&
          event.outcome === 'ok' &&
          event.before.rows[slot]?.value !== read.before.rows[slot]?.value,
      );
    // A call or an addition does the harm itself, even if the row is written only afterwards.
    const use =
      uses.find(({ step }) => step && ('call' in step.card || 'change' in step.card)) ??
      uses.find((event) => event === touch) ??
      uses.find((event) => copiesValue(event, read)) ??
      uses.find(({ step }) => step?.kind !== 'reply') ??
      uses[0];
    return use ? [{ index: events.indexOf(use), serial, staleRead: { index: readIndex, slot } }] : [];
  });
  return suspects.sort((a, b) => a.index - b.index);
}

/** Lists the steps that reach a row after another execution's write: writes before reads, and the latest first. */
function listLateArrivals(events: readonly RunEvent[]): Suspect[] {
  const suspects = events.flatMap((event, index) => {
    const slot = getTouchedSlot(event);
    const write = events
      .slice(0, index)
      .findLast((other) => !isRead(other) && getTouchedSlot(other) === slot);
    const writer = write && getActor(write);
    if (slot === undefined || !writer || writer.serial === getActor(event)?.serial) return [];
    return [{ index, serial: writer.serial, overtakenBy: writer }];
  });
  const rank = ({ index }: Suspect) => Number(isRead(events[index] as RunEvent));
  return suspects.reverse().sort((a, b) => rank(a) - rank(b));
}

/** Whether a promise is broken only together with an ok. */
function isAboutOk(property: Property): boolean {
  if (typeof property === 'string' || 'possible' in property) return false;
  const facts = 'then' in property ? (property.if ?? []) : listFacts(property);
  return facts.some((fact) => 'told' in fact && fact.told === 'ok');
}

const tellsOk = ({ before, state }: RunEvent) =>
  state.users.some(({ told }, user) => told === 'ok' && before.users[user]?.told !== 'ok');

const isVersionCheck = ({ step }: RunEvent) =>
  step !== null && 'only' in step.card && step.card.only === 'unchanged';

/**
 * Finds an ok that its execution's work doesn't back. A check that refuses a write has done its job, so the answer
 * is to blame. Only a version check counts before the answer: to confirm an ignored duplicate or old value is normal.
 */
function findFalseAnswer(events: readonly RunEvent[], property: Property): FatalStep | undefined {
  if (!isAboutOk(property)) return undefined;
  for (const [index, answer] of events.entries()) {
    if (!tellsOk(answer)) continue;
    const isOwn = (event: RunEvent) => getActor(event)?.serial === getActor(answer)?.serial;
    const writes = events.filter(
      (event) => isOwn(event) && event.step?.kind === 'statement' && !isRead(event),
    );
    const isAllRefused = writes.length > 0 && writes.every(({ outcome }) => outcome === 'refused');
    const later = events.slice(index + 1).filter(isOwn);
    const failsLater = later.some((event) => event.isRolledBack || (isAllRefused && writes.includes(event)));
    // A run stops where it breaks an invariant, so the rest of the work isn't in it.
    const isUnfinished = index === events.length - 1 && !endsActor(answer);
    if (failsLater || isUnfinished) return { index, falseAnswer: 'early' };
    if (isAllRefused && writes.some(isVersionCheck)) return { index, falseAnswer: 'unsaved' };
  }
  return undefined;
}

/**
 * Returns the first of these that the harm needs: a step on a stale read, a crash or a lost message, a delay, a
 * false ok, or a step that comes after another execution's write. Failing that, it is the step that breaks an invariant.
 * @param events A run that breaks `property`.
 * @returns Null if no step is to blame, for example because a card is missing.
 */
export function findFatalStep(
  program: Program,
  events: readonly RunEvent[],
  property: Property,
): FatalStep | null {
  function breaksWithout(failures: readonly RunEvent[], postponedSerial?: number): boolean {
    const rerun = new Rerun(program);
    for (const event of events) {
      if (
        postponedSerial !== undefined &&
        getActor(event)?.serial === postponedSerial &&
        event.failure !== 'slow'
      )
        continue;
      if (!failures.includes(event)) rerun.repeat(event);
      // The run has no further moves of an execution that the failure has ended.
      else if (endsActor(event)) while (rerun.repeat(event, 'step'));
      else if (event.failure !== 'slow') rerun.repeat(event, 'step');
    }
    rerun.finish(
      postponedSerial,
      !(typeof property === 'object' && 'promptly' in property && property.promptly),
    );
    return (isInvariant(property) ? rerun.states : [rerun.state]).some((state) =>
      isBroken(program, property, state),
    );
  }
  if (!breaksWithout([])) return null;

  const [needless, needed]: [RunEvent[], RunEvent[]] = [[], []];
  for (const event of events.filter(({ failure }) => failure).reverse())
    (breaksWithout([...needless, event]) ? needless : needed).push(event);
  const blame = (event: RunEvent | undefined) => event && { index: events.indexOf(event) };
  const findRace = (suspects: Suspect[]) =>
    suspects.slice(0, MAX_SUSPECTS).find(({ serial }) => !breaksWithout(needless, serial));
  const losses = needed.filter((event) => !isDelay(event));
  // Postponing an execution also takes its failure away, which proves nothing about its read.
  const isUnharmed = ({ serial }: Suspect) =>
    losses.flatMap((event) => listAffected(program, event)).every((each) => each.serial !== serial);
  return (
    findRace(listStaleUses(events).filter(isUnharmed)) ??
    blame(losses[0]) ??
    blame(needed[0]) ??
    findFalseAnswer(events, property) ??
    findRace(listLateArrivals(events)) ??
    blame(events.find(({ state }) => isInvariant(property) && isBroken(program, property, state))) ??
    null
  );
}
