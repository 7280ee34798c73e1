import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseOutline, verifyRawLesson } from './verify-lesson';

it('finds each component, its attributes and its line', async () => {
  const page =
    '---\ntitle: T\n---\n\n<Pitfalls title="A">\n\nThe <Term name="response">reply</Term>.\n\n</Pitfalls>\n\n`<Quiz />`\n';
  expect((await parseOutline(page)).components).toEqual([
    { component: 'Pitfalls', attributes: { title: 'A' }, line: 5, text: 'The reply.', headingIndexes: [] },
    {
      component: 'Term',
      parent: 'Pitfalls',
      attributes: { name: 'response' },
      line: 7,
      text: 'reply',
      headingIndexes: [],
    },
  ]);
});

it('lists the second-level headings as plain text', async () => {
  const { sections } = await parseOutline('## Use `fsync` *first*\n\n### Details\n\n## Then reply\n');
  expect(sections).toEqual(['Use fsync first', 'Then reply']);
});

it('counts a set-up’s title and an explanation’s heading as sections', async () => {
  const page = '<SetUp title="Pay">\n\nA\n\n</SetUp>\n\n<Explanation>\n\n## Why\n\n</Explanation>\n\n## Quiz';
  expect((await parseOutline(page)).sections).toEqual(['Pay', 'Why', 'Quiz']);
});

it.each([
  ['Words.\n\n<Opening>\n\nMore words.\n', /^lesson\.mdx: .*closing tag for `<Opening>` \(3:1/],
  ['Words.\n\nOpen { here.\n', /^lesson\.mdx, line 3: /],
])('reports the position of a syntax error: %j', async (page, expected) => {
  await expect(parseOutline(page)).rejects.toThrow(expected);
});

it('says where to register an unknown protocol', async () => {
  const [verdict] = await verifyRawLesson({ slug: 'new', data: { scenario: { protocol: 'unregistered' } } });
  expect(verdict?.detail).toMatch(/no protocol called unregistered\..* in src\/protocols\/index\.ts\.$/s);
});

it.each([
  ['a missing field', /^teaser: .*\n/m, '', 'invalid front matter. teaser'],
  ['a main statement that is not a term', 'name="Saga"', 'name="Epic"', 'add "Epic" to the terms'],
])('reports front matter that would break the build: %s', async (_, from, to, expected) => {
  const page = readFileSync('lessons/sagas/lesson.mdx', 'utf8').replace(from, to);
  const [verdict] = await verifyRawLesson({ slug: 'new', data: {}, files: { 'lesson.mdx': page } });
  expect(verdict).toMatchObject({
    kind: 'page',
    verdict: 'failed',
    detail: expect.stringContaining(expected),
  });
});

it('reports a syntax error in the page together with an error in the data', async () => {
  const verdicts = await verifyRawLesson({ slug: 'new', data: {}, files: { 'lesson.mdx': 'Open { here.' } });
  expect(verdicts).toMatchObject([
    { kind: 'page', verdict: 'failed' },
    { kind: 'schema', verdict: 'failed' },
  ]);
});
