/** Reads histories as textbooks and exams write them, with one line per process: `P1: W(x)1 R(y)0`. */

import type { HistoryOperation } from '#/engine/checkers';
import { type Line, MAX_OPERATIONS, ParseError, splitLines } from './parse-error';
import type { ParseOptions } from './parse-options';
import { type ParsedHistory, validateHistory } from './validate-history';

const TAB_WIDTH = 8;
const PROCESS = /^\s*([\p{L}\p{N}][\p{L}\p{N}_ ]{0,39}):/u;
const COMMENT = /^\s*(#|\/\/|$)/;
/** Some books draw a line between operations. */
const SEPARATOR = /[\s,;|.–—→>-]*/y;
const VERB = String.raw`(?:write|read|wr|rd|put|get|w|r)_?\p{N}{0,3} ?[(\[]`;
const VALUE = String.raw`["']?(-?[\p{L}\p{N}_⊥∅]+(?:\.\d+)?)["']?`;
const SIGN = '(?::=|->|=>|<-|==|[=:→←])';
/** Its groups are the key, a value inside the brackets, and a value after them. */
const OPERATION = new RegExp(
  String.raw`${VERB} *([\p{L}\p{N}_]+) *(?:(?:,|${SIGN}) *${VALUE} *[)\]]|[)\]] ?(?:${SIGN} *)?(?!${VERB})${VALUE})`,
  'iuy',
);
const FIRST_OPERATION = new RegExp(`${PROCESS.source}${SEPARATOR.source}${VERB}`, 'iu');

const TIME_WARNING =
  'This notation has no times. The lab assumes that time runs from left to right, so operations that stand above each other overlap. Only linearizability depends on that.';

/** Looks only at the start, which keeps it fast for large logs. */
export const isTextbookNotation = (text: string): boolean =>
  text
    .slice(0, 4000)
    .split('\n')
    .some((line) => FIRST_OPERATION.test(line));

function parseValue(text: string): string | number | null {
  if (/^(nil|null|none|⊥|∅)$/i.test(text)) return null;
  return /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
}

function parseLine({ text, offset, number }: Line): { operation: HistoryOperation; offset: number }[] {
  const [label, process] = PROCESS.exec(text) ?? [];
  if (!label || !process)
    throw new ParseError(offset, 'Start each line with a process and a colon, as in “P1: W(x)1 R(y)0”.');
  const operations = [];
  let index = label.length;
  let column = index;
  for (;;) {
    SEPARATOR.lastIndex = index;
    for (const character of SEPARATOR.exec(text)?.[0] ?? '')
      column += character === '\t' ? TAB_WIDTH - (column % TAB_WIDTH) : 1;
    index = SEPARATOR.lastIndex;
    if (COMMENT.test(text.slice(index))) return operations;
    OPERATION.lastIndex = index;
    const [whole, key, inside, after] = OPERATION.exec(text) ?? [];
    if (!whole || !key)
      throw new ParseError(
        offset + index,
        'Write an operation with its variable and value, such as W(x)1, R(x)1 or W(x,1).',
      );
    const operation: HistoryOperation = {
      process: process.trim(),
      type: /^[wp]/i.test(whole) ? 'write' : 'read',
      key,
      value: parseValue((inside ?? after) as string),
      start: column,
      end: column + whole.length - 1,
      outcome: 'ok',
      line: number,
    };
    operations.push({ operation, offset: offset + index });
    index += whole.length;
    column += whole.length;
  }
}

/**
 * An operation lasts as long as its text. Variables start as 0 if one is read as 0 and none as NIL, and else empty.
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
  const isRead = (value: number | null) => operations.some((op) => op.type === 'read' && op.value === value);
  const startsAtZero = options.initial === undefined && isRead(0) && !isRead(null);
  const zeroRemark = {
    text: 'The lab assumes that every variable starts as 0.',
    choice: { label: 'Start them empty', options: { initial: null } },
    isWarning: true,
  } as const;
  return [
    validateHistory(
      { name, initial: startsAtZero ? 0 : null, operations },
      { object: null, hasInitial: true },
      options,
      { history: () => 0, initial: () => 0, operation: (index) => parsed[index]?.offset ?? 0 },
      [{ text: TIME_WARNING, isWarning: true }, ...(startsAtZero ? [zeroRemark] : [])],
    ),
  ];
}
