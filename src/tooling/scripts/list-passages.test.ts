import { expect, it } from 'vitest';
import { splitPage } from './list-passages';

it('gives each paragraph, caption, setting and block of code the heading of its section', () => {
  const page = [
    '---\ntitle: Hidden\n---',
    'Before a <Term>heading</Term>.',
    '## A crash',
    '- One *item*\n  in two lines',
    '<Picture name="gap" />',
    '<Pitfalls title="Lost, 2023">\n\nAn incident.\n\n</Pitfalls>',
    '<InProduction>',
    '```sql\nCOMMIT;\n```',
    '<Setting system="Redis" name="appendfsync" default="everysec" href="https://redis.io">\nWhen to sync.\n</Setting>',
    '</InProduction>',
  ].join('\n\n');
  expect(
    splitPage(page, (component, name) => (component === 'Picture' ? [`Caption of ${name}`] : [])),
  ).toEqual([
    { section: '', text: 'Before a heading.' },
    { section: 'A crash', text: 'A crash' },
    { section: 'A crash', text: 'One item in two lines' },
    { section: 'A crash', text: 'Caption of gap' },
    { section: 'Lost, 2023', text: 'Lost, 2023' },
    { section: 'Lost, 2023', text: 'An incident.' },
    { section: 'In production', text: 'COMMIT;' },
    { section: 'In production', text: 'Redis: appendfsync. When to sync.' },
  ]);
});

it('leads to a puzzle or into its explanation, and to the heading after that', () => {
  const page = [
    '## Pay',
    '<Puzzle id="twice" />',
    '<Explanation of="twice">',
    'It retried.',
    '<Still caption="Two charges." />',
    '</Explanation>',
    'After.',
  ].join('\n\n');
  const passages = splitPage(page, (component, id) => (component === 'Puzzle' ? [`Goal of ${id}`] : []));
  expect(passages.map(({ text, anchor }) => [text, anchor])).toEqual([
    ['Pay', undefined],
    ['Goal of twice', 'puzzle-twice'],
    ['It retried.', 'explanation-twice'],
    ['Two charges.', 'explanation-twice'],
    ['After.', undefined],
  ]);
});

it('gives a statement its own place, and returns to the explanation after it', () => {
  const page = [
    '<Explanation of="pay">',
    '## Why',
    '<Statement kind="Rule" name="Retry">',
    'Ask again.',
    '</Statement>',
    'So it goes on.',
    '</Explanation>',
    '<SetUp title="Pay twice" />',
  ].join('\n\n');
  expect(splitPage(page, () => []).slice(1)).toEqual([
    { section: 'Rule: Retry', anchor: 'the-statement', text: 'Ask again.' },
    { section: 'Why', anchor: 'explanation-pay', text: 'So it goes on.' },
    { section: 'Pay twice', text: 'Pay twice' },
  ]);
});
