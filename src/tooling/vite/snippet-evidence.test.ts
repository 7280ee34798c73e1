import { expect, it } from 'vitest';
import { hashSnippet, type Recording } from '../real/recording';
import { addSnippetEvidence } from './snippet-evidence';

const page = `<Snippet file="bug.ts" kind="bug" title="A" />

<Snippet file="fix.ts" kind="fix" title="B" />

<Snippet file="tested.sql" title="C" />

<Snippet file="tested.yaml" title="D" />`;
const fix = "import type { Pool } from 'pg';\nimport { a } from 'node:fs';\nimport { b } from './b';\n";
const recording: Recording = {
  fault: 'We cut the link.',
  harm: 'rows were lost',
  bug: { harmed: 3, total: 20 },
  fix: { harmed: 0, total: 20 },
  products: { PostgreSQL: '15.1', Prometheus: '', Redis: '7.0' },
  snippets: { 'bug.ts': hashSnippet('bug();'), 'fix.ts': hashSnippet(fix) },
};
const files = {
  'bug.ts': 'bug();',
  'fix.ts': fix.replaceAll('\n', '\r\n'),
  'snippets.test.ts': "read(new URL('tested.sql', import.meta.url));",
  'cut.recording.json': JSON.stringify(recording),
};

it('labels each snippet as run, unit-tested or a sketch, and names its client', () => {
  const labels = [...addSnippetEvidence(page, 'a', files).matchAll(/evidence="(.*)"/g)];
  expect(labels.map(([, label]) => label)).toEqual([
    'Tested with real servers.',
    'Tested on PostgreSQL 15.1. Uses the npm package pg. Your pool needs timeouts and an “error” listener.',
    'Unit-tested, without a real server.',
    'Sketch: we haven’t run it.',
  ]);
});

it.each([
  ['a.sql', 'SELECT 1;', 'Tested on PostgreSQL 15.1.'],
  ['a.ts', "import { Redis } from 'ioredis';", 'Tested on Redis 7.0.'],
  ['a.yaml', 'groups: []', 'Tested on Prometheus.'],
  ['a.ts', 'await fetch(url);', 'Tested with real servers.'],
])('names only the servers that %s talks to: %s', (file, source, label) => {
  const json = JSON.stringify({ ...recording, snippets: { [file]: hashSnippet(source) } });
  const folder = { [file]: source, 'cut.recording.json': json };
  expect(addSnippetEvidence(`<Snippet file="${file}" />`, 'a', folder)).toContain(`evidence="${label}`);
});

it('counts a test of the slow stage as a unit test', () => {
  const slowFiles = { 'snippets.slow.test.ts': files['snippets.test.ts'] };
  expect(addSnippetEvidence(page, 'a', slowFiles)).toMatch(/tested\.sql.*evidence="Unit-tested/);
});

it('puts the counts and the command after the fix', () => {
  expect(addSnippetEvidence(page, 'a', files)).toMatch(
    /fix\.ts.*3 of 20\*\* rows were lost.*0 of 20.*npm run test:real a`.*tested\.sql/s,
  );
});

it('rejects a recording whose snippet has changed, or whose fix is not shown', () => {
  expect(() => addSnippetEvidence(page, 'a', { ...files, 'bug.ts': 'other();' })).toThrow(
    /bug\.ts has changed.*npm run test:real -- a --record/,
  );
  expect(() => addSnippetEvidence('', 'a', files)).toThrow('must show');
});

it('says what the pool of a fix needs, but not that of a bug', () => {
  const source = "import type { Pool } from 'pg';";
  const tags = addSnippetEvidence(page, 'a', { 'bug.ts': source, 'fix.ts': source }).split('\n\n');
  expect(tags.map((tag) => tag.includes('Your pool needs'))).toEqual([false, true, false, false]);
});

it('puts the counts of the recap’s fix in the production section, once', () => {
  const source =
    '<Recap>\n\n<Snippet file="fix.ts" kind="fix" />\n\n</Recap>\n\n<InProduction>\n\nFirst.\n\nSecond.';
  expect(addSnippetEvidence(source, 'a', files).match(/First|3 of 20|Second/g)).toEqual([
    'First',
    '3 of 20',
    'Second',
  ]);
});
