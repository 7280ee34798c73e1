import { expect, it } from 'vitest';
import { mangledProgressIsKept } from './mangled.fixture';
import { readProgress } from './reading';

it('damaged progress loses nothing but what is damaged, and not even that', () => mangledProgressIsKept(500));

it.each([
  ['a million zeros for runs', `{"version":2,"runs":{"a":[${'0,'.repeat(999_999)}0]}}`],
  [
    'a million zeros in one run',
    `{"version":2,"runs":{"a":[{"made":1,"steps":[${'0,'.repeat(999_999)}0]}]}}`,
  ],
  ['as many zeros for answers', `{"version":2,"lessons":{"a":{"answers":{"q":[${'0,'.repeat(999_999)}0]}}}}`],
  [
    'a hundred thousand lessons',
    `{"version":2,"lessons":{${Array.from({ length: 100_000 }, (_, i) => `"a${i}":0`).join()}}}`,
  ],
])('%s are given up early', (_title, text) => {
  const read = readProgress(text);
  expect(read.ok).toBe(true);
  // Each thing that was looked at in vain is named once.
  if (read.ok) expect(read.lost.length).toBeLessThan(110_000);
  if (read.ok) expect(read.lost.length).toBeGreaterThan(0);
});
