/** Says what one execution did in a move, or what happened to it. */

import { handlesTimeout, type Transition } from './apply-move';
import { getItemName, getOperand, isReceivedValue, isStoreCard } from './compile-flow';
import type { ExecutionMove } from './moves';
import type { Program, Statement } from './program';
import type { Constant } from './schema';
import { type Execution, evaluate, getAmount, getFlow, getStep, type Value } from './state';

/** Words a value of an item. */
export type ValueFormat = (item: string, value: Constant) => string;

interface StepContext {
  readonly program: Program;
  /** As it was before the move. */
  readonly execution: Execution;
  readonly transition: Transition;
  readonly formatValue: ValueFormat;
}

type ActionContext = Omit<StepContext, 'transition'>;

/** The verb takes an -s in the third person. */
type Action = readonly [verb: string, object: string];

function getStatementAction({ execution, formatValue }: ActionContext, { card, item }: Statement): Action {
  if ('read' in card) return ['read', card.lock ? `${item.name} with a lock` : item.name];
  if ('change' in card) {
    const amount = getAmount(card, execution);
    const size = Math.abs(amount) === 1 ? '' : ` by ${formatValue(item.name, Math.abs(amount))}`;
    return [amount < 0 ? 'decrease' : 'increase', item.name + size];
  }
  if ('delete' in card) return ['delete', item.name];
  if (card.value === undefined) return ['save', item.name];
  const value = evaluate(card.value, execution);
  return value === null ? ['clear', item.name] : ['set', `${item.name} to ${formatValue(item.name, value)}`];
}

/** Returns "a message", with its value if a card chooses it or a consumer uses it. */
export function formatMessage(
  { steps, flows }: Program,
  { queue, value }: { readonly queue: string; readonly value: Value },
  formatValue: ValueFormat,
): string {
  const isChosen = steps.some(
    ({ card }) => 'publish' in card && card.publish === queue && card.value !== undefined,
  );
  const uses = flows
    .flatMap(({ on, code }) => (on === queue ? code : []))
    .flatMap((instruction) => ('card' in instruction ? instruction.card : []))
    .filter((card) => isReceivedValue(getOperand(card)));
  if (!isChosen && uses.length === 0) return 'a message';
  if (value === null) return 'an empty message';
  const [item] = uses.filter(isStoreCard).map(getItemName);
  return `a message with the value ${item === undefined ? value : formatValue(item, value)}`;
}

/** Returns what an execution does next. */
export function getAction(context: ActionContext): Action {
  const { program, execution } = context;
  const step = getStep(program, execution);
  switch (step.kind) {
    case 'statement':
      return getStatementAction(context, step);
    case 'commit':
      return ['commit', 'its transaction'];
    case 'call':
      return ['send', `“${step.card.call}” to ${step.part}`];
    case 'publish': {
      const message = { queue: step.part, value: evaluate(step.card.value ?? { request: true }, execution) };
      return ['send', `${formatMessage(program, message, context.formatValue)} to ${step.part}`];
    }
    case 'ack':
      return ['acknowledge', 'the message'];
    case 'reply':
      return ['tell', `${program.users[execution.user]?.name} “${step.card.reply}”`];
  }
}

/** Says why a statement was refused. */
function describeRefusal(
  { execution, transition, formatValue }: StepContext,
  { card, item }: Statement,
): string {
  const format = (value: Value) => (value === null ? 'missing' : formatValue(item.name, value));
  const { value: found } = transition;
  const only = 'only' in card ? card.only : undefined;
  const read = execution.reads.get(item.name) ?? null;
  if (only === 'unchanged' && found !== read)
    return `the row has changed since it was read, from ${format(read)} to ${format(found)}`;
  if (found === null) return 'the row is missing';
  if (only === 'higher' && found !== evaluate(getOperand(card) ?? 1, execution))
    return `that isn’t higher than the stored ${format(found)}`;
  return `the row already exists${getOperand(card) === undefined ? '' : ` as ${format(found)}`}`;
}

/** Says why a reply reaches no user. */
function describeUnheardReply({ program, execution: { user }, transition }: StepContext): string {
  const told = transition.state.users[user]?.told;
  const hasAnswer = told === 'ok' || told === 'refused';
  return `${program.users[user]?.name} ${hasAnswer ? 'already has an answer' : 'no longer waits for this answer'}`;
}

/** Whether a row only exists or is missing, because nothing gives it a value. */
const isFlag = ({ design, steps }: Program, { item }: Statement): boolean =>
  design.items?.[item.name]?.start === undefined &&
  steps.every(
    (step) =>
      step.kind !== 'statement' || step.item.name !== item.name || getOperand(step.card) === undefined,
  );

/** Whether a read makes its execution skip the rest of its flow. */
function stopsEarly({ program, execution, transition }: StepContext): boolean {
  const isCurrent = (each: Execution) => each.serial === execution.serial && each.status !== 'late';
  const reader = transition.state.executions.find(isCurrent);
  return !reader && getFlow(program, execution).code[execution.pc + 1]?.kind === 'branch';
}

/** Describes a step that has arrived. */
function describeArrival(context: StepContext, name: string): string {
  const { step, outcome, value, bound } = context.transition;
  const [verb, object] = getAction(context);
  const [does, tries] = [`${name} ${verb}s ${object}`, `${name} tries to ${verb} ${object}`];
  if (bound) return `${tries}, but the search’s bound is reached.`;
  if (outcome === 'duplicate') return `${does}. ${step?.part} has seen this key, and ignores the repeat.`;
  if (step?.kind !== 'statement') {
    if (outcome === 'ok') return `${does}.`;
    return `${tries}, but ${step?.kind === 'reply' ? describeUnheardReply(context) : 'there is nothing to undo'}.`;
  }
  const found = value === null ? 'nothing' : context.formatValue(step.item.name, value);
  if (outcome === 'refused') return `${tries}, but ${describeRefusal(context, step)}, so nothing happens.`;
  if ('read' in step.card && value !== null && isFlag(context.program, step))
    return `${name} finds ${step.item.name} in ${step.part}${step.card.lock ? ', and locks it' : ''}.`;
  if ('read' in step.card) return `${does}, and finds ${found}${stopsEarly(context) ? ', so it stops' : ''}.`;
  return `${does}${'change' in step.card ? ` to ${found}` : ''}${step.isTransactional ? ', not yet committed' : ''}.`;
}

function describeKind(context: StepContext, kind: ExecutionMove['kind'], name: string): string {
  const { program, execution } = context;
  const step = getStep(program, execution);
  const action = getAction(context).join(' ');
  const tries = `${name} tries to ${action}, but`;
  const { on, service } = getFlow(program, execution);
  const timeout = `${service} times out, and ${handlesTimeout(program, execution) ? 'goes on' : 'stops with an error'}.`;
  switch (kind) {
    case 'step':
      return `${execution.status === 'late' ? 'The late request arrives: ' : ''}${describeArrival(context, name)}`;
    case 'deadlock':
      return `${tries} the database finds a deadlock, and returns an error.`;
    case 'crash':
      return `${name} crashes before it can ${action}.`;
    case 'slow':
      if (on === 'request')
        return `${name} is so slow that ${program.users[execution.user]?.name} stops waiting.`;
      return `${name} is so slow that ${on === 'timer' ? 'its timer is due' : `${on} offers the message`} again.`;
    case 'lost request':
      return `${tries} the request is lost. ${timeout}`;
    case 'lost reply':
      if (step.kind === 'reply') return `${tries} the reply is lost.`;
      return `${describeArrival(context, name)} The reply is lost, so ${timeout}`;
    case 'late':
      return `${tries} the request is delayed. ${timeout}`;
    case 'outage':
      return `${tries} can no longer reach ${step.part}. ${timeout}`;
    case 'unreachable':
      return `${tries} still can’t reach ${step.part}. ${timeout}`;
  }
}

/** @param name Of the execution. */
export function describeStep(context: StepContext, kind: ExecutionMove['kind'], name: string): string {
  const { program, execution, transition } = context;
  // A reply names its user anyway.
  const subject =
    transition.step?.kind === 'reply' && transition.outcome === 'ok'
      ? getFlow(program, execution).service
      : name;
  return `${describeKind(context, kind, subject)}${transition.isRolledBack ? ' Its transaction rolls back.' : ''}`;
}
