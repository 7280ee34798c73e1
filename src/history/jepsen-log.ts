/**
 * What a Jepsen run prints, in any of the forms it is kept in: a whole `jepsen.log`, the console, `history.txt`, or
 * porcupine's recordings. An event is `3	:invoke	:write	1`, behind whatever its logger puts before it; the number of its
 * line is its time. A failed cas did happen, and found another value. What the nemesis did is passed over, and so is
 * in a log what is no event.
 */

import { readForm, readForms } from './edn';
import { inOurWords } from './event-maps';
import { historyOfEvents } from './events';
import { type Dialect, eventTypes, type HistoryEvent } from './pairing';
import { type Line, linesOf, MOST_CHARACTERS, Stop } from './place';
import type { ReadHistory } from './sense';
import type { Wishes } from './wishes';

/** What Jepsen's logger puts before an event: the second word of that is a keyword. */
const LOGGED = /^.*?\bjepsen\.util\b\s*[-:]?\s+(?=\S+\s+:|\d+\s*$)/;
/** An event, whoever says it. */
const EVENT = /(?:^|\s)(?=(?:\d+|:[\w-]+)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:[a-z])/;

/** Where the event begins in a line; −1: there is none. */
function eventAt(line: string): number {
  const logged = LOGGED.exec(line);
  if (logged) return logged[0].length;
  const found = EVENT.exec(line);
  return found ? found.index + found[0].length : -1;
}

export const isJepsenLine = (line: string): boolean => eventAt(line) >= 0;

const dialect: Dialect = { nilIsUnknown: false, failedCasAnswers: true };

/**
 * What stands behind an operation that did not succeed: its value, and then why, in words of any kind. Some loggers write
 * only why.
 */
function unsuccessful(text: string, at: number): Pick<HistoryEvent, 'value' | 'excused'> {
  const [first = '', ...why] = text.split('\t');
  const excused = why.some((word) => word.trim() !== '') ? { excused: true as const } : {};
  try {
    const [form, ...more] = readForms(first, at);
    const value = form?.value ?? null;
    const isReason = typeof value === 'string' && value.startsWith(':');
    return { value, ...excused, ...(more.length > 0 || isReason ? { excused: true } : {}) };
  } catch (stop) {
    if (stop instanceof Stop) return { value: null, ...excused };
    throw stop;
  }
}

function asEvent({ text, at: start, number }: Line, from: number): HistoryEvent | null {
  let at = from;
  const word = (shape: RegExp, expected: string): string => {
    const found = /^\S*/.exec(text.slice(at))?.[0] ?? '';
    if (!shape.test(found))
      throw new Stop(start + at, `Expected ${expected}, found ${found || 'the end of the line'}.`);
    at += found.length;
    at += /^\s*/.exec(text.slice(at))?.[0].length ?? 0;
    return found;
  };
  const process = word(/^(?:\d+|:[\w-]+)$/, 'the number of a process');
  if (process.startsWith(':')) return null;
  const typed = word(/^:(?:invoke|ok|fail|info)$/, ':invoke, :ok, :fail or :info').slice(1);
  const type = eventTypes.find((known) => known === typed) ?? 'info';
  const f = word(/^:[a-z][\w-]*$/, 'a function, as :read').slice(1);
  const rest = text.slice(at);
  const said =
    type === 'invoke' || type === 'ok'
      ? { value: readForm(rest, start + at) }
      : unsuccessful(rest, start + at);
  return {
    process,
    type,
    f,
    ...said,
    value: inOurWords(f, said.value),
    time: number,
    line: number,
    at: start,
  };
}

/** Throws a Stop. */
export function readJepsenLog(text: string, name: string, wishes: Wishes): readonly ReadHistory[] {
  const lines = linesOf(text, MOST_CHARACTERS).filter((line) => line.text.trim() !== '');
  // A history that begins with an event holds nothing else; a log holds much besides.
  const isLog = eventAt(lines[0]?.text ?? '') !== 0;
  const events = lines.flatMap((line) => {
    const from = eventAt(line.text);
    if (from < 0 && isLog) return [];
    return asEvent(line, Math.max(from, 0)) ?? [];
  });
  if (!lines.some((line) => isJepsenLine(line.text))) {
    const shape = 'INFO  jepsen.util - process :type :function value';
    throw new Stop(0, `A line of a Jepsen log is "${shape}", and there is none here.`);
  }
  return [historyOfEvents(events, name, wishes, dialect)];
}
