/** Holds all code that readers may copy to the rules that the lessons teach. These are searches of its text, not proofs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectRoot } from '../lint/lint';
import { readLessons } from '../vite/read-lessons';
import { expandSnippets } from '../vite/snippets';

/** What a reader sees of each snippet that isn't a bug, and each code block of an article. */
const snippets = readLessons(projectRoot).flatMap(({ slug, folder }) => {
  const read = (file: string) => readFileSync(join(projectRoot, folder, file), 'utf8');
  const page = expandSnippets(read('lesson.mdx'), (file) => read(`production/${file}`));
  return [...page.matchAll(/(?:^<Snippet file="([^"]+)"(.*)\s+)?^```.*\n([\s\S]*?)^```/gm)]
    .filter(([, , attributes]) => !attributes?.includes('kind="bug"'))
    .map(([, file = 'lesson.mdx', , code = '']) => ({ name: `${slug}/${file}`, code }));
});

const RULES = [
  { rule: 'a fetch has a timeout', where: /\bfetch\(/, needs: /signal: AbortSignal\.timeout\(/ },
  { rule: 'a response’s body is read or cancelled', where: /\bfetch\(/, needs: /\.(text|json|cancel)\(\)/ },
  // With `redirect: 'error'`, Node 20 forgets the signal at a garbage collection, and a slow body then hangs.
  { rule: 'a fetch does not follow a redirect', where: /\bfetch\(/, needs: /redirect: 'manual'/ },
  {
    rule: 'code that wraps a call gives it a timeout',
    where: /call: Call</,
    needs: /AbortSignal\.timeout\(/,
  },
  {
    rule: 'a retry waits for a random time',
    where: /function \w*retry|for \(.*; ;|attempts:/i,
    needs: /Math\.random\(\)|jitter: 1/,
  },
  {
    rule: 'a retry says what it may repeat',
    where: /function \w*retry|for \(.*; ;|attempts:/i,
    needs: /safe to repeat|nothing outside the database/,
  },
  {
    rule: 'a conditional write says what it means if no row matches',
    where: /UPDATE \w+\s+SET[^;`]*WHERE[^;`]*(AND|<=)/,
    needs: /0 rows/,
  },
  {
    rule: 'no duration comes from the wall clock',
    where: /Date\.now\(\)/,
    needs: /^(?![\s\S]*(Date\.now\(\) -|- Date\.now\(\)))/,
  },
  { rule: 'lines fit on a phone', where: /./, needs: /^(?![\s\S]*.{50})/ },
];

it.each(RULES)('$rule', ({ where, needs }) => {
  const matching = snippets.filter(({ code }) => where.test(code));
  expect(matching).not.toEqual([]);
  expect(matching.filter(({ code }) => !needs.test(code)).map(({ name }) => name)).toEqual([]);
});
