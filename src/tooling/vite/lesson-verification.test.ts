import { expect, it } from 'vitest';
import { parseClaimResults } from './lesson-verification';

const verdict = (kind: string, id: string, status: string) => ({
  lesson: 'x',
  kind,
  id,
  verdict: status,
  detail: 'So.',
});

it('returns only the results of claims', () => {
  const output = JSON.stringify([verdict('claim', 'a', 'held'), verdict('quiz', 'b', 'held')]);
  expect(parseClaimResults(output, 'x')).toEqual({ a: { verdict: 'held', detail: 'So.' } });
});

it.each(['failed', 'unknown'])('throws for a verdict of %s', (status) => {
  const output = JSON.stringify([verdict('claim', 'a', 'held'), verdict('quiz', 'b', status)]);
  expect(() => parseClaimResults(output, 'x')).toThrow(`quiz b: ${status}. So.`);
});

it('ignores other lessons, and throws if the lesson has no verdicts', () => {
  const other = { ...verdict('claim', 'b', 'failed'), lesson: 'y' };
  const output = JSON.stringify([verdict('claim', 'a', 'held'), other]);
  expect(Object.keys(parseClaimResults(output, 'x'))).toEqual(['a']);
  expect(() => parseClaimResults(output, 'z')).toThrow('no verdicts for z');
});
