import { expect, it } from 'vitest';
import { createDesign, readCase } from '#/engine/designs/designs.fixture';
import type { Card, Design } from '#/engine/designs/schema';
import { judge } from '#/engine/designs/verdict/judge.fixture';
import { formatMarkdown } from './format-markdown';
import { listDetails } from './format-problem';

const OK: Card = { reply: 'ok' };
const CHARGE: Card = { call: 'charge', at: 'bank' };
const ANN = { name: 'Ann', asks: 'main' };
const RETRYING: Partial<Design> = { users: [{ ...ANN, retries: 'same key' }] };

it('says in a row what leads there, what is left, and what a good day leaves', () => {
  expect(listDetails(judge(createDesign([CHARGE, { write: 'x' }, OK])).first)).toEqual([
    ['When', 'If app crashes before saving x. Also if db is unreachable; bank loses a reply or is too slow.'],
    ['Result', 'Ann has no answer. Now “charge” happened once; x is missing.'],
    ['Good day', 'Ann was told ok; x is saved.'],
  ]);
});

it('gives each other cause a row with its steps', () => {
  const verdict = judge(readCase('reported/search-index'), { maxFailures: 1 });
  expect(formatMarkdown('Index', 'https://example.org/', verdict.program, verdict)).toMatch(
    /^\| 1 \| \*\*Cause \d\*\*<br>When: If api crashes before publishing.*\| 1\. /m,
  );
});

it('writes Markdown with a row per problem and the link, in which names are only text', () => {
  const verdict = judge(createDesign([{ call: '<img>|[a](b)', at: 'bank' }, OK], RETRYING));
  const markdown = formatMarkdown('<b>', 'https://example.org/', verdict.program, verdict);
  expect(markdown).toMatch(/^\| 1 \|.*more than once.*\| 1\. Ann sends/m);
  expect(markdown).toContain('(<https://example.org/>)');
  expect(markdown).toContain('\\<img\\>\\|\\[a\\](b)');
  expect(markdown).not.toMatch(/<img>|<b>/);
});
