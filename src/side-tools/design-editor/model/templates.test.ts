import { expect, it } from 'vitest';
import { judge } from '#/engine/designs/verdict/judge.fixture';
import { TEMPLATES } from './templates';

it.each(TEMPLATES)('$name works on a good day, and has a bug', ({ design }) => {
  const { status, problems, caveats } = judge(design, { maxFailures: 1 });
  expect([status, caveats]).toEqual(['has problems', []]);
  for (const { expected } of problems) expect(expected).not.toEqual([]);
});
