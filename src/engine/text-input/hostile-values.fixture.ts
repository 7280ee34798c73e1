import fc from 'fast-check';
import { expect } from 'vitest';
import { escapeInvisible } from './escape-invisible';

/** Extreme numbers, JavaScript built-in names, long or control-character strings, and arbitrary JSON. */
const hostileValue = fc.oneof(
  fc.constantFrom<unknown>(
    0,
    1,
    -1,
    0.5,
    1e9,
    1e12,
    9_007_199_254_740_992,
    1e308,
    true,
    false,
    null,
    '',
    [],
    {},
  ),
  fc.constantFrom(
    'constructor',
    '__proto__',
    'toString',
    '\u202e\u001b[2J',
    'W'.repeat(5_000),
    'tm',
    'alice',
  ),
  fc.jsonValue({ maxDepth: 3 }),
);

/** Returns a copy of `data` with `value` at a path of key indexes, one per level. */
function setAtPath(data: unknown, [at = 0, ...rest]: readonly number[], value: unknown): unknown {
  if (data === null || typeof data !== 'object' || Object.keys(data).length === 0) return value;
  const keys = Object.keys(data);
  const key = keys[at % keys.length] as string;
  const child = rest.length === 0 ? value : setAtPath((data as Record<string, unknown>)[key], rest, value);
  if (Array.isArray(data)) return data.map((item, i) => (String(i) === key ? child : item));
  return { ...data, [key]: child };
}
export const mutations = fc.array(
  fc.tuple(fc.array(fc.nat(40), { minLength: 1, maxLength: 6 }), hostileValue),
  {
    minLength: 1,
    maxLength: 3,
  },
);
export const applyMutations = (
  data: unknown,
  edits: readonly (readonly [readonly number[], unknown])[],
): unknown => edits.reduce((current, [path, value]) => setAtPath(current, path, value), data);

/** Asserts that an error message is a sentence of bounded length without control characters. */
export function expectSafeMessage(reason: string): void {
  expect(reason).toMatch(/^[^\s].*[.?)]$/su);
  expect(escapeInvisible(reason)).toBe(reason);
  expect(reason.length).toBeLessThan(8_000);
}
