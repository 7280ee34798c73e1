/** Parsers for Jepsen's two history formats: text logs and EDN. Nemesis events are skipped in both. */

import { parseEdnForms, parseEdnValue } from './edn-parser';
import { parseEventMaps } from './event-maps';
import { historyFromEvents } from './history-from-events';
import { getOperationType, OPERATION_TYPES } from './operation-types';
import type { OperationEvent } from './pair-events';
import { getLineNumbers, type Line, MAX_CHARACTERS, ParseError, splitLines } from './parse-error';
import type { ParseOptions } from './parse-options';
import { isNemesis, isNil, normalizeValue } from './read-call';
import type { ParsedHistory } from './validate-history';

/** The prefix that Jepsen's logger puts before an event. */
const LOGGER_PREFIX = /^.*?\bjepsen\.util\b\s*[-:]?\s+(?=\S+\s+:|\d+\s*$)/;
/** The start of an event, after any prefix. */
const EVENT_START = /(?:^|\s)(?=(?:\d+|:[\w-]+)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:[a-z])/;

/** Returns the column where a line's event starts, or -1. */
function findEventStart(line: string): number {
  const prefix = LOGGER_PREFIX.exec(line);
  if (prefix) return prefix[0].length;
  const match = EVENT_START.exec(line);
  return match ? match.index + match[0].length : -1;
}

export const isJepsenLine = (line: string): boolean => findEventStart(line) >= 0;

const OPERATION_NAME = `(?:${[...OPERATION_TYPES].join('|')})\\b`;
/** An event with a mistake in its process or its type, which must not pass for another logger's line. */
const DAMAGED_EVENT = new RegExp(
  String.raw`(?:^|\s)(?::?(?:invoke|ok|fail|info)|:(?:INVOKE|OK|FAIL|INFO))[ \t]+:?${OPERATION_NAME}|(?:^|\s)\d+[ \t]+(?!:f\s)(?::?[\w-]+[ \t]+)?:${OPERATION_NAME}|(?:^|\s)\d+[ \t]+:(?:invoke|ok|fail|info)\b`,
);
const LOGGER_TIME = /(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:[.,](\d{3}))?/;

/** Returns the logger's time of a line in milliseconds, or NaN. */
function parseLoggerTime(line: string): number {
  const match = LOGGER_TIME.exec(line.slice(0, 60));
  return match ? Date.parse(`${match[1]}T${match[2]}.${match[3] ?? '000'}Z`) : Number.NaN;
}

/**
 * Parses the rest of a `:fail` or `:info` line: the value, then an optional error. Some loggers write only
 * the error.
 */
function parseValueAndError(text: string, offset: number): Pick<OperationEvent, 'value' | 'error'> {
  const [first = '', ...errorColumns] = text.split('\t');
  const toErrorField = (...parts: readonly string[]) => {
    const error = [...parts, ...errorColumns].join(' ').trim();
    return error === '' ? {} : { error };
  };
  try {
    const [form, ...extraForms] = parseEdnForms(first, offset);
    const value = form?.value ?? null;
    const errorParts = extraForms.map((extra) => JSON.stringify(extra.value));
    return typeof value === 'string'
      ? { value: undefined, ...toErrorField(value, ...errorParts) }
      : { value, ...toErrorField(...errorParts) };
  } catch (error) {
    if (error instanceof ParseError) return { value: null, ...toErrorField(first) };
    throw error;
  }
}

function parseEventLine({ text, offset: start, number }: Line, from: number): OperationEvent | null {
  let offset = from;
  const takeWord = (pattern: RegExp, expected: string): string => {
    const match = /^\S*/.exec(text.slice(offset))?.[0] ?? '';
    if (!pattern.test(match))
      throw new ParseError(start + offset, `Expected ${expected}, found ${match || 'the end of the line'}.`);
    offset += match.length;
    offset += /^\s*/.exec(text.slice(offset))?.[0].length ?? 0;
    return match;
  };
  const process = takeWord(/^(?:\d+|:[\w-]+)$/, 'the number of a process');
  const [phase = '', name] = process.startsWith(':') ? text.slice(offset).split(/\s+/, 2) : [];
  if (isNemesis(process, phase.slice(1), name)) return null;
  const type = takeWord(/^:(?:invoke|ok|fail|info)$/, ':invoke, :ok, :fail or :info').slice(
    1,
  ) as OperationEvent['type'];
  const { type: f, defaultValue } = getOperationType(
    takeWord(/^:[a-z][\w-]*$/, 'a function, as :read').slice(1),
  );
  const rest = text.slice(offset);
  const payload =
    type === 'invoke' || type === 'ok'
      ? { value: parseEdnValue(rest, start + offset) }
      : parseValueAndError(rest, start + offset);
  return {
    process,
    type,
    f,
    ...payload,
    value: normalizeValue(
      f,
      isNil(payload.value) && defaultValue !== undefined ? defaultValue : payload.value,
    ),
    time: number,
    line: number,
    offset: start,
  };
}

/**
 * Parses `jepsen.log`, console output, `history.txt` or porcupine's test data. An event is `3 :invoke :write
 * 1` after an optional logger prefix, and its line number serves as its time. By default, a failed cas means
 * that the comparison failed.
 * @throws {ParseError}
 */
export function parseJepsenLog(text: string, name: string, options: ParseOptions): readonly ParsedHistory[] {
  const lines = splitLines(text, MAX_CHARACTERS).filter((line) => line.text.trim() !== '');
  // A file that starts with a bare event, like `history.txt`, must contain only events. Logger output may
  // contain other lines.
  const allowsOtherLines = findEventStart(lines[0]?.text ?? '') !== 0;
  const times: number[] = [];
  const events = lines.flatMap((line) => {
    const from = findEventStart(line.text);
    if (from < 0 && allowsOtherLines) {
      if (!DAMAGED_EVENT.test(line.text)) return [];
      throw new ParseError(
        line.offset,
        'This line looks like an event, but isn’t one. Write it as “0 :ok :read 1”, or remove it.',
      );
    }
    const event = parseEventLine(line, Math.max(from, 0));
    if (event) times.push(parseLoggerTime(line.text.slice(0, from)));
    return event ?? [];
  });
  if (!lines.some((line) => isJepsenLine(line.text))) {
    const lineFormat = 'INFO  jepsen.util - process :type :function value';
    throw new ParseError(0, `A line of a Jepsen log is "${lineFormat}", and there is none here.`);
  }
  const indices = events.map(({ line }) => line);
  const list = { events, times: times.some(Number.isNaN) ? null : times, indices, isLog: true, remarks: [] };
  return [historyFromEvents(list, { name }, options)];
}

/**
 * Parses a Jepsen or Knossos EDN history: event maps, either in sequence or in one vector. Their order serves
 * as time.
 * @throws {ParseError}
 */
export function parseJepsenEdn(text: string, name: string, options: ParseOptions): readonly ParsedHistory[] {
  const forms = parseEdnForms(text, 0, true);
  const lines = getLineNumbers(
    text,
    forms.map(({ offset }) => offset),
  );
  const maps = forms.map(({ offset, value }, i) => ({ map: value, offset, line: lines[i] ?? 1 }));
  return [historyFromEvents(parseEventMaps(maps, options, 'edn'), { name }, options)];
}
