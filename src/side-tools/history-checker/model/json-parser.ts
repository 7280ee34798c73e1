/**
 * A JSON parser that reports positions. Unlike `JSON.parse`, it rejects duplicate keys and keeps every digit of a
 * number, so that no data is lost silently.
 */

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

const isJsonLines = (text: string): boolean => /^\s*\{.*\}[ \t]*,?[ \t]*\n\s*\{/.test(text);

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

const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
const LITERALS: readonly (readonly [string, Json])[] = [
  ['null', null],
  ['true', true],
  ['false', false],
];

/** Describes the token at an offset, for error messages. */
function describeToken(text: string, offset: number): string {
  if (offset >= text.length) return 'the end of the file';
  const word = /^[\w.+-]+/.exec(text.slice(offset, offset + 20))?.[0];
  return word ?? String.fromCodePoint(text.codePointAt(offset) ?? 0);
}

function parse(
  text: string,
  path?: JsonPath,
): { readonly value: Json; readonly offset: number; readonly itemOffsets: readonly number[] } {
  let offset = 0;
  let targetOffset = 0;
  const itemOffsets: number[] = [];

  const consumePattern = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = offset;
    const match = pattern.exec(text);
    if (match) offset = pattern.lastIndex;
    return match;
  };
  const createError = (expectation: string): ParseError =>
    new ParseError(offset, `Expected ${expectation}, found ${describeToken(text, offset)}.`);
  const skipWhitespace = (): void => {
    while (offset < text.length && ' \t\r\n'.includes(text[offset] as string)) offset++;
  };
  /** Consumes the next non-whitespace character if it is `char`. */
  const consume = (char: string): boolean => {
    skipWhitespace();
    if (text[offset] !== char) return false;
    offset++;
    return true;
  };

  function parseString(): string {
    const start = offset;
    offset++;
    while (text[offset] !== '"') {
      // Also true at the end of the file, where charCodeAt returns NaN.
      if (!(text.charCodeAt(offset) >= 32)) {
        if (text[offset] === '\t') throw new ParseError(offset, 'A tab within a text is written \\t.');
        throw new ParseError(start, 'This text has no closing quotation mark on its line.');
      }
      if (text[offset] !== '\\') offset++;
      else if (!consumePattern(ESCAPE)) throw new ParseError(offset, 'JSON has no such escape.');
    }
    offset++;
    return JSON.parse(text.slice(start, offset)) as string;
  }

  function parseNumber(): Json {
    const start = offset;
    const match = consumePattern(NUMBER);
    const value = Number(match?.[0]);
    if (!match) throw createError('a digit');
    if (!Number.isFinite(value))
      throw new ParseError(start, 'This number is larger than any that can be kept.');
    return isLosslessNumber(match[0]) ? value : match[0];
  }

  function parseArray(depth: number, isOnPath: boolean): Json {
    const items: Json[] = [];
    if (consume(']')) return items;
    for (;;) {
      skipWhitespace();
      if (isOnPath && depth === path?.length) itemOffsets.push(offset);
      items.push(parseValue(depth + 1, isOnPath && path?.[depth] === items.length));
      if (consume(']')) return items;
      if (!consume(',')) throw createError('a comma or ]');
    }
  }

  function parseObject(depth: number, isOnPath: boolean): Json {
    const members: Record<string, Json> = {};
    if (consume('}')) return members;
    for (;;) {
      skipWhitespace();
      const start = offset;
      if (text[offset] !== '"') throw createError('a name in quotation marks');
      const name = parseString();
      if (name === '__proto__') throw new ParseError(start, 'No member may be called __proto__.');
      if (Object.hasOwn(members, name))
        throw new ParseError(start, `${JSON.stringify(name)} is given twice.`);
      if (!consume(':')) throw createError('a colon');
      members[name] = parseValue(depth + 1, isOnPath && path?.[depth] === name);
      if (consume('}')) return members;
      if (!consume(',')) throw createError('a comma or }');
    }
  }

  function parseValue(depth: number, isOnPath: boolean): Json {
    skipWhitespace();
    if (isOnPath) targetOffset = offset;
    if (depth > MAX_DEPTH) throw new ParseError(offset, `This is nested deeper than ${MAX_DEPTH} levels.`);
    const char = text[offset] ?? '';
    if (char === '"') return parseString();
    if (char === '[' || char === '{') {
      offset++;
      return char === '[' ? parseArray(depth, isOnPath) : parseObject(depth, isOnPath);
    }
    if (char === '-' || (char >= '0' && char <= '9')) return parseNumber();
    const literal = LITERALS.find(([name]) => text.startsWith(name, offset));
    if (!literal) throw createError('a value');
    offset += literal[0].length;
    return literal[1];
  }

  function parseLines(): Json {
    const items: Json[] = [];
    skipWhitespace();
    do {
      if (path?.length === 0) itemOffsets.push(offset);
      items.push(parseValue(1, path?.[0] === items.length));
      consume(',');
      skipWhitespace();
    } while (offset < text.length);
    return items;
  }

  const root = isJsonLines(text) ? parseLines() : parseValue(0, path !== undefined);
  skipWhitespace();
  if (offset < text.length) throw createError('the end of the file');
  return { value: root, offset: targetOffset, itemOffsets };
}
