/** Fuzzes the parsers: any input must be parsed, or rejected with a position and a reason, in reasonable time. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { corruptText } from './corrupt-text.fixture';
import { parseHistories } from './parse-histories';

const corruptions = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat(40), fc.nat()), {
  minLength: 1,
  maxLength: 4,
});

const log = Array.from({ length: 30 }, (_, i) => {
  const type = ['invoke', 'ok', 'invoke', 'info', 'invoke', 'fail'][i % 6];
  return `INFO  jepsen.util - ${Math.floor(i / 2) % 5}\t:${type}\t:${i % 6 < 2 ? 'read' : 'cas'}\t${i % 6 < 2 ? '3' : '[1 2]'}`;
}).join('\n');
const edn = `; a run\n[${Array.from({ length: 20 }, (_, i) => `{:type ${i % 2 === 0 ? ':invoke' : ':ok'}, :process ${i >> 1}N, :f :write, :value "v${i >> 1}"}`).join('\n')}]`;
const nativeJson = JSON.stringify(
  Array.from({ length: 3 }, (_, i) => ({
    name: `h${i}`,
    initial: null,
    ops: Array.from({ length: 5 }, (_, j) => ({
      process: 'a',
      type: 'write',
      key: 'x',
      value: { a: [j] },
      start: 2 * j,
      end: 2 * j + 1,
    })),
  })),
  null,
  1,
);

it.each([
  ['the log of a Jepsen run', log],
  ['EDN', edn],
  ['history JSON', nativeJson],
])('parses or rejects 2,000 corrupted copies of %s', (_, text) => {
  expect(parseHistories(text)).toMatchObject({ ok: true });
  let rejectedCount = 0;
  fc.assert(
    fc.property(corruptions, (items) => {
      const corrupted = corruptText(text, items);
      const result = parseHistories(corrupted);
      if (result.ok) return;
      rejectedCount++;
      const lines = corrupted.split('\n');
      expect(result.line).toBeGreaterThanOrEqual(1);
      expect(result.line).toBeLessThanOrEqual(lines.length);
      expect(result.column).toBeGreaterThanOrEqual(1);
      expect(result.column).toBeLessThanOrEqual((lines[result.line - 1] ?? '').length + 1);
      expect(result.reason).toMatch(/^.{10,300}[.…]$/s);
    }),
    { numRuns: 2000 },
  );
  expect(rejectedCount).toBeGreaterThan(500);
});

it('never throws on arbitrary text', () => {
  const fragments = fc.constantFrom(
    '{',
    '}',
    '[',
    ']',
    '(',
    '#{',
    '#_',
    '#a',
    ':',
    ';',
    '"',
    '\\',
    ',',
    '\n',
    ' ',
    '1',
    'nil',
  );
  fc.assert(
    fc.property(fc.array(fc.oneof(fragments, fc.string({ maxLength: 3 }))), (items) => {
      for (const format of ['json', 'edn', 'jepsen-log'] as const) parseHistories(items.join(''), { format });
    }),
    { numRuns: 2000 },
  );
});

it('rejects pathological input quickly', () => {
  const length = 400_000;
  for (const fragment of [
    '"',
    '[',
    '{',
    '{:a ',
    '\\',
    ';',
    '#_',
    '\n',
    ' ',
    'INFO  jepsen.util - ',
    'INFO ',
    '1',
    '[1 ',
  ])
    for (const format of ['json', 'edn', 'jepsen-log'] as const) {
      const text = fragment.repeat(length / fragment.length);
      expect(parseHistories(text, { format }).ok && fragment.trim() !== ';').toBe(false);
    }
});
