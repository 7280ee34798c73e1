/**
 * Parses JSON with positions. Unlike `JSON.parse`, it rejects duplicate keys and keeps every digit of a number, so that
 * no data is lost silently.
 */

import { type ParseErrorCode, printParseErrorCode, visit } from 'jsonc-parser';
import type { Json } from '#/engine/sim';
import { MAX_DEPTH, ParseError } from './parse-error';
import { isLosslessNumber } from './precise-numbers';

export type JsonPath = readonly (string | number)[];

export interface JsonDocument {
  readonly value: Json;
  /** Returns the offset of the value at `path`, or of its closest ancestor if it is missing. */
  readonly getOffset: (path: JsonPath) => number;
  /** Returns the offset of each item of the array at `path`. */
  readonly getItemOffsets: (path: JsonPath) => readonly number[];
}

const ERRORS: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  PropertyNameExpected: 'Expected a name in quotation marks, found {token}.',
  ValueExpected: 'Expected a value, found {token}.',
  ColonExpected: 'Expected a colon, found {token}.',
  CommaExpected: 'Expected a comma, found {token}.',
  CloseBraceExpected: 'Expected a comma or }, found {token}.',
  CloseBracketExpected: 'Expected a comma or ], found {token}.',
  EndOfFileExpected: 'Expected the end of the file, found {token}.',
  UnexpectedEndOfString: 'This text has no closing quotation mark on its line.',
  InvalidEscapeCharacter: 'This text has an escape that JSON doesn’t have.',
  InvalidUnicode: 'This text has an escape that JSON doesn’t have.',
  InvalidCharacter: 'This text has a control character. Write a tab as \\t.',
};

function createError(text: string, code: ParseErrorCode, offset: number): ParseError {
  const token = /^(?:[\w.+-]+|.)/su.exec(text.slice(offset, offset + 20))?.[0] ?? 'the end of the file';
  const template = ERRORS[printParseErrorCode(code)] ?? 'Expected JSON, found {token}.';
  return new ParseError(
    offset,
    template.replace('{token}', () => token),
  );
}

const isJsonLines = (text: string): boolean => /^\s*\{.*\}[ \t]*,?[ \t]*\n\s*\{/.test(text);

/** Makes an array of JSON Lines. Each value is then one character further from the start. */
const joinLines = (text: string): string =>
  `[${text.replace(/\}([ \t]*)\n(?=\s*\{)/g, '}$1,').replace(/,(\s*)$/, '$1')}]`;

interface OpenValue {
  readonly value: Json[] | Record<string, Json>;
  readonly isOnPath: boolean;
  /** Of the member that comes next. */
  name: string;
}

function parse(text: string, path?: JsonPath) {
  const shift = isJsonLines(text) ? 1 : 0;
  const source = shift ? joinLines(text) : text;
  const toOffset = (at: number) => Math.max(0, at - shift);
  const found = { value: null as Json, offset: 0, itemOffsets: [] as number[] };
  const open: OpenValue[] = [];

  /** @returns Whether the value is the one at `path`, or an ancestor of it. */
  function add(value: Json, at: number): boolean {
    const offset = toOffset(at);
    if (open.length > MAX_DEPTH)
      throw new ParseError(offset, `This is nested deeper than ${MAX_DEPTH} levels.`);
    const parent = open.at(-1);
    let isOnPath = path !== undefined;
    if (!parent) found.value = value;
    else if (Array.isArray(parent.value)) {
      if (parent.isOnPath && open.length - 1 === path?.length) found.itemOffsets.push(offset);
      isOnPath = parent.isOnPath && path?.[open.length - 1] === parent.value.length;
      parent.value.push(value);
    } else {
      isOnPath = parent.isOnPath && path?.[open.length - 1] === parent.name;
      parent.value[parent.name] = value;
    }
    if (isOnPath) found.offset = offset;
    return isOnPath;
  }
  const begin = (value: OpenValue['value'], at: number) =>
    void open.push({ value, isOnPath: add(value, at), name: '' });

  visit(
    source,
    {
      onObjectBegin: (at) => begin({}, at),
      onArrayBegin: (at) => begin([], at),
      onObjectEnd: () => void open.pop(),
      onArrayEnd: () => void open.pop(),
      onObjectProperty(name, at) {
        const parent = open.at(-1) as OpenValue;
        if (name === '__proto__') throw new ParseError(toOffset(at), 'No member may be called __proto__.');
        if (Object.hasOwn(parent.value, name))
          throw new ParseError(toOffset(at), `${JSON.stringify(name)} is given twice.`);
        parent.name = name;
      },
      onLiteralValue(value: Json, at, length) {
        if (typeof value !== 'number') return void add(value, at);
        if (!Number.isFinite(value))
          throw new ParseError(toOffset(at), 'This number is larger than any that can be kept.');
        const digits = source.slice(at, at + length);
        add(isLosslessNumber(digits) ? value : digits, at);
      },
      onError(code, at) {
        throw createError(text, code, toOffset(at));
      },
    },
    { disallowComments: true },
  );
  return found;
}

/**
 * Parses JSON or JSON Lines (as an array). Numbers that would lose digits are returned as strings.
 * @throws {ParseError}
 */
export function parseJsonDocument(text: string): JsonDocument {
  return {
    value: parse(text).value,
    getOffset: (path) => parse(text, path).offset,
    getItemOffsets: (path) => parse(text, path).itemOffsets,
  };
}
