/** Formats checks as clauses, such as “Bob reads”: outcome unknown, that can be joined into a sentence. */

import { canonicalJson, type Json } from '#/sim';
import { formatMeasure } from './metrics/measures';
import type { Check } from './schema/check';

type CheckWith<K extends string> = Extract<Check, Record<K, unknown>>;
type Pattern = CheckWith<'count'>['count'];

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Formats one check as a clause. */
export function formatCheck(check: Check): string {
  if ('observed' in check) return `it ends as “${check.observed}”`;
  if ('number' in check) return formatNumberCheck(check);
  if ('count' in check) return formatCountCheck(check);
  if ('earlier' in check) return `${formatPattern(check.earlier)}, before ${formatPattern(check.later)}`;
  if ('operation' in check) {
    const outcomeParts = check.outcome ? [outcomeLabels[check.outcome]] : [];
    const valueParts = check.returned === undefined ? [] : [`the reply is ${canonicalJson(check.returned)}`];
    return `${formatCallId(check.operation)}: ${[...outcomeParts, ...valueParts].join(', and ')}`;
  }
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

/** Formats a call id for display: “Bob reads” for `bob-reads`. */
export const formatCallId = (id: string): string =>
  `“${id.charAt(0).toUpperCase()}${id.slice(1).replaceAll('-', ' ')}”`;

export const outcomeLabels = {
  ok: 'succeeds',
  failed: 'fails',
  unknown: 'outcome unknown',
  open: 'still running',
} as const;

function formatProperties(checks: readonly CheckWith<'property'>[]): string {
  const names = checks.map(({ property }) => `“${property}”`);
  const [singular, plural] = checks[0]?.holds ? ['holds', 'hold'] : ['doesn’t hold', 'don’t hold'];
  return `${joinWithAnd(names)} ${names.length === 1 ? singular : plural}`;
}

function joinWithAnd(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

export const formatTimes = (n: number): string =>
  n === 0 ? 'never' : n === 1 ? 'once' : n === 2 ? 'twice' : `${n} times`;

function formatNumberCheck({ number, is, atLeast, atMost }: CheckWith<'number'>): string {
  const parts = [
    ...(is === undefined ? [] : [`${is}`]),
    ...(atLeast === undefined ? [] : [`at least ${atLeast}`]),
    ...(atMost === undefined ? [] : [`at most ${atMost}`]),
  ];
  return `the number “${number}” is ${parts.join(' and ')}`;
}

function formatCountCheck({ count, is, atLeast, atMost }: CheckWith<'count'>): string {
  const event = formatPattern(count);
  if (is === 0 || (is === undefined && atMost === 0)) return `it never happens that ${event}`;
  const parts = [
    ...(is === undefined ? [] : [formatTimes(is)]),
    ...(atLeast === undefined ? [] : [`at least ${formatTimes(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${formatTimes(atMost)}`]),
  ];
  return `${event} ${parts.join(' and ')}`;
}

const formatOrdinal = (n: number): string => (n === 2 ? 'second' : n === 3 ? 'third' : `${n}th`);

const formatContent = (value: Json): string =>
  typeof value === 'string' ? `“${value}”` : canonicalJson(value);

/** Describes the event that a pattern matches. */
function formatPattern(pattern: Pattern): string {
  const { type, nth, ...filters } = pattern;
  const fields: Record<string, unknown> = filters;
  const take = (name: string, prefix: string): string => {
    const value = fields[name];
    delete fields[name];
    if (value === undefined) return '';
    return `${prefix}${name === 'holding' ? formatContent(value as Json) : value}`;
  };
  const description = formatEventType(type, take);
  const rest = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  const occurrence = nth === undefined || nth === 1 ? '' : ` for the ${formatOrdinal(nth)} time`;
  return `${description}${occurrence}${rest.length > 0 ? ` (${rest.join(', ')})` : ''}`;
}

function formatCall(take: (name: string, prefix: string) => string): string {
  const id = take('op', '');
  return id === '' ? 'a call' : formatCallId(id);
}

function formatEventType(type: Pattern['type'], take: (name: string, prefix: string) => string): string {
  switch (type) {
    case 'sent':
    case 'delivered':
    case 'dropped':
    case 'duplicated':
    case 'delayed':
    case 'held':
    case 'released': {
      const message = `${take('kind', '') || 'a message'}${take('message', ' ')}${take('holding', ' with ')}`;
      return `${message}${take('from', ' from ')}${take('to', ' to ')} is ${type}`;
    }
    case 'invoked':
      return `${formatCall(take)}${take('node', ' of ')} starts`;
    case 'completed': {
      const [call, owner, outcome] = [formatCall(take), take('node', ' of '), take('outcome', '')];
      return `${call}${owner} ends${outcome && ` (${outcome})`}`;
    }
    case 'late':
      return `a late reply to ${formatCall(take)} arrives${take('node', ' at ')}`;
    case 'persisted': {
      const [key, content] = [take('key', ''), take('holding', '')];
      const where = content && key ? `its “${key}”` : 'its disk';
      return `${take('node', '') || 'a node'} writes ${content || (key ? `“${key}”` : 'something')} to ${where}`;
    }
    case 'command':
      return `“${take('verb', '') || 'something'}” is done${take('node', ' to ')}`;
    case 'timer fired':
    case 'timer set':
    case 'timer cancelled':
      return `the timer${take('name', ' ')}${take('node', ' of ')} ${type === 'timer fired' ? 'fires' : `is ${type.slice('timer '.length)}`}`;
    default:
      return `${take('node', '') || 'a node'} ${type}`;
  }
}

function formatMeasureCheck({ atLeast, atMost, from, measure, node, to }: CheckWith<'measure'>): string {
  const parts = [
    atLeast === undefined ? '' : `at least ${formatMeasure(measure, atLeast)}`,
    atMost === undefined ? '' : `at most ${formatMeasure(measure, atMost)}`,
  ].filter((part) => part !== '');
  const where = node === undefined ? '' : ` at ${node}`;
  return `${measure}${where} from ${from / 1e6} to ${to / 1e6} s: ${parts.join(' and ')}`;
}
