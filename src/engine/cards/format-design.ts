/** The wording of cards and promises. */

import { formatList, formatTimes } from '#/engine/text';
import { getOperator, getSide, isNumeric, type Operator } from './comparison';
import type { Step } from './program';
import type { Property } from './promises';
import type { Answer, Card, CardOf, Fact, Operand, Times, User } from './schema';

export const ANSWER_TEXTS: Readonly<Record<Answer, string>> = {
  ok: 'was told ok',
  refused: 'was refused',
  error: 'saw an error',
  nothing: 'has no answer',
};

const OPERATOR_TEXTS: Readonly<Record<Operator, string>> = {
  is: 'is',
  isNot: 'is not',
  isBelow: 'is less than',
  isAbove: 'is more than',
};

const KEY_TEXTS = {
  none: 'without a key',
  request: 'with the request’s key',
  user: 'with a key that outlives a reload',
  run: 'with a new key on each run',
};

/** @param on What starts the call's flow. A timer has no request of its own. */
const formatKey = (key: keyof typeof KEY_TEXTS, on: string | undefined): string =>
  key === 'request' && on === 'timer' ? 'with the same key on each run' : KEY_TEXTS[key];

/** Returns the same change without a negative number: adding -1 is subtracting 1. */
const normalizeChange = ({ by, subtracts = false }: CardOf<'change'>) =>
  typeof by === 'number' && by < 0 ? { by: -by, subtracts: !subtracts } : { by, subtracts };

function formatOperand(operand: Operand): string {
  if (typeof operand !== 'object') return String(operand);
  if ('request' in operand) return 'the value received';
  return `the ${operand.read} that was read${operand.plus ? ` plus ${operand.plus}` : ''}`;
}

function formatAction(card: Card, on: string | undefined): string {
  const condition = 'only' in card && card.only ? `, only if ${card.only}` : '';
  if ('if' in card) {
    const subject = card.if === 'last' ? 'the last step' : card.if;
    return `if ${subject} ${OPERATOR_TEXTS[getOperator(card)]} ${formatOperand(getSide(card))}`;
  }
  if ('transaction' in card) return 'transaction';
  if ('read' in card) return `${card.lock ? 'read and lock' : 'read'} ${card.read}`;
  if ('write' in card)
    return `save ${card.write}${card.value === undefined ? '' : ` as ${formatOperand(card.value)}`}${card.expires ? ' until it expires' : ''}${condition}`;
  if ('delete' in card) return `delete ${card.delete}${condition}`;
  if ('change' in card) {
    const { by, subtracts } = normalizeChange(card);
    const amount = formatOperand(by);
    return `${subtracts ? `take ${amount} from` : `add ${amount} to`} ${card.change}${condition}`;
  }
  if ('call' in card)
    return `call “${card.call}” ${formatKey(card.key ?? 'none', on)}${card.undoes ? `, to undo “${card.undoes}”` : ''}`;
  if ('publish' in card)
    return `publish ${card.value === undefined ? 'a message' : formatOperand(card.value)}`;
  if ('ack' in card) return 'acknowledge the message';
  return 'reply' in card ? `reply “${card.reply}”` : 'stop';
}

/** Whether a card stops its flow after doing something else. */
const stopsAfterwards = (card: Card): boolean =>
  'stop' in card && card.stop === true && Object.keys(card).length > 1;

/**
 * Formats a card without the cards inside it, in lower case: "read and lock stock".
 * @param on What starts its flow.
 */
export const formatCard = (card: Card, on?: string): string =>
  `${formatAction(card, on)}${stopsAfterwards(card) ? ', and stop' : ''}`;

export function formatStep(step: Step): string {
  if (step.kind === 'commit') return 'commit';
  return formatAction(step.card, step.kind === 'call' ? step.on : undefined);
}

function formatHappened(times: Times | undefined): string {
  if (times === 'never') return 'has not happened';
  return times ? `has happened ${times}` : 'has happened';
}

function formatFact(fact: Fact): string {
  if ('told' in fact) return `${fact.user ?? 'a user'} ${ANSWER_TEXTS[fact.told]}`;
  if ('askedAfter' in fact) return `${fact.user ?? 'a user'} asked after ${fact.askedAfter} was told ok`;
  const owner = fact.user ? ` for ${fact.user}` : '';
  if ('effect' in fact) return `“${fact.effect}” ${formatHappened(fact.times)}${owner}`;
  if ('unsaved' in fact) return `${fact.unsaved}${owner} is missing without having expired`;
  if ('duplicated' in fact) return `${fact.duplicated}${owner} is saved under several keys`;
  const side = getSide(fact);
  const verb = OPERATOR_TEXTS[getOperator(fact)];
  if (typeof side !== 'object') return `${fact.item}${owner} ${verb} ${side}`;
  if ('item' in side) return `${fact.item}${owner} ${verb} ${isNumeric(fact) ? '' : 'equal to '}${side.item}`;
  return `${fact.item} ${verb} ${fact.user ?? 'the user'}’s value`;
}

/** Formats a promise as a sentence. */
export function formatProperty(property: Property): string {
  if (property === 'completion') return 'In the end, every request and message is dealt with.';
  if (property === 'success') return 'Without failures, a user is told ok.';
  if ('atMost' in property) {
    const { effect, atMost, each } = property;
    if (atMost === 0) return `“${effect}” never happens.`;
    return `“${effect}” happens at most ${formatTimes(atMost)}${each ? ' per user' : ''}.`;
  }
  if ('never' in property) return `It is never true that ${formatList(property.never.map(formatFact))}.`;
  if ('possible' in property)
    return `Without failures, it can end so that ${formatList(property.possible.map(formatFact))}.`;
  const when = property.promptly ? 'Without waiting for an expiry' : 'In the end';
  if ('forbid' in property)
    return `This ending is forbidden${property.promptly ? ', even until an expiry' : ''}: ${formatList(property.forbid.map(formatFact))}.`;
  const condition = property.if?.length ? `if ${formatList(property.if.map(formatFact))}, then ` : '';
  return `${when}, ${condition}${formatList(property.then.map(formatFact), 'or')}.`;
}

export function formatRetries({ retries, insists }: Pick<User, 'retries' | 'insists'>): string {
  if (!retries) return 'never retries';
  const key = retries === 'new key' ? 'a new key' : 'the same key';
  return insists ? `always retries, with ${key}` : `may retry, with ${key}`;
}
