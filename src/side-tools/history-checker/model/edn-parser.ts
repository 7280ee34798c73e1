/**
 * An EDN parser that reports positions. `edn-data` builds the values but accepts malformed input silently, so
 * each form is validated here first. Keywords become strings with their colon, and numbers that would lose
 * digits become strings. Characters, ratios and symbolic numbers are not supported.
 */

import { parseEDNString } from 'edn-data';
import type { Json } from '#/engine/sim';
import { MAX_DEPTH, MAX_OPERATIONS, ParseError } from './parse-error';
import { isLosslessNumber } from './precise-numbers';

interface Form {
  readonly offset: number;
  /** Maps become objects keyed by keyword name. Lists and sets become arrays. */
  readonly value: Json;
}

const CLOSING_BRACKETS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '#{': '}' };
const TOKEN = /#_|#\{|[()[\]{}]|"|\\|[^\s,;"()[\]{}\\]+/y;
const NUMBER = /^[-+]?(?:0|[1-9]\d*)(?:N|(?:\.\d+)?(?:[eE][+-]?\d+)?M?)$/;

interface Token {
  readonly text: string;
  readonly offset: number;
}

/** Creates a tokenizer. `baseOffset` is the offset of `text` within the file. */
function createScanner(text: string, baseOffset: number) {
  let offset = 0;
  const createError = (position: number, reason: string) => new ParseError(baseOffset + position, reason);

  function scanString(start: number): string {
    for (offset = start + 1; offset < text.length; offset++) {
      if (text[offset] === '"') return text.slice(start, ++offset);
      if (text[offset] !== '\\') continue;
      if (!/^(?:[trnbf\\"]|u[0-9a-fA-F]{4})/.test(text.slice(offset + 1, offset + 6))) {
        throw createError(offset, 'EDN has no such escape.');
      }
      offset++;
    }
    throw createError(start, 'This text has no closing quotation mark.');
  }

  /** Returns the next token, or null at the end. */
  return function next(): Token | null {
    for (; offset < text.length; offset++) {
      const char = text[offset] as string;
      if (char === ';') while (offset < text.length && text[offset] !== '\n') offset++;
      else if (!/[\s,]/.test(char)) break;
    }
    if (offset >= text.length) return null;
    const start = offset;
    if (text[offset] === '"') return { text: scanString(start), offset: baseOffset + start };
    TOKEN.lastIndex = offset;
    const match = TOKEN.exec(text)?.[0];
    if (match === undefined || match === '\\')
      throw createError(start, 'The checker reads no characters here, only texts.');
    offset += match.length;
    return { text: match, offset: baseOffset + start };
  };
}

/** Validates an atom and normalizes it for `edn-data`. */
function normalizeAtom({ text, offset }: Token): string {
  if (/^[-+]?\d/.test(text)) {
    if (!NUMBER.test(text)) throw new ParseError(offset, `${text} is no number.`);
    if (!Number.isFinite(Number.parseFloat(text))) throw new ParseError(offset, `${text} is too large.`);
    const decimal = text.replace(/^\+|M$/g, '');
    if (/[.eE]/.test(decimal) && !isLosslessNumber(decimal)) return `"${decimal}"`;
    // The N suffix makes `edn-data` parse it as a bigint, without rounding.
    return /^[-+]?\d{16,}$/.test(text) ? `${text}N` : text;
  }
  if (/^(?::+|##.*|#)$/.test(text)) throw new ParseError(offset, `${text} stands for nothing.`);
  return text;
}

/**
 * Parses all top-level forms.
 * @param baseOffset The offset of `text` within the file.
 * @param shouldUnwrap If the text is one vector or list, returns its elements instead.
 * @throws {ParseError}
 */
export function parseEdnForms(text: string, baseOffset = 0, shouldUnwrap = false): readonly Form[] {
  const nextToken = createScanner(text, baseOffset);
  const requireToken = (token: Token | null, openingToken: Token): Token => {
    if (token) return token;
    throw new ParseError(openingToken.offset, `This ${openingToken.text} is never closed.`);
  };

  /**
   * Appends the tokens of the form that starts at `token` to `output`. Returns false for a discarded (`#_`)
   * form.
   */
  function scanForm(token: Token, depth: number, output: string[]): boolean {
    if (depth > MAX_DEPTH)
      throw new ParseError(token.offset, `This is nested deeper than ${MAX_DEPTH} levels.`);
    if (token.text === '#_') {
      scanForm(requireToken(nextToken(), token), depth + 1, []);
      return false;
    }
    if (/^#[A-Za-z]/.test(token.text)) {
      output.push(token.text);
      // Skip discarded forms between a tag and its value.
      while (!scanForm(requireToken(nextToken(), token), depth + 1, output));
      return true;
    }
    if (/^[)\]}]$/.test(token.text)) throw new ParseError(token.offset, `This ${token.text} closes nothing.`);
    const closing = CLOSING_BRACKETS[token.text];
    output.push(closing === undefined && !token.text.startsWith('"') ? normalizeAtom(token) : token.text);
    if (closing === undefined) return true;
    let itemCount = 0;
    for (
      let inner = requireToken(nextToken(), token);
      inner.text !== closing;
      inner = requireToken(nextToken(), token)
    ) {
      if (scanForm(inner, depth + 1, output)) itemCount++;
    }
    if (token.text === '{' && itemCount % 2 === 1)
      throw new ParseError(token.offset, 'A name in this map has no value.');
    output.push(closing);
    return true;
  }

  const forms: Form[] = [];
  const addForm = (token: Token, depth: number) => {
    // Two events per operation, plus room for nemesis events.
    const maxForms = 3 * MAX_OPERATIONS;
    if (forms.length === maxForms) throw new ParseError(token.offset, `More than ${maxForms} forms.`);
    const tokens: string[] = [];
    if (scanForm(token, depth, tokens))
      forms.push({ offset: token.offset, value: parseForm(tokens.join(' '), token.offset) });
  };
  const first = nextToken();
  const wrapper = shouldUnwrap && first && /^[[(]$/.test(first.text) ? first : null;
  if (first && !wrapper) addForm(first, 0);
  for (let token = nextToken(); token || wrapper; token = nextToken()) {
    const current: Token = wrapper ? requireToken(token, wrapper) : (token as Token);
    if (wrapper && current.text === CLOSING_BRACKETS[wrapper.text]) {
      const extra = nextToken();
      if (extra) throw new ParseError(extra.offset, `Nothing may follow the closing ${current.text}.`);
      break;
    }
    addForm(current, wrapper ? 1 : 0);
  }
  return forms;
}

/** Parses a text that must contain exactly one form. */
export function parseEdnValue(text: string, baseOffset: number): Json {
  const [form, extra] = parseEdnForms(text, baseOffset);
  if (!form) throw new ParseError(baseOffset, 'A value is missing.');
  if (extra) throw new ParseError(extra.offset, 'One value is enough.');
  return form.value;
}

const parseForm = (form: string, offset: number): Json =>
  toJson(parseEDNString(form, { tagHandlers: { inst: (text: unknown) => text } }), offset);

/** Converts a value from `edn-data` to JSON. */
function toJson(value: unknown, offset: number): Json {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (value === null || typeof value !== 'object') return value as Json;
  if (Array.isArray(value)) return value.map((item) => toJson(item, offset));
  const { key, sym, map, list, set, val } = value as Record<string, unknown>;
  if (typeof key === 'string') return `:${key}`;
  if (typeof sym === 'string') return sym;
  if (Array.isArray(list ?? set)) return toJson(list ?? set, offset);
  if (!Array.isArray(map)) return toJson(val ?? null, offset);
  const members = (map as [unknown, unknown][]).map(([name, member]): [string, Json] => {
    const parsedKey = toJson(name, offset);
    return [
      typeof parsedKey === 'string' ? parsedKey.replace(/^:/, '') : JSON.stringify(parsedKey),
      toJson(member, offset),
    ];
  });
  if (new Set(members.map(([name]) => name)).size < members.length)
    throw new ParseError(offset, 'This map gives a name twice.');
  return Object.fromEntries(members);
}
