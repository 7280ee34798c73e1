import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { proveLesson } from './lesson';
import { small } from './small.fixture';

const rpc = await loadProtocol('rpc');

it.each([
  ['fits once its number is in', `{charges}${'x'.repeat(59)}`, 'held', /at most 60/],
  ['is too long', 'x'.repeat(61), 'failed', /has 61 characters/],
  ['misspells a number', '{chargs} charges.', 'failed', /needs \{chargs\}/],
])('a result that %s', (_, says, verdict, detail) => {
  const scenario = { ...small.scenario, results: { 'charged, unknown': says } };
  const found = proveLesson('small', { ...small, scenario }, rpc).find(({ id }) => id === 'results');
  expect(found).toMatchObject({ verdict, detail: expect.stringMatching(detail) });
});
