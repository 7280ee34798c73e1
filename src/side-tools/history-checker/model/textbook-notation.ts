/** Reads histories as textbooks and exams write them, with one line per process: `P1: W(x)1 R(y)0`, or `A: q.enq(1) q.deq(1)`. */

import type { HistoryOperation } from '#/engine/checkers';
import { getOperationType } from './operation-types';
import { type Line, MAX_OPERATIONS, ParseError, splitLines } from './parse-error';
import type { ParseOptions } from './parse-options';
import { isLosslessNumber } from './precise-numbers';
import { type ParsedHistory, validateHistory } from './validate-history';

const TAB_WIDTH = 8;
const PROCESS = /^\s*([\p{L}\p{N}][\p{L}\p{N}_ ]{0,39}):/u;
const COMMENT = /^\s*(#|\/\/|$)/;
/** What may be drawn between operations: punctuation, a time axis, or the bars of intervals. */
const GAP = /[\s,;.=~–—─━═→←|│├┤<>[\]()-]*/y;
const BAR_START = /[|│├<←[(](?=[^|│├┤<←[\]()]*$)/;
const BAR_END = /[|│┤\])]/;
/** An arrowhead ends only a bar that starts with one. Otherwise it belongs to a time axis. */
const [ARROW_START, ARROW_END] = [/[<←]/, /[>→]/];
/** An end of a bar, or dashes that start too late to be a time axis. */
const BAR_PART = /[|│├┤<←[\]()]|(?:\s{3}|[–—─=-]\s{1,2})[–—─=-]{2}/;
const VERB = String.raw`(?:write|read|wr|rd|put|get|w|r)_?\p{N}{0,3} ?[(\[]`;
const VALUE = String.raw`["']?(-?[\p{L}\p{N}_⊥∅]+(?:\.\d+)?)["']?`;
const SIGN = '(?::=|->|=>|<-|==|[=:→←])';
/** Its groups are the key, a value inside the brackets, and a value after them. */
const OPERATION = new RegExp(
  String.raw`${VERB} *([\p{L}\p{N}_]+) *(?:(?:,|${SIGN}) *${VALUE} *[)\]]|[)\]] ?(?:${SIGN} *)?(?!${VERB})${VALUE})`,
  'iuy',
);
/** `Wx1` or `Rx=a`. Its groups are the key and the value. */
const SHORT_OPERATION = new RegExp(String.raw`[wr] ?([a-z]) ?(?:${SIGN} *|(?=\d|⊥|∅|nil))${VALUE}`, 'iuy');
/** A method of a queue or a stack, with or without its object, or of a named register. Its groups are both. */
const METHOD = String.raw`(?:([\p{L}\p{N}_]+)\.|(?!read|write))(enq(?:ueue)?|deq(?:ueue)?|push|pop|read|write) ?\(`;
/** `q.enq(1)`, `q.deq(1)` or `q.deq() -> 1`. Its further groups are a value inside the brackets, and one after them. */
const METHOD_CALL = new RegExp(
  String.raw`${METHOD} *(?:${VALUE} *\)|\) ?(?:${SIGN} *)?(?![\p{L}\p{N}_]*(?:\(|\.\p{L}))${VALUE})`,
  'iuy',
);
const FIRST_OPERATION = new RegExp(
  `${PROCESS.source}${GAP.source}(?:${VERB}|${METHOD}|${SHORT_OPERATION.source})`,
  'iu',
);

const TIME_WARNING =
  'Time is read from left to right. An operation lasts as long as its bar, as in |--W(x)1--|, or else as long as its text. Operations that share a column overlap. Only linearizability depends on that.';

/** Looks only at the start, which keeps it fast for large logs. */
export const isTextbookNotation = (text: string): boolean =>
  text
    .slice(0, 4000)
    .split('\n')
    .some((line) => FIRST_OPERATION.test(line));

function parseValue(text: string): string | number | null {
  if (/^(nil|null|none|⊥|∅)$/i.test(text)) return null;
  return /^-?\d{1,15}(\.\d+)?$/.test(text) && isLosslessNumber(text) ? Number(text) : text;
}

/** Indices of a line's characters, both inclusive. */
interface ColumnRange {
  readonly start: number;
  readonly end: number;
}

function matchAt(pattern: RegExp, text: string, index: number) {
  pattern.lastIndex = index;
  return pattern.exec(text);
}

/** Returns the column of each character. */
function listColumns(text: string): number[] {
  const columns = [];
  let column = 0;
  for (const character of text.split('')) {
    columns.push(column);
    column += character === '\t' ? TAB_WIDTH - (column % TAB_WIDTH) : 1;
  }
  return columns;
}

/** Widens an operation's text to its bar, given the gaps on both sides. Returns null if an end is missing. */
function findBar({ start, end }: ColumnRange, before = '', after = ''): ColumnRange | null {
  const opening = BAR_START.exec(before);
  if (!opening) return null;
  const closing = (ARROW_START.test(opening[0]) ? ARROW_END : BAR_END).exec(after);
  return closing && { start: start - before.length + opening.index, end: end + 1 + closing.index };
}

/** Reads the operation that starts at `index`. Returns null if there is none. */
function matchCall(text: string, index: number) {
  const method = matchAt(METHOD_CALL, text, index);
  if (method) {
    const [whole, key, name = '', inside, after] = method;
    const { type } = getOperationType(name);
    const valueText = (inside ?? after) as string;
    const isEmpty = (type === 'dequeue' || type === 'pop') && /^empty$/i.test(valueText);
    return { type, ...(key && { key }), value: isEmpty ? null : parseValue(valueText), length: whole.length };
  }
  const [whole, key, inside, after] =
    matchAt(OPERATION, text, index) ?? matchAt(SHORT_OPERATION, text, index) ?? [];
  if (!whole || !key) return null;
  const type = /^[wp]/i.test(whole) ? 'write' : 'read';
  return { type, key, value: parseValue((inside ?? after) as string), length: whole.length };
}

/** Splits a line, from `from` on, into operations and the gaps before, between and after them. */
function scanLine({ text, offset }: Line, from: number) {
  const calls = [];
  const gaps: string[] = [];
  let index = from;
  for (;;) {
    const gap = matchAt(GAP, text, index)?.[0] ?? '';
    gaps.push(gap);
    index += gap.length;
    if (COMMENT.test(text.slice(index))) return { calls, gaps };
    const match = matchCall(text, index);
    if (!match)
      throw new ParseError(
        offset + index,
        'Write an operation with its variable and value, such as W(x)1, R(x)1 or W(x,1). A queue has q.enq(1) and q.deq(1), and a stack s.push(1) and s.pop(1).',
      );
    const { length, ...call } = match;
    calls.push({ ...call, start: index, end: index + length - 1 });
    index += length;
  }
}

function parseLine(line: Line): { operation: HistoryOperation; offset: number }[] {
  const [label, process] = PROCESS.exec(line.text) ?? [];
  if (!label || !process)
    throw new ParseError(line.offset, 'Start each line with a process and a colon, as in “P1: W(x)1 R(y)0”.');
  const { calls, gaps } = scanLine(line, label.length);
  const isDivider = (gap: string, i: number) => gap.trim() === '|' && i > 0 && i < calls.length;
  const hasBars = gaps.some((gap, i) => BAR_PART.test(gap) && !isDivider(gap, i));
  const columns = listColumns(line.text);
  return calls.map((call, i) => {
    const offset = line.offset + call.start;
    const span = hasBars ? findBar(call, gaps[i], gaps[i + 1]) : call;
    // A guess at the missing end could give a false verdict.
    if (!span)
      throw new ParseError(offset, 'Put each operation inside a bar with two ends, as in |--W(x)1--|.');
    const operation: HistoryOperation = {
      ...call,
      process: process.trim(),
      start: columns[span.start] as number,
      end: columns[span.end] as number,
      outcome: 'ok',
      line: line.number,
    };
    return { operation, offset };
  });
}

/**
 * Times are columns. Variables start as 0 if one is read as 0 and none as NIL, and else empty.
 * @throws {ParseError} At the first thing that is not a process or an operation.
 */
export function parseTextbookNotation(text: string, name: string, options: ParseOptions): ParsedHistory[] {
  const parsed: ReturnType<typeof parseLine> = [];
  const processes = new Set<string>();
  for (const line of splitLines(text).filter((each) => !COMMENT.test(each.text))) {
    const own = parseLine(line);
    const process = own[0]?.operation.process;
    if (process === undefined) continue;
    if (processes.has(process))
      throw new ParseError(line.offset, `${process} has two lines. Put all its operations on one.`);
    processes.add(process);
    if (parsed.push(...own) > MAX_OPERATIONS)
      throw new ParseError(line.offset, `A history has at most ${MAX_OPERATIONS} operations.`);
  }
  const operations = parsed.map(({ operation }) => operation);
  const spellings = new Map<string, string>();
  for (const { operation, offset } of parsed) {
    const { key = '' } = operation;
    const other = spellings.get(key.toLowerCase()) ?? key;
    if (other !== key)
      throw new ParseError(
        offset,
        `Are ${other} and ${key} the same variable? Spell them alike, or use another letter.`,
      );
    spellings.set(key.toLowerCase(), key);
  }
  const isRead = (value: number | null) => operations.some((op) => op.type === 'read' && op.value === value);
  const startsAtZero = options.initial === undefined && isRead(0) && !isRead(null);
  const zeroRemark = {
    text: 'The checker assumes that every variable starts as 0.',
    choice: { label: 'Start them empty', options: { initial: null } },
    isWarning: true,
  } as const;
  return [
    validateHistory(
      operations,
      { name, initial: startsAtZero ? 0 : null },
      options,
      { initial: () => 0, operation: (index) => parsed[index]?.offset ?? 0 },
      [{ text: TIME_WARNING, isWarning: true }, ...(startsAtZero ? [zeroRemark] : [])],
    ),
  ];
}
