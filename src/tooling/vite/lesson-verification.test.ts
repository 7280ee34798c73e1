import { expect, it, vi } from 'vitest';
import { assertPassed, liveVerification } from './lesson-verification';

const createItemResult = (kind: string, id: string, status: string) => ({
  lesson: 'x',
  kind,
  id,
  verdict: status,
  detail: 'Details.',
});

it.each(['failed', 'unknown'])('throws for a verdict of %s', (status) => {
  const results = [createItemResult('claim', 'a', 'passed'), createItemResult('quiz', 'b', status)];
  expect(() => assertPassed(results, 'x')).toThrow(`quiz b: ${status}. Details.`);
});

it('ignores other lessons, and throws if the lesson has no results', () => {
  const other = { ...createItemResult('claim', 'b', 'failed'), lesson: 'y' };
  const results = [createItemResult('claim', 'a', 'passed'), other];
  expect(() => assertPassed(results, 'x')).not.toThrow();
  expect(() => assertPassed(results, 'z')).toThrow('no verdicts for z');
});

it('prints why a saved lesson fails, without an open page', async () => {
  const { configureServer, watchChange } = liveVerification() as unknown as Record<
    'configureServer' | 'watchChange',
    (argument: unknown) => void
  >;
  const root = process.cwd();
  const printed = new Promise((error) =>
    configureServer({
      ws: { on: vi.fn(), send: vi.fn() },
      middlewares: { use: vi.fn() },
      config: { root, logger: { error } },
    }),
  );
  watchChange(`${root}/lessons/outbx/lesson.mdx`);
  expect(await printed).toMatch(/^lessons\/outbx, .*failed.*outbox/s);
});
