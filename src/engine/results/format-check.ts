/** Formats checks as clauses, such as “Bob reads”: outcome unknown, that can be joined into a sentence. */

import { formatMeasure } from '#/engine/metrics/measures';
import type { Check } from '#/engine/scenario/schema/check';
import { canonicalJson, type Json } from '#/engine/sim';
import { capitalize, formatList, formatTimes } from '#/engine/text';
import { second } from '#/engine/units';

type CheckWith<K extends string> = Extract<Check, Record<K, unknown>>;
type Pattern = CheckWith<'count'>['count'];

/** Formats one check as a clause. */
export function formatCheck(check: Check): string {
  if ('facts' in check) return `it ends with ${formatFacts(check.facts)}`;
  if ('number' in check) return formatNumberCheck(check);
  if ('count' in check) return formatCountCheck(check);
  if ('earlier' in check) return `${formatPattern(check.earlier)}, before ${formatPattern(check.later)}`;
  if ('operation' in check) {
    const outcomeParts = check.outcome ? [outcomeLabels[check.outcome]] : [];
    const valueParts = check.returned === undefined ? [] : [`the reply is ${canonicalJson(check.returned)}`];
    return `${formatCallId(check.operation)}: ${[...outcomeParts, ...valueParts].join(', and ')}`;
  }
  if ('status' in check) return check.harm ? HARM_LABELS[check.harm] : STATUS_LABELS[check.status];
  if ('measure' in check) return formatMeasureCheck(check);
  if ('list' in check) return `the ${check.list} of ${check.node} has length ${check.length}`;
  return formatProperties([check]);
}

/** Joins checks with semicolons. Properties come last, grouped by whether they hold. */
export function formatChecks(checks: readonly Check[]): string {
  const properties = checks.filter((check) => 'property' in check);
  const others = checks.filter((check) => !('property' in check));
  const [satisfied, violated] = [
    properties.filter(({ holds }) => holds),
    properties.filter(({ holds }) => !holds),
  ];
  return [
    ...others.map(formatCheck),
    ...[satisfied, violated].filter(({ length }) => length > 0).map(formatProperties),
  ].join('; ');
}

/** Formats facts as: charges 1, response “timeout”. Equal facts give equal text, so it also identifies an outcome. */
export const formatFacts = (facts: CheckWith<'facts'>['facts']): string =>
  Object.keys(facts)
    .sort()
    .map((name) => `${name} ${formatContent(facts[name] ?? null)}`)
    .join(', ');

/** Formats a call id for display: “Bob reads” for `bob-reads`. */
export const formatCallId = (id: string): string => `“${capitalize(id.replaceAll('-', ' '))}”`;

const HARM_LABELS = {
  wrong: 'a safety property is violated',
  lost: 'acknowledged work is never done',
  stuck: 'service does not resume',
} as const;

const STATUS_LABELS = {
  ok: 'every request is answered, and nothing goes wrong',
  degraded: 'some work is refused, late or left unanswered',
  violated: 'the harm stays after a repair',
  untested: 'there is nothing to check, or it is too early to tell',
} as const;

export const outcomeLabels = {
  ok: 'succeeds',
  failed: 'fails',
  unknown: 'outcome unknown',
  open: 'still running',
} as const;

function formatProperties(checks: readonly CheckWith<'property'>[]): string {
  const names = checks.map(({ property }) => `“${property}”`);
  const [singular, plural] = checks[0]?.holds ? ['holds', 'hold'] : ['doesn’t hold', 'don’t hold'];
  return `${formatList(names)} ${names.length === 1 ? singular : plural}`;
}

export const formatFrequency = (count: number): string => (count === 0 ? 'never' : formatTimes(count));

function formatNumberCheck({ number, is, atLeast, atMost }: CheckWith<'number'>): string {
  const bounds = [
    ...(is === undefined ? [] : [`${is}`]),
    ...(atLeast === undefined ? [] : [`at least ${atLeast}`]),
    ...(atMost === undefined ? [] : [`at most ${atMost}`]),
  ];
  return `the number “${number}” is ${bounds.join(' and ')}`;
}

function formatCountCheck({ count, is, atLeast, atMost }: CheckWith<'count'>): string {
  const event = formatPattern(count);
  if (is === 0 || (is === undefined && atMost === 0)) return `it never happens that ${event}`;
  const bounds = [
    ...(is === undefined ? [] : [formatFrequency(is)]),
    ...(atLeast === undefined ? [] : [`at least ${formatFrequency(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${formatFrequency(atMost)}`]),
  ];
  return `${event} ${bounds.join(' and ')}`;
}

function formatOrdinal(position: number): string {
  if (position === 2) return 'second';
  if (position === 3) return 'third';
  return `${position}th`;
}

const formatContent = (value: Json): string =>
  typeof value === 'string' ? `“${value}”` : canonicalJson(value);

/**
 * Describes the event that a pattern matches. Fields that the description doesn't use are appended in
 * parentheses.
 */
function formatPattern(pattern: Pattern): string {
  const { type, nth, ...filters } = pattern;
  const fields: Record<string, unknown> = filters;
  const consumeField = (name: string, prefix: string): string => {
    const value = fields[name];
    delete fields[name];
    if (value === undefined) return '';
    return `${prefix}${name === 'contains' ? formatContent(value as Json) : value}`;
  };
  const description = formatEventType(type, consumeField);
  const otherFields = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  const occurrence = nth === undefined || nth === 1 ? '' : ` for the ${formatOrdinal(nth)} time`;
  return `${description}${occurrence}${otherFields.length > 0 ? ` (${otherFields.join(', ')})` : ''}`;
}

function formatCall(consumeField: (name: string, prefix: string) => string): string {
  const id = consumeField('op', '');
  return id === '' ? 'a call' : formatCallId(id);
}

function formatEventType(
  type: Pattern['type'],
  consumeField: (name: string, prefix: string) => string,
): string {
  switch (type) {
    case 'sent':
    case 'delivered':
    case 'dropped':
    case 'duplicated':
    case 'delayed':
    case 'held':
    case 'released': {
      const message = `${consumeField('kind', '') || 'a message'}${consumeField('message', ' ')}${consumeField('contains', ' with ')}`;
      return `${message}${consumeField('from', ' from ')}${consumeField('to', ' to ')} is ${type}`;
    }
    case 'invoked':
      return `${formatCall(consumeField)}${consumeField('node', ' of ')} starts`;
    case 'completed': {
      const [call, owner, outcome] = [
        formatCall(consumeField),
        consumeField('node', ' of '),
        consumeField('outcome', ''),
      ];
      return `${call}${owner} ends${outcome && ` (${outcome})`}`;
    }
    case 'late':
      return `a late reply to ${formatCall(consumeField)} arrives${consumeField('node', ' at ')}`;
    case 'persisted': {
      const [key, content] = [consumeField('key', ''), consumeField('contains', '')];
      const destination = content && key ? `its “${key}”` : 'its disk';
      return `${consumeField('node', '') || 'a node'} writes ${content || (key ? `“${key}”` : 'something')} to ${destination}`;
    }
    case 'command':
      return `“${consumeField('verb', '') || 'something'}” is done${consumeField('node', ' to ')}`;
    case 'timer fired':
    case 'timer set':
    case 'timer cancelled':
      return `the timer${consumeField('name', ' ')}${consumeField('node', ' of ')} ${type === 'timer fired' ? 'fires' : `is ${type.slice('timer '.length)}`}`;
    default:
      return `${consumeField('node', '') || 'a node'} ${type}`;
  }
}

function formatMeasureCheck({ atLeast, atMost, from, measure, node, to }: CheckWith<'measure'>): string {
  const bounds = [
    atLeast === undefined ? '' : `at least ${formatMeasure(measure, atLeast)}`,
    atMost === undefined ? '' : `at most ${formatMeasure(measure, atMost)}`,
  ].filter((part) => part !== '');
  const location = node === undefined ? '' : ` at ${node}`;
  return `${measure}${location} from ${from / second} to ${to / second} s: ${bounds.join(' and ')}`;
}
