import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '../values';
import { formatDigest, hashCachedString, hashString, hashValue } from './digest';

const names = fc.constantFrom(
  '',
  'term',
  'round',
  'entries',
  'élan',
  'naïve',
  'λ',
  '時',
  'x'.repeat(41),
  'x'.repeat(300),
);
const digest = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });

it('hashCachedString equals hashString for new and recurring strings', () => {
  fc.assert(
    fc.property(
      digest,
      fc.array(fc.oneof(names, fc.string({ unit: 'binary' })), { maxLength: 60 }),
      (start, texts) => {
        let hash = start;
        for (const text of texts) {
          const expected = hashString(hash, text);
          expect(hashCachedString(hash, text)).toBe(expected);
          expect(hashCachedString(hash, text)).toBe(expected);
          hash = expected;
        }
      },
    ),
  );
});

it('hashCachedString stays correct once its cache is full', () => {
  for (let i = 0; i < 2_000; i++) expect(hashCachedString(i, `word ${i}`)).toBe(hashString(i, `word ${i}`));
});

it('hashValue distinguishes types and nesting, and formats as eight digits', () => {
  const values: Json[] = [
    0,
    '0',
    false,
    null,
    [],
    {},
    [0],
    [[0]],
    { a: 0 },
    { b: 0 },
    { a: { b: 0 } },
    'ab',
    ['a', 'b'],
    0.5,
    2 ** 40,
  ];
  const digests = values.map((value) => formatDigest(hashValue(0x811c9dc5 | 0, value)));
  expect(new Set(digests).size).toBe(values.length);
  for (const text of digests) expect(text).toMatch(/^[0-9a-f]{8}$/);
});
