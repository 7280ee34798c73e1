import { expect, it } from 'vitest';
import { findComponents } from './verify-lesson';

it('finds each component, its attributes and its line', async () => {
  const page =
    '---\ntitle: T\n---\n\n<Pitfalls title="A">\n\nThe <Chip kind="held">reply</Chip>.\n\n</Pitfalls>\n\n`<Prediction />`\n';
  expect(await findComponents(page)).toEqual([
    { component: 'Pitfalls', attributes: { title: 'A' }, line: 5 },
    { component: 'Chip', attributes: { kind: 'held' }, line: 7 },
  ]);
});

it.each([
  ['Words.\n\n<Intro>\n\nMore words.\n', /^lesson\.mdx: .*closing tag for `<Intro>` \(3:1/],
  ['Words.\n\nOpen { here.\n', /^lesson\.mdx, line 3: /],
])('reports the position of a syntax error: %j', async (page, expected) => {
  await expect(findComponents(page)).rejects.toThrow(expected);
});
