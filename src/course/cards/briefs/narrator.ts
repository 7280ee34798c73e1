/** Tells a run of a brief in its author's words. The cards say what a step does, and this module how it can fail. */

import { handlesTimeout } from '#/engine/cards/apply-move';
import type { ChoiceWords } from '#/engine/cards/by-hand/choices';
import {
  describeRun,
  getActor,
  qualifyExecutions,
  type RunDescription,
  type RunEvent,
} from '#/engine/cards/describe-run';
import type { ExecutionMove, Move } from '#/engine/cards/moves';
import { isStep, type Program } from '#/engine/cards/program';
import { type Execution, evaluate, getFlow, getStep, type State, type Value } from '#/engine/cards/state';
import { findBlocker } from '#/engine/cards/statements';
import { capitalize } from '#/engine/text';
import type { Brief, BriefFlow, FlowWords, StepWords } from '../../schema/puzzle';
import { type Arrangement, getCard } from './arrangement';

type Namer = (execution: Pick<Execution, 'flow' | 'user' | 'serial'>) => string;

/** Turns "save the order" into "saves the order". */
const conjugate = (action: string): string =>
  action.replace(
    /^\w+/,
    (verb) => `${verb.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(s|sh|ch|x|o)$/, '$1e')}s`,
  );

/** Its methods throw if a wording is missing. */
export class Narrator implements ChoiceWords {
  /** One for each of the program's steps. */
  private readonly stepWords: readonly StepWords[];

  constructor(
    private readonly brief: Brief,
    arrangement: Arrangement,
    private readonly program: Program,
  ) {
    this.stepWords = brief.flows.flatMap((flow, i) =>
      (arrangement[i] ?? []).flatMap((id) => getCard(flow, id).words ?? []),
    );
    if (this.stepWords.length !== program.steps.length) this.throwMissing('some steps');
  }

  describeRun(moves: readonly Move[]): RunDescription {
    const run = describeRun(this.program, moves, (item, value) => `“${this.formatValue(item, value)}”`);
    const tries = qualifyExecutions(this.program, run.events, { namesUser: false });
    const getName: Namer = ({ flow, user, serial }) =>
      this.getFlowText(flow, user, 'actor') + (tries.get(serial) ? ` (${tries.get(serial)})` : '');
    const events = run.events.map((event) => {
      const sentences = [this.describeMove(event, getName), ...this.listConsequences(event, getName)];
      return { ...event, text: sentences.map(capitalize).join(' ') };
    });
    return { ...run, events };
  }

  getAction(execution: Execution): string {
    const { card } = getStep(this.program, execution);
    return this.getStepText(
      execution,
      'action',
      'write' in card ? evaluate(card.value ?? 1, execution) : null,
    );
  }

  getUserAction({ users }: State, user: number): string {
    const flow = this.program.flows.findIndex(({ name }) => name === this.program.users[user]?.asks);
    return this.getFlowText(flow, user, users[user]?.phase === 'new' ? 'start' : 'retry');
  }

  private throwMissing(subject: string): never {
    throw new Error(`${this.brief.id} has no words for ${subject}.`);
  }

  private formatValue(item: string, value: Value): string {
    return (
      this.brief.looks[item]?.values?.[String(value)] ?? this.throwMissing(`the value ${value} of ${item}`)
    );
  }

  /** A user with a look of its own is a machine: "the site". */
  private getUserName(user: number): string {
    const name = this.program.users[user]?.name ?? this.throwMissing('work without a user');
    return this.brief.looks[name] ? `the ${name.toLowerCase()}` : name;
  }

  private getFlowText(flow: number, user: number, field: keyof FlowWords): string {
    const { name, words } = this.brief.flows[flow] as BriefFlow;
    const text = words?.[field] ?? this.throwMissing(`\`${field}\` in “${name}”`);
    return text.replaceAll('{user}', () => this.getUserName(user));
  }

  private getStepText(execution: Execution, field: keyof StepWords, value: Value): string {
    const step = getStep(this.program, execution);
    const words = this.stepWords[this.program.steps.indexOf(step)] as StepWords;
    return (words[field] ?? this.throwMissing(`\`${field}\` in “${words.action}”`))
      .replaceAll('{user}', () => this.getUserName(execution.user))
      .replaceAll('{value}', () => this.formatValue('item' in step ? step.item.name : words.action, value));
  }

  private describeMove(event: RunEvent, getName: Namer): string {
    const { move, before, bound } = event;
    if ('execution' in move)
      return this.describeStep(event, move.kind, getName(getActor(event) as Execution));
    switch (move.kind) {
      case 'request':
        if (bound) return `${this.getUserName(move.user)} has tried often enough.`;
        return `${this.getUserName(move.user)} ${conjugate(this.getUserAction(before, move.user))}.`;
      case 'deliver':
      case 'tick': {
        const user =
          move.kind === 'tick' ? move.subject.user : (before.messages[move.message]?.user as number);
        const name = getName({ flow: move.flow, user, serial: before.nextSerial });
        return `${name} ${conjugate(this.getFlowText(move.flow, user, 'start'))}.`;
      }
      // These belong to no card, and their sentences need only the author's names.
      case 'give up':
      case 'service crash':
      case 'expiry':
      case 'early expiry':
      case 'eviction':
        return event.text;
    }
  }

  private describeStep(event: RunEvent, kind: ExecutionMove['kind'], name: string): string {
    const { program } = this;
    const execution = getActor(event) as Execution;
    const action = this.getAction(execution);
    const tries = `${name} tries to ${action}, but`;
    const reacts = handlesTimeout(program, execution) ? 'goes on' : 'gives up';
    const timeout = `With no reply, it ${reacts}.`;
    switch (kind) {
      case 'step':
        return `${execution.status === 'late' ? 'The late message arrives: ' : ''}${this.describeArrival(event, name)}`;
      case 'crash':
        return `${name} crashes before it ${conjugate(action)}.`;
      case 'slow':
        if (getFlow(program, execution).on !== 'request')
          return `${name} is so slow that another try can start.`;
        return `${name} is so slow that ${this.getUserName(execution.user)} stops waiting.`;
      case 'lost request':
        return `${tries} its message is lost. ${timeout}`;
      case 'lost reply':
        if (!event.step) return `${name} ${conjugate(action)}, but that message is lost.`;
        return `${this.describeArrival(event, name)} The reply from ${event.step.part} is lost, so it ${reacts}.`;
      case 'late':
        return `${tries} its message is delayed. ${timeout}`;
      case 'outage':
      case 'unreachable':
        return `${tries} its connection is down. ${timeout}`;
      case 'deadlock':
        return `${tries} two tries are waiting for each other, so this try fails.`;
    }
  }

  private describeArrival(event: RunEvent, name: string): string {
    const { outcome, value } = event;
    const execution = getActor(event) as Execution;
    const step = getStep(this.program, execution);
    const action = this.getAction(execution);
    const does = `${name} ${conjugate(action)}`;
    if (outcome !== 'ok' && step.kind === 'reply')
      return `${does}, but ${this.getUserName(execution.user)} is no longer waiting for that.`;
    if (outcome !== 'ok')
      return `${name} tries to ${action}, but ${this.getStepText(execution, 'otherwise', value)}.`;
    if ('read' in step.card)
      return `${does}: ${this.getStepText(execution, value === null ? 'otherwise' : 'found', value)}.`;
    return `${does}.`;
  }

  /** Stopping, undoing and waiting are no moves, so they are told with the move that causes them. */
  private listConsequences(event: RunEvent, getName: Namer): string[] {
    const { program } = this;
    const { move, before, state, outcome, isRolledBack } = event;
    const actor = getActor(event);
    const skipsSteps =
      move.kind === 'step' &&
      outcome === 'refused' &&
      actor &&
      actor.status !== 'late' &&
      state.executions.every(({ serial }) => serial !== actor.serial) &&
      getFlow(program, actor).code.findLastIndex(isStep) > actor.pc;
    const losesChanges = isRolledBack && actor?.locks.some(({ pending }) => pending !== undefined);
    const listWaits = (moment: State) =>
      moment.executions
        .filter((execution) => findBlocker(program, moment, execution))
        .map((execution) => `${getName(execution)} must wait to ${this.getAction(execution)}.`);
    return [
      ...(skipsSteps ? ['It stops here.'] : []),
      ...(losesChanges ? ['Its unfinished changes are undone.'] : []),
      ...listWaits(state).filter((wait) => !listWaits(before).includes(wait)),
    ];
  }
}
