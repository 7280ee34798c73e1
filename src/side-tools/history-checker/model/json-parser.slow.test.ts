import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { corruptText } from './corrupt-text.fixture';
import { parseJsonDocument } from './json-parser';
import { getPosition, MAX_DEPTH, tryParse } from './parse-error';

const corruptions = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat(40), fc.nat()), {
  minLength: 1,
  maxLength: 4,
});

const parse = (text: string) =>
  tryParse(text, (normalized) => ({ ok: true, value: parseJsonDocument(normalized).value }));
const getError = (text: string) => {
  const result = parse(text);
  return result.ok ? null : `${result.line}:${result.column} ${result.reason}`;
};

/** Returns the result of JSON.parse, or undefined if it throws. */
function parseNatively(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

it('parses what JSON.parse parses', () => {
  fc.assert(
    fc.property(fc.json({ maxDepth: 6 }), (text) => {
      fc.pre(!text.includes('__proto__'));
      const value = parse(text);
      const isUnsafeNumber = !value.ok && /number/.test(value.reason);
      if (!isUnsafeNumber) expect(value).toEqual({ ok: true, value: JSON.parse(text) });
    }),
  );
});

it('rejects what JSON.parse rejects, with a position', () => {
  fc.assert(
    fc.property(fc.json({ maxDepth: 4 }), corruptions, (original, edits) => {
      const text = corruptText(original, edits);
      // An object on a new line may be JSON Lines, which JSON.parse doesn't know.
      fc.pre(!/\}[ \t,]*[\r\n]\s*\{/.test(text));
      const result = parse(text);
      if (parseNatively(text) === undefined) expect(result.ok).toBe(false);
      else if (!result.ok) expect(result.reason).toMatch(/given twice|number|__proto__|nothing in it/);
      if (!result.ok) {
        expect(result.line).toBeGreaterThan(0);
        expect(result.column).toBeGreaterThan(0);
        expect(result.reason).toMatch(/\.$/);
      }
    }),
    { numRuns: 3000 },
  );
});

describe('error positions', () => {
  it.each([
    ['', '1:1 There is nothing in it.'],
    ['{"a": 1,}', '1:9 Expected a name in quotation marks, found }.'],
    ['[1,\n 2\n 3]', '3:2 Expected a comma, found 3.'],
    ['[1,\r\n nul]', '2:2 Expected JSON, found nul.'],
    ['{"a" 1}', '1:6 Expected a colon, found 1.'],
    ['[1] true', '1:5 Expected the end of the file, found true.'],
    ['["a]', '1:2 This text has no closing quotation mark on its line.'],
    ['["a\n"]', '1:2 This text has no closing quotation mark on its line.'],
    ['["\\x"]', '1:2 This text has an escape that JSON doesn’t have.'],
    ['[1', '1:3 Expected a comma or ], found the end of the file.'],
    ['[01]', '1:3 Expected a comma, found 1.'],
    ['[-]', '1:2 Expected JSON, found -.'],
    ['[1e999]', '1:2 This number is larger than any that can be kept.'],
    ['{"a":1,"a":2}', '1:8 "a" is given twice.'],
    ['{"__proto__":1}', '1:2 No member may be called __proto__.'],
    ['["\u0000"]', '1:3 This is not text: it holds a control character.'],
  ])('%j', (text, expected) => {
    expect(getError(text)).toBe(expected);
  });
});

it('returns a number that would lose digits as a string', () => {
  expect(parse('[9007199254740993]')).toEqual({ ok: true, value: ['9007199254740993'] });
});

it('rejects excessive nesting', () => {
  expect(getError('['.repeat(100_000))).toBe(
    `1:${MAX_DEPTH + 2} This is nested deeper than ${MAX_DEPTH} levels.`,
  );
});

it('locates a value, or its closest ancestor if it is missing', () => {
  const text = '{\n  "a": [1,\n    {"b": true}]\n}';
  const locate = (...path: (string | number)[]) => getPosition(text, parseJsonDocument(text).getOffset(path));
  expect(locate('a', 1, 'b')).toEqual({ line: 3, column: 11 });
  expect(locate('a', 0)).toEqual({ line: 2, column: 9 });
  expect(locate('a', 1, 'c')).toEqual({ line: 3, column: 5 });
  expect(locate('z')).toEqual({ line: 1, column: 1 });
});

it('skips a byte order mark', () => {
  expect(parse('\uFEFF[1]')).toEqual({ ok: true, value: [1] });
});
