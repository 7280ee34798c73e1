/**
 * Logs with vector clocks, as ShiViz reads them: a pattern says what is host, clock and event, a delimiter where one
 * execution ends and another begins. As with ShiViz, the first two lines of a file may be these two.
 */

import { parseJson } from '../json';
import { linesAt, linesOf, reading, Stop, type Unreadable } from '../place';
import { checkClocks } from './check-clocks';
import { type Clock, type Clocked, clockFrom, withNames } from './clocks';
import type { SpaceTime } from './diagram';
import { readJsonClocks } from './json-clocks';
import { missingFrom } from './missing';
import { CUSTOMS, patternOf } from './pattern';

const MOST_CHARACTERS = 4_000_000;
const MOST_EVENTS = 20_000;
const MOST_HOSTS = 100;
/** Nobody picks one out of a longer list. */
const MOST_EXECUTIONS = 1_000;

export interface Executions {
  readonly ok: true;
  readonly executions: readonly SpaceTime[];
}

export interface ShivizOptions {
  /** A regular expression with the groups host, clock and event; absent: what the file says or looks like. */
  readonly parser?: string;
  /** One that matches between two executions; its group trace, if it has one, names the one that follows. */
  readonly delimiter?: string;
}

/** A part of a text, from an offset. */
interface Part {
  readonly text: string;
  readonly at: number;
}

/** Events that are objects, in a list or a line each. */
const isObjects = /^\s*(?:\[\s*)?\{/;

const GROUPS = ['host', 'clock', 'event'];

/** The two patterns that a file may begin with, and the rest of it. */
function headed(text: string): { readonly parser?: Part; readonly delimiter?: Part; readonly rest: Part } {
  const head = /^(.*\(\?<(?:host|clock|event)>.*)\n(.*)(?:\n|$)/.exec(text);
  if (!head) return { rest: { text, at: 0 } };
  const [all, parser = '', delimiter = ''] = head;
  return {
    parser: { text: parser.trim(), at: 0 },
    ...(delimiter.trim() === '' ? {} : { delimiter: { text: delimiter.trim(), at: parser.length + 1 } }),
    rest: { text: text.slice(all.length), at: all.length },
  };
}

/** The executions with their names. */
function split({ text, at }: Part, delimiter: RegExp | null): readonly (Part & { readonly name: string })[] {
  if (!delimiter) return [{ name: '', text, at }];
  const parts: (Part & { readonly name: string })[] = [];
  let [from, name] = [0, ''];
  for (const hit of text.matchAll(delimiter)) {
    if (hit[0] === '') throw new Stop(at + hit.index, 'The delimiter matches nothing at all here.');
    if (parts.length === MOST_EXECUTIONS) {
      throw new Stop(at + hit.index, `More than ${MOST_EXECUTIONS} executions: split the file.`);
    }
    parts.push({ name, text: text.slice(from, hit.index), at: at + from });
    from = hit.index + hit[0].length;
    name = hit.groups?.trace ?? `${parts.length + 1}`;
  }
  parts.push({ name, text: text.slice(from), at: at + from });
  return parts.filter((part) => part.text.trim() !== '');
}

/** Where in a part something stands that no match covers; −1: nowhere. */
function uncovered(text: string, matches: readonly RegExpExecArray[]): number {
  let from = 0;
  for (const { index, 0: all } of [...matches, { index: text.length, 0: '' }]) {
    const left = text.slice(from, index).search(/\S/);
    if (left >= 0) return from + left;
    from = index + all.length;
  }
  return -1;
}

/** What matches in a part; without a pattern of the reader's, by the custom that covers it. */
function matchesIn({ text, at }: Part, pattern: RegExp | null): readonly RegExpExecArray[] {
  if (pattern) {
    const found = [...text.matchAll(pattern)];
    if (found.length === 0) throw new Stop(at, 'The pattern matches nothing here.');
    return found;
  }
  let furthest = 0;
  for (const custom of CUSTOMS) {
    const found = [...text.matchAll(custom)];
    const place = uncovered(text, found);
    if (place < 0) return found;
    furthest = Math.max(furthest, place);
  }
  throw new Stop(at + furthest, 'This is no host with its clock and an event: host {"host": 1} event.');
}

function clockOf(text: string, at: number): Clock {
  // Some loggers write a list of counts in round brackets.
  const written = text.replace(/^\((.*)\)$/, '[$1]');
  try {
    return clockFrom(parseJson(written), at);
  } catch (stop) {
    throw stop instanceof Stop && stop.at < at ? new Stop(at + stop.at, stop.message) : stop;
  }
}

/** One execution from its events; `at` is where the clock of each is. Throws a Stop. */
function executionOf(name: string, clocked: readonly Clocked[], at: (index: number) => number): SpaceTime {
  if (clocked.length > MOST_EVENTS) throw new Stop(at(0), `More than ${MOST_EVENTS} events.`);
  const events = withNames(clocked, at);
  checkClocks(events, at);
  const missing = missingFrom(events);
  const hosts = [...new Set([...events, ...missing].map(({ host }) => host))];
  if (hosts.length > MOST_HOSTS) throw new Stop(at(0), `More than ${MOST_HOSTS} hosts.`);
  return { name, hosts, events, missing };
}

function execution(
  part: Part & { readonly name: string },
  pattern: RegExp | null,
  firstLine: number,
): SpaceTime {
  const matches = matchesIn(part, pattern);
  const offset = (match: RegExpExecArray, group: string) =>
    part.at + (match.indices?.groups?.[group]?.[0] ?? match.index);
  const lines = linesAt(
    part.text,
    matches.map(({ index }) => index),
  );
  const events = matches.map((match, i): Clocked => {
    const { host = '', clock = '', event = '' } = match.groups ?? {};
    return {
      host,
      clock: clockOf(clock, offset(match, 'clock')),
      text: event.trim(),
      line: firstLine - 1 + (lines[i] ?? 1),
    };
  });
  return executionOf(part.name, events, (index) => offset(matches[index] as RegExpExecArray, 'clock'));
}

/** Never throws. */
export function readShiviz(given: string, options: ShivizOptions = {}): Executions | Unreadable {
  return reading(given, (text) => {
    if (text.length > MOST_CHARACTERS)
      throw new Stop(0, `A log with clocks has at most ${MOST_CHARACTERS} characters.`);
    const objects = isObjects.test(text) ? readJsonClocks(text) : null;
    if (objects) {
      const { events, at } = objects;
      return { ok: true, executions: [executionOf('', events, (index) => at[index] ?? 0)] };
    }
    // No line is so long that a pattern could search it for ever.
    linesOf(text);
    const { parser, delimiter, rest } = headed(text);
    const asked = (own: string | undefined, part: Part | undefined, groups: readonly string[]) => {
      const source = own ?? part?.text;
      return source === undefined ? null : patternOf(source, groups, own === undefined ? (part?.at ?? 0) : 0);
    };
    const [pattern, between] = [
      asked(options.parser, parser, GROUPS),
      asked(options.delimiter, delimiter, []),
    ];
    const parts = split(rest, between);
    if (parts.length === 0) throw new Stop(text.length, 'There is no event in it.');
    const lines = linesAt(
      text,
      parts.map(({ at }) => at),
    );
    const executions = parts.map((part, i) => execution(part, pattern, lines[i] as number));
    return { ok: true, executions };
  });
}
