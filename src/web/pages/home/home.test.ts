import { retryRuns } from 'virtual:lesson-lab-index';
import { expect, it } from 'vitest';
import attempt from '#/course/exercises/attempts/idempotency-keys/wrong-key-saved-last.js?raw';
import { getExercise, testSource } from '#/course/exercises/exercises.fixture';
import { SAMPLE_CODE } from './Samples';
import { topics } from './topics';

it('features six different parts of the course', () => {
  expect(new Set(topics.map(({ topic }) => topic)).size).toBe(6);
});

it('shows code that the exercise catches charging twice', async () => {
  expect(attempt).toContain(SAMPLE_CODE.join('\n'));
  expect(JSON.stringify(await testSource(getExercise('idempotency-keys').exercise, attempt))).toContain(
    'was charged twice',
  );
});

it('shows runs in which random waits save calls', () => {
  const [fixed = 0, jitter = 0] = [retryRuns.fixed, retryRuns.jitter].map((counts) =>
    counts.reduce((a, b) => a + b),
  );
  expect(jitter).toBeLessThan(fixed);
});
