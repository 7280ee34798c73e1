/** What checks want, in words: each a clause such as “Bob reads”: outcome unknown, so that several make a sentence. */

import { measuredText } from '#/scenario/metrics/measures';
import { canonical, type Json } from '#/sim';
import type { Check } from '../schema/claim';

type Of<K extends string> = Extract<Check, Record<K, unknown>>;
type Pattern = Of<'count'>['count'];

export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** The check as a clause. */
export function checkText(check: Check): string {
  if ('observed' in check) return `it ends as “${check.observed}”`;
  if ('number' in check) return numberText(check);
  if ('count' in check) return countText(check);
  if ('earlier' in check) return `${eventText(check.earlier)}, before ${eventText(check.later)}`;
  if ('operation' in check) {
    const ended = check.ended ? [endedText[check.ended]] : [];
    const saw = check.saw === undefined ? [] : [`the reply is ${canonical(check.saw)}`];
    return `${callTitle(check.operation)}: ${[...ended, ...saw].join(', and ')}`;
  }
  if ('measure' in check) return measureText(check);
  if ('list' in check) return `the ${check.list} of ${check.node} has length ${check.length}`;
  return propertiesText([check]);
}

/** Several checks as clauses; promises that are kept are told in one, and so are those that are broken. */
export function checksText(checks: readonly Check[]): string {
  const promises = checks.filter((check) => 'property' in check);
  const others = checks.filter((check) => !('property' in check));
  const [kept, broken] = [promises.filter(({ holds }) => holds), promises.filter(({ holds }) => !holds)];
  return [
    ...others.map(checkText),
    ...[kept, broken].filter(({ length }) => length > 0).map(propertiesText),
  ].join('; ');
}

/** The id of a call as people read it: “Bob reads” for `bob-reads`. */
export const callTitle = (id: string): string =>
  `“${id.charAt(0).toUpperCase()}${id.slice(1).replaceAll('-', ' ')}”`;

export const endedText = {
  ok: 'succeeds',
  failed: 'fails',
  unknown: 'outcome unknown',
  open: 'still running',
} as const;

function propertiesText(checks: readonly Of<'property'>[]): string {
  const names = checks.map(({ property }) => `“${property}”`);
  const [verb, verbs] = checks[0]?.holds ? ['holds', 'hold'] : ['doesn’t hold', 'don’t hold'];
  return `${listed(names)} ${names.length === 1 ? verb : verbs}`;
}

function listed(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

export const times = (n: number): string =>
  n === 0 ? 'never' : n === 1 ? 'once' : n === 2 ? 'twice' : `${n} times`;

function numberText({ number, is, atLeast, atMost }: Of<'number'>): string {
  const parts = [
    ...(is === undefined ? [] : [`${is}`]),
    ...(atLeast === undefined ? [] : [`at least ${atLeast}`]),
    ...(atMost === undefined ? [] : [`at most ${atMost}`]),
  ];
  return `the number “${number}” is ${parts.join(' and ')}`;
}

function countText({ count, is, atLeast, atMost }: Of<'count'>): string {
  const event = eventText(count);
  if (is === 0 || (is === undefined && atMost === 0)) return `it never happens that ${event}`;
  const parts = [
    ...(is === undefined ? [] : [times(is)]),
    ...(atLeast === undefined ? [] : [`at least ${times(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${times(atMost)}`]),
  ];
  return `${event} ${parts.join(' and ')}`;
}

const ordinal = (n: number): string => (n === 2 ? 'second' : n === 3 ? 'third' : `${n}th`);

const contentText = (value: Json): string => (typeof value === 'string' ? `“${value}”` : canonical(value));

/** An event as people speak of it: which message, call or write, whose, and what became of it. */
function eventText(pattern: Pattern): string {
  const { type, nth, ...which } = pattern;
  const fields: Record<string, unknown> = which;
  const take = (name: string, word: string): string => {
    const value = fields[name];
    delete fields[name];
    if (value === undefined) return '';
    return `${word}${name === 'holding' ? contentText(value as Json) : value}`;
  };
  const words = told(type, take);
  const rest = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  const again = nth === undefined || nth === 1 ? '' : ` for the ${ordinal(nth)} time`;
  return `${words}${again}${rest.length > 0 ? ` (${rest.join(', ')})` : ''}`;
}

function callIn(take: (name: string, word: string) => string): string {
  const id = take('op', '');
  return id === '' ? 'a call' : callTitle(id);
}

function told(type: Pattern['type'], take: (name: string, word: string) => string): string {
  switch (type) {
    case 'sent':
    case 'delivered':
    case 'dropped':
    case 'duplicated':
    case 'delayed':
    case 'held':
    case 'released': {
      const which = `${take('kind', '') || 'a message'}${take('message', ' ')}${take('holding', ' with ')}`;
      return `${which}${take('from', ' from ')}${take('to', ' to ')} is ${type}`;
    }
    case 'invoked':
      return `${callIn(take)}${take('node', ' of ')} starts`;
    case 'completed': {
      const [call, whose, outcome] = [callIn(take), take('node', ' of '), take('outcome', '')];
      return `${call}${whose} ends${outcome && ` (${outcome})`}`;
    }
    case 'late':
      return `a late reply to ${callIn(take)} arrives${take('node', ' at ')}`;
    case 'persisted': {
      const [key, what] = [take('key', ''), take('holding', '')];
      const where = what && key ? `its “${key}”` : 'its disk';
      return `${take('node', '') || 'a node'} writes ${what || (key ? `“${key}”` : 'something')} to ${where}`;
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

function measureText({ atLeast, atMost, from, measure, node, to }: Of<'measure'>): string {
  const parts = [
    atLeast === undefined ? '' : `at least ${measuredText(measure, atLeast)}`,
    atMost === undefined ? '' : `at most ${measuredText(measure, atMost)}`,
  ].filter((part) => part !== '');
  const where = node === undefined ? '' : ` at ${node}`;
  return `${measure}${where} from ${from / 1e6} to ${to / 1e6} s: ${parts.join(' and ')}`;
}
