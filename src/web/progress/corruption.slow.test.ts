import { expect, it } from 'vitest';
import { checkCorruptionRecovery } from './corruption.fixture';
import { parseProgress } from './parse-progress';

it('preserves all data when stored progress is corrupted', () => checkCorruptionRecovery(500));

it.each([
  ['a million zeros for runs', `{"version":5,"runs":{"a":[${'0,'.repeat(999_999)}0]}}`],
  [
    'a million zeros in one run',
    `{"version":5,"runs":{"a":[{"made":1,"steps":[${'0,'.repeat(999_999)}0]}]}}`,
  ],
  ['as many zeros for answers', `{"version":5,"practice":{"a/q":[${'0,'.repeat(999_999)}0]}}`],
  [
    'a hundred thousand lessons',
    `{"version":5,"lessons":{${Array.from({ length: 100_000 }, (_, i) => `"a${i}":0`).join()}}}`,
  ],
])('stops parsing early on %s', (_title, text) => {
  const result = parseProgress(text);
  expect(result.ok).toBe(true);
  // Each invalid value that was examined is reported once.
  if (result.ok) expect(result.invalidPaths.length).toBeLessThan(110_000);
  if (result.ok) expect(result.invalidPaths.length).toBeGreaterThan(0);
});

it('leaves out a saved request that is nested deep enough to overflow the stack', () => {
  const value = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;
  const step = `{"index":0,"at":0,"command":{"verb":"invoke","node":"A","op":{"f":"read","value":${value}}}}`;
  expect(parseProgress(`{"version":5,"runs":{"cap":[{"steps":[${step}],"savedAtMs":1}]}}`)).toMatchObject({
    ok: true,
    invalidPaths: [expect.stringContaining('runs.cap')],
  });
});
